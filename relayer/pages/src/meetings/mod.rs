//! The screen of one meeting, with its agenda, attendance and minutes.

mod agenda;
mod alternatives;
mod attendance;
mod changes;
pub(crate) mod demands;
pub(super) mod fields;
pub(crate) mod list;
pub(crate) mod minutes;
pub(crate) mod motions;
pub(crate) mod notice;
mod screen;
mod signers;
pub(super) mod wording;

pub(crate) use screen::show;
