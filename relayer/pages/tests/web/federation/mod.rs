//! Federations that live on dues.

mod arrears;
mod becoming;
mod delegates;
mod groups;
mod handover;
mod inviting;
mod meetings;
mod releases;
mod valley;
