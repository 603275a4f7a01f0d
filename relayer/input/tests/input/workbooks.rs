//! Statements and member lists in `.xlsx` and `.ods`.

use std::io::{Cursor, Write};

use folkmoot_input::WorkbookError;
use folkmoot_input::members::{ListFileError, MemberList, decode_list};
use folkmoot_input::statement::ReadError;
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use super::statements::{USUAL, outcome, read, summary};

fn archive(files: &[(&str, &str)]) -> Vec<u8> {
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
    String::from_iter(
        cells
            .iter()
            .map(|cell| format!(r#"<c t="inlineStr"><is><t>{cell}</t></is></c>"#)),
    )
}

fn ods(rows: &str) -> Vec<u8> {
    let content = format!(
        "<document><body><spreadsheet><table>{rows}</table></spreadsheet></body></document>"
    );
    archive(&[("content.xml", &content)])
}

fn ods_texts(cells: &[&str]) -> String {
    String::from_iter(
        cells
            .iter()
            .map(|cell| format!("<table-cell><p>{cell}</p></table-cell>")),
    )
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
        let text = decode_list(&file).unwrap().text;
        let (members, _) = MemberList::parse(&text).members().unwrap();
        let read = members
            .iter()
            .map(|one| (one.line, &*one.name, one.email.as_deref()));
        assert_eq!(Vec::from_iter(read), [(4, ida[0], Some(ida[1]))]);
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
            xlsx(&String::from_iter((1..200).map(|row| {
                format!(r#"<row><c r="XFD{row}"><v>1</v></c></row>"#)
            }))),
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
