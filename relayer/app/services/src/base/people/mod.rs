//! Identifies people before they have a seat, and after their seat has changed hands.

pub mod delegates;
pub(crate) mod invited;
pub(crate) mod invitee;
pub(crate) mod succession;
