//! Decodes text files as editors, shells and spreadsheets save them.

use std::io;
use std::path::Path;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8};
use thiserror::Error;

/// The first bytes of office documents, archives and PDFs.
const BINARY_FORMATS: [&[u8]; 4] = [b"PK\x03\x04", b"\xd0\xcf\x11\xe0", b"%PDF-", b"{\\rtf"];

/// Why a file can't be read as text. No variant quotes the file, which may hold a secret.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum DecodeError {
    /// The file is in a binary format, such as XLSX.
    #[error(
        "it is a workbook, document or archive, not plain text: save it as CSV or plain text in UTF-8"
    )]
    NotText,
    /// The file is damaged, mixes encodings, or uses a legacy encoding.
    #[error(
        "line {line} isn't in UTF-8: save the file as UTF-8, which a spreadsheet calls “CSV UTF-8”"
    )]
    Encoding {
        /// The first line affected, counted from 1.
        line: usize,
    },
}

/// Reads and [decodes](decode) a file. Don't use it for secrets: it leaves copies in memory.
///
/// # Errors
/// The file can't be read, or a [`DecodeError`] with the kind `InvalidData`.
pub fn read_file(path: impl AsRef<Path>) -> io::Result<String> {
    decode(&std::fs::read(path)?).map_err(|error| io::Error::new(io::ErrorKind::InvalidData, error))
}

/// Decodes UTF-8, or UTF-16 with a byte order mark. Every line break becomes `\n`, and invisible characters
/// [remain](crate::clean()).
///
/// Legacy encodings are refused, because a short list of names doesn't show which of them it uses.
///
/// # Errors
/// The bytes aren't text in one of these encodings.
pub fn decode(bytes: &[u8]) -> Result<String, DecodeError> {
    decode_as(UTF_8, bytes)
}

/// Like [`decode`], but also detects the legacy encodings that banks use. The currency's country is the hint.
pub(crate) fn decode_statement(bytes: &[u8], currency: &str) -> Result<String, DecodeError> {
    // Validating UTF-8 is much quicker than detecting it.
    if str::from_utf8(bytes).is_ok() {
        return decode(bytes);
    }
    let letters = currency.bytes().filter(u8::is_ascii_alphabetic).take(2);
    let country: Vec<u8> = letters.map(|letter| letter.to_ascii_lowercase()).collect();
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    decode_as(detector.guess(Some(&country), Utf8Detection::Deny), bytes)
}

/// A byte order mark overrides `encoding`.
fn decode_as(encoding: &'static Encoding, bytes: &[u8]) -> Result<String, DecodeError> {
    if BINARY_FORMATS.iter().any(|start| bytes.starts_with(start)) {
        return Err(DecodeError::NotText);
    }
    let (text, _, is_damaged) = encoding.decode(bytes);
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    // UTF-16 without a byte order mark has zero bytes.
    let is_wrong = |line: &str| {
        line.contains('\0') || is_damaged && line.contains(char::REPLACEMENT_CHARACTER)
    };
    match text.lines().position(is_wrong) {
        Some(index) => Err(DecodeError::Encoding { line: index + 1 }),
        None => Ok(text),
    }
}
