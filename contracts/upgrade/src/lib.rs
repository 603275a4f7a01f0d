//! Converts the state of a group of release 26a1be1 (record version 2) to record version 1, which contract 0.3.0 reads.
//!
//! [`convert`] converts a whole group at once, for the embedded chain. [`contract`] converts it in batches on a wasm chain.
//! The conversion is a crate of its own so that the group's wasm does not carry it.

#![deny(clippy::arithmetic_side_effects, clippy::cast_possible_truncation)]

mod content;
pub mod contract;
#[cfg(target_arch = "wasm32")]
mod entry_points;
mod layouts;
mod records;
mod state;

pub use content::old_content_hash;
pub use state::convert;
