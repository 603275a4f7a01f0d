//! Works out who has paid fixed dues for a period. Contracts have no concept of dues, so they are derived from incoming
//! payments.

use std::collections::BTreeMap;
use std::ops::Range;

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::msg::SeatView;
use folkmoot_rules::SeatId;
use serde::Serialize;

use crate::model::history::Movement;
use crate::model::seats::Seats;

/// The causes of payments into the common fund. A stake or a deposit still belongs to the payer.
const CONTRIBUTION_CAUSES: [&str; 3] = ["contribution_received", "transfer", "entry_confirmed"];

/// The state of a group's dues for one period.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Dues<'a> {
    /// Every seat that was held at some point in the period, in order.
    pub seats: Vec<Due<'a>>,
    /// Contributions from other addresses. They may be meant for members who have no account of their own.
    pub from_others: Vec<&'a Movement>,
}

/// The state of one seat's dues.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Due<'a> {
    /// The seat that owes the dues.
    pub seat: SeatId,
    /// The seat's current name.
    pub name: &'a str,
    /// The total paid, which may be more than is due.
    pub paid: Uint256,
    /// The amount still owed.
    pub short: Uint256,
    /// The time of the latest payment, in Unix seconds.
    pub last_paid_at: Option<u64>,
}

impl Dues<'_> {
    /// Counts the seats that have paid in full.
    pub fn settled(&self) -> usize {
        self.seats.iter().filter(|due| due.short.is_zero()).count()
    }

    /// Returns the total that all seats still owe.
    pub fn short(&self) -> Uint256 {
        let all = self.seats.iter().map(|due| due.short);
        all.fold(Uint256::zero(), Uint256::saturating_add)
    }
}

/// Compares each seat's contributions to the common fund with the `amount` that each owes. `period` is in Unix seconds.
///
/// A payment counts for the seat that has the paying wallet now, or had it when the seat ended. A member who left and
/// came back owes only once.
pub fn dues<'a>(
    seats: &'a Seats,
    movements: &'a [Movement],
    amount: &Coin,
    period: &Range<u64>,
) -> Dues<'a> {
    let payments = DuesPayments::new(seats, movements, amount, period);
    Dues {
        seats: payments.owing().collect(),
        from_others: payments.from_others,
    }
}

/// The payments of [`dues`], without a row for each seat that has paid nothing.
#[derive(Debug)]
pub struct DuesPayments<'a> {
    seats: &'a Seats,
    amount: Uint256,
    period: Range<u64>,
    /// Each payer's total, and the Unix time of their latest payment.
    paid: BTreeMap<SeatId, (Uint256, u64)>,
    /// See [`Dues::from_others`].
    pub from_others: Vec<&'a Movement>,
}

impl<'a> DuesPayments<'a> {
    /// See [`dues`].
    pub fn new(
        seats: &'a Seats,
        movements: &'a [Movement],
        amount: &Coin,
        period: &Range<u64>,
    ) -> Self {
        let mut all = Self {
            seats,
            amount: amount.amount,
            period: period.clone(),
            paid: BTreeMap::new(),
            from_others: Vec::new(),
        };
        for payment in movements.iter().filter(|movement| {
            movement.is_incoming
                && movement.coin.denom == amount.denom
                && period.contains(&movement.at)
                && CONTRIBUTION_CAUSES.contains(&movement.cause.as_str())
        }) {
            match all.payer(&payment.other).filter(|seat| all.owes(seat)) {
                Some(seat) => {
                    let (total, at) = all.paid.entry(seat.seat).or_default();
                    *total = total.saturating_add(payment.coin.amount);
                    *at = payment.at;
                }
                None => all.from_others.push(payment),
            }
        }
        all
    }

    fn was_held(&self, seat: &SeatView) -> bool {
        seat.since < self.period.end && seat.left_at.is_none_or(|left| left >= self.period.start)
    }

    /// If several seats have had the same wallet, the latest one wins.
    fn payer(&self, key: &str) -> Option<&'a SeatView> {
        let mut seats = self.seats.with_key(key).into_iter();
        seats.rfind(|seat| self.was_held(seat))
    }

    fn owes(&self, seat: &SeatView) -> bool {
        let is_latest = |key: &str| self.payer(key).is_some_and(|payer| payer.seat == seat.seat);
        self.was_held(seat)
            && (seat.left_at.is_none() || seat.holder.keys().into_iter().all(is_latest))
    }

    /// Iterates over [`Dues::seats`].
    pub fn owing(&self) -> impl Iterator<Item = Due<'a>> {
        let seats = self.seats.iter().filter(|seat| self.owes(seat));
        seats.map(|seat| {
            let payment = self.paid.get(&seat.seat);
            let paid = payment.map(|(total, _)| *total).unwrap_or_default();
            Due {
                seat: seat.seat,
                name: &seat.name,
                paid,
                short: self.amount.saturating_sub(paid),
                last_paid_at: payment.map(|(_, at)| *at),
            }
        })
    }

    /// Returns how many seats owe dues, how many of the payers have paid in full, and the total still owed.
    pub fn totals(&self) -> (usize, usize, Uint256) {
        // Seats are numbered in the order of joining, so only those that joined later or have left need to be read.
        let later = self
            .seats
            .iter()
            .rev()
            .take_while(|seat| seat.since >= self.period.end);
        let later = later.filter(|seat| seat.left_at.is_none()).count();
        let former = self
            .seats
            .ended_since(self.period.start)
            .filter(|seat| self.owes(seat));
        let owing = self.seats.held_count() - later + former.count();
        let unpaid = Uint256::from((owing - self.paid.len()) as u64);
        let mut short = self.amount.saturating_mul(unpaid);
        let mut settled = 0;
        for (total, _) in self.paid.values() {
            short = short.saturating_add(self.amount.saturating_sub(*total));
            settled += usize::from(*total >= self.amount);
        }
        (owing, settled, short)
    }
}
