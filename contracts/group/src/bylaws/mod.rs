//! Bylaws and the ballot box. [`settings`] stores the bylaws and the tellers, and [`forwarding`] passes members' requests
//! to the box. [`formalities`](crate::proposals::formalities) applies the bylaws to each proposal.

pub(crate) mod elections;
pub(crate) mod forwarding;
pub(crate) mod seating;
pub(crate) mod secrecy;
pub(crate) mod settings;
pub(crate) mod support;
