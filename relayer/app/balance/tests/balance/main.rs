//! Runs the rule on the contract's own accounts, beside a model of the clubs' bank accounts. Amounts are in cents.

#![expect(clippy::unwrap_used, reason = "a failed step should fail its test")]

mod cases;
mod contract;
mod histories;
mod venture;
