//! Signed orders, which let anybody submit an action that a seat could send by transaction.
//!
//! [`execute_orders`] executes orders, [`cancelling`] cancels them, and [`replay`] prevents replays.

pub(crate) mod cancelling;
pub(crate) mod execute_orders;
pub(crate) mod replay;
