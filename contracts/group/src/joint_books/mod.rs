//! Joint groups with [books](folkmoot_api::joint_books), and their partners' shares.
//!
//! [`books_store`] holds the joint group's record, and [`venture`] adds the partners' accounts. [`shares`] starts the books and
//! takes in shares, [`entries`] records and confirms money, and [`payments`] tracks what is spent. [`settlement`] ends
//! periods, which leads to `refunds` and [`handovers`]. [`partner`] is the other side, which runs in each member group.

pub(crate) mod books_store;
pub(crate) mod entries;
pub(crate) mod handovers;
pub(crate) mod partner;
mod payment_index;
pub(crate) mod payments;
mod refunds;
pub(crate) mod settlement;
pub(crate) mod shares;
pub(crate) mod venture;
