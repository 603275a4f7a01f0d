//! Writes and sends a site's mail. The [`Mailer`] is the loop for notices. Every message goes through the one [`Outbox`].
//!
//! The outbox stores no message. Each sender keeps its unsent messages, and tries again when the outbox says so:
//! notices in the database, and invitations in memory, because they contain secrets.

#![expect(
    missing_docs,
    reason = "an item has a comment only where its name and type say too little"
)]

mod absent;
mod address;
mod config;
pub mod confirmation;
mod edits;
pub mod health;
pub mod internal;
pub mod invitations;
pub mod joined;
mod letter;
mod list_changes;
mod listed;
mod mailer;
pub mod offsite;
mod outbox;
pub mod partners;
mod recovery;
mod replies;
mod round;
mod schedule;
mod server;
mod site;
mod smtp;
pub mod trial;
mod up_to_date;
mod writing;

pub use address::public_address;
pub use config::{Mail, MailError};
pub use letter::Letter;
pub use mailer::Mailer;
pub use outbox::{Handover, Outbox};
pub use schedule::{Failure, Priority};
pub use server::{MailSecurity, MailServer};
pub use site::{MeetingNotice, Site, View};
