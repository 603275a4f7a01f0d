//! The clubs' bank accounts, in cents. No mistake in the books and no restore changes them.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_services::books::{ObligationKind, ObligationView, Role};

use super::clubs::ClubName;

/// What a statement says that a transfer was for. Unlike an ID, it is the same on both sites and after a restore.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Purpose {
    pub(super) kind: ObligationKind,
    /// 0 for a partner's balance, whose amount changes.
    pub(super) approved: i64,
    /// `None` stands for somebody else, such as a supplier.
    pub(super) from: Option<ClubName>,
    pub(super) to: Option<ClubName>,
}

impl Purpose {
    pub(super) fn of(obligation: &ObligationView) -> Self {
        let club_in = |role| {
            let side = obligation.sides.iter().find(|side| side.role == role)?;
            Some(ClubName::named(&side.account_holder.name))
        };
        Self {
            kind: match obligation.kind {
                // A share is listed as an expense once its payer has left.
                ObligationKind::Expense if obligation.sides.len() == 2 => ObligationKind::Share,
                kind => kind,
            },
            approved: if obligation.is_balance {
                0
            } else {
                super::clubs::cents(obligation.money.amount)
            },
            from: club_in(Role::Payer),
            to: club_in(Role::Payee),
        }
    }
}

#[derive(Debug, Clone)]
pub(super) struct Bank {
    balances: BTreeMap<ClubName, i64>,
    /// An amount is negative if it went back to the payer.
    transfers: Vec<(Purpose, i64)>,
    /// The clubs whose treasurer has a statement to read.
    pub(super) unread: BTreeSet<ClubName>,
}

impl Bank {
    pub(super) fn new(opening_balance: i64) -> Self {
        Self {
            balances: ClubName::ALL.map(|club| (club, opening_balance)).into(),
            transfers: Vec::new(),
            unread: BTreeSet::new(),
        }
    }

    pub(super) fn balance(&self, club: ClubName) -> i64 {
        self.balances[&club]
    }

    /// Adds income, or takes a charge if the amount is negative.
    pub(super) fn add(&mut self, club: ClubName, amount: i64) {
        *self.balances.get_mut(&club).unwrap() += amount;
    }

    pub(super) fn transfer(&mut self, purpose: Purpose, amount: i64) {
        println!("    the bank moves {amount} for {purpose:?}");
        self.transfers.push((purpose, amount));
        for (club, change) in [(purpose.from, -amount), (purpose.to, amount)] {
            if let Some(club) = club {
                self.add(club, change);
                self.unread.insert(club);
            }
        }
    }

    /// Returns the sum on a club's own statement. The payer of a share may have sent parts of it to several holders.
    pub(super) fn moved(&self, club: ClubName, purpose: Purpose) -> i64 {
        let is_own_share = purpose.kind == ObligationKind::Share && purpose.from == Some(club);
        let transfers = self.transfers.iter().filter(|(other, _)| {
            let to = if is_own_share { purpose.to } else { other.to };
            Purpose { to, ..*other } == purpose
        });
        transfers.map(|(_, amount)| amount).sum()
    }

    /// Identifies a share in a former holder's account, of which the books know only the receipt.
    pub(super) fn stray_share(&self, lost: Purpose) -> Option<Purpose> {
        let mut purposes = self.transfers.iter().map(|(purpose, _)| *purpose);
        purposes.find(|other| {
            other.kind == ObligationKind::Share
                && Purpose {
                    kind: ObligationKind::Lost,
                    from: None,
                    ..*other
                } == lost
        })
    }

    pub(super) fn last_transfer(&self) -> Option<(Purpose, i64)> {
        self.transfers.last().copied()
    }
}
