//! Joint groups with [books](folkmoot_api::joint_books), and their partners' shares.
//!
//! [`state`] holds the joint group's record. [`shares`] starts the books and takes in shares, [`entries`] records and
//! confirms money, and [`settling`] gives money back. [`partner`] is the other side, which runs in each member group.

pub(crate) mod entries;
pub(crate) mod partner;
pub(crate) mod settling;
pub(crate) mod shares;
pub(crate) mod state;
