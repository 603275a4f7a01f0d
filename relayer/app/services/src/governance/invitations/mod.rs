//! Invitations, from a list of people to a member with a passkey. `docs/concepts/invitations.md` says whom they trust.
//!
//! A member [proposes a list](propose_list), and the group approves a batch that names its hash. The inviter then
//! [issues](issue) new keys and signs their root. Once the chain has that root, the secrets are mailed or printed, and
//! forgotten.

mod absent;
mod batch;
mod cache;
mod candidates;
mod claim;
mod continuing;
mod issuing;
mod keys;
mod known;
mod lists;
mod mailings;
mod members;
pub mod requests;
mod retention;
mod review;
mod roster;
pub mod routes;

pub use crate::base::people::invitee::{Invitee, Outcome, record_delivery};
pub(crate) use absent::{count_expired, yet_to_join};
pub(crate) use batch::count_undelivered;
pub use batch::{BatchView, batches, cancel};
pub use cache::InvitationCache;
pub use candidates::nominate;
pub use claim::{Opened, READING_TEXT, Usability, is_usable, open};
pub use continuing::Invitable;
pub use issuing::{Draft, Medium, choose, issue};
pub use keys::Seed;
pub use lists::{
    ProposedList, about_list, hands_over_register, invite_members, is_membership_officer,
    name_on_list, names_on_list, order_may_reveal_names, own_list, propose_list, propose_list_of,
};
pub use mailings::{Mailings, Registration};
pub use retention::forget_unclaimed;
pub use review::{leave_out_invited, review_list};
pub use roster::SIGNING_TIMEOUT;
