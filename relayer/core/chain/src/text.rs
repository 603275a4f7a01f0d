//! Normalises text that people type or save from an editor.

use std::io::{Error, ErrorKind};
use std::path::Path;

use unicode_normalization::UnicodeNormalization;
use zeroize::Zeroizing;

/// Folds a name for comparison, so that case, quote style and the composition of accents don't matter.
pub fn folded(name: &str) -> String {
    // Convert to upper case first, so that both lower-case sigmas fold to the same letter.
    name.to_uppercase()
        .to_lowercase()
        .nfc()
        .map(as_typed)
        .collect()
}

/// Undoes the substitutions that phones and word processors make.
fn as_typed(character: char) -> char {
    match character {
        '’' | '‘' | 'ʼ' | '´' => '\'',
        '“' | '”' => '"',
        '\u{2010}' | '\u{2011}' | '–' => '-',
        '\u{a0}' | '\u{202f}' => ' ',
        other => other,
    }
}

/// Reads a UTF-8 file, strips its byte order mark and converts CRLF to LF.
///
/// # Errors
/// Fails if the file can't be read or has another encoding.
pub fn read_text(path: impl AsRef<Path>) -> Result<String, Error> {
    // The file may contain a secret.
    let bytes = Zeroizing::new(std::fs::read(path)?);
    let encoding = match (bytes.as_slice(), str::from_utf8(&bytes)) {
        ([0xff, 0xfe, ..] | [0xfe, 0xff, ..] | [_, 0, ..] | [0, _, ..], _) => "UTF-16".to_owned(),
        (_, Err(error)) => format!("not UTF-8 from byte {} on", error.valid_up_to() + 1),
        (_, Ok(text)) => {
            return Ok(text
                .strip_prefix('\u{feff}')
                .unwrap_or(text)
                .replace("\r\n", "\n"));
        }
    };
    Err(Error::new(
        ErrorKind::InvalidData,
        format!("it is {encoding}: save it as UTF-8"),
    ))
}

#[cfg(test)]
mod tests {
    use super::folded;

    #[test]
    fn a_name_from_a_phone_equals_the_typed_one() {
        assert_eq!(
            folded("Seán\u{a0}O’Neil‑Day"),
            folded("SEA\u{301}N o'neil-day")
        );
        assert_ne!(folded("O’Neil"), folded("ONeil"));
    }
}
