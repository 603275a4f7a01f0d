//! Federations that live on dues.

mod arrears;
mod becoming;
pub(crate) mod delegates;
pub(crate) mod groups;
mod handover;
mod inviting;
mod meetings;
mod releases;
mod valley;
