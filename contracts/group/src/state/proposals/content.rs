//! Converts a proposal's text to its stored form, and hashes its content.

use cosmwasm_std::Binary;
use folkmoot_rules::{Content, TextRef, content_hash};
use sha2::{Digest, Sha256};

use crate::action::Action;
use crate::error::ContractError;
use crate::msg::Text;
use crate::state::checks::check_submitted_text;
use crate::state::proposals::content_hash::ContentHash;
use crate::state::proposals::proposal::StoredText;

/// Validates a text and converts it to its stored form.
pub(crate) fn to_stored_text(text: Text) -> Result<Option<StoredText>, ContractError> {
    check_submitted_text(&text)?;
    Ok(match text {
        Text::None => None,
        Text::Stored(text) => Some(StoredText::Stored(text)),
        Text::Carried(text) => {
            let sha256 = Sha256::digest(text.as_bytes());
            Some(StoredText::Carried(Binary::from(sha256.as_slice())))
        }
        Text::Linked { uri, sha256 } => Some(StoredText::Linked(uri, sha256.into())),
    })
}

pub(crate) fn hash_content(
    version: u32,
    title: &str,
    text: Option<&StoredText>,
    actions: &[Action],
) -> Result<ContentHash, ContractError> {
    let text = match text {
        None => TextRef::Text(""),
        Some(StoredText::Stored(text)) => TextRef::Text(text),
        Some(StoredText::Carried(sha256) | StoredText::Linked(_, sha256)) => {
            TextRef::Sha256(sha256.to_array()?)
        }
    };
    let sha256 = content_hash(&Content {
        version,
        title,
        text,
        actions,
    })?;
    Ok(sha256.into())
}
