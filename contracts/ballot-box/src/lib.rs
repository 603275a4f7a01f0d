//! The ballot box: a contract that holds elections and secret ballots for any number of groups.
//!
//! A group checks who may send a request and forwards it here. The box checks the request's timing and proofs, and
//! answers with what it means for the group. It has no admin, holds no money and sends no messages. Each group's data is
//! stored under its address, so a contract that only pretends to be a group affects nobody else.
//!
//! [`folkmoot_api::ballot_box`] defines the messages.

mod ballots;
mod candidates;
mod ceremony;
pub mod contract;
mod count;
mod error;
mod group;
mod query;
mod requests;
mod state;
mod vote;
mod winners;

pub use error::BoxError;
