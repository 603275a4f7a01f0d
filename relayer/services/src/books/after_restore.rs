//! Warns of transfers that may have been made in the period that a restore lost.

use folkmoot_journal::{Group, Movement};
use folkmoot_rules::Status;
use folkmoot_words::say;

use crate::context::Context;
use crate::restores::Restore;

/// How many of a group's newest proposals are searched for an earlier attempt at a payment.
const MAX_SEARCHED: usize = 100;

/// Returns a warning if a transfer that has been due since `due_at` may have been made before a restore.
pub(super) fn warning(cx: Context<'_>, restores: &[Restore], due_at: u64) -> Option<String> {
    let later = restores.iter().filter(|one| due_at <= one.restored_at);
    let backup_at = later.map(|one| one.backup_at).min()?;
    let day = cx.words.full_date(backup_at);
    Some(say!(cx.words, "maybe-paid", day = day))
}

/// Returns the earliest time at which a payment could have been due. A proposal that was still open in the backup may
/// have been approved and paid in the lost period. After the restore it is approved again, or fails and is repeated.
pub(super) fn earliest_due(payer: &Group, payment: &Movement) -> u64 {
    let Some(approved) = payment.proposal.and_then(|id| payer.proposal(id)) else {
        return payment.at;
    };
    let newest = payer.proposals().rev().take(MAX_SEARCHED);
    let failed_attempts = newest.filter(|other| {
        other.view.status != Status::Executed && other.content.actions == approved.content.actions
    });
    let times = failed_attempts.map(|attempt| attempt.view.opened_at);
    times.fold(approved.view.opened_at, u64::min)
}
