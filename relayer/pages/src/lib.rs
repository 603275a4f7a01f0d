//! The server-rendered web app, in which members read proposals, discuss them and vote.
//!
//! Pages read the journal's [`Model`](folkmoot_journal::Model), never a node, and pass signed messages to an
//! [`Intake`]. A page is a function from a request to a screen: a typed view model with a template of its
//! own (`templates/screens/`). Templates escape all text that members wrote. Every page works without JavaScript.

#![expect(
    missing_docs,
    reason = "an item has a comment only where its name and type say too little"
)]

mod account;
mod api;
mod app;
mod assets;
mod backups;
mod books;
mod chain_access;
mod committees;
mod commons;
mod confirm;
mod demo;
mod describe;
mod devices;
mod discussion;
mod elections;
mod error;
mod federation;
mod founding;
mod future;
mod groups;
mod home;
mod host_page;
pub mod internal;
mod invitations;
mod meetings;
mod members;
mod money;
mod notifications;
mod oversight;
mod proposals;
mod propose;
mod recovery;
mod register;
mod request;
mod rules;
mod signing;
mod site;
mod ui;
mod ventures;

use folkmoot_services::paths;

pub use api::{site_api_paths, site_api_routes};
pub use app::form_sealer::FormSealer;
pub use app::restores::{record_restore, restore_sql};
pub use chain_access::ReadCheck;
pub use demo::member::DemoMember;
pub use discussion::files::Upload;
pub use error::Refusal;
pub use folkmoot_mail::{Mail, MailError};
pub use folkmoot_mail::{MailSecurity, MailServer};
pub use folkmoot_protocol::intake::Call;
pub use folkmoot_services::founding::links::PARTNERS;
use folkmoot_services::query;
pub use site::ANYBODY;
pub use site::client_addr::ClientAddr;
pub use site::client_addr::KnownMember;
pub use site::client_queue::{ClientQueues, ClientTurn, QueueFull};
pub use site::database::{DatabaseError, schema};
pub use site::demo_tasks::{DemoRepeat, DemoTask, DemoTasks};
pub use site::host::{Host, MailSettings};
pub use site::intake::Intake;
pub use site::text_check::TextCheck;
pub use site::transfer_progress::TransferProgress;
pub use site::{
    ChainEndpoints, DemoVisits, Pages, PlaygroundCommand, PlaygroundCommands, Settings,
};
