//! Reads a ZIP archive of statements. Some banks deliver one CAMT file for each day.

use std::collections::HashSet;

use super::accounts::Part;
use super::camt;
use super::context::Books;
use super::outcome::ReadError;
use crate::file::decode_statement;
use crate::{clean, workbook};

/// Returns the names and contents of the files, without printable copies and the files that an operating system adds.
pub fn files(archive: &[u8]) -> Result<Vec<(String, Vec<u8>)>, ReadError> {
    let mut files = workbook::unpack(archive)?;
    files.retain(|(path, content)| {
        let name = path.rsplit('/').next().unwrap_or_default();
        !name.starts_with('.') && !content.starts_with(b"%PDF")
    });
    // The names give the order within a day, in which page 2 precedes page 10.
    files.sort_by_cached_key(|(path, _)| (path.len(), path.clone()));
    Ok(files)
}

/// Refuses a mixture of statements, reports and notifications, because each kind repeats the others' entries.
pub fn parse(files: &[(String, Vec<u8>)], books: Books<'_>) -> Result<Vec<Part>, ReadError> {
    let mut parts = Vec::new();
    let mut seen = HashSet::new();
    let mut first_kind = None;
    for (path, content) in files {
        let name: String = path.chars().take(120).collect();
        let text = decode_statement(content, books.currency)
            .map(|text| clean(&text))
            .unwrap_or_default();
        let kind = ["BkToCstmrStmt", "BkToCstmrAcctRpt"].map(|element| text.contains(element));
        if !camt::is_camt(&text) || *first_kind.get_or_insert(kind) != kind {
            return Err(ReadError::MixedArchive { name });
        }
        // A second download of a message differs only in its header.
        let (_, body) = text.rsplit_once("GrpHdr>").unwrap_or(("", &text));
        if !seen.insert(body.to_owned()) {
            continue;
        }
        let parsed = camt::parse(&text, books);
        parts.extend(parsed.map_err(|error| ReadError::InArchive {
            name,
            error: Box::new(error),
        })?);
    }
    Ok(parts)
}
