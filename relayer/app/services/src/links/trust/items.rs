//! The attachments that the checks need. `docs/integrating/site-protocol.md` specifies them.

use cosmwasm_std::HexBinary;
use folkmoot_protocol::links::Attachment;
use serde::{Deserialize, Serialize};
use serde_json::json;

/// In bytes, so that a part fits a page although its quotes are escaped.
pub(crate) const PART_BYTES: usize = 100_000;
/// A longer record is withheld.
pub const MAX_PARTS: u64 = 200;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", content = "body", rename_all = "snake_case")]
pub enum Item {
    VoteRecord(RecordPart),
}

const KINDS: [&str; 1] = ["vote_record"];

/// A piece of a [record's](crate::sites::trust::record::VoteRecord) text.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordPart {
    /// The hash of the statement that asked for the vote.
    pub question: HexBinary,
    /// From 0.
    pub part: u64,
    pub parts: u64,
    pub text: String,
}

impl Item {
    /// Parses an attachment and checks its limits. Returns `None` for a kind that isn't one of these.
    pub fn read(attachment: &Attachment) -> Result<Option<Self>, String> {
        let kind = &attachment.kind;
        if !KINDS.contains(&kind.as_str()) {
            return Ok(None);
        }
        let item: Self = serde_json::from_value(json!(attachment)).map_err(|error| {
            // The error can quote the whole input.
            let reason: String = error.to_string().chars().take(200).collect();
            format!("an attachment of the kind {kind} can't be read: {reason}")
        })?;
        item.check_limits()?;
        Ok(Some(item))
    }

    pub fn attachment(&self) -> Result<Attachment, serde_json::Error> {
        serde_json::from_value(serde_json::to_value(self)?)
    }

    fn check_limits(&self) -> Result<(), String> {
        let Self::VoteRecord(piece) = self;
        check_limit("parts of a record", piece.parts, MAX_PARTS)?;
        check_limit("parts", piece.part.saturating_add(1), piece.parts)?;
        check_limit("bytes in a part", piece.text.len(), PART_BYTES)
    }
}

fn check_limit<T: PartialOrd + std::fmt::Display>(
    what: &str,
    found: T,
    limit: T,
) -> Result<(), String> {
    if found > limit {
        return Err(format!("at most {limit} {what} are allowed, not {found}"));
    }
    Ok(())
}
