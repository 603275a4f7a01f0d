//! The group contract's interface: messages and their permissions, actions, charters, documents, query responses,
//! events, errors and limits. It has no storage code. Both the contract and its clients depend on it.

#![deny(clippy::arithmetic_side_effects, clippy::cast_possible_truncation)]

#[doc(hidden)]
pub mod accounts;
pub mod action;
pub mod amendment;
pub mod ballot_box;
pub mod books;
pub mod bylaws;
pub mod changes;
pub mod charter;
pub mod client;
pub mod document;
pub mod error;
pub mod events;
pub mod founding;
pub mod funding;
pub mod invitation;
pub mod joint_books;
pub mod json;
pub mod limits;
pub mod meetings;
pub mod msg;
pub mod permission;
#[doc(hidden)]
pub mod querying;
#[doc(hidden)]
pub mod reserved;
pub mod silence;
pub mod special_rules;
pub mod wallet;

pub use client::GroupClient;
pub use error::ContractError;
