//! The entries that are waiting for a second member, or for a second partner.

use folkmoot_api::action::Action;
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::EntryStep;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_journal::{Group, RecordedEntry};
use folkmoot_words::say;

use super::similar;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::member_names::member_name;
use crate::base::membership::has_joined;
use crate::base::permissions::Operation;
use crate::books::balances::{former, notes};
use crate::books::bank_transfers::types::Role;
use crate::books::common::access::{
    is_account_holder, is_frozen, joint_order, not_the_treasurer, own_order, own_partners_in,
    require_books,
};
use crate::books::common::decisions::{proposal_of, propose};
use crate::books::common::types::{EntryToConfirm, Order};
use crate::books::debts::list as obligations;
use crate::books::history::periods;
use crate::books::ledger::purpose;
use crate::books::ledger::records::{EntryKind, Income, Payer, describe, payer_of};
use crate::books::obligations::obligation::Obligation;

/// The way in which the caller can confirm an entry.
enum Confirmer<'a> {
    Member,
    Partner(&'a Group),
    Decision,
}

fn needs_decision(group: &Group, recorded: &RecordedEntry) -> bool {
    let mut partners = group
        .state
        .seats
        .held_by_groups()
        .filter(|seat| has_joined(seat));
    match periods::of_entry(group, &recorded.entry.reference) {
        Some(period) => period.accounts.iter().all(|account| {
            account.is_withheld || (account.seat == recorded.seat && account.stays())
        }),
        None => group.joint_books().is_some() && partners.all(|seat| seat.seat == recorded.seat),
    }
}

/// Returns the partners for which the caller can answer an entry. They are those of its period, even after leaving.
fn own_partners<'a>(cx: Context<'a>, joint: &Group, recorded: &RecordedEntry) -> Vec<&'a Group> {
    own_partners_in(
        cx,
        joint,
        periods::of_entry(joint, &recorded.entry.reference),
    )
}

/// Returns a group's waiting entries, and those that hold up its settlement with a joint group that it has left. Each
/// comes with the group whose books have it.
pub(crate) fn waiting<'a>(
    cx: Context<'a>,
    group: &'a Group,
) -> Vec<(&'a Group, &'a RecordedEntry)> {
    let mut all: Vec<_> = group
        .history
        .pending_entries()
        .map(|recorded| (group, recorded))
        .collect();
    for joint in former::ventures(cx, group) {
        let own = joint.history.pending_entries().filter(|recorded| {
            let period = periods::of_entry(joint, &recorded.entry.reference);
            period.is_some_and(|period| period.partner(group.address()).is_some())
        });
        all.extend(own.map(|recorded| (joint, recorded)));
    }
    all
}

/// Whether these actions confirm the entry, or ask for permission to propose that.
fn confirms(actions: &[Action], recorded: &RecordedEntry) -> bool {
    actions.iter().any(|action| match action {
        Action::ConfirmEntry(entry) => **entry == recorded.entry,
        Action::ProposeUpstream { proposal, .. } => confirms(&proposal.actions, recorded),
        _ => false,
    })
}

fn confirmer<'a>(
    cx: Context<'a>,
    group: &Group,
    recorded: &RecordedEntry,
) -> Option<Confirmer<'a>> {
    if group.joint_books().is_none() {
        let is_other = cx.member_of(group).ok()?.seat != recorded.seat;
        return (is_other && cx.may(group, Operation::ConfirmEntry)).then_some(Confirmer::Member);
    }
    let mut own = own_partners(cx, group, recorded).into_iter();
    if needs_decision(group, recorded) {
        let mut proposals = group.unfinished().chain(own.next()?.unfinished());
        let is_proposed = proposals.any(|proposal| confirms(&proposal.content.actions, recorded));
        return (!is_proposed).then_some(Confirmer::Decision);
    }
    let recorder = *group
        .state
        .seats
        .get(recorded.seat)?
        .holder
        .keys()
        .first()?;
    let partner = own.find(|partner| {
        partner.address() != recorder
            && (is_account_holder(group, recorder) || is_account_holder(group, partner.address()))
    });
    partner.map(Confirmer::Partner)
}

fn discard_order(cx: Context<'_>, group: &Group, recorded: &RecordedEntry) -> Option<Order> {
    let entry = recorded.entry.clone();
    if group.joint_books().is_none() {
        return cx
            .may(group, Operation::ConfirmEntry)
            .then(|| own_order(group, ExecuteMsg::DiscardEntry(entry)));
    }
    let partner = *own_partners(cx, group, recorded).first()?;
    Some(joint_order(cx, group, partner, EntryStep::Discard, entry))
}

fn details(cx: Context<'_>, group: &Group, recorded: &RecordedEntry) -> Vec<String> {
    let entry = &recorded.entry;
    match Income::find(cx, group, &entry.reference, &entry.amount) {
        // Joint books have no dues. Elsewhere, a second member checks dues by their amounts and days.
        Some(income)
            if group.joint_books().is_some() && confirmer(cx, group, recorded).is_some() =>
        {
            let items = income.items.iter();
            items
                .map(|item| item.in_full(cx, group, &entry.amount.denom))
                .collect::<Vec<_>>()
        }
        // The second member must know if the recorder credits her own account.
        Some(income) if is_asked(cx, group, recorded) => {
            let items = income.items.iter();
            items
                .map(|item| {
                    if item.payer == Some(recorded.seat) && !entry.reversal {
                        item.in_full(cx, group, &entry.amount.denom)
                    } else {
                        item.in_words(cx, group, &entry.amount.denom, &income.kind)
                    }
                })
                .collect::<Vec<_>>()
        }
        Some(income) => income.in_words(cx, group, &entry.amount.denom),
        None => match payer_of(cx, &entry.reference) {
            // Only the payer's site knows whether the entry closes a written-off debt.
            Some(Payer::Unknown) if !entry.reversal => vec![
                say!(cx.words, "payment-from-unknown-group"),
                say!(cx.words, "pending-unknown-payer"),
            ],
            _ => {
                let found = purpose::of_entry(cx, group, &entry.reference, &entry.amount);
                let mut texts = vec![describe(cx, &entry.reference)];
                texts.extend(found.map(|found| found.title));
                texts.iter().map(|text| cx.words.foreign(text)).collect()
            }
        },
    }
}

fn is_for(obligation: &Obligation<'_>, entry: &Entry) -> bool {
    obligation
        .between
        .as_ref()
        .is_some_and(|between| between.has(entry))
}

/// Whether an entry is for more of a payment between groups than has arrived.
pub(crate) fn is_premature(open: &[Obligation<'_>], recorded: &RecordedEntry) -> bool {
    open.iter().any(|obligation| {
        let mut sides = obligation.sides.iter();
        let prepares_write_off = sides.any(|side| side.drafts.contains(&recorded.entry.reference));
        let entry = &recorded.entry;
        let Some(awaited) = obligation
            .awaited_entry()
            .filter(|_| is_for(obligation, entry))
        else {
            return false;
        };
        let is_too_large =
            entry.reversal != awaited.reversal || entry.amount.amount > awaited.amount.amount;
        // Part of a share can count although the rest is in doubt.
        let is_in_doubt = entry == awaited && obligation.is_incomplete();
        (is_in_doubt || (obligation.is_partial && is_too_large)) && !prepares_write_off
    })
}

/// Any partner can discard the entry for a share, but only its payer and the account holder see the transfer.
fn note_for_third_partner(
    cx: Context<'_>,
    joint: &Group,
    share: &Obligation<'_>,
) -> Option<String> {
    let recorded = share.between.as_ref()?.waiting()?;
    joint.joint_books()?;
    let own = own_partners(cx, joint, recorded);
    let is_uninvolved = !own.is_empty()
        && confirmer(cx, joint, recorded).is_none()
        && own.iter().all(|partner| {
            partner.address() != share.payer.address()
                && !is_account_holder(joint, partner.address())
        });
    is_uninvolved.then(|| say!(cx.words, "parts-entry-of-other"))
}

/// The entry is for the whole debt, so this says how much of it the bank shows.
fn note_on_closed_debt(cx: Context<'_>, debt: &Obligation<'_>) -> String {
    match debt.side(Role::Payee).map_or(0, |side| side.paid()) {
        0 => say!(cx.words, "pending-closed-debt-unpaid"),
        paid => {
            let arrived = cx.words.money(&debt.coin(paid));
            say!(cx.words, "pending-closed-debt-about", arrived = arrived)
        }
    }
}

fn repeat_warning(cx: Context<'_>, group: &Group, entry: &Entry) -> Option<String> {
    let record = Income::find(cx, group, &entry.reference, &entry.amount)?;
    similar::warning(cx, group, entry, &record)
}

pub(crate) fn list(
    cx: Context<'_>,
    viewed: &Group,
    open: &[Obligation<'_>],
) -> Vec<EntryToConfirm> {
    let items = waiting(cx, viewed).into_iter().map(|(group, recorded)| {
        let entry = &recorded.entry;
        let record = Income::find(cx, group, &entry.reference, &entry.amount);
        let is_correction = record.as_ref().is_some_and(Income::is_correction);
        let owed: Vec<_> = open
            .iter()
            .filter(|obligation| is_for(obligation, entry))
            .collect();
        let mut debts = owed.iter().copied();
        let closed_debt = debts.find(|debt| !entry.reversal && debt.is_written_off());
        let key = match (record.map(|record| record.kind), entry.reversal) {
            _ if is_correction => "pending-correction",
            _ if closed_debt.is_some() => "pending-closed-debt",
            (Some(EntryKind::Charge), true) => "pending-charge",
            (Some(EntryKind::Charge), false) => "pending-charge-reversal",
            (Some(EntryKind::Return(_)), false) => "pending-return",
            (_, true) => "pending-reversal",
            (_, false) => "pending-income",
        };
        let obligation = owed
            .into_iter()
            .find(|obligation| obligation.sides.iter().any(|side| side.due != 0));
        let mut details = details(cx, group, recorded);
        details.extend(repeat_warning(cx, group, entry));
        details.extend(notes::on_entry(cx, group, recorded));
        details.extend(closed_debt.map(|debt| note_on_closed_debt(cx, debt)));
        if group.address() != viewed.address() {
            details.push(say!(
                cx.words,
                "parts-entry-of-former",
                venture = cx.words.quoted(group.name())
            ));
        }
        details.extend(obligation.and_then(|share| note_for_third_partner(cx, group, share)));
        if is_premature(open, recorded) {
            details.push(say!(cx.words, "parts-entry-too-large"));
        }
        if group.joint_books().is_none()
            && group.state.about.group.core_seats == 1
            && confirmer(cx, group, recorded).is_none()
        {
            details.push(say!(cx.words, "entry-needs-second-member"));
        }
        EntryToConfirm {
            id: entry.reference.clone(),
            heading: say!(
                cx.words,
                key,
                amount = cx.words.money(&entry.amount),
                name = member_name(cx.words, group, recorded.seat)
            ),
            details,
            money: (&entry.amount).into(),
            reversal: entry.reversal,
            recorded_by: recorded.seat,
            height: recorded.height,
            may_confirm: confirmer(cx, group, recorded).is_some() && !is_premature(open, recorded),
            may_discard: discard_order(cx, group, recorded).is_some(),
            needs_decision: needs_decision(group, recorded),
            obligation: obligation.map(Obligation::id),
        }
    });
    items.collect()
}

/// Whether an entry is on the caller's to-do list. Any core member can confirm, but a group with officers asks only them.
pub(crate) fn is_asked(cx: Context<'_>, group: &Group, recorded: &RecordedEntry) -> bool {
    match confirmer(cx, group, recorded) {
        Some(Confirmer::Member) => {
            let holders = group
                .state
                .about
                .roles
                .iter()
                .flat_map(|role| &role.holders);
            let mut officers: Vec<_> = holders.map(|holder| holder.seat).collect();
            officers.retain(|seat| *seat != recorded.seat);
            officers.is_empty()
                || cx
                    .member_of(group)
                    .is_ok_and(|own| officers.contains(&own.seat))
        }
        other => other.is_some(),
    }
}

/// Returns a waiting entry, and the group whose books have it.
pub(crate) fn find<'g>(
    cx: Context<'g>,
    group: &'g Group,
    id: &str,
) -> Result<(&'g Group, &'g RecordedEntry), Error> {
    require_books(cx, group)?;
    if group.joint_books().is_none() {
        cx.require(group, Operation::ConfirmEntry)?;
    }
    let found = waiting(cx, group)
        .into_iter()
        .find(|(_, recorded)| recorded.entry.reference == id);
    found.ok_or_else(|| Error::missing("not-waiting"))
}

/// For a sole partner's own entry, the order is a proposal.
pub async fn confirm_entry(cx: Context<'_>, group: &Group, id: &str) -> Result<Order, Error> {
    cx.mail_hints.only_caller();
    let (group, recorded) = find(cx, group, id)?;
    if is_premature(&obligations::open(cx, group).await?, recorded) {
        return Err(Error::conflict("transfers-incomplete"));
    }
    let entry = recorded.entry.clone();
    match confirmer(cx, group, recorded) {
        Some(Confirmer::Member) => Ok(own_order(group, ExecuteMsg::ConfirmEntry(entry))),
        Some(Confirmer::Partner(partner)) => {
            Ok(joint_order(cx, group, partner, EntryStep::Confirm, entry))
        }
        Some(Confirmer::Decision) => {
            let amount = cx.words.money(&entry.amount);
            let title = say!(cx.words, "books-title-confirm", amount = amount);
            propose(
                cx,
                group,
                proposal_of(&title, Action::ConfirmEntry(entry.into())),
            )
        }
        None if is_frozen(cx, group) => Err(Error::forbidden("account-frozen")),
        None => Err(Error::forbidden("not-the-confirmer")),
    }
}

pub fn discard_entry(cx: Context<'_>, group: &Group, id: &str) -> Result<Order, Error> {
    let (books, recorded) = find(cx, group, id)?;
    discard_order(cx, books, recorded).ok_or_else(|| not_the_treasurer(cx, group))
}
