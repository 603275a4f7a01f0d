//! The group contract. It holds one group's members, rules, proposals and money.
//!
//! A cooperative, an oversight group, a committee, a joint venture and a federation all run this one contract. They differ
//! only in who holds the seats, and in what the charter says. A joint group's seats are held by other groups, to any depth.
//!
//! Start with these four folders. Each opens with its rule, its steps and its invariants.
//!
//! | Folder | Idea |
//! |---|---|
//! | `treasury` | The group's money, and the parts of it that belong to members |
//! | `proposals` | Proposing, voting and executing |
//! | `optimistic_approval` | A decision takes effect unless an oversight group vetoes it in time |
//! | `joint_voting` | Each member group votes by its own rules, and sends one upstream vote |
//!
//! A **mirror** is a group's internal proposal on another group's proposal. It has no actions. Its outcome becomes the group's
//! upstream vote in a joint group, or its answer to a request for ratification.
//!
//! The folders form four layers, and each imports only those before it:
//!
//! 1. `state` has the stored records and their invariants.
//! 2. The topics, such as the four above, have the handlers.
//! 3. `actions` proposes, validates and executes, and so knows every topic.
//! 4. The entry points are [`contract`], `query`, `replies` and `migrations`.
//!
//! [`contract`] checks the sender of every message, and routes it to its handler. Messages and queries have
//! older words for some things: `house` is an overseer, `notice` a review request, and `signal` an upstream vote.

#![deny(clippy::arithmetic_side_effects, clippy::cast_possible_truncation)]

mod actions;
mod ballots;
mod bylaws;
pub mod contract;
mod documents;
mod joint_books;
mod joint_voting;
mod lifecycle;
mod links;
mod migrations;
mod optimistic_approval;
mod orders;
mod proposals;
mod query;
mod recovery;
mod replies;
mod roles;
mod seats;
mod state;
mod treasury;

pub use folkmoot_api::{
    ContractError, GroupClient, action, books, charter, client, document, error, events,
    invitation, json, limits, msg, wallet,
};

#[cfg(all(feature = "bump-allocator", target_arch = "wasm32"))]
#[global_allocator]
static ALLOCATOR: folkmoot_allocator::BumpAllocator = folkmoot_allocator::BumpAllocator;
