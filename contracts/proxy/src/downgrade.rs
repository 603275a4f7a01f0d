//! Prepares a proxy's storage for the wasm of release 0.1.1, which an old link runs again after a move to a network.
//!
//! That wasm parses its own statement when the partner's result arrives. If it can't, it accepts nothing further. It does
//! accept the result of a statement that it can't find.

use cosmwasm_std::from_json;
use folkmoot_api::action::Action;
use folkmoot_api::msg::ExecuteMsg;

use crate::msg::Sent;
use crate::state::{SENT, SENT_NUMBERS};
use crate::statement::Body;

/// If a storage entry is a statement that 0.1.1 may be unable to parse, returns the key by which a result would find it.
pub fn key_to_omit(key: &[u8], value: &[u8]) -> Option<Vec<u8>> {
    let number = u64::from_be_bytes(*key.last_chunk()?);
    if *SENT.key(number) != *key {
        return None;
    }
    let sent: Sent = from_json(value).ok()?;
    let is_at_risk = match sent.parse().ok()?.body {
        Body::Turnout { .. } | Body::ProposeUnder(_) => true,
        Body::Message(message) => match *message {
            ExecuteMsg::Propose { proposal: spec } | ExecuteMsg::Amend { spec, .. } => {
                spec.actions.iter().any(may_be_new)
            }
            _ => false,
        },
        _ => false,
    };
    is_at_risk.then(|| SENT_NUMBERS.key(sent.hash().as_slice()).to_vec())
}

/// The changes of the rules have gained variants, and a proposal to a federation can contain any action.
const fn may_be_new(action: &Action) -> bool {
    action.touches_rules()
        || matches!(
            action,
            Action::ProposeUpstream { .. }
                | Action::AppointInvited { .. }
                | Action::WithdrawObjection { .. }
        )
}
