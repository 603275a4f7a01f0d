//! Reads an account holder's own votes and entries for a joint group on another site. That site can't change them.

use cosmwasm_std::Uint256;
use folkmoot_api::action::Action;
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::EntryStep;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_journal::{Group, Movement, Proxy, home_number};
use folkmoot_rules::Signal;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::common::custody::{bank_for, is_same};
use crate::books::history::amounts::{total, units};
use crate::books::history::movements;
use crate::books::ledger::records::{EntryKind, Income, Payment};
use crate::links::trust::consents::{self, Cause, Consent};
use crate::links::ventures::agreed;

/// Returns a consent for each payment of `payer` on which `holder` voted Yes, and for each stored one.
pub(crate) async fn consents(
    cx: Context<'_>,
    holder: &Group,
    payer: &Group,
) -> Result<Vec<Consent>, Error> {
    let stored = consents::stored(cx.db, payer).await?;
    let mut all = votes(cx, holder, payer);
    let voted: Vec<_> = all.iter().map(|consent| consent.cause).collect();
    for consent in stored {
        if !voted.contains(&consent.cause) {
            let payee = local_payee(cx, payer, &consent.payee);
            all.push(Consent { payee, ..consent });
        }
    }
    Ok(all)
}

fn votes(cx: Context<'_>, holder: &Group, payer: &Group) -> Vec<Consent> {
    let mut all: Vec<Consent> = Vec::new();
    for mirror in holder.rolled_up() {
        let vote = mirror.view.roll_up.as_ref();
        let Some((asker, decision)) = cx.chain.original(holder, mirror) else {
            continue;
        };
        let cause = Cause::Decision(home_number(decision.view.proposal));
        // A decision counts once and in its last version, however often the group was asked.
        let counts = is_same(asker, payer)
            && vote.is_some_and(|vote| vote.ballot.signal() == Signal::Yes)
            && decision.view.content_hash == mirror.view.content_hash
            && all.iter().all(|consent| consent.cause != cause);
        if !counts {
            continue;
        }
        let Some((_, content)) = cx.chain.signed_content(holder, mirror) else {
            continue;
        };
        for action in &content.actions {
            if let Action::Spend { to: payee, .. }
            | Action::Contribute { group: payee, .. }
            | Action::PayShare { group: payee, .. } = action
            {
                all.extend(action.coins().iter().map(|coin| Consent {
                    cause,
                    payee: local_payee(cx, payer, payee),
                    amount: coin.clone(),
                    mirror: Some(mirror.view.proposal),
                }));
            }
        }
    }
    all
}

/// Only a group has another address here. A request keeps its own, even if the other site calls it a group.
fn local_payee(cx: Context<'_>, payer: &Group, signed: &str) -> String {
    let translated = payer
        .remote()
        .and_then(|remote| remote.addresses.get(signed));
    match translated {
        Some(address)
            if cx.chain.group(address).is_some() && Payment::find(cx, payer, signed).is_none() =>
        {
            address.clone()
        }
        _ => signed.to_owned(),
    }
}

fn link_of<'a>(cx: Context<'a>, copy: &Group) -> Option<&'a Proxy> {
    cx.chain.proxy(&copy.remote()?.proxy)
}

/// Whether a group became the account holder on a copy's link by its terms, by a joint decision or by a handover.
pub(crate) async fn is_known_holder(
    cx: Context<'_>,
    holder: &Group,
    copy: &Group,
) -> Result<bool, Error> {
    let Some(link) = link_of(cx, copy) else {
        return Ok(false);
    };
    if agreed::is_holder(cx.db, holder.address(), link.address()).await? {
        return Ok(true);
    }
    let has_taken_over = link.requests.iter().any(|request| {
        matches!(
            request.message,
            ExecuteMsg::PartnerEntry {
                step: EntryStep::AcceptHandover,
                ..
            }
        )
    });
    let mirrors = holder.proposals().filter(|proposal| {
        proposal
            .mirrors()
            .is_some_and(|(asker, _)| asker == link.address())
    });
    let contents = mirrors.filter_map(|mirror| cx.chain.signed_content(holder, mirror));
    let mut actions = contents.flat_map(|(_, content)| &content.actions);
    Ok(has_taken_over || actions.any(|action| {
        matches!(action, Action::StartBooks(terms) if terms.account_holder == link.partner().proxy)
    }))
}

/// Returns the entries that this site has signed through a copy's link, and hasn't discarded. Each has its path from the
/// link's joint group.
pub(crate) fn own_entries<'a>(cx: Context<'a>, copy: &Group) -> Vec<(&'a [String], &'a Entry)> {
    let mut all: Vec<(&[String], &Entry)> = Vec::new();
    for request in link_of(cx, copy)
        .into_iter()
        .flat_map(|link| &link.requests)
    {
        if let ExecuteMsg::PartnerEntry { path, step, entry } = &request.message {
            let own = (path.as_slice(), entry);
            // A share can arrive in equal parts, or again after a reversal.
            let signed = all.iter().filter(|other| **other == own).count();
            if signed > 0
                && signed >= confirmations(copy, entry)
                && let Some(last) = all.iter().rposition(|other| *other == own)
            {
                all.remove(last);
            }
            if !matches!(step, EntryStep::Discard) {
                all.push(own);
            }
        }
    }
    all
}

/// Translates the reference of an entry that this site has sent, which has the other site's addresses.
fn local_reference(copy: &Group, sent: &Entry) -> String {
    let translated = sent
        .reference
        .split_once('/')
        .and_then(|(payer, rest)| Some(format!("{}/{rest}", copy.remote()?.addresses.get(payer)?)));
    translated.unwrap_or_else(|| sent.reference.clone())
}

/// Counts the confirmations of an entry that this site has sent.
fn confirmations(copy: &Group, sent: &Entry) -> usize {
    let reference = &local_reference(copy, sent);
    let entries = movements::with_reference(copy, reference)
        .filter(|movement| movement.coin == sent.amount && movement.is_incoming != sent.reversal);
    // A handover can arrive in equal parts too, and moves nothing in the books.
    let accepted = copy.history.settlements().accepted.iter();
    entries.count() + accepted.filter(|(other, _)| other == reference).count()
}

fn end_of_path<'a>(cx: Context<'a>, copy: &Group, path: &[String]) -> Option<&'a Group> {
    let mut group = cx.chain.group(&copy.remote()?.proxy)?;
    for address in path {
        group = cx.chain.group(group.remote()?.addresses.get(address)?)?;
    }
    Some(group)
}

/// Returns the entries that were confirmed while another group held the money.
fn booked_elsewhere<'a>(cx: Context<'_>, holder: &Group, copy: &'a Group) -> Vec<&'a Movement> {
    let entries = movements::newest_first(copy).filter(|(index, movement)| {
        movement.cause == movements::ENTRY && !is_same(bank_for(cx.chain, copy, *index), holder)
    });
    entries.map(|(_, movement)| movement).collect()
}

/// Returns the money that this site's treasurer has entered in a copy's books, less the confirmed charges.
/// An entry from another account holder's time doesn't count, because the handover has whatever was left of it.
/// `returned` is the money that arrived without an entry.
pub(crate) fn recorded(
    cx: Context<'_>,
    holder: &Group,
    copy: &Group,
    denom: &str,
    returned: i64,
) -> Uint256 {
    let mut elsewhere = booked_elsewhere(cx, holder, copy);
    let mut income = Uint256::from(returned.max(0).unsigned_abs());
    let mut charges = Uint256::from(returned.min(0).unsigned_abs());
    for (path, entry) in own_entries(cx, copy) {
        let is_here = end_of_path(cx, copy, path).is_some_and(|books| is_same(books, copy));
        // A cancelled payment never left the bank account, and a correction never reaches it.
        let record = Income::find(cx, copy, &entry.reference, &entry.amount);
        let is_only_booked = record.is_some_and(|record| {
            record.is_correction() || matches!(record.kind, EntryKind::Return(_))
        });
        if !is_here || is_only_booked || entry.amount.denom != denom {
            continue;
        }
        let reference = local_reference(copy, entry);
        // An overpaid share is booked with a smaller amount than its entry has.
        let booked = elsewhere.iter().position(|movement| {
            movement.other == reference
                && movement.is_incoming != entry.reversal
                && (movement.coin == entry.amount || confirmations(copy, entry) == 0)
        });
        if let Some(index) = booked {
            elsewhere.swap_remove(index);
        } else if !entry.reversal {
            income = income.saturating_add(entry.amount.amount);
        } else if confirmations(copy, entry) > 0 {
            charges = charges.saturating_add(entry.amount.amount);
        }
    }
    income.saturating_sub(charges)
}

/// Returns the shares that the holder has approved, and that its treasurer hasn't entered in a copy's books.
pub(crate) fn unrecorded_shares(cx: Context<'_>, holder: &Group, copy: &Group) -> i64 {
    let mut amounts = vec![movements::paid_to(holder, copy.address())];
    for (_, entry) in own_entries(cx, copy) {
        if movements::names_partner(holder.address(), &local_reference(copy, entry)) {
            let amount = units(&entry.amount);
            amounts.push(if entry.reversal { amount } else { -amount });
        }
    }
    total(amounts).max(0)
}
