//! Calculates what a joint venture owes each partner.
//!
//! The contract counts money in the period in which it was recorded. The partners share it by its date:
//!
//! 1. [`period_of`] finds the period to which an amount belongs.
//! 2. [`Fair::replay`] divides the periods again with the contract's own formulas.
//! 3. [`Fair::balance`] says what is still owed, apart from the contract's refunds and handovers.
//! 4. [`Fair::correction`] brings the contract's balance to the money that the venture can spend.
//!
//! Amounts are in the currency's smallest unit, times are in Unix seconds, and groups are named by address.

#![expect(
    missing_docs,
    reason = "an item has a comment only where its name and type say too little"
)]

mod balances;
mod dating;
mod facts;
mod replay;

pub use balances::Transfer;
pub use dating::{MAX_DELAY_SECONDS, period_at, period_of};
pub use facts::{HeldPeriod, Item};
pub use replay::{Fair, Figures};
