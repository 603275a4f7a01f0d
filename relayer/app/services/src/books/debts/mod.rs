//! Lists a group's obligations of every kind, and records their bank transfers.

pub(super) mod after_restore;
pub(super) mod list;
mod set_off;
pub(super) mod transfer_steps;
pub(super) mod views;
