//! Warns of transfers that may have been made in the period that a restore lost.

use folkmoot_journal::{Group, Movement};
use folkmoot_words::say;

use crate::context::Context;
use crate::restores::Restore;

/// Returns a warning if a transfer that has been due since `due_at` may have been made before a restore.
pub(super) fn warning(cx: Context<'_>, restores: &[Restore], due_at: u64) -> Option<String> {
    let later = restores.iter().filter(|one| due_at <= one.restored_at);
    let backup_at = later.map(|one| one.backup_at).min()?;
    let day = cx.words.full_date(backup_at);
    Some(say!(cx.words, "maybe-paid", day = day))
}

/// Returns the earliest time at which a payment could have been due. A proposal that was still open in the backup may
/// have been approved and paid in the lost period, and then approved again.
pub(super) fn earliest_due(payer: &Group, payment: &Movement) -> u64 {
    let proposal = payment.proposal.and_then(|id| payer.proposal(id));
    proposal.map_or(payment.at, |proposal| proposal.view.opened_at)
}
