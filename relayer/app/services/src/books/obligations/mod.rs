//! Who owes what, and the bank transfers that settle it.

pub(super) mod adjustment;
pub(super) mod after_restore;
pub(super) mod balance;
mod changed_amounts;
pub(super) mod differences;
pub(super) mod list;
mod lost;
pub(super) mod obligation;
mod partial_shares;
pub(super) mod payment_selection;
mod set_off;
pub(super) mod side;
pub(super) mod transfer_cache;
pub(super) mod transfer_steps;
pub(crate) mod transfers;
pub(super) mod types;
pub(super) mod views;
