//! Counts elections by [approval voting](approval) and [Scottish STV](stv).
//!
//! Counts use only integers, so a contract and the command line get the same result. Candidates are zero-based indexes.

#![deny(clippy::arithmetic_side_effects, clippy::indexing_slicing)]

pub mod approval;
pub mod election;
mod error;
pub mod stv;
mod winners;

pub use error::{CountError, MAX_CANDIDATES, MAX_VOTES};
pub use winners::Winners;
