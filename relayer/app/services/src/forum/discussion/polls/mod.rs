//! Multiple-choice polls, polls for a date, and elections. They aren't binding: the result can become a proposal, which the group then
//! decides under its charter.

mod ask;
mod dates;
mod poll;
mod received;
pub mod routes;
mod views;
mod voting;

pub use ask::{MAX_CHOICES, MAX_DAYS, ask, ask_for_date, candidates_matching, open_election};
pub use dates::Availability;
pub use poll::{Choice, Details, Listed, Poll, list};
pub(crate) use poll::{counted_answers, local_answers};
pub(crate) use received::{SharedAnswer, SharedAnswers, answered_poll, answers_thread};
pub use views::{page, show};
pub use voting::{answer, answer_with, close, require_open, unanswered};
