//! The stored records and their invariants, in one folder for each topic. Nothing here imports a handler.
//!
//! [`storage`] lists every key, and [`table`] encodes the records. [`permission`] finds a sender's seat, and [`querier`] asks
//! other contracts.

pub(crate) mod abort;
pub(crate) mod bylaws;
pub(crate) mod charter;
pub(crate) mod checks;
pub(crate) mod documents;
pub(crate) mod joint_books;
pub(crate) mod lifecycle;
pub(crate) mod links;
pub(crate) mod optimistic_approval;
pub(crate) mod permission;
pub(crate) mod proposals;
pub(crate) mod querier;
pub(crate) mod recovery;
pub(crate) mod response;
pub(crate) mod roles;
pub(crate) mod seats;
pub(crate) mod special_rules;
pub(crate) mod storage;
pub(crate) mod table;
pub(crate) mod treasury;
pub(crate) mod undo;
