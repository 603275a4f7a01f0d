//! The open balances, and the money that the venture can spend.

use crate::facts::total;
use crate::replay::Fair;

/// Money between two partners' bank accounts that the contract doesn't know of. It is negative for the part of a
/// contract's refund or handover that won't be paid.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Transfer {
    pub from: String,
    pub to: String,
    pub amount: i64,
    /// Whether it paid a claim of release 0.1.2, from one partner's own money to another's.
    pub is_old_claim: bool,
}

impl Transfer {
    /// Negative for the payer.
    pub fn received_by(&self, group: &str) -> i64 {
        let sign = i64::from(self.to == group) - i64::from(self.from == group);
        self.amount.saturating_mul(sign)
    }
}

impl Fair {
    /// Returns what a current partner has received for old claims, less what it has paid. That counts when it leaves.
    pub fn deferred(&self, group: &str, transfers: &[Transfer]) -> i64 {
        if self.figures(group).has_left {
            return 0;
        }
        let old = transfers.iter().filter(|transfer| transfer.is_old_claim);
        total(old.map(|transfer| transfer.received_by(group)))
    }

    /// Returns what the account holder owes a group on top of the contract's refunds and handovers. It is negative if
    /// the group owes money back.
    pub fn balance(&self, group: &str, transfers: &[Transfer]) -> i64 {
        let received = total(transfers.iter().map(|transfer| transfer.received_by(group)));
        let counted = received.saturating_sub(self.deferred(group, transfers));
        self.figures(group).difference().saturating_sub(counted)
    }

    /// Returns how much the fair total exceeds the contract's.
    pub fn surplus(&self) -> i64 {
        total(self.groups.values().map(|figures| figures.difference())).saturating_neg()
    }

    /// Returns the money at the bank that is kept for current partners, because they paid old claims to a leaver.
    pub fn kept_back(&self, transfers: &[Transfer]) -> i64 {
        let deferred = self
            .groups
            .keys()
            .map(|group| self.deferred(group, transfers));
        total(deferred).saturating_neg()
    }

    /// Returns the entry that brings running books to the free money.
    ///
    /// `owed_back` is the sum that partners have yet to return. `spendable` is the contract's figure.
    pub fn correction(&self, transfers: &[Transfer], owed_back: i64, spendable: i64) -> i64 {
        let missing = owed_back.saturating_sub(self.kept_back(transfers)).max(0);
        self.surplus()
            .saturating_sub(missing)
            .max(spendable.saturating_neg())
    }
}
