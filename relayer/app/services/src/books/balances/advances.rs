//! Lets joint books take a charge or a reversal above their balance. The account holder has advanced the difference.

use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::books::common::input::date_of;
use crate::books::history::movements::was_confirmed;
use crate::books::ledger::records::{EntryKind, Income, IncomeItem};

/// Builds the record of a correction, which lowers the balance if the amount is negative.
pub(crate) fn correction(cx: Context<'_>, amount: i64, description: String) -> Income {
    let item = IncomeItem {
        date: date_of(cx, cx.now()).to_string(),
        amount: amount.unsigned_abs(),
        description,
        is_correction: true,
        payer: None,
        is_imported: false,
        may_be_dues: false,
        opening: None,
    };
    let kind = if amount < 0 {
        EntryKind::Charge
    } else {
        EntryKind::Income
    };
    Income::of(kind, vec![item])
}

/// Builds the correction that adds the missing amount. It keeps the charge, so that nobody has to type that again.
pub(crate) fn before(cx: Context<'_>, charge: Income, missing: i64) -> Income {
    Income {
        charges_to_follow: charge.items,
        reversal_to_follow: charge.reverses,
        ..correction(cx, missing, say!(cx.words, "balance-advance-entry"))
    }
}

/// Returns the charge or the reversal for which the latest entry is an advance.
pub(crate) fn waiting_charge(cx: Context<'_>, joint: &Group) -> Option<Income> {
    let latest = joint.history.entries().last()?;
    let stands = latest.ended.is_none() || was_confirmed(joint, latest);
    let advance = Income::find(cx, joint, &latest.entry.reference, &latest.entry.amount)?;
    let kind = match advance.reversal_to_follow {
        Some(_) => EntryKind::Income,
        None => EntryKind::Charge,
    };
    (stands && !advance.charges_to_follow.is_empty()).then(|| Income {
        reverses: advance.reversal_to_follow,
        ..Income::of(kind, advance.charges_to_follow)
    })
}

/// Returns the venture's address with the reference of each of its corrections, for which no bank has a row.
pub(crate) fn recorded_corrections(cx: Context<'_>, joint: &Group) -> Vec<(String, String)> {
    let entries = joint
        .joint_books()
        .map_or(&[][..], |_| joint.history.entries());
    let corrections = entries
        .iter()
        .map(|recorded| &recorded.entry)
        .filter(|entry| {
            Income::find(cx, joint, &entry.reference, &entry.amount)
                .is_some_and(|record| record.is_correction())
        });
    corrections
        .map(|entry| (joint.address().to_owned(), entry.reference.clone()))
        .collect()
}
