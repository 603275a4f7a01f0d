//! The operations on a site's private data, which the web app, the REST API and the command line share.
//!
//! **This crate is internal and unsupported.** Any release may change any item in it.
//!
//! An operation takes a [`Context`], which names the caller, and typed input. It checks the caller's permission, and
//! returns data or an [`Error`] with a code. An operation that changes the chain returns the message for the caller to sign.
#![doc(hidden)]

pub mod addresses;
pub mod api_tokens;
pub mod archive;
pub mod backups;
pub mod books;
pub mod borrowers;
pub mod committees;
mod context;
pub mod database;
pub mod deciding;
pub mod delegations;
pub mod deletion;
pub mod discussion;
pub mod dues_cache;
mod error;
pub mod federation;
pub mod file_store;
pub mod founding;
pub mod group_names;
pub mod groups;
pub mod health;
pub mod hosting;
pub mod internal;
pub mod invitations;
pub mod ledger_cache;
pub mod link_vectors;
pub mod mail;
pub mod meetings;
pub mod member_names;
pub mod membership;
pub mod notices;
pub mod oversight;
pub mod paging;
pub mod paths;
pub mod permissions;
pub mod personal_data;
mod photos;
pub mod preflight;
pub mod query;
pub mod register;
pub mod remote;
pub mod restores;
pub mod restrictions;
pub mod rules;
pub mod seal;
pub mod secret;
pub mod sessions;
pub mod site_names;
pub mod storage;
pub mod subscriptions;
pub mod terms;
pub mod texts;
pub mod trust;
pub mod turns;
pub mod updates;
pub mod ventures;

pub use context::{Caller, Context};
pub use error::Error;
