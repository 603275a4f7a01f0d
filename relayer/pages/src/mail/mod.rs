//! How mail leaves the site. Every message goes through the one [`Outbox`].
//!
//! The outbox stores no message. Each sender keeps what it has yet to send, and tries again when the outbox says so:
//! notices in the database, and invitations in memory, because they contain secrets.

mod address;
mod config;
pub(crate) mod health;
mod letter;
mod outbox;
mod replies;
mod round;
mod schedule;
mod server;
pub(crate) mod settings;
mod smtp;
mod trial;

pub(crate) use address::public_address;
pub use config::{Mail, MailError};
pub(crate) use letter::Letter;
pub(crate) use outbox::{Handover, Outbox};
pub(crate) use round::Round;
pub(crate) use schedule::{Failure, Priority};
/// Internal.
#[doc(hidden)]
pub use server::{MailSecurity, MailServer};
