//! A group's members, their roles and their delegates.

pub(crate) mod board;
mod bouncing;
mod changes;
pub(crate) mod delegations;
mod ending;
pub(crate) mod entry;
mod entry_card;
pub(crate) mod holdings;
pub(crate) mod list;
pub(crate) mod list_changes;
pub(crate) mod names;
mod people;
pub(crate) mod roles;
pub(crate) mod seats;
mod terms;
pub(crate) mod voting_rights;
