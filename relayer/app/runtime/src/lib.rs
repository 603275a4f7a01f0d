//! A running site, without its pages: the database, the journal's indexer, the mailer, the exchange with partners, the
//! backups' schedule and every background job.
//!
//! [`Site::open`] builds a site on a relayer's engine, and [`Site::spawn_jobs`] starts its jobs. A [`Visit`] is one
//! caller's view of the site, from which the services get their context.

#![expect(
    missing_docs,
    reason = "an item has a comment only where its name and type say too little"
)]

pub mod backups;
mod commons;
mod database;
pub mod demo;
mod error;
mod founding;
mod hooks;
mod host;
mod jobs;
mod journal;
mod logo_cache;
mod mail;
mod open;
mod options;
pub mod sessions;
mod site;
mod user_agent;
mod visit;

pub use database::{DatabaseError, record_restore};
pub use error::{OpenError, OperationError, problem_sentence};
pub use founding::{BallotBoxes, Created, GroupCode};
pub use hooks::TextCheck;
pub use host::{Host, MailSettings};
pub use journal::{Indexer, JournalSettings};
pub use logo_cache::LogoCache;
pub use options::{ChainEndpoints, MailView, Options, Settings};
pub use site::{Site, SiteState};
pub use user_agent::UserAgent;
pub use visit::Visit;
