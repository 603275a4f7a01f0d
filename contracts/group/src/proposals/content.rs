//! Validates and hashes a proposal's content.

use cosmwasm_std::{Binary, Deps, Env};
use folkmoot_rules::{Content, TextRef, check_lines, content_hash};
use folkmoot_wire::to_json;
use sha2::{Digest, Sha256};

use crate::action::{Action, ActionError};
use crate::checks::check_given;
use crate::error::ContractError;
use crate::limits::MAX_ACTION_BYTES;
use crate::msg::Text;
use crate::proposals::actions::check_action;
use crate::proposals::content_hash::ContentHash;
use crate::proposals::proposal::StoredText;

pub(crate) fn check_actions(
    deps: Deps,
    env: &Env,
    actions: &[Action],
) -> Result<(), ContractError> {
    let json = to_json(actions);
    let bytes = json.len();
    if bytes > MAX_ACTION_BYTES {
        return Err(ActionError::TooLong {
            limit: MAX_ACTION_BYTES,
            bytes,
        }
        .into());
    }
    actions
        .iter()
        .try_for_each(|action| check_action(deps, env, action))?;
    // Check every string in the actions, including those that only another group would read.
    Ok(check_lines(
        "list of actions",
        &String::from_utf8_lossy(&json),
    )?)
}

/// Validates a text and converts it to its stored form.
pub(crate) fn stored_text(text: Text) -> Result<Option<StoredText>, ContractError> {
    check_given(&text)?;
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

pub(crate) fn hash(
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
