//! The server-rendered web app, in which members read proposals, discuss them and vote.
//!
//! It parses requests and renders responses for a [`Site`](folkmoot_runtime::Site), which has the data and the jobs. A page
//! is a function from a request to a screen: a typed view model with a template of its own (`templates/screens/`).
//! Templates escape all text that members wrote. Every page works without JavaScript.

#![expect(
    missing_docs,
    reason = "an item has a comment only where its name and type say too little"
)]

mod account;
mod api;
mod app;
mod assets;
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

use folkmoot_services::{paths, query};

pub use api::{site_api_paths, site_api_routes};
pub use notifications::mail_view;
pub use site::Pages;
