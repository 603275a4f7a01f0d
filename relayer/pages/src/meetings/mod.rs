//! The screen of one meeting, with its agenda, attendance and minutes.

mod agenda;
mod alternatives;
mod attendance;
mod changes;
pub(crate) mod demands;
pub(super) mod fields;
mod item_fields;
mod items;
pub(crate) mod list;
pub(crate) mod minutes;
pub(crate) mod motions;
pub(crate) mod notice;
mod questions;
mod result_steps;
pub(crate) mod results;
mod screen;
mod signers;
pub(super) mod wording;

pub(crate) use screen::show;
