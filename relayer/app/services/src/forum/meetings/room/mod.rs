//! Meetings that vote in the room.
//!
//! A question stays off the chain until the minutes are signed. The minutes give nobody power: a result that does
//! anything becomes an ordinary proposal, or a task for the treasurer.

mod backing;
mod combining;
mod confirming;
pub(super) mod counting;
mod elections;
mod follow_up;
mod invitees;
mod matching;
mod motions;
mod nominations;
mod notices;
mod places;
pub(super) mod questions;
mod recording;
pub mod routes;
mod seating;
pub(super) mod types;
mod views;
pub(super) mod wording;

pub use backing::{Backing, Relation, backing, check_confirmation, confirms_elections};
pub use confirming::{follow_ups, set_aside};
pub use counting::{decide, warnings};
pub use follow_up::{FollowUp, Step};
pub use invitees::candidate_name;
pub use nominations::require_open_to_invitees;
pub(crate) use nominations::{Election, nominate};
pub use notices::{dues_path, needs_minutes, resignation_path};
pub(crate) use notices::{notices, results_path};
pub use places::outgoing;
pub use questions::{add_question, require_open, require_withdrawable, withdraw};
pub use recording::record;
pub use types::*;
pub use views::{Results, results, show};
pub use wording::{
    describe_delay, describe_matter, describe_outgoing, describe_result, describe_step,
    describe_with_title, outcome_label,
};
