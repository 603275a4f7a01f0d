//! Seats and their wallets. [`registry`], [`delegations`], [`keys`] and [`batches`] hold the records, and [`active`] loads
//! seats that have not ended.

pub(crate) mod active;
pub(crate) mod batches;
pub(crate) mod delegations;
pub(crate) mod keys;
pub(crate) mod own_wallets;
pub(crate) mod registry;
pub(crate) mod seat;
