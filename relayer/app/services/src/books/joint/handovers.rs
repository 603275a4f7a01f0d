//! The transfer of a joint group's money to a new account holder, after the old one has left.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::payment_reference;
use folkmoot_journal::{DirectDebtKind, Group, HolderChange, Model};

use crate::books::common::custody::{bank_at, holders, is_same, with_held};
use crate::books::history::amounts::{total, units};
use crate::books::history::key::{HANDOVER, Key};
use crate::books::history::movements::{self, was_confirmed};
use crate::books::history::periods::debts_under;

pub(crate) struct Handover<'a> {
    pub(crate) joint: &'a Group,
    pub(crate) successor: &'a Group,
    pub(crate) from_bank: &'a Group,
    pub(crate) to_bank: &'a Group,
    /// Includes the money that the joint group holds for federations.
    pub(crate) amount: Coin,
    pub(crate) at: u64,
    pub(crate) key: String,
    /// The reference of its entry.
    pub(crate) reference: String,
    /// The entry that the successor has yet to accept.
    pub(crate) waiting: Option<&'a Entry>,
    pub(crate) is_accepted: bool,
    /// The parts that reached earlier successors, each with its bank account. Their own handovers pass those on.
    pub(crate) earlier_parts: Vec<(&'a Group, i64)>,
}

impl<'a> Handover<'a> {
    fn of(chain: &'a Model, joint: &'a Group, change: &HolderChange) -> Option<Self> {
        let denom = &change.amount.denom;
        let reference = payment_reference(&change.from, change.height, None);
        let mut all = joint
            .joint_books()
            .into_iter()
            .flat_map(|books| &books.handovers);
        let waiting = all.find(|waiting| waiting.entry.reference == reference);
        // A handover that is still waiting passes to the next account holder.
        let mut accepted = joint.history.settlements().accepted.iter();
        let accepted = accepted.rfind(|(other, _)| *other == reference);
        let mut changes = joint.history.holder_changes().iter();
        let last = match (waiting, accepted) {
            (Some(waiting), _) => changes.rfind(|later| later.to == waiting.to),
            (None, Some((_, height))) => {
                changes.rfind(|later| later.height < *height && later.height > change.height)
            }
            (None, None) => None,
        };
        let last = last.unwrap_or(change);
        let successor = chain.group(waiting.map_or(&last.to, |waiting| &waiting.to))?;
        // A group that carries on without partners confirms the money as an ordinary entry.
        let mut entries = joint.history.entries().iter();
        let ordinary = entries
            .rfind(|recorded| is_same(successor, joint) && recorded.entry.reference == reference);
        let is_accepted =
            ordinary.map_or(waiting.is_none(), |recorded| was_confirmed(joint, recorded));
        let whole = ordinary.map_or(&change.amount, |recorded| &recorded.entry.amount);
        let assigned = debts_under(joint, &reference, DirectDebtKind::Handover).unsigned_abs();
        let own = whole.amount.saturating_sub(assigned.into());
        let held = held_at(chain, joint, denom, change.height);
        let key = Key {
            payee: &change.to,
            height: change.height,
            proposal: None,
            amount: change.amount.amount,
            suffix: Some(HANDOVER),
        };
        let to_bank = bank_at(chain, successor, last.height);
        Some(Self {
            earlier_parts: parts_elsewhere(chain, joint, &reference, to_bank),
            joint,
            successor,
            from_bank: bank_at(chain, chain.group(&change.from)?, change.height),
            to_bank,
            amount: Coin::new(own.saturating_add(held), denom),
            at: change.at,
            key: key.to_string(),
            reference,
            is_accepted,
            waiting: waiting.map(|waiting| &waiting.entry),
        })
    }

    /// Sums the parts that reached an earlier successor's bank account.
    pub(crate) fn received_by(&self, bank: &str) -> i64 {
        let own = self
            .earlier_parts
            .iter()
            .filter(|(other, _)| other.address() == bank);
        total(own.map(|(_, amount)| *amount))
    }
}

fn parts_elsewhere<'a>(
    chain: &'a Model,
    joint: &'a Group,
    reference: &str,
    to_bank: &Group,
) -> Vec<(&'a Group, i64)> {
    let mut all = Vec::new();
    for part in &joint.history.settlements().handover_parts {
        let bank = bank_at(chain, joint, part.height);
        if part.reference == reference && !is_same(bank, to_bank) {
            all.push((bank, units(&part.amount)));
        }
    }
    all
}

/// Sums the balances of the federations whose money a joint group held at a height.
fn held_at(chain: &Model, joint: &Group, denom: &str, height: u64) -> Uint256 {
    let above = with_held(chain, joint).into_iter().skip(1);
    let held = above.filter(|federation| {
        holders(chain, federation, height).any(|holder| is_same(holder, joint))
    });
    let balances = held.filter_map(|federation| {
        let (_, last) = movements::newest_first(federation)
            .find(|(_, movement)| movement.height <= height && movement.coin.denom == denom)?;
        last.balance
    });
    balances.fold(Uint256::zero(), Uint256::saturating_add)
}

pub(crate) fn of<'a>(chain: &'a Model, joint: &'a Group) -> Vec<Handover<'a>> {
    let changes = joint.history.holder_changes().iter();
    changes
        .filter_map(|change| Handover::of(chain, joint, change))
        .collect()
}
