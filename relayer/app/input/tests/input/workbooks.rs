//! Statements and member lists in `.xlsx` and `.ods`.

use std::io::{Cursor, Write};

use folkmoot_input::WorkbookError;
use folkmoot_input::members::{ListFileError, MemberList, decode_list, sheets_in};
use folkmoot_input::statement::{Doubt, ReadError};
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use super::statements::{USUAL, outcome, question, read, read_with, summary};

pub fn archive(files: &[(&str, &str)]) -> Vec<u8> {
    let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in files {
        let options = SimpleFileOptions::default().compression_level(Some(1));
        writer.start_file(*name, options).unwrap();
        writer.write_all(content.as_bytes()).unwrap();
    }
    writer.finish().unwrap().into_inner()
}

/// The style with index 1 is a date.
fn xlsx(rows: &str) -> Vec<u8> {
    let kinds = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let link = |kind, target| {
        format!(
            r#"<Relationships><Relationship Id="r1" Type="{kinds}/{kind}" Target="{target}"/></Relationships>"#
        )
    };
    let workbook = format!(
        r#"<workbook xmlns:r="{kinds}"><sheets><sheet name="A" sheetId="1" r:id="r1"/></sheets></workbook>"#
    );
    archive(&[
        ("_rels/.rels", &link("officeDocument", "xl/workbook.xml")),
        ("xl/workbook.xml", &workbook),
        (
            "xl/_rels/workbook.xml.rels",
            &link("worksheet", "worksheets/a.xml"),
        ),
        (
            "xl/styles.xml",
            r#"<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="14"/></cellXfs></styleSheet>"#,
        ),
        (
            "xl/worksheets/a.xml",
            &format!("<worksheet><sheetData>{rows}</sheetData></worksheet>"),
        ),
    ])
}

fn xlsx_texts(cells: &[&str]) -> String {
    cells
        .iter()
        .map(|cell| format!(r#"<c t="inlineStr"><is><t>{cell}</t></is></c>"#))
        .collect()
}

fn ods(rows: &str) -> Vec<u8> {
    let content = format!(
        "<document><body><spreadsheet><table>{rows}</table></spreadsheet></body></document>"
    );
    archive(&[("content.xml", &content)])
}

fn ods_texts(cells: &[&str]) -> String {
    cells
        .iter()
        .map(|cell| format!("<table-cell><p>{cell}</p></table-cell>"))
        .collect()
}

#[test]
fn dates_and_numbers_are_read_by_their_values() {
    let headings = ["Date", "Amount"];
    let excel = format!(
        r#"<row>{}</row><row><c s="1"><v>46098</v></c><c><v>44.999999999999993</v></c></row>
           <row><c s="1"><v>46099.5</v></c><c><v>-120</v></c></row>"#,
        xlsx_texts(&headings)
    );
    let open_document = format!(
        r#"<table-row>{}</table-row>
           <table-row><table-cell date-value="2026-03-17"><p>3/17</p></table-cell><table-cell value="45"/></table-row>
           <table-row><table-cell date-value="2026-03-18T12:00:00"/><table-cell value="-120" currency="EUR"/></table-row>
           <table-row number-rows-repeated="1048573"><table-cell number-columns-repeated="16384"/></table-row>"#,
        ods_texts(&headings)
    );
    for file in [xlsx(&excel), ods(&open_document)] {
        assert_eq!(summary(&read(file)), USUAL);
    }
}

#[test]
fn members_keep_the_numbers_of_their_rows() {
    let headings = ["Name", "Email"];
    let ida = ["Ida \"Red\" Roß, Jr", "ida@example.org"];
    let excel = format!(
        r#"<row>{}</row><row r="4">{}</row>"#,
        xlsx_texts(&headings),
        xlsx_texts(&ida)
    );
    let open_document = format!(
        r#"<table-row>{}</table-row><table-row number-rows-repeated="2"/><table-row>{}</table-row>"#,
        ods_texts(&headings),
        ods_texts(&ida)
    );
    for file in [xlsx(&excel), ods(&open_document)] {
        let text = decode_list(&file).unwrap();
        let (members, _) = MemberList::parse(&text).members().unwrap();
        let read = members
            .iter()
            .map(|one| (one.line, &*one.name, one.email.as_deref()));
        assert_eq!(read.collect::<Vec<_>>(), [(4, ida[0], Some(ida[1]))]);
    }
}

#[test]
fn a_small_file_that_unpacks_to_a_huge_one_is_refused() {
    let too_large = WorkbookError::TooLarge { limit_mb: 32 };
    let repeated = r#"<table-row number-rows-repeated="999999999"><table-cell number-columns-repeated="999" value="1"/></table-row>"#;
    for (file, error) in [
        (
            archive(&[("content.xml", &" ".repeat(32_000_001))]),
            too_large,
        ),
        (ods(repeated), too_large),
        (
            xlsx(
                &(1..200)
                    .map(|row| format!(r#"<row><c r="XFD{row}"><v>1</v></c></row>"#))
                    .collect::<String>(),
            ),
            too_large,
        ),
        (
            archive(&[("word/document.xml", "<a/>")]),
            WorkbookError::Damaged,
        ),
        (ods("")[..40].to_vec(), WorkbookError::Damaged),
    ] {
        assert_eq!(decode_list(&file), Err(ListFileError::Workbook(error)));
    }
    assert_eq!(
        outcome(b"PK\x03\x04", "EUR", &[]),
        Err(ReadError::Workbook(WorkbookError::Damaged))
    );
}

/// Each sheet has its attributes, and its rows as CSV.
fn ods_sheets(sheets: &[(&str, &str)]) -> Vec<u8> {
    let mut content = r#"<document><automatic-styles><style name="off"><table-properties display="false"/></style></automatic-styles><body><spreadsheet>"#.to_owned();
    for (attributes, rows) in sheets {
        let rows: Vec<_> = rows
            .lines()
            .map(|row| ods_texts(&row.split(',').collect::<Vec<_>>()))
            .collect();
        let rows = rows.join("</table-row><table-row>");
        content = format!("{content}<table {attributes}><table-row>{rows}</table-row></table>");
    }
    archive(&[(
        "content.xml",
        &(content + "</spreadsheet></body></document>"),
    )])
}

#[test]
fn every_visible_sheet_of_people_is_offered() {
    let file = ods_sheets(&[
        ("name='Rates'", "Adult,40"),
        (
            "name='Spring'",
            "Name,Email\nIda,ida@example.org\nAl,al@example.org",
        ),
        (
            "name='Old' style-name='off'",
            "Name,Email\nMo,mo@example.org",
        ),
        ("name='Autumn'", "Name,Email\nJo,jo@example.org"),
    ]);
    let text = decode_list(&file).unwrap();
    let sizes = sheets_in(&text)
        .into_iter()
        .map(|(name, list)| (name, MemberList::parse(list).members().unwrap().0.len()));
    assert_eq!(sizes.collect::<Vec<_>>(), [("Spring", 2), ("Autumn", 1)]);
}

#[test]
fn a_hidden_row_looks_lapsed() {
    let rows = [
        ["Email", "Name"],
        ["ida@example.org", "Ida"],
        ["al@example.org", "Al"],
    ];
    let [headings, ida, al] = rows.map(|row| xlsx_texts(&row));
    let excel = xlsx(&format!(
        r#"<row>{headings}</row><row r="3" hidden="1">{ida}</row><row hidden="false">{al}</row>"#
    ));
    let [headings, ida, al] = rows.map(|row| ods_texts(&row));
    let open_document = ods(&format!(
        "<table-row>{headings}</table-row><table-row visibility='filter'>{ida}</table-row><table-row>{al}</table-row>"
    ));
    for file in [excel, open_document] {
        let list = MemberList::parse(&decode_list(&file).unwrap());
        let read = list
            .people()
            .map(|person| (&*person.name, person.lapsed.is_some()));
        assert_eq!(read.collect::<Vec<_>>(), [("Ida", true), ("Al", false)]);
    }
}

#[test]
fn a_sheet_that_was_stored_as_the_account_is_still_read_and_can_be_changed() {
    let file = ods_sheets(&[
        ("name='Cash'", "Amount,Date\n-3,2026-03-01"),
        ("name='Bank'", "Date,Amount\n2026-03-17,45\n2026-03-18,-120"),
    ]);
    let mut asked = question(&file);
    assert!(matches!(asked.doubt, Doubt::Sheet { .. }));
    asked.layout.account = Some("Cash".to_owned());
    let cash = read_with(&file, "EUR", &[asked.layout]);
    assert_eq!(summary(&cash), "03-01 -300");
    assert_eq!(cash.settled, [asked.doubt.into()]);
    let mut layout = cash.layout.forgotten();
    layout.sheet = Some("Bank".to_owned());
    assert_eq!(summary(&read_with(&file, "EUR", &[layout])), USUAL);
}
