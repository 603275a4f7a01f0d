//! The treasury: funds, claims, stakes, cycles, deposits, allowances and pay-out addresses.
//!
//! [`ledger`], [`stakes`] and [`payouts`] hold the records. [`funds`], [`staking`], [`paying_out`], [`deposits`] and
//! [`allowance`] handle messages and actions. [`clock`] gives the time for cycles, and [`queries`] answers queries.

pub(crate) mod allowance;
pub(crate) mod books;
pub(crate) mod clock;
pub(crate) mod deposits;
pub(crate) mod funds;
pub(crate) mod ledger;
pub(crate) mod paying_out;
pub(crate) mod payouts;
pub(crate) mod queries;
pub(crate) mod stakes;
pub(crate) mod staking;
