//! Mail subscriptions, the record of what was mailed, and the secret links to members' calendars and feeds.
//!
//! `folkmoot-mail` words and sends the mail.

mod address_change;
pub mod contact;
mod coverage;
pub mod devices;
pub mod links;
pub mod listed;
pub mod mail;
pub mod mailed;
pub mod offers;
pub mod reach;

pub(crate) use coverage::held_seats;
pub use coverage::{Coverage, cover, subscriber, uncovered};
