//! Divides a period's total between its partners.

use cosmwasm_std::Uint128;
use folkmoot_rules::SeatId;

use super::{Account, Exit, Period, add, take};
use crate::joint_books::split;

/// The value of one account at the end of a period, before its unpaid shares are deducted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Part {
    /// The account's seat.
    pub seat: SeatId,
    /// The amount that leaves with the partner.
    pub refund: Uint128,
    /// The amount that opens the next period: the part of a partner that stays, or what the cap withholds from a
    /// removed one. After the last period it goes to the heir.
    pub kept: Uint128,
}

impl Period {
    /// Returns the opening figures plus the shares. The total differs from this by the income less the costs.
    #[must_use]
    pub fn capital(&self) -> Uint128 {
        let mut sum = Uint128::zero();
        for account in &self.accounts {
            add(&mut sum, account.opening);
            add(&mut sum, account.shares);
        }
        sum
    }

    /// Returns each account's fraction of the income less the costs, in the order of the accounts.
    #[must_use]
    pub fn results(&self) -> Vec<i128> {
        let capital = self.capital();
        let is_loss = self.total < capital;
        let sign = if is_loss { -1 } else { 1 };
        let result = self.total.abs_diff(capital);
        let pieces = self.by_ratio(result, is_loss, &|_, account| !account.is_withheld);
        let signed = |piece| {
            i128::try_from(piece)
                .unwrap_or(i128::MAX)
                .saturating_mul(sign)
        };
        pieces.into_iter().map(signed).collect()
    }

    /// Returns the parts in the order of the accounts. They add up to the total.
    #[must_use]
    pub fn parts(&self) -> Vec<Part> {
        self.parts_of(self.total)
    }

    /// Returns the parts that another total would give.
    #[must_use]
    pub fn parts_of(&self, total: Uint128) -> Vec<Part> {
        let mut parts = Vec::new();
        for account in &self.accounts {
            parts.push(Part {
                seat: account.seat,
                refund: Uint128::zero(),
                kept: account.opening.saturating_add(account.shares),
            });
        }
        let mut loss = self.capital();
        let mut gain = total;
        take(&mut gain, take(&mut loss, total));
        self.credit(&mut parts, gain, &|_, account| !account.is_withheld);
        self.debit(&mut parts, loss);

        let carries_on = self.accounts.iter().any(Account::stays);
        let mut reserves = Uint128::zero();
        for (account, part) in self.accounts.iter().zip(&mut parts) {
            let Some(exit) = account.exit else {
                continue;
            };
            let cap = if self.is_capped {
                account.put_in
            } else {
                part.kept
            };
            part.refund = take(&mut part.kept, cap);
            if carries_on && exit != Exit::Removed {
                add(&mut reserves, std::mem::take(&mut part.kept));
            }
        }
        self.credit(&mut parts, reserves, &|_, account| account.stays());
        parts
    }

    fn credit(&self, parts: &mut [Part], gain: Uint128, shares_in: Filter) {
        for (part, piece) in parts.iter_mut().zip(self.by_ratio(gain, false, shares_in)) {
            add(&mut part.kept, piece.into());
        }
    }

    /// Deducts a loss by the ratio. The deficit of an account that runs out goes to the accounts that have money left.
    fn debit(&self, parts: &mut [Part], mut loss: Uint128) {
        // Each round uses up the loss or an account.
        for round in 0..=parts.len() {
            if loss.is_zero() {
                break;
            }
            let pieces = self.by_ratio(loss, true, &|index, account| match round {
                0 => !account.is_withheld,
                _ => parts.get(index).is_some_and(|part| !part.kept.is_zero()),
            });
            for (part, piece) in parts.iter_mut().zip(pieces) {
                take(&mut loss, take(&mut part.kept, piece.into()));
            }
        }
    }

    /// Divides an amount between some accounts: by their weights, or else equally between the partners among them, or
    /// else by the withheld amounts. A tie for a spare cent favours the earlier account, also in a loss.
    fn by_ratio(&self, amount: Uint128, is_loss: bool, shares_in: Filter) -> Vec<u128> {
        let measures: [fn(&Account) -> u128; 3] = [
            |account| account.weight.u128(),
            |account| u128::from(!account.is_withheld),
            |account| account.opening.u128(),
        ];
        let mut weights = Vec::new();
        for measure in &measures {
            weights.clear();
            for (index, account) in self.accounts.iter().enumerate() {
                weights.push(if shares_in(index, account) {
                    measure(account)
                } else {
                    0
                });
            }
            if weights.iter().any(|weight| *weight > 0) {
                break;
            }
        }
        if is_loss {
            weights.reverse();
        }
        let mut pieces = split(amount.u128(), &weights);
        if is_loss {
            pieces.reverse();
        }
        pieces
    }

    /// Takes the opening figures from the previous period's parts. The income and costs stay the same.
    pub(super) fn open_with(&mut self, previous: &[Part]) {
        let mut replaced = Uint128::zero();
        for account in &mut self.accounts {
            if let Some(part) = previous.iter().find(|part| part.seat == account.seat) {
                add(&mut replaced, account.opening);
                add(&mut self.total, part.kept);
                account.opening = part.kept;
            }
        }
        take(&mut self.total, replaced);
    }
}

/// Chooses accounts, given each with its position.
type Filter<'a> = &'a dyn Fn(usize, &Account) -> bool;
