//! Recognises the kind of a file, and reads it with the layout that the treasurer chose for it.

use jiff::civil::Date;

use super::accounts::{self, Part};
use super::context::{Books, Stop, layout_id};
use super::layout::Layout;
use super::outcome::{Column, Doubt, Format, Outcome, Question, ReadError, Reading, Settled};
use super::table::Table;
use super::{camt, mt940, ofx, selection, size, zipped};
use crate::clean;
use crate::file::decode_statement;
use crate::workbook::{self, is_plain_zip, is_zip};

/// Reads statements in CSV, `.xlsx`, `.ods`, OFX, CAMT.053 and MT940, and ZIP archives of CAMT files.
#[derive(Debug, Clone, Copy)]
pub struct Reader<'a> {
    books: Books<'a>,
}

/// What is known about a file, whether or not it can be read.
struct Progress<'a> {
    saved: &'a [Layout],
    layout: Layout,
    is_remembered: bool,
    columns: Vec<Column>,
    settled: Vec<Settled>,
}

impl Progress<'_> {
    fn recognise(&mut self, id: String) {
        let saved = self.saved.iter().find(|layout| layout.id == id);
        self.is_remembered = saved.is_some();
        self.layout = saved.cloned().unwrap_or_default();
        self.layout.id = id;
    }

    fn read_table(
        &mut self,
        table: &Table,
        format: Format,
        books: Books<'_>,
    ) -> Result<Reading, Stop> {
        self.columns = table.columns();
        selection::read(table, format, books, &mut self.layout, &mut self.settled)
    }

    fn read_parts(&mut self, parts: Vec<Part>, format: Format) -> Result<Reading, Stop> {
        let choices = accounts::names(&parts);
        if format != Format::Ofx {
            self.recognise(accounts_id(&choices));
        }
        if choices.len() > 1 && self.layout.account.is_some() {
            self.settled.push(Doubt::Account { choices }.into());
        }
        accounts::read(parts, format, &self.layout)
    }
}

fn accounts_id(accounts: &[String]) -> String {
    layout_id(&format!("accounts {}", accounts.join("|")))
}

impl<'a> Reader<'a> {
    /// `currency` is the code of the books' currency, such as `EUR`. A date long after `today` is refused.
    pub const fn new(currency: &'a str, decimals: usize, today: Date) -> Self {
        let books = Books {
            currency,
            decimals,
            today,
            is_correction: false,
            max_rows: None,
        };
        Self { books }
    }

    /// Reads with a layout that the treasurer has just chosen for this file. Its order of dates isn't questioned.
    #[must_use]
    pub const fn correcting(mut self) -> Self {
        self.books.is_correction = true;
        self
    }

    /// Refuses a file that clearly has more transactions, without reading them. The caller checks the exact number.
    #[must_use]
    pub const fn at_most(mut self, rows: usize) -> Self {
        self.books.max_rows = Some(rows);
        self
    }

    /// Reads a file with the first of `layouts` that was made for its headings, or else works out its layout.
    ///
    /// # Errors
    /// The file isn't a statement in this currency, or has a row that can't be read.
    pub fn read(self, file: &[u8], layouts: &[Layout]) -> Result<Outcome, ReadError> {
        let mut progress = Progress {
            saved: layouts,
            layout: Layout::default(),
            is_remembered: false,
            columns: Vec::new(),
            settled: Vec::new(),
        };
        let result = if !is_zip(file) {
            size::check_files([file], self.books)?;
            self.read_text(&decode_statement(file, self.books.currency)?, &mut progress)
        } else if is_plain_zip(file) {
            self.read_archive(file, &mut progress)
        } else {
            self.read_workbook(file, &mut progress)
        };
        match result {
            Ok(reading) => Ok(Outcome::Read(Reading {
                columns: progress.columns,
                layout: progress.layout,
                is_remembered: progress.is_remembered,
                settled: progress.settled,
                ..reading
            })),
            Err(Stop::Ask(doubt)) => Ok(Outcome::Ask(Question {
                doubt,
                settled: progress.settled,
                columns: progress.columns,
                layout: progress.layout,
            })),
            Err(Stop::Fail(error)) => Err(error),
        }
    }

    fn read_text(self, text: &str, progress: &mut Progress<'_>) -> Result<Reading, Stop> {
        let text = clean(text);
        let (format, parts) = if ofx::is_ofx(&text) {
            let parsed = ofx::parse(&text, self.books)?;
            let accounts: Vec<_> = parsed
                .iter()
                .map(|(part, _)| part.account.clone())
                .collect();
            progress.recognise(accounts_id(&accounts));
            if progress.layout.signs.is_some() {
                progress
                    .settled
                    .extend(ofx::doubt(&parsed).map(Settled::from));
            }
            (Format::Ofx, ofx::settle_signs(parsed, &progress.layout)?)
        } else if camt::is_camt(&text) {
            (Format::Camt, camt::parse(&text, self.books)?)
        } else if mt940::is_mt940(&text) {
            (Format::Mt940, mt940::parse(&text, self.books)?)
        } else {
            let table = Table::of_text(&text).ok_or(ReadError::NotAStatement)?;
            progress.recognise(table.id());
            return progress.read_table(&table, Format::Csv, self.books);
        };
        progress.read_parts(parts, format)
    }

    fn read_archive(self, file: &[u8], progress: &mut Progress<'_>) -> Result<Reading, Stop> {
        let files = zipped::files(file)?;
        size::check_files(
            files.iter().map(|(_, content)| content.as_slice()),
            self.books,
        )?;
        match files.as_slice() {
            [(_, only)] if !is_zip(only) => {
                let text = decode_statement(only, self.books.currency).map_err(ReadError::from)?;
                self.read_text(&text, progress)
            }
            files => progress.read_parts(zipped::parse(files, self.books)?, Format::Camt),
        }
    }

    /// If several sheets look like statements, the treasurer chooses one.
    fn read_workbook(self, file: &[u8], progress: &mut Progress<'_>) -> Result<Reading, Stop> {
        size::check_workbook(file, self.books)?;
        let sheets = workbook::sheets(file).map_err(ReadError::from)?;
        let tables = sheets
            .into_iter()
            .filter_map(|sheet| Some((sheet.name, Table::of_sheet(sheet.rows)?)));
        let tables: Vec<_> = tables.collect();
        let table = match &tables[..] {
            [] => return Err(ReadError::NotAStatement.into()),
            [(_, table)] => {
                progress.recognise(table.id());
                table
            }
            _ => {
                let ids: Vec<_> = tables
                    .iter()
                    .map(|(name, table)| format!("{name} {}", table.id()))
                    .collect();
                progress.recognise(layout_id(&ids.join("|")));
                let layout = &mut progress.layout;
                // Release 0.1.1 stored the sheet as the account.
                layout.sheet = layout.sheet.take().or_else(|| layout.account.take());
                let chosen = tables
                    .iter()
                    .find(|(name, _)| layout.sheet.as_ref() == Some(name));
                let choices = tables.iter().map(|(name, _)| name.clone()).collect();
                let Some((_, table)) = chosen else {
                    return Err(Doubt::Sheet { choices }.into());
                };
                progress.settled.push(Doubt::Sheet { choices }.into());
                table
            }
        };
        progress.read_table(table, Format::Workbook, self.books)
    }
}
