//! Recovery: the same person gets a new wallet, and keeps stake, weight, roles and delegations.
//!
//! Three parties can claim to speak for a member: the seat's current wallets, the member's own guardians or code, and the
//! group. An announcement that nobody contests during its notice succeeds. After a contest, two of the three must agree.
//! For a member without a plan, the group decides alone.
//!
//! Stored in [`crate::state::seats::keys`]. Messages and actions: [`plan`], [`start`], [`finish`]. [`freeze`](crate::state::recovery::freeze) protects the
//! stake in between. [`succession`] uses the same steps to give a delegate's seat to another person.

mod dispute;
pub(crate) mod finish;
pub(crate) mod plan;
pub(crate) mod start;
pub(crate) mod succession;
