//! The transfer of a joint group's money to a new account holder, after the old one has left.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::payment_reference;
use folkmoot_journal::{Group, HolderChange, Model};

use super::custody::{bank_at, holders, is_same, with_held};
use super::key::{HANDOVER, Key};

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
