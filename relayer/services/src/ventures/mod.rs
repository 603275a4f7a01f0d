//! Forms a joint venture with one decision in each group.
//!
//! A [`Plan`] stays on the site, and has the terms and a link for each partner. The venture is created when the last link
//! is answered, so its seats name the very groups that answered. A plan binds nobody: only the groups' decisions do, and
//! its [`Progress`] is computed from the chain. A joint group admits a further partner with the same kind of plan,
//! and two groups use one to start oversight.

mod access;
mod creation;
mod host;
mod links;
mod oversight;
mod plan;
mod progress;
mod proposal;
mod start;
mod store;
mod terms;

pub use access::{current_plans, own_groups, own_numbers, plan, plans};
pub use host::Host;
pub use links::{Invitation, accept, cancel, change_link, check_partner, check_ready, invitation};
pub use oversight::Sides;
pub use plan::{INVITER, Issued, MAX_INVITED, Oversight, Plan, PlanKind};
pub use progress::Progress;
pub use proposal::{can_represent, proposal};
pub use start::{MAX_VOTING_DAYS, REVIEW_DAYS, invite, name_fault, start, start_oversight};
pub use terms::{Topic, identity, invitation_line, report, terms, title};
