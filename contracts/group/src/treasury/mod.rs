//! The treasury: funds, claims, stakes, cycles, deposits, allowances and pay-out addresses.
//!
//! [`ledger`], [`stakes`] and [`payouts`] hold the records. [`funds`], [`staking`], [`payout_changes`], [`deposits`] and
//! [`allowance`] handle messages and actions. [`cycle_time`] gives the time for cycles, and [`queries`] answers queries.
//!
//! For money in a bank, [`books`] handles income, [`book_stakes`] stakes, and [`budgets`] committees. [`next_step`] finds the
//! messages that they are waiting for, and [`cancelling`] takes back a payment that was never transferred.

pub(crate) mod allowance;
pub(crate) mod book_stakes;
pub(crate) mod books;
pub(crate) mod budgets;
pub(crate) mod cancelling;
pub(crate) mod cycle_time;
pub(crate) mod deposits;
pub(crate) mod funds;
pub(crate) mod ledger;
pub(crate) mod next_step;
mod payment_limit;
pub(crate) mod payout_changes;
pub(crate) mod payouts;
pub(crate) mod pending_stakes;
pub(crate) mod queries;
pub(crate) mod stakes;
pub(crate) mod staking;
