//! The server-rendered web app, in which members read proposals, discuss them and vote.
//!
//! Pages read the journal's [`Model`](folkmoot_journal::Model), never a node, and pass signed messages to an
//! [`Intake`]. A page is a function from a request to a screen: a typed view model (`views/`) with a template of its
//! own (`templates/screens/`). Templates escape all text that members wrote. Every page works without JavaScript.

mod api;
mod assets;
mod attachments;
mod books;
mod closed_chain;
mod commons;
mod compat;
mod database;
mod demo;
mod demo_member;
mod discussion;
mod elections;
mod error;
mod forms;
mod founding;
mod host;
mod host_page;
mod intake;
mod invitations;
mod mail;
mod notifications;
mod partner_checks;
mod recovery;
mod register;
mod request;
mod restores;
mod seat_summary;
mod sessions;
mod setup;
mod signing;
mod site;
mod suspension;
mod token;
mod transfer;
mod ui;
mod user_agent;
mod ventures;
mod views;
mod wizards;

use folkmoot_services::paths;

/// Internal.
#[doc(hidden)]
pub use api::{site_api_paths, site_api_routes};
#[doc(hidden)]
pub use compat::*;
pub use database::{DatabaseError, schema};
/// Internal.
#[doc(hidden)]
pub use demo_member::DemoMember;
pub use discussion::files::Upload;
pub use error::Refusal;
pub use folkmoot_protocol::intake::Call;
/// Internal.
#[doc(hidden)]
pub use folkmoot_services::founding::links::PARTNERS;
use folkmoot_services::query;
pub use host::{Host, MailSettings};
/// Internal.
#[doc(hidden)]
pub use host_page::describe_size;
pub use intake::Intake;
pub use mail::{Mail, MailError};
/// Internal.
#[doc(hidden)]
pub use mail::{MailSecurity, MailServer};
/// Internal.
#[doc(hidden)]
pub use request::KnownMember;
pub use request::{ClientAddr, ClientQueues, ClientTurn, QueueFull};
pub use restores::{record_restore, restore_sql};
pub use site::ANYBODY;
pub use site::{
    ChainEndpoints, DemoVisits, Pages, PlaygroundCommand, PlaygroundCommands, Settings,
};
