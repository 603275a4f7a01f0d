//! Reads request bodies.

use serde::de::DeserializeOwned;

/// Parses JSON. Files that are saved on Windows often start with a byte order mark, which is skipped.
pub fn parse_json<T: DeserializeOwned>(body: &[u8]) -> serde_json::Result<T> {
    serde_json::from_slice(body.strip_prefix("\u{feff}".as_bytes()).unwrap_or(body))
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_byte_order_mark_is_skipped() {
        for body in ["[1]", "\u{feff}[1]\r\n"] {
            assert_eq!(super::parse_json::<[u8; 1]>(body.as_bytes()).unwrap(), [1]);
        }
    }
}
