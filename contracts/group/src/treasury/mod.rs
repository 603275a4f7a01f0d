//! The treasury: funds, claims, stakes, cycles, deposits, allowances and pay-out addresses.
//!
//! [`ledger`], [`stakes`] and [`payouts`] hold the records. [`funds`], [`staking`], [`paying_out`], [`deposits`] and
//! [`allowance`] handle messages and actions. [`clock`] gives the time for cycles, and [`queries`] answers queries.
//!
//! For money in a bank, [`books`] handles income, [`paying_in`] stakes, and [`budgets`] committees. [`steps`] finds the
//! messages that they are waiting for, and [`cancelling`] takes back a payment that was never transferred.

pub(crate) mod allowance;
pub(crate) mod books;
pub(crate) mod budgets;
pub(crate) mod cancelling;
pub(crate) mod clock;
pub(crate) mod deposits;
pub(crate) mod funds;
pub(crate) mod ledger;
pub(crate) mod paying_in;
pub(crate) mod paying_out;
pub(crate) mod payouts;
pub(crate) mod pending_stakes;
pub(crate) mod queries;
mod shared_costs;
pub(crate) mod stakes;
pub(crate) mod staking;
pub(crate) mod steps;
