//! Lists the waiting handovers, and lets the new account holder accept one.

use folkmoot_api::joint_books::EntryStep;
use folkmoot_journal::Group;
use folkmoot_words::say;

use super::access::{acts_for, joint_order, not_the_treasurer, require_books};
use super::after_restore::Repeats;
use super::handovers::Handover;
use super::names::{named, quoted};
use super::obligation_views::progress;
use super::obligations;
use super::types::{AccountHandover, Order};
use crate::context::Context;
use crate::error::Error;

pub(super) fn list(repeats: &Repeats<'_>) -> Vec<AccountHandover> {
    let cx = repeats.cx;
    let words = cx.words;
    let waiting = repeats.list.iter().filter_map(|obligation| {
        let handover = obligation.handover.as_ref()?;
        obligation
            .awaited_entry()
            .filter(|_| !obligation.is_withheld())?;
        Some(AccountHandover {
            id: obligation.id(),
            heading: say!(
                words,
                "books-handover",
                from = quoted(cx, handover.from_bank),
                to = quoted(cx, handover.to_bank),
                venture = words.quoted(handover.joint.name()),
                amount = words.money(&handover.amount)
            ),
            money: (&handover.amount).into(),
            venture: named(handover.joint),
            from: named(handover.from_bank),
            to: named(handover.to_bank),
            may_accept: acts_for(cx, handover.successor) && !obligation.is_incomplete(),
            warning: repeats.warning(obligation),
            bank_details: obligation.bank_details(),
            progress: progress(cx, obligation),
        })
    });
    waiting.collect()
}

/// Confirms, as the new account holder's treasurer, that the money has arrived.
pub async fn accept_handover(cx: Context<'_>, group: &Group, id: &str) -> Result<Order, Error> {
    require_books(cx, group)?;
    let list = obligations::open(cx, group).await?;
    let obligation = obligations::find(&list, group, id)?;
    let Some(Handover {
        joint,
        successor,
        waiting: Some(entry),
        ..
    }) = obligation.handover
    else {
        return Err(Error::missing("not-waiting"));
    };
    if !acts_for(cx, successor) {
        return Err(not_the_treasurer(cx, group));
    }
    if obligation.is_incomplete() {
        return Err(Error::conflict("transfers-incomplete"));
    }
    Ok(joint_order(
        cx,
        joint,
        successor,
        EntryStep::AcceptHandover,
        entry.clone(),
    ))
}
