//! Keeps the latest reports on dues, so that another view or page of a report reads no movement.

use std::collections::{BTreeSet, HashMap, VecDeque};
use std::ops::Range;
use std::sync::{Arc, Mutex, PoisonError, Weak};

use cosmwasm_std::{Coin, Uint256};
use folkmoot_journal::{DuesPayments, Movement, Seats};
use folkmoot_rules::SeatId;

/// The most reports that are kept in memory.
const CAPACITY: usize = 16;

#[derive(Clone, Copy)]
pub struct MemberDues {
    pub seat: SeatId,
    pub paid: Uint256,
    pub short: Uint256,
    /// In Unix seconds.
    pub last_paid_at: Option<u64>,
}

#[derive(Clone)]
pub struct DuesReport {
    /// The number of members who owe dues for the period.
    pub owing: usize,
    /// How many of them have paid in full.
    pub settled: usize,
    /// The total that is still owed.
    pub short: Uint256,
    /// Contributions that no member made.
    pub from_others: Vec<Movement>,
    payers: HashMap<SeatId, MemberDues>,
    /// The members who owe dues for the period, but had no seat in it.
    listed: Arc<BTreeSet<SeatId>>,
    /// The seats whose membership had ended for all of the period.
    ended: Arc<BTreeSet<SeatId>>,
    amount: Coin,
    period: Range<u64>,
}

fn rows(payments: &DuesPayments<'_>) -> impl Iterator<Item = MemberDues> {
    payments.owing().map(|due| MemberDues {
        seat: due.seat,
        paid: due.paid,
        short: due.short,
        last_paid_at: due.last_paid_at,
    })
}

impl DuesReport {
    pub(crate) fn new(
        seats: &Seats,
        movements: &[Movement],
        amount: &Coin,
        period: &Range<u64>,
    ) -> Self {
        let payments = DuesPayments::new(seats, movements, amount, period);
        let (owing, settled, short) = payments.totals();
        let payers = rows(&payments).filter(|row| row.last_paid_at.is_some());
        // Without movements, this reads no member.
        let payers = payers
            .take(movements.len())
            .map(|row| (row.seat, row))
            .collect();
        Self {
            owing,
            settled,
            short,
            from_others: payments.from_others.iter().copied().cloned().collect(),
            payers,
            listed: Arc::default(),
            ended: Arc::default(),
            amount: amount.clone(),
            period: period.clone(),
        }
    }

    pub(crate) fn add_listed(&mut self, accounts: BTreeSet<SeatId>) {
        let due = self
            .amount
            .amount
            .saturating_mul(Uint256::from(accounts.len() as u64));
        self.owing += accounts.len();
        self.short = self.short.saturating_add(due);
        self.listed = Arc::new(accounts);
    }

    pub(crate) fn is_listed(&self, account: SeatId) -> bool {
        self.listed.contains(&account)
    }

    /// Takes out seats that owe nothing. Call it before any payment is set.
    pub(crate) fn remove_ended(&mut self, seats: BTreeSet<SeatId>) {
        let count = Uint256::from(seats.len() as u64);
        self.owing = self.owing.saturating_sub(seats.len());
        self.short = self
            .short
            .saturating_sub(self.amount.amount.saturating_mul(count));
        self.ended = Arc::new(seats);
    }

    pub(crate) fn has_ended(&self, seat: SeatId) -> bool {
        self.ended.contains(&seat)
    }

    /// Sets the total that a member who owes dues has paid. `at` is in Unix seconds.
    pub(crate) fn set_paid(&mut self, seat: SeatId, paid: Uint256, at: u64) {
        if let Some(earlier) = self.payers.get(&seat) {
            self.short = self
                .short
                .saturating_add(earlier.paid.min(self.amount.amount));
            self.settled -= usize::from(earlier.short.is_zero());
        }
        let short = self.amount.amount.saturating_sub(paid);
        self.short = self.short.saturating_sub(paid.min(self.amount.amount));
        self.settled += usize::from(short.is_zero());
        self.payers.insert(
            seat,
            MemberDues {
                seat,
                paid,
                short,
                last_paid_at: Some(at),
            },
        );
    }

    /// Returns the first members who owe dues, by number. `seats` must be those that the report was made from.
    pub fn members(&self, seats: &Seats, limit: usize) -> Vec<MemberDues> {
        let unpaid = DuesPayments::new(seats, &[], &self.amount, &self.period);
        let with_payments = |row: MemberDues| self.payers.get(&row.seat).copied().unwrap_or(row);
        let listed = self.listed.iter().map(|account| MemberDues {
            seat: *account,
            paid: Uint256::zero(),
            short: self.amount.amount,
            last_paid_at: None,
        });
        rows(&unpaid)
            .filter(|row| !self.has_ended(row.seat))
            .chain(listed)
            .take(limit)
            .map(with_payments)
            .collect()
    }
}

/// A report on the books, to which later payments can be added.
pub(crate) struct RunningReport {
    seats: Weak<Seats>,
    /// The number of the books' items that it has read.
    pub(crate) read: usize,
    /// Each payer's total, which returned payments can make negative.
    pub(crate) paid: HashMap<SeatId, i64>,
    pub(crate) report: Arc<DuesReport>,
}

impl RunningReport {
    pub(crate) fn new(seats: &Arc<Seats>, amount: &Coin, period: &Range<u64>) -> Self {
        Self {
            seats: Arc::downgrade(seats),
            read: 0,
            paid: HashMap::new(),
            report: Arc::new(DuesReport::new(seats, &[], amount, period)),
        }
    }

    pub(crate) fn is_for(&self, seats: &Arc<Seats>, amount: &Coin, period: &Range<u64>) -> bool {
        self.seats.ptr_eq(&Arc::downgrade(seats))
            && self.report.amount == *amount
            && self.report.period == *period
    }
}

/// Everything that a report on coins depends on.
pub(crate) struct DuesKey {
    pub(crate) movements: Weak<Vec<Movement>>,
    pub(crate) seats: Weak<Seats>,
    pub(crate) amount: Coin,
    pub(crate) period: Range<u64>,
}

impl DuesKey {
    fn matches(&self, other: &Self) -> bool {
        self.movements.ptr_eq(&other.movements)
            && self.seats.ptr_eq(&other.seats)
            && self.amount == other.amount
            && self.period == other.period
    }

    fn is_outdated(&self) -> bool {
        self.movements.strong_count() == 0 || self.seats.strong_count() == 0
    }
}

/// The newest report comes first.
#[derive(Default)]
pub(crate) struct DuesCache(Mutex<VecDeque<(DuesKey, Arc<DuesReport>)>>);

impl DuesCache {
    pub(crate) fn get(
        &self,
        key: DuesKey,
        compute: impl FnOnce() -> DuesReport,
    ) -> Arc<DuesReport> {
        let lock = || self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, report)) = lock().iter().find(|(known, _)| known.matches(&key)) {
            return Arc::clone(report);
        }
        let report = Arc::new(compute());
        let mut all = lock();
        all.retain(|(known, _)| !known.is_outdated());
        all.push_front((key, Arc::clone(&report)));
        all.truncate(CAPACITY);
        report
    }
}
