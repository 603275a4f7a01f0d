//! How mail leaves the site. Every message goes through the one [`Outbox`].
//!
//! The outbox stores no message. Each sender keeps what it has yet to send, and tries again when the outbox says so:
//! notices in the database, and invitations in memory, because they contain secrets.
//!
//! **This crate is internal and unsupported,** except for the items that `folkmoot-pages` exports.
#![doc(hidden)]

mod address;
mod config;
pub mod health;
mod letter;
mod outbox;
mod replies;
mod round;
mod schedule;
mod server;
mod smtp;
pub mod trial;

pub use address::public_address;
pub use config::{Mail, MailError};
pub use letter::Letter;
pub use outbox::{Handover, Outbox};
pub use round::Round;
pub use schedule::{Failure, Priority};
pub use server::{MailSecurity, MailServer};
