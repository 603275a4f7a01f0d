//! The typed interface between the relayer and its front ends: the REST API, the web app, the commons and the command line.
//!
//! [`reader`] queries a group's contract. [`intake`] defines how signed ballots and orders are prepared and submitted.

pub mod changes;
pub mod election;
pub mod health;
pub mod intake;
pub mod links;
pub mod minutes;
pub mod outages;
pub mod procedure;
pub mod reader;
pub mod reference;
pub mod seats;
pub mod site;
pub mod site_api;
