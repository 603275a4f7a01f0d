//! Signed orders, which let anybody submit an action that a seat could send by transaction.
//!
//! [`carrying`] executes orders, [`cancelling`] cancels them, and [`carried`] prevents replays.

pub(crate) mod cancelling;
pub(crate) mod carried;
pub(crate) mod carrying;
