//! Joint groups with [books](folkmoot_api::joint_books), and their partners' shares.
//!
//! [`books_store`](crate::state::joint_books::books_store) holds the joint group's record, and [`venture`](crate::state::joint_books::venture) adds the partners' accounts. [`shares`] starts the books and
//! takes in shares, [`entries`] records and confirms money, and [`payments`](crate::state::joint_books::payments) tracks what is spent. [`settlement`] ends
//! periods, which leads to `refunds` and [`handovers`]. [`partner`] is the other side, which runs in each member group.

pub(crate) mod entries;
pub(crate) mod handovers;
pub(crate) mod partner;
mod refunds;
pub(crate) mod settlement;
pub(crate) mod shares;
