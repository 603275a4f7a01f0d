//! Membership: seats, their wallets, their weights and their delegations.
//!
//! Only this module changes a [`seat`] or its [`own_wallets`]. [`registry`], [`delegations`], [`keys`] and
//! [`batches`] hold the records, and [`active`] loads seats that have not ended. [`membership`], [`invitations`],
//! [`wallets`], [`weights`], [`delegating`] and [`pending_changes`] handle messages and actions. [`queries`] and [`cw4`] answer
//! queries.

pub(crate) mod active;
pub(crate) mod batches;
pub(crate) mod coop_delegates;
pub(crate) mod cw4;
pub(crate) mod delegating;
pub(crate) mod delegations;
pub(crate) mod invitations;
pub(crate) mod keys;
pub(crate) mod membership;
mod offers;
pub(crate) mod own_wallets;
pub(crate) mod pending_changes;
pub(crate) mod queries;
pub(crate) mod registry;
pub(crate) mod seat;
pub(crate) mod wallets;
pub(crate) mod weights;
