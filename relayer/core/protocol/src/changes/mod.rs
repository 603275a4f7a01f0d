//! Builds changes to named rules and bylaws for the front ends, and finds conflicts between proposals.

mod actions;
mod conflicts;

pub use actions::{bylaws_action, charter_action, named_rules};
pub use conflicts::RulesInForce;
