//! The inputs of the calculation.

use folkmoot_api::accounts::{Account, Period};

/// A period as the contract has it.
#[derive(Debug, Clone)]
pub struct HeldPeriod {
    pub period: Period,
    /// The group that pays its refunds.
    pub holder: String,
    /// Whether the contract has booked those refunds.
    pub is_settled: bool,
}

impl HeldPeriod {
    /// Whether the venture closed with this period.
    pub fn is_last(&self) -> bool {
        !self.period.accounts.iter().any(Account::stays)
    }
}

/// An amount that the contract hasn't counted where it belongs. A cost is negative, and a period is given by position.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Item {
    /// Income or a cost that was recorded after its period.
    Late {
        amount: i64,
        belongs_to: usize,
        counted_in: usize,
    },
    /// A cost that an account holder paid, and that the joint books couldn't take.
    Uncounted {
        amount: i64,
        belongs_to: usize,
        holder: String,
    },
    /// An entry for which no money moved.
    Correction {
        amount: i64,
        counted_in: usize,
        holder: String,
    },
}

impl Item {
    /// Returns how much it adds to the contract's result of a period.
    pub(crate) fn effect_on(&self, index: usize) -> i64 {
        let (amount, added_to, taken_from) = match *self {
            Self::Late {
                amount,
                belongs_to,
                counted_in,
            } => (amount, Some(belongs_to), Some(counted_in)),
            Self::Uncounted {
                amount, belongs_to, ..
            } => (amount, Some(belongs_to), None),
            Self::Correction {
                amount, counted_in, ..
            } => (amount, None, Some(counted_in)),
        };
        let sign = i64::from(added_to == Some(index)) - i64::from(taken_from == Some(index));
        amount.saturating_mul(sign)
    }

    /// Returns the holder whose bank account has less than the contract assumes, and how much less.
    pub(crate) fn advance(&self) -> Option<(&str, i64)> {
        match self {
            Self::Late { .. } => None,
            Self::Uncounted { amount, holder, .. } => Some((holder, amount.saturating_neg())),
            Self::Correction { amount, holder, .. } => Some((holder, *amount)),
        }
    }
}

pub(crate) fn total(amounts: impl IntoIterator<Item = i64>) -> i64 {
    amounts.into_iter().fold(0, i64::saturating_add)
}
