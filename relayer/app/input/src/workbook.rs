//! Reads the cells of `.xlsx` and `.ods` files as text.
//!
//! `calamine` reads `.xlsx`. It would expand the repeated cells of a tiny `.ods` file to gigabytes, so those are read here.

use std::collections::BTreeSet;
use std::io::{self, Cursor, Read};

use calamine::{DataRef, Reader, SheetType, SheetVisible, Xlsx};
use roxmltree::Node;
use thiserror::Error;
use zip::ZipArchive;

use crate::{clean, hidden, xml};

/// Applies to the unpacked files, and again to the cells that they describe.
const LIMIT_MB: usize = 32;
const TOO_LARGE: WorkbookError = WorkbookError::TooLarge { limit_mb: LIMIT_MB };

/// Why a workbook can't be read.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum WorkbookError {
    /// The file is cut short, or is another kind of ZIP archive.
    #[error("it isn't a readable .xlsx or .ods workbook: save it again, or save it as CSV")]
    Damaged,
    /// The unpacked content is over the limit.
    #[error("it unpacks to more than {limit_mb} MB: save only the sheet that you need, as CSV")]
    TooLarge {
        /// In millions of bytes.
        limit_mb: usize,
    },
}

/// A visible sheet. Dates are written as `2027-01-31`, and numbers with a decimal point.
pub struct Sheet {
    pub name: String,
    /// Includes empty rows, so that positions match the spreadsheet's row numbers.
    pub rows: Vec<Vec<String>>,
    /// The indexes of the rows that are hidden, by hand or by a filter.
    pub hidden_rows: BTreeSet<usize>,
}

/// The bytes that may still be used.
struct Budget(usize);

impl Budget {
    const fn new() -> Self {
        Self(LIMIT_MB * 1_000_000)
    }

    fn spend(&mut self, bytes: usize) -> Result<(), WorkbookError> {
        self.0 = self.0.checked_sub(bytes).ok_or(TOO_LARGE)?;
        Ok(())
    }

    /// Lengthens a list of rows or cells so that it has this index.
    fn reach<'a, T: Default>(
        &mut self,
        list: &'a mut Vec<T>,
        index: usize,
    ) -> Result<&'a mut T, WorkbookError> {
        let missing = index.saturating_add(1).saturating_sub(list.len());
        self.spend(missing.saturating_mul(size_of::<T>()))?;
        list.resize_with(list.len() + missing, T::default);
        Ok(&mut list[index])
    }

    fn put(
        &mut self,
        rows: &mut Vec<Vec<String>>,
        (row, column): (usize, usize),
        text: &str,
    ) -> Result<(), WorkbookError> {
        self.spend(text.len())?;
        if !text.trim().is_empty() {
            let cells = self.reach(rows, row)?;
            *self.reach(cells, column)? = clean(text).trim().to_owned();
        }
        Ok(())
    }
}

pub(crate) fn is_zip(file: &[u8]) -> bool {
    file.starts_with(b"PK\x03\x04")
}

/// Whether a file is a ZIP archive of other files. Office documents are ZIP archives too, and list their own parts.
pub(crate) fn is_plain_zip(file: &[u8]) -> bool {
    let parts = ["content.xml", "_rels/.rels", "xl/workbook.xml"];
    is_zip(file)
        && ZipArchive::new(Cursor::new(file)).is_ok_and(|archive| {
            parts
                .iter()
                .all(|part| archive.index_for_name(part).is_none())
        })
}

/// Returns the path and the content of each file in an archive.
pub fn unpack(file: &[u8]) -> Result<Vec<(String, Vec<u8>)>, WorkbookError> {
    let mut archive = open(file)?;
    let mut files = Vec::new();
    for index in 0..archive.len() {
        let mut entry = archive.by_index(index).map_err(damaged)?;
        if entry.is_file() {
            let mut content = Vec::new();
            entry.read_to_end(&mut content).map_err(damaged)?;
            files.push((
                String::from_utf8_lossy(entry.name_raw()).into_owned(),
                content,
            ));
        }
    }
    Ok(files)
}

/// Opens an archive whose files are within the size limit together.
fn open(file: &[u8]) -> Result<ZipArchive<Cursor<&[u8]>>, WorkbookError> {
    let mut archive = ZipArchive::new(Cursor::new(file)).map_err(damaged)?;
    // The sizes that an archive declares can be false.
    let mut budget = Budget::new();
    for index in 0..archive.len() {
        let entry = archive.by_index(index).map_err(damaged)?;
        let size = io::copy(&mut entry.take(budget.0 as u64 + 1), &mut io::sink());
        budget.spend(size.map_err(damaged)?.try_into().unwrap_or(usize::MAX))?;
    }
    Ok(archive)
}

/// Returns the visible sheets that have any content.
pub fn sheets(file: &[u8]) -> Result<Vec<Sheet>, WorkbookError> {
    let mut archive = open(file)?;
    let mut sheets = match archive.by_name("content.xml") {
        Ok(content) => ods(&io::read_to_string(content).map_err(damaged)?)?,
        Err(_) => xlsx(file)?,
    };
    sheets.retain(|sheet| !sheet.rows.is_empty());
    Ok(sheets)
}

fn damaged<E>(_: E) -> WorkbookError {
    WorkbookError::Damaged
}

fn xlsx(file: &[u8]) -> Result<Vec<Sheet>, WorkbookError> {
    let mut workbook = Xlsx::new(Cursor::new(file)).map_err(damaged)?;
    let visible = (workbook.sheets_metadata().iter()).filter(|sheet| {
        sheet.visible == SheetVisible::Visible && sheet.typ == SheetType::WorkSheet
    });
    // Many sheets can name the same file, which is then parsed for each.
    let names: Vec<_> = visible.take(24).map(|sheet| sheet.name.clone()).collect();
    let mut budget = Budget::new();
    let mut sheets = Vec::new();
    for name in names {
        let mut rows = Vec::new();
        let mut cells = workbook.worksheet_cells_reader(&name).map_err(damaged)?;
        while let Some(cell) = cells.next_cell().map_err(damaged)? {
            let (row, column) = cell.get_position();
            let text = xlsx_text(cell.get_value());
            budget.put(&mut rows, (row as usize, column as usize), &text)?;
        }
        let hidden_rows = hidden::xlsx_rows(file, &name).unwrap_or_default();
        sheets.push(Sheet {
            name,
            rows,
            hidden_rows,
        });
    }
    Ok(sheets)
}

fn xlsx_text(value: &DataRef<'_>) -> String {
    /// The serial number of 31 December 9999.
    const LAST_DAY: f64 = 2_958_465.0;
    match value {
        DataRef::Int(number) => number.to_string(),
        DataRef::Float(number) => number_text(*number),
        DataRef::String(text) | DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => {
            text.clone()
        }
        DataRef::SharedString(text) => (*text).to_owned(),
        DataRef::Bool(value) => value.to_string(),
        DataRef::DateTime(time) if (1.0..LAST_DAY).contains(&time.as_f64()) => {
            let (year, month, day, ..) = time.to_ymd_hms_milli();
            format!("{year:04}-{month:02}-{day:02}")
        }
        DataRef::Error(error) => error.to_string(),
        DataRef::DateTime(_) | DataRef::Empty => String::new(),
    }
}

/// Rounds away the error of binary fractions. Three decimals get a fourth, so that they don't look like thousands.
fn number_text(number: f64) -> String {
    let text = format!("{number:.6}");
    let text = text.trim_end_matches('0').trim_end_matches('.');
    match text.split_once('.') {
        Some((_, decimals)) if decimals.len() == 3 => format!("{text}0"),
        _ => text.to_owned(),
    }
}

fn ods(content: &str) -> Result<Vec<Sheet>, WorkbookError> {
    let document = xml::parse(content).map_err(damaged)?;
    let spreadsheet = xml::find(document.root_element(), "body/spreadsheet");
    let mut budget = Budget::new();
    let mut sheets = Vec::new();
    let hiding_styles = hidden::ods_styles(document.root_element());
    for table in xml::children(spreadsheet.ok_or(WorkbookError::Damaged)?, "table") {
        if xml::attribute(table, "style-name").is_some_and(|style| hiding_styles.contains(style)) {
            continue;
        }
        let mut hidden_rows = BTreeSet::new();
        let mut rows: Vec<Vec<String>> = Vec::new();
        let mut first = 0_usize;
        for row in (table.descendants()).filter(|node| node.tag_name().name() == "table-row") {
            let cells = ods_cells(row, &mut budget)?;
            let end = first.saturating_add(repeats(row, "number-rows-repeated"));
            for number in (first..end).take_while(|_| !cells.is_empty()) {
                budget.spend(
                    cells
                        .iter()
                        .map(|cell| size_of::<String>() + cell.len())
                        .sum(),
                )?;
                budget.reach(&mut rows, number)?.clone_from(&cells);
                if matches!(
                    xml::attribute(row, "visibility"),
                    Some("collapse" | "filter")
                ) {
                    hidden_rows.insert(number);
                }
            }
            first = end;
        }
        let name = xml::attribute(table, "name").unwrap_or_default().to_owned();
        sheets.push(Sheet {
            name,
            rows,
            hidden_rows,
        });
    }
    Ok(sheets)
}

fn ods_cells(row: Node<'_, '_>, budget: &mut Budget) -> Result<Vec<String>, WorkbookError> {
    let mut cells: Vec<String> = Vec::new();
    let mut first = 0_usize;
    for cell in row.children().filter(Node::is_element) {
        let text = clean(&ods_text(cell)).trim().to_owned();
        let end = first.saturating_add(repeats(cell, "number-columns-repeated"));
        for column in (first..end).take_while(|_| !text.is_empty()) {
            budget.spend(text.len())?;
            budget.reach(&mut cells, column)?.clone_from(&text);
        }
        first = end;
    }
    Ok(cells)
}

fn repeats(node: Node<'_, '_>, name: &str) -> usize {
    let count = xml::attribute(node, name).and_then(|count| count.parse().ok());
    count.unwrap_or(1)
}

fn ods_text(cell: Node<'_, '_>) -> String {
    if let Some(date) = xml::attribute(cell, "date-value") {
        return date.chars().take(10).collect();
    }
    if let Some(number) = xml::attribute(cell, "value").and_then(|value| value.parse().ok()) {
        let text = number_text(number);
        return match xml::attribute(cell, "currency") {
            Some(currency) => format!("{text} {currency}"),
            None => text,
        };
    }
    let parts = xml::children(cell, "p").flat_map(|paragraph| paragraph.descendants());
    let parts = parts.map(|node| match node.tag_name().name() {
        "p" | "line-break" => "\n",
        "s" | "tab" => " ",
        _ if node.is_text() => node.text().unwrap_or_default(),
        _ => "",
    });
    parts.collect()
}
