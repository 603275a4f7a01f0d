//! Assembles a relayer from its configuration: [`folkmoot_server`], with a site, the commons' APIs and webhooks.
//!
//! Read a [`config::Config`], set up logging with [`log::start`], and run the relayer with [`relay::start`].

pub mod api;
pub mod coin_names;
pub mod config;
pub mod internal;
pub mod log;
pub mod relay;
pub mod traces;
pub mod webhooks;
