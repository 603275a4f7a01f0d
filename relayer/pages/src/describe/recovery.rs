//! Describes a recovery, and the proposal that settles it.

use folkmoot_api::msg::{Recovery, RecoveryState};
use folkmoot_api::wallet::Wallet;
use folkmoot_words::{Words, say};

use crate::request::RequestContext;

/// Says who started a recovery, and when its waiting period ends.
pub(crate) fn started(req: &RequestContext, recovery: &Recovery) -> String {
    let key = match recovery.state {
        RecoveryState::Announced => "recovery-state-announced",
        RecoveryState::Contested(_) => "recovery-state-contested",
        RecoveryState::Upheld => "recovery-state-upheld",
    };
    let by = req.words.term("recovery-by", recovery.initiator.as_str());
    say!(
        req.words,
        key,
        by = by,
        at = req.words.moment(recovery.from, req.now())
    )
}

pub(crate) fn settlement(words: &Words, name: &str, wallet: Option<&Wallet>) -> String {
    match wallet {
        Some(_) => say!(words, "uphold-summary", name = name),
        None => say!(words, "settle-by-ending", name = name),
    }
}
