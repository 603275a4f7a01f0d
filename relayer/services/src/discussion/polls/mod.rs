//! Multiple-choice polls and elections. They aren't binding: the result can become a proposal, which the group then
//! decides under its charter.

mod ask;
mod poll;
pub mod routes;
mod views;
mod voting;

pub use ask::{MAX_CHOICES, MAX_DAYS, ask, candidates_matching, open_election};
pub(crate) use poll::counted_answers;
pub use poll::{Choice, Details, Listed, Poll, list};
pub use views::{page, show};
pub use voting::{answer, close, require_open, unanswered};
