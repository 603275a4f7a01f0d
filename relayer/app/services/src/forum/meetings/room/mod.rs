//! Meetings that vote in the room.
//!
//! A question stays off the chain until the minutes are signed. The minutes give nobody power: a result that does
//! anything becomes an ordinary proposal, or a task for the treasurer.

mod confirming;
pub(super) mod counting;
mod follow_up;
mod notices;
pub(super) mod questions;
mod recording;
pub mod routes;
mod seating;
pub(super) mod types;
mod views;
mod wording;

pub use confirming::{Backing, backing, follow_ups, set_aside};
pub use counting::{decide, warnings};
pub use follow_up::{FollowUp, Step};
pub(crate) use notices::notices;
pub use notices::{dues_path, needs_minutes};
pub use questions::{add_question, nominate, require_open, require_withdrawable, withdraw};
pub use recording::record;
pub use types::*;
pub use views::{Results, results, show};
pub use wording::{describe_matter, describe_result, describe_step, outcome_label};
