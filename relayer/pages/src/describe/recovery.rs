//! Describes a recovery, and the proposal that settles it.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{Initiator, Recovery, RecoveryState};
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::Group;
use folkmoot_words::{Words, say};

use crate::request::RequestContext;
use crate::ui::Text;

/// Says who started a recovery, and when its waiting period ends.
pub(crate) fn started(req: &RequestContext, recovery: &Recovery) -> String {
    let key = match recovery.state {
        RecoveryState::Announced if recovery.initiator == Initiator::Officers => {
            "handover-state-announced"
        }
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

/// A recovery proposal counts as executed when its notice period begins. Warns while the new wallet is still waiting
/// for the seat.
pub(super) fn pending(req: &RequestContext, group: &Group, actions: &[Action]) -> Vec<Text> {
    let notes = actions.iter().filter_map(|action| {
        let (Action::RecoverSeat { seat, wallet }
        | Action::SettleRecovery {
            seat,
            wallet: Some(wallet),
        }) = action
        else {
            return None;
        };
        let recovery = group.state.seats.keys(*seat)?.recovery.as_ref()?;
        (recovery.wallet.key().eq_ignore_ascii_case(wallet.key())).then(|| {
            [
                Text::from(req.t("recovery-not-in-effect")).styled("warning"),
                started(req, recovery).into(),
                req.seat_link(group, *seat),
            ]
        })
    });
    notes.flatten().collect()
}
