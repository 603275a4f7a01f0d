//! The relayer's server: it wraps [`folkmoot_engine`] in a configuration, a REST API, the web app and the commons.
//!
//! Read a [`config::Config`], set up logging with [`log::start`], and run the relayer with [`relay::start`]. Each endpoint
//! is a file in [`api`].

pub mod api;
pub mod coin_names;
pub mod config;
pub mod internal;
pub mod log;
pub mod relay;
pub mod traces;
pub mod webhooks;
