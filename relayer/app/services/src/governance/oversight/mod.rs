//! One group's oversight of another: whether reviews run, who takes part, and the rules that start them.
//!
//! [`super::ventures`] has the plan and the link with which two groups agree on oversight.

pub use crate::links::overseers::{
    ReviewState, is_linked, overseen_by, overseers, review_state, reviewers, state_as_overseer,
    state_as_team,
};
pub use crate::links::oversight_rules::{
    SMALL_PAYMENTS, action_kinds, add_review, add_stage, names_overseer, response_time,
    rules_to_amend,
};
