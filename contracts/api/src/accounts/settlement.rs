//! Works out who pays the refunds of an ended period.
//!
//! A partner's unpaid shares are set off against its part. If they exceed it, the bank account lacks the difference.
//! The other partners bear that shortfall in proportion to their claims, so that leaving first takes no extra cash.

use cosmwasm_std::Uint128;
use folkmoot_rules::SeatId;

use super::{Accounts, ENTRY_WAIT_SECONDS, Exit, PAYMENT_WAIT_SECONDS, Part, Period, add, take};
use crate::books::Entry;
use crate::joint_books::{JointBooks, split, units};

/// An unpaid share or handover, from which a refund is paid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Debt {
    /// The address of the group that owes it. If that is also the refund's payee, no money moves.
    pub debtor: String,
    /// The reference of the share or handover.
    pub reference: String,
    /// A handover is already in the joint balance, and a share is not.
    pub is_share: bool,
}

/// An amount that a settlement gives to a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refund {
    /// The payee's address.
    pub group: String,
    /// Every leaver has one refund from the bank account, even if that is 0.
    pub amount: Uint128,
    /// `None` if the account holder pays it from the joint money.
    pub debt: Option<Debt>,
}

/// Returns the part of the balance that former account holders have yet to hand over.
#[must_use]
pub fn unaccepted(books: &JointBooks) -> Uint128 {
    let mut sum = Uint128::zero();
    for handover in &books.handovers {
        if handover.to == books.account_holder {
            add(&mut sum, units(&handover.entry.amount));
        }
    }
    sum
}

impl Period {
    /// Returns the Unix time from which the period is settled, once the earlier ones are. That is `None` while it is open.
    #[must_use]
    pub fn settles_at(&self, books: &JointBooks) -> Option<u64> {
        let has_leavers = self.accounts.iter().any(|account| account.exit.is_some());
        let wait = if !self.payments.is_empty() {
            PAYMENT_WAIT_SECONDS
        } else if !self.entries.is_empty() || has_leavers && !unaccepted(books).is_zero() {
            ENTRY_WAIT_SECONDS
        } else {
            0
        };
        Some(self.ended_at?.saturating_add(wait))
    }
}

/// One group's claims and debts in a settlement.
#[derive(Clone)]
struct Position {
    group: String,
    /// Its account, or `None` for the heir and for a former account holder.
    seat: Option<SeatId>,
    is_leaving: bool,
    claim: Uint128,
    /// The unpaid shares that its part covers.
    set_off: Uint128,
    /// The rest of its debt.
    shortfall: Uint128,
}

impl Position {
    #[inline(never)]
    fn new(
        group: &str,
        seat: Option<SeatId>,
        is_leaving: bool,
        mut claim: Uint128,
        mut debt: Uint128,
    ) -> Self {
        let set_off = take(&mut claim, debt);
        take(&mut debt, set_off);
        Self {
            group: group.into(),
            seat,
            is_leaving,
            claim,
            set_off,
            shortfall: debt,
        }
    }

    fn bank_refund(&self, amount: Uint128) -> Refund {
        Refund {
            group: self.group.clone(),
            amount,
            debt: None,
        }
    }

    /// Pays a refund out of this group's debts, oldest first.
    fn pay(
        &self,
        books: &mut JointBooks,
        payee: &str,
        mut left: Uint128,
        refunds: &mut Vec<Refund>,
    ) {
        let is_share = self.seat.is_some();
        let mut draw = |entry: &mut Entry| {
            let mut owed = units(&entry.amount);
            let amount = take(&mut owed, left);
            take(&mut left, amount);
            entry.amount.amount = owed.into();
            if !amount.is_zero() {
                let debt = Debt {
                    debtor: self.group.clone(),
                    reference: entry.reference.clone(),
                    is_share,
                };
                refunds.push(Refund {
                    group: payee.into(),
                    amount,
                    debt: Some(debt),
                });
            }
        };
        for due in &mut books.due {
            if is_share && due.group == self.group {
                draw(&mut due.entry);
            }
        }
        for handover in &mut books.handovers {
            if !is_share && handover.from == self.group && handover.to == books.account_holder {
                draw(&mut handover.entry);
            }
        }
        books.drop_paid_debts();
    }
}

impl Accounts {
    /// Returns the cash that new payments must leave for the waiting periods' refunds and payments.
    #[must_use]
    pub fn reserved(&self, books: &JointBooks) -> Uint128 {
        let mut sum = Uint128::zero();
        for (index, period) in self.waiting.iter().enumerate() {
            for (account, mut part) in period.accounts.iter().zip(period.parts()) {
                if !account.is_withheld {
                    take(&mut part.refund, self.unpaid(books, index, &account.group));
                }
                add(&mut sum, part.refund);
            }
            for payment in &period.payments {
                add(&mut sum, payment.amount);
            }
        }
        sum
    }

    /// Returns a partner's unpaid shares, less those that it approved after the period at this position.
    fn unpaid(&self, books: &JointBooks, index: usize, group: &str) -> Uint128 {
        let mut unpaid = books.unpaid(group);
        for later in index.saturating_add(1)..=self.waiting.len() {
            let period = self.waiting.get(later).unwrap_or(&self.current);
            if let Some(account) = period.partner(group) {
                take(&mut unpaid, account.shares);
            }
        }
        unpaid
    }

    /// Returns the refunds that would follow if these seats ended now, no waiting entry counted, and nothing more
    /// were paid in.
    #[must_use]
    pub fn preview(&self, books: &JointBooks, leavers: &[SeatId], exit: Exit) -> Vec<Refund> {
        let mut accounts = self.clone();
        let mut books = books.clone();
        while !accounts.waiting.is_empty() {
            accounts.settle_oldest(&mut books);
        }
        if accounts.current.ended_at.is_none() {
            accounts.end_period(leavers, exit, 0);
        }
        accounts.settle_oldest(&mut books)
    }

    /// Settles the [oldest](Self::oldest) period, which must have ended. The debts that pay for refunds leave `books`.
    pub fn settle_oldest(&mut self, books: &mut JointBooks) -> Vec<Refund> {
        let mut parts = self.oldest().parts();
        let mut positions = self.positions(books, &parts);
        let mut refunds = Vec::new();
        if let Some(shared_out) = self.current.shared_out {
            return self.share_late_income(books, positions, shared_out);
        }
        set_off_handovers(books, &mut positions, &mut refunds);
        for index in 0..positions.len() {
            let Some(debtor) = positions
                .get(index)
                .filter(|debtor| !debtor.shortfall.is_zero())
                .cloned()
            else {
                continue;
            };
            let pieces = by_claims(debtor.shortfall, &positions);
            for (creditor, piece) in positions.iter_mut().zip(pieces) {
                let piece = take(&mut creditor.claim, piece.into());
                if debtor.is_leaving || creditor.is_leaving {
                    debtor.pay(books, &creditor.group, piece, &mut refunds);
                    if !creditor.is_leaving {
                        self.withdraw(&mut parts, creditor.seat, piece);
                    }
                }
            }
        }
        for leaver in positions.iter().filter(|position| position.is_leaving) {
            leaver.pay(books, &leaver.group, leaver.set_off, &mut refunds);
            refunds.push(leaver.bank_refund(leaver.claim));
        }
        if self.waiting.is_empty() {
            self.current.shared_out = Some(self.current.total);
        } else {
            self.waiting.remove(0);
            self.period_mut(0).open_with(&parts);
            self.carry_forward();
        }
        refunds
    }

    /// Lists everybody who is owed money from these parts of the oldest period, or who owes some of that money.
    fn positions(&self, books: &JointBooks, parts: &[Part]) -> Vec<Position> {
        let zero = Uint128::zero();
        let mut positions = Vec::new();
        let mut reserves = zero;
        for (account, part) in self.oldest().accounts.iter().zip(parts) {
            let seat = Some(account.seat);
            let mut unpaid = if account.is_withheld {
                zero
            } else {
                self.unpaid(books, 0, &account.group)
            };
            if account.exit.is_some() {
                positions.push(Position::new(
                    &account.group,
                    seat,
                    true,
                    part.refund,
                    unpaid,
                ));
                unpaid = zero;
            }
            if self.waiting.is_empty() {
                add(&mut reserves, part.kept);
            } else {
                positions.push(Position::new(
                    &account.group,
                    seat,
                    false,
                    part.kept,
                    unpaid,
                ));
            }
        }
        for handover in &books.handovers {
            if handover.to == books.account_holder {
                let owed = units(&handover.entry.amount);
                positions.push(Position::new(&handover.from, None, false, zero, owed));
            }
        }
        if let Some(heir) = self.heir.as_ref().filter(|_| !reserves.is_zero()) {
            positions.push(Position::new(heir, None, true, reserves, zero));
        }
        positions
    }

    /// Lowers the account of a partner that stays, because a leaver now owes it this amount directly.
    fn withdraw(&mut self, parts: &mut [Part], seat: Option<SeatId>, amount: Uint128) {
        for part in parts.iter_mut().filter(|part| Some(part.seat) == seat) {
            take(&mut part.kept, amount);
        }
        for index in 0..=self.waiting.len() {
            for account in &mut self.period_mut(index).accounts {
                if Some(account.seat) == seat {
                    take(&mut account.put_in, amount);
                }
            }
        }
    }

    /// Gives everybody the difference that late income makes to the last period.
    fn share_late_income(
        &mut self,
        books: &JointBooks,
        mut positions: Vec<Position>,
        shared_out: Uint128,
    ) -> Vec<Refund> {
        let earlier = self.positions(books, &self.current.parts_of(shared_out));
        for (position, earlier) in positions.iter_mut().zip(&earlier) {
            take(&mut position.claim, earlier.claim);
        }
        self.current.shared_out = Some(self.current.total);
        // Rounding can lower a part by a cent, so the differences serve only as weights.
        let pieces = by_claims(self.current.total.saturating_sub(shared_out), &positions);
        let mut refunds = Vec::new();
        for (position, piece) in positions.iter().zip(pieces) {
            if piece > 0 {
                refunds.push(position.bank_refund(piece.into()));
            }
        }
        refunds
    }
}

/// A former account holder that leaves takes its refund from the money that it still has.
fn set_off_handovers(
    books: &mut JointBooks,
    mut positions: &mut [Position],
    refunds: &mut Vec<Refund>,
) {
    while let [earlier @ .., handover] = positions
        && handover.seat.is_none()
    {
        for leaver in earlier.iter_mut() {
            if leaver.is_leaving && leaver.group == handover.group {
                let amount = take(&mut leaver.claim, handover.shortfall);
                take(&mut handover.shortfall, amount);
                handover.pay(books, &leaver.group, amount, refunds);
            }
        }
        positions = earlier;
    }
}

fn by_claims(amount: Uint128, positions: &[Position]) -> Vec<u128> {
    let claims = positions.iter().map(|position| position.claim.u128());
    split(amount.u128(), &claims.collect::<Vec<_>>())
}
