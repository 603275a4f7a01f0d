//! The transfer of a joint group's money to a new account holder, after the old one has left.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::{EntryStep, payment_reference};
use folkmoot_journal::{Group, HolderChange, Model};
use folkmoot_words::say;

use super::access::{acts_for, joint_order, not_the_treasurer, require_books};
use super::after_restore::Repeats;
use super::custody::{bank_at, holders, is_same, with_held};
use super::key::{HANDOVER, Key};
use super::names::{named, quoted};
use super::obligation_views::progress;
use super::obligations;
use super::types::{AccountHandover, Order};
use crate::context::Context;
use crate::error::Error;

pub(super) struct Handover<'a> {
    pub(super) joint: &'a Group,
    pub(super) successor: &'a Group,
    pub(super) from_bank: &'a Group,
    pub(super) to_bank: &'a Group,
    /// Includes the money that the joint group holds for federations.
    pub(super) amount: Coin,
    pub(super) at: u64,
    pub(super) key: String,
    /// The reference of its entry.
    pub(super) reference: String,
    /// The entry that the successor has yet to accept.
    pub(super) waiting: Option<&'a Entry>,
}

impl<'a> Handover<'a> {
    fn of(chain: &'a Model, joint: &'a Group, change: &HolderChange) -> Option<Self> {
        let books = joint.joint_books()?;
        let successor = chain.group(&change.to)?;
        let waiting = books.handovers.iter().find(|waiting| {
            waiting.from == change.from
                && waiting.to == change.to
                && waiting.entry.amount == change.amount
        });
        let held = held_at(chain, joint, &books.denom, change.height);
        let key = Key {
            payee: &change.to,
            height: change.height,
            proposal: None,
            amount: change.amount.amount,
            suffix: Some(HANDOVER),
        };
        Some(Self {
            joint,
            successor,
            from_bank: bank_at(chain, chain.group(&change.from)?, change.height),
            to_bank: bank_at(chain, successor, change.height),
            amount: Coin::new(change.amount.amount.saturating_add(held), &books.denom),
            at: change.at,
            key: key.to_string(),
            reference: payment_reference(&change.from, change.height, None),
            waiting: waiting.map(|waiting| &waiting.entry),
        })
    }
}

/// Sums the balances of the federations whose money a joint group held at a height.
fn held_at(chain: &Model, joint: &Group, denom: &str, height: u64) -> Uint256 {
    let above = with_held(chain, joint).into_iter().skip(1);
    let held = above.filter(|federation| {
        holders(chain, federation, height).any(|holder| is_same(holder, joint))
    });
    let balances = held.filter_map(|federation| {
        let mut movements = federation.history.movements.iter();
        movements
            .rfind(|movement| movement.height <= height && movement.coin.denom == denom)?
            .balance
    });
    balances.fold(Uint256::zero(), Uint256::saturating_add)
}

pub(super) fn of<'a>(chain: &'a Model, joint: &'a Group) -> Vec<Handover<'a>> {
    let changes = joint.history.holder_changes().iter();
    changes
        .filter_map(|change| Handover::of(chain, joint, change))
        .collect()
}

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
