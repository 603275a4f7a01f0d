//! Membership: seats, their wallets, their weights and their delegations.
//!
//! Only this module changes a [`seat`](crate::state::seats::seat) or its [`own_wallets`](crate::state::seats::own_wallets). [`registry`](crate::state::seats::registry), [`delegations`](crate::state::seats::delegations), [`keys`](crate::state::seats::keys) and
//! [`batches`](crate::state::seats::batches) hold the records, and [`active`](crate::state::seats::active) loads seats that have not ended. [`membership`], [`invitations`],
//! [`wallets`], [`weights`], [`delegating`] and [`pending_changes`] handle messages and actions. [`queries`] and [`cw4`] answer
//! queries.

pub(crate) mod coop_delegates;
pub(crate) mod cw4;
pub(crate) mod delegating;
pub(crate) mod invitations;
pub(crate) mod membership;
mod offers;
pub(crate) mod pending_changes;
pub(crate) mod queries;
pub(crate) mod wallets;
pub(crate) mod weights;
