//! Federations that live on dues.

mod becoming;
mod delegates;
mod groups;
mod meetings;
mod releases;
mod valley;
