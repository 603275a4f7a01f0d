//! Brings running books to the free money.

use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::balances::advances;
use crate::books::balances::load::balances_of;
use crate::books::balances::types::Balances;
use crate::books::common::access::{acts_for, is_running, not_the_treasurer, require_running};
use crate::books::common::types::DraftEntry;
use crate::books::history::periods::awaits_holder;
use crate::books::ledger::records::Income;
use crate::books::recording::income;

/// Returns the entry that the account holder should record next: a correction, or the charge after an advance.
pub(crate) fn next_entry(cx: Context<'_>, joint: &Group, balances: &Balances) -> Option<Income> {
    let books = joint
        .joint_books()
        .filter(|_| is_running(joint) && !awaits_holder(joint))?;
    // A waiting entry or handover would change the amount again.
    let is_final = joint.history.pending_entries().next().is_none() && books.handovers.is_empty();
    advances::waiting_charge(cx, joint).or_else(|| {
        let is_needed = is_final && balances.correction != 0;
        is_needed.then(|| {
            advances::correction(
                cx,
                balances.correction,
                say!(cx.words, "balance-correction-entry"),
            )
        })
    })
}

/// Prepares that entry, for the account holder's treasurer. Another partner confirms it as usual.
pub async fn correct_books(cx: Context<'_>, joint: &Group, key: &str) -> Result<DraftEntry, Error> {
    require_running(cx, joint)?;
    if !acts_for(cx, joint) {
        return Err(not_the_treasurer(cx, joint));
    }
    let balances = balances_of(cx, joint).await?;
    let entry = next_entry(cx, joint, &balances).ok_or_else(|| Error::missing("not-waiting"))?;
    income::draft_with_advance(cx, joint, entry, key).await
}
