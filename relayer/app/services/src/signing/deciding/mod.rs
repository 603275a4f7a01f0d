//! Who decides a proposal: the members, the members under a stricter rule, or an office such as the board.

pub(crate) mod account_vote;
pub(crate) mod admissions;
pub mod any_two;
pub mod appeals;
pub mod cancelled;
pub mod choices;
pub mod offices;
pub mod own_vote;
pub mod payees;
pub mod prediction;
pub mod routes;
