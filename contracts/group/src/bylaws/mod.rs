//! Bylaws and the ballot box. [`settings`](crate::state::bylaws::settings) stores the bylaws and the tellers, and [`forwarding`] passes members' requests
//! to the box. [`formalities`](crate::proposals::formalities) applies the bylaws to each proposal.

pub(crate) mod elections;
pub(crate) mod forwarding;
pub(crate) mod seating;
pub(crate) mod support;
