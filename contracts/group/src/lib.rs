//! The group contract. A cooperative, an oversight group (house), a team (cell), a committee, a joint venture and a
//! federation all run this one contract. They differ only in who holds the seats and in what the charter says. A joint
//! venture is a group whose seats are held by groups, and nothing here assumes a particular depth of nesting.

#![deny(clippy::arithmetic_side_effects, clippy::cast_possible_truncation)]

mod ballots;
mod bylaws;
pub mod charter;
mod checks;
pub mod contract;
mod documents;
#[doc(hidden)]
pub mod entry;
mod joint_books;
mod joint_voting;
mod lifecycle;
mod links;
pub mod migrations;
mod optimistic_approval;
mod orders;
pub mod permission;
mod proposals;
mod querier;
mod query;
mod recovery;
mod roles;
mod seats;
mod special_rules;
mod storage;
mod table;
mod treasury;
mod undo;

pub use folkmoot_api::{
    ContractError, GroupClient, action, books, client, document, error, events, invitation, json,
    limits, msg, wallet,
};

#[cfg(all(feature = "bump-allocator", target_arch = "wasm32"))]
#[global_allocator]
static ALLOCATOR: folkmoot_allocator::BumpAllocator = folkmoot_allocator::BumpAllocator;
