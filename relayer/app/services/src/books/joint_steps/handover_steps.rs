//! Lists the waiting handovers, and lets the new account holder accept one.

use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::EntryStep;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::bank_transfers::transfers::TransferKind;
use crate::books::bank_transfers::types::Role;
use crate::books::common::access::{acts_for, joint_order, not_the_treasurer, require_books};
use crate::books::common::names::{named, quoted};
use crate::books::common::types::{AccountHandover, Order};
use crate::books::debts::after_restore::Repeats;
use crate::books::debts::list as obligations;
use crate::books::debts::transfer_steps::Target;
use crate::books::debts::views::progress;
use crate::books::history::amounts::units;
use crate::books::joint::handovers::Handover;
use crate::books::obligations::obligation::Obligation;

/// Returns the entry for the part of a short handover that has arrived, and that the venture can't spend yet.
pub(crate) fn arrived_part(cx: Context<'_>, obligation: &Obligation<'_>) -> Option<Entry> {
    let handover = obligation.handover.as_ref()?;
    let waiting = handover.waiting?;
    // An earlier contract accepts only the whole amount.
    handover.joint.accounts()?;
    let received = obligation
        .side(Role::Payee)
        .filter(|side| side.is_stated && side.owed() > 0)?;
    let part = units(&waiting.amount).saturating_sub(received.owed());
    (part > 0 && !is_acceptance_on_its_way(cx, handover)).then(|| Entry {
        amount: obligation.coin(part),
        ..waiting.clone()
    })
}

/// Until the copy of a venture shows an acceptance, the same part could be accepted twice.
fn is_acceptance_on_its_way(cx: Context<'_>, handover: &Handover<'_>) -> bool {
    let link = handover
        .joint
        .remote()
        .and_then(|remote| cx.chain.proxy(&remote.proxy));
    // The reference starts with the former holder's address, which differs between the sites.
    let ending = handover
        .reference
        .trim_start_matches(|letter: char| letter != '/');
    let requests = link.into_iter().flat_map(|link| &link.requests);
    let sent = requests.filter(|request| match &request.message {
        ExecuteMsg::PartnerEntry { step, entry, .. } => {
            *step == EntryStep::AcceptHandover && entry.reference.ends_with(ending)
        }
        _ => false,
    });
    let parts = handover.joint.history.settlements().handover_parts.iter();
    let shown = parts.filter(|part| part.reference == handover.reference);
    sent.count() + handover.earlier_parts.len() > shown.count()
}

pub(crate) fn list(repeats: &Repeats<'_>) -> Vec<AccountHandover> {
    let cx = repeats.cx;
    let words = cx.words;
    let waiting = repeats.list.iter().filter_map(|obligation| {
        let handover = obligation.handover.as_ref()?;
        obligation
            .awaited_entry()
            .filter(|_| !obligation.is_withheld())?;
        let part = arrived_part(cx, obligation);
        let mut progress = progress(cx, obligation);
        if let Some(part) = &part {
            progress.push(say!(
                words,
                "parts-handover-in-part",
                amount = words.money(&part.amount)
            ));
        }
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
            booked: obligation
                .change
                .and(handover.waiting)
                .map(|entry| (&entry.amount).into()),
            from: named(handover.from_bank),
            to: named(handover.to_bank),
            may_accept: acts_for(cx, handover.successor)
                && (part.is_some() || !obligation.is_incomplete()),
            warning: repeats.warning(obligation),
            bank_details: obligation.bank_details(),
            progress,
        })
    });
    waiting.collect()
}

/// Confirms, as the new account holder's treasurer, that the money has arrived, or as much of it as she has recorded.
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
    let entry = match arrived_part(cx, obligation) {
        Some(part) => part,
        None if obligation.is_incomplete() => return Err(Error::conflict("transfers-incomplete")),
        None => entry.clone(),
    };
    // The contract knows only its own amount, so a row says what the acceptance stands for.
    let change = obligation.change.unwrap_or(0);
    if change != obligation.agreed_change() {
        let target = Target::new(cx, obligation, Role::Payee)?;
        target.add(TransferKind::Agreed, change, "").await?;
    }
    Ok(joint_order(
        cx,
        joint,
        successor,
        EntryStep::AcceptHandover,
        entry,
    ))
}
