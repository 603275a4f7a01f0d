//! Lets a member answer an invitation for a joint group that is on another site.
//!
//! Only the joint group's own site can answer, so the member's site forwards the link to it, and keeps a copy of the plan.
//! The joint group's site reports the plan's progress, and the actions that its proposal needs. The member proposes those
//! like any other joint decision.

pub(crate) mod answer;
pub(crate) mod items;
pub(super) mod task;
