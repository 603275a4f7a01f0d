//! Converts between a receipt's bytes and its text.
//!
//! Members sign the hash of a receipt's base64, and archives and other sites carry that text. Its row in the register has
//! an empty body, unless another site sent something that isn't base64.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;

use crate::base::database::Database;

/// An SQL expression for the length of any text in `private_texts`. It reads no content.
pub(crate) const TEXT_LENGTH: &str = "(octet_length(body) + coalesce((SELECT (bytes + 2) / 3 * 4 FROM file_index \
    WHERE file_index.grp = private_texts.grp AND receipt = private_texts.hash), 0))";

/// Accepts only canonical base64, so encoding the bytes gives the signed text again.
pub(crate) fn decode(text: &str) -> Option<Vec<u8>> {
    BASE64_STANDARD.decode(text).ok()
}

/// A receipt's bytes, or the body of any other row.
pub(crate) enum Body {
    Bytes(Vec<u8>),
    Text(String),
}

impl Body {
    /// Also returns a hidden text. Returns `None` for a receipt that the copy from which the site was restored left out.
    pub(crate) async fn load(db: &Database, group: &str, hash: &str) -> sqlx::Result<Option<Self>> {
        let query = sqlx::query_as(
            "SELECT body, content FROM private_texts \
             LEFT JOIN file_index ON file_index.grp = private_texts.grp AND receipt = hash LEFT JOIN files ON file = id \
             WHERE private_texts.grp = $1 AND hash = $2 AND (id IS NULL OR file IS NOT NULL)",
        );
        let query = query.bind(group).bind(hash);
        let row: Option<(String, Option<Vec<u8>>)> = query.fetch_optional(db.readers()).await?;
        Ok(row.map(|(text, content)| content.map_or(Self::Text(text), Self::Bytes)))
    }

    pub(crate) fn into_text(self) -> String {
        match self {
            Self::Bytes(content) => BASE64_STANDARD.encode(content),
            Self::Text(text) => text,
        }
    }

    pub(crate) fn into_bytes(self) -> Option<Vec<u8>> {
        match self {
            Self::Bytes(content) => Some(content),
            Self::Text(_) => None,
        }
    }
}
