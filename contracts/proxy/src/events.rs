//! The proxy's events. A chain adds `wasm-` to each type.

use cosmwasm_std::{Event, HexBinary};

use crate::msg::Stage;

/// A statement is ready to be signed. Attributes: `number`, `hash`.
pub const STORED: &str = "statement_stored";
/// Attributes: `number` and `hash` of the partner's statement.
pub const ACCEPTED: &str = "statement_accepted";
/// The partner sent a result. Attributes: `number` and `hash` of this site's statement, and `refused`.
pub const ANSWERED: &str = "statement_answered";
/// The link is halted. Attributes: `number` and `hash` of the refused statement.
pub const CONFLICT: &str = "statements_conflict";
/// Attribute: `epoch`.
pub const EPOCH_STARTED: &str = "epoch_started";
/// Attribute: `epoch`.
pub const PARTNER_RESTORED: &str = "partner_restored";
/// Attribute: `accounts`, separated by commas.
pub const PARTNER_KEYS_CHANGED: &str = "partner_keys_changed";
/// Attribute: `stage`.
pub const STAGE_CHANGED: &str = "link_stage_changed";
/// The group refused a call that needs no result, such as the release of a rescinded decision. Attribute: `reason`.
pub const CALL_FAILED: &str = "group_call_failed";

pub(crate) fn about(kind: &str, number: u64, hash: &HexBinary) -> Event {
    Event::new(kind)
        .add_attribute("number", number.to_string())
        .add_attribute("hash", hash.to_hex())
}

pub(crate) fn epoch(kind: &str, epoch: u64) -> Event {
    Event::new(kind).add_attribute("epoch", epoch.to_string())
}

pub(crate) fn stage(stage: Stage) -> Event {
    let name = match stage {
        Stage::Created => "created",
        Stage::Offered => "offered",
        Stage::Linked => "linked",
        Stage::Ended => "ended",
    };
    Event::new(STAGE_CHANGED).add_attribute("stage", name)
}
