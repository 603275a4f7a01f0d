//! The typed interface between the relayer and its front ends: the REST API, the web app, the commons and the command line.
//!
//! [`reader`] queries a group's contract. [`intake`] defines how signed ballots and orders are prepared and submitted.

#[doc(hidden)]
pub mod changes;
pub mod election;
pub mod intake;
#[doc(hidden)]
pub mod links;
pub mod minutes;
#[doc(hidden)]
pub mod outages;
pub mod procedure;
pub mod reader;
pub mod reference;
#[doc(hidden)]
pub mod seats;
pub mod site;
#[doc(hidden)]
pub mod site_api;
