//! Decodes text files as editors, shells and spreadsheets save them.

use std::io;
use std::path::Path;

use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};
use thiserror::Error;

/// The first bytes of office documents, archives and PDFs.
const BINARY_FORMATS: [&[u8]; 4] = [b"PK\x03\x04", b"\xd0\xcf\x11\xe0", b"%PDF-", b"{\\rtf"];

/// No word of a Western European language has this many accented letters in a row.
const IMPLAUSIBLE_RUN: usize = 4;

/// The text of a file, without a byte order mark and with `\n` for every line break.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Decoded {
    /// Invisible characters are still present. See [`clean`](crate::clean()).
    pub text: String,
    /// The file isn't Unicode and was read as Windows-1252. That is a guess, so ask the user to check the result.
    pub is_guessed: bool,
}

/// Why a file can't be read as text. No variant quotes the file, which may hold a secret.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum DecodeError {
    /// The file is in a binary format, such as XLSX.
    #[error(
        "it is a workbook, document or archive, not plain text: save it as CSV or plain text in UTF-8"
    )]
    NotText,
    /// The file is damaged, mixes encodings, or uses a legacy encoding other than Windows-1252.
    #[error("line {line} isn't in UTF-8, UTF-16 or Windows-1252: save the file as UTF-8")]
    Encoding {
        /// The first line affected, counted from 1.
        line: usize,
    },
}

/// Reads and [decodes](decode) a file. Don't use it for secrets: it leaves copies in memory.
///
/// # Errors
/// The file can't be read, or a [`DecodeError`] with the kind `InvalidData`.
pub fn read_file(path: impl AsRef<Path>) -> io::Result<Decoded> {
    decode(&std::fs::read(path)?).map_err(|error| io::Error::new(io::ErrorKind::InvalidData, error))
}

/// Decodes UTF-8, UTF-16 or Windows-1252, with or without a byte order mark.
///
/// # Errors
/// The bytes aren't text in one of these encodings.
pub fn decode(bytes: &[u8]) -> Result<Decoded, DecodeError> {
    if BINARY_FORMATS.iter().any(|start| bytes.starts_with(start)) {
        return Err(DecodeError::NotText);
    }
    let (encoding, mark) = Encoding::for_bom(bytes).unwrap_or_else(|| (guess(bytes), 0));
    let (text, is_damaged) = encoding.decode_without_bom_handling(&bytes[mark..]);
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let is_guessed = encoding == WINDOWS_1252;
    let is_wrong = |line: &str| {
        line.contains('\0')
            || is_damaged && line.contains(char::REPLACEMENT_CHARACTER)
            || is_guessed && is_garbled(line)
    };
    match text.lines().position(is_wrong) {
        Some(index) => Err(DecodeError::Encoding { line: index + 1 }),
        None => Ok(Decoded { text, is_guessed }),
    }
}

fn guess(bytes: &[u8]) -> &'static Encoding {
    // In UTF-16, every ASCII character has a zero byte.
    let first_zero = bytes.iter().take(200).position(|byte| *byte == 0);
    let is_utf_16 = bytes.iter().filter(|byte| **byte == 0).count() * 4 > bytes.len();
    match first_zero {
        Some(index) if is_utf_16 && index % 2 == 1 => UTF_16LE,
        Some(_) if is_utf_16 => UTF_16BE,
        // Valid UTF-8 among invalid bytes means a mix of encodings, which is reported as damage.
        _ if bytes.is_ascii() || bytes.utf8_chunks().any(|chunk| !chunk.valid().is_ascii()) => {
            UTF_8
        }
        _ => WINDOWS_1252,
    }
}

/// Whether a line looks like another legacy encoding read as Windows-1252, such as `JosŽ` or `Ìàðèÿ`.
fn is_garbled(line: &str) -> bool {
    let characters: Vec<char> = line.chars().collect();
    let is_unassigned = |character: &char| ('\u{80}'..='\u{9f}').contains(character);
    let is_run = |run: &[char]| {
        run.iter()
            .all(|one| !one.is_ascii() && !one.is_whitespace())
    };
    let is_odd_pair = |pair: &[char]| {
        pair[0].is_lowercase() && "ŽŸŠŒƒ‡‰ˆ‚³¹¿¤".contains(pair[1])
            || "£¯".contains(pair[0]) && pair[1].is_alphabetic()
    };
    characters.iter().any(is_unassigned)
        || characters.windows(IMPLAUSIBLE_RUN).any(is_run)
        || characters.windows(2).any(is_odd_pair)
}
