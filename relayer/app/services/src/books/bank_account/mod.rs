//! The one bank account into which members and other groups pay a group.
//!
//! A first account applies at once, but only to dues until a second member has signed it. A change needs two members'
//! signatures, and then waits at least seven days. One objection leaves it to a vote.

pub(crate) mod notices;
pub(super) mod published;
pub mod routes;
mod state;
mod steps;
mod view;
mod vote;

pub(crate) use notices::notices;
pub use published::{PayTo, pay_to};
pub(crate) use published::{Published, published, receive};
pub(crate) use state::{Account, SETTING, export, import, normalise, store_first};
pub(super) use steps::set_with_dues;
pub use steps::{apply_decision, object, put_to_vote, request, sign, to_sign, withdraw};
pub(super) use view::for_dues;
pub use view::{AccountStep, BankAccount, BankAccounts, show};
