//! The transfer of a joint group's money to a new account holder, after the old one has left.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::EntryStep;
use folkmoot_journal::{Group, HolderChange, Model};
use folkmoot_words::say;

use super::access::{acts_for, joint_order, not_the_treasurer, require_books};
use super::after_restore;
use super::custody::{bank_at, holders, is_same, with_held};
use super::names::{named, quoted};
use super::types::{AccountHandover, Order};
use crate::context::Context;
use crate::error::Error;
use crate::restores::Restore;
use crate::secret::id_of;

pub(super) struct Handover<'a> {
    pub(super) joint: &'a Group,
    pub(super) successor: &'a Group,
    pub(super) from_bank: &'a Group,
    pub(super) to_bank: &'a Group,
    /// Includes the money that the joint group holds for federations.
    pub(super) amount: Coin,
    pub(super) at: u64,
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
        Some(Self {
            joint,
            successor,
            from_bank: bank_at(chain, chain.group(&change.from)?, change.height),
            to_bank: bank_at(chain, successor, change.height),
            amount: Coin::new(change.amount.amount.saturating_add(held), &books.denom),
            at: change.at,
            waiting: waiting.map(|waiting| &waiting.entry),
        })
    }

    pub(super) fn id(&self) -> Option<String> {
        Some(id_of(&format!(
            "{} {}",
            self.joint.address(),
            self.waiting?.reference
        )))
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

/// Returns all handovers of a joint group, or into and out of a group's bank account.
pub(super) fn concerning<'a>(chain: &'a Model, group: &'a Group) -> Vec<Handover<'a>> {
    let mut all = Vec::new();
    for joint in with_held(chain, group) {
        let changes = joint.history.holder_changes().iter();
        all.extend(changes.filter_map(|change| Handover::of(chain, joint, change)));
    }
    all.retain(|handover| {
        let parties = [handover.joint, handover.from_bank, handover.to_bank];
        parties.iter().any(|party| is_same(party, group))
    });
    all
}

pub(super) fn list(cx: Context<'_>, group: &Group, restores: &[Restore]) -> Vec<AccountHandover> {
    let words = cx.words;
    let waiting = concerning(cx.chain, group)
        .into_iter()
        .filter_map(|handover| {
            Some(AccountHandover {
                id: handover.id()?,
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
                may_accept: acts_for(cx, handover.successor),
                warning: after_restore::warning(cx, restores, handover.at),
            })
        });
    waiting.collect()
}

/// Confirms, as the new account holder's treasurer, that the money has arrived.
pub fn accept_handover(cx: Context<'_>, group: &Group, id: &str) -> Result<Order, Error> {
    require_books(cx, group)?;
    let mut all = concerning(cx.chain, group).into_iter();
    let found = all.find(|handover| handover.id().as_deref() == Some(id));
    let Some(Handover {
        joint,
        successor,
        waiting: Some(entry),
        ..
    }) = found
    else {
        return Err(Error::missing("not-waiting"));
    };
    if !acts_for(cx, successor) {
        return Err(not_the_treasurer(cx, group));
    }
    Ok(joint_order(
        cx,
        joint,
        successor,
        EntryStep::AcceptHandover,
        entry.clone(),
    ))
}
