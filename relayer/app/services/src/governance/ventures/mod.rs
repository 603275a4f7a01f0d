//! Forms a joint venture with one decision in each group.
//!
//! A [`Plan`] stays on the site, and has the terms and a link for each partner. The venture is created when the last link
//! is answered, so its seats name the very groups that answered. A plan binds nobody: only the groups' decisions do, and
//! its [`Progress`] is computed from the chain. A joint group admits a further partner with the same kind of plan,
//! and two groups use one to start oversight. A partner on another site answers through a pairing, and takes part
//! through its proxy.

mod access;
mod creation;
pub(crate) mod forwarding;
mod host;
mod links;
mod names;
mod oversight;
mod oversight_terms;
mod pairing;
mod planned_names;
mod progress;
mod proposal;
mod refusals;
pub mod silence;
mod start;
mod terms;
pub mod voting_time;

pub use crate::links::ventures::agreed;
pub use crate::links::ventures::plan::{INVITER, Issued, MAX_INVITED, Oversight, Plan, PlanKind};
pub use access::{current_plans, groups_elsewhere, own_groups, own_numbers, plan, plans};
pub use forwarding::items::KEY as ANSWER_KEY;
pub use forwarding::task::advance_answers;
pub use host::Host;
pub use links::{
    Invitation, accept, cancel, change_link, check_partner, check_ready, invitation, open_link,
};
pub use names::name_fault;
pub use oversight::Sides;
pub use pairing::exchange::{call_site, prepare_pairing, respond};
pub use pairing::inviting::{name_site, refer_to_site};
pub use pairing::record::unfinished_pairings;
pub use pairing::site::{can_pair, origin_of, split_link};
pub use pairing::wire::{EXCHANGE, SignedNote};
pub use planned_names::{PlannedPartner, planned_partners};
pub use progress::Progress;
pub use proposal::{can_represent, proposal, seat_offer};
pub use refusals::refused_by;
pub use start::{MAX_VOTING_DAYS, REVIEW_DAYS, invite, pass_vote, start, start_oversight};
pub use terms::{Topic, identity_of, invitation_line, report, sentences, terms, title};
