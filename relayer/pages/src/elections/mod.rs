//! Bylaws, elections and secret ballots.
//!
//! The booth encrypts ballots and uses tellers' codes in the browser. The server only supplies its input ([`files`]) and
//! has its output signed ([`orders`]), so no handler here may read a secret choice or a code.

mod ballot;
pub(crate) mod booth;
mod candidates;
mod count;
pub(crate) mod files;
pub(crate) mod forms;
mod orders;
pub(crate) mod overview;
mod panel;
mod rounds;
mod secrecy;
pub(crate) mod setup;
pub(crate) mod tellers;

pub(crate) use ballot::proxies;
pub(crate) use candidates::Candidates;
pub(crate) use count::Count;
pub(crate) use panel::Panel;
pub(crate) use secrecy::{Secrecy, warn_of_other_box};
