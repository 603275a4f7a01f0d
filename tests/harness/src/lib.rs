//! The harness that tests and benchmarks share.
//!
//! [`world`] runs a chain and relayers on manual clocks, and [`server`] starts a whole site. [`browser`] drives the web
//! app, and [`http`] sends other requests. [`club`] founds a club as the wizard does, and [`builders`] builds seats and
//! charters. [`joint`], [`oversight`], [`large_group`] and [`proxied`] create groups directly on the chain.
//!
//! [`site`] runs a site on a world. [`club`] and [`venture`] add groups to it, and [`setup`] gives each test a copy.
#![expect(missing_docs, reason = "only tests use this crate")]

#[cfg(feature = "site")]
pub mod backup;
#[cfg(feature = "site")]
pub mod browser;
pub mod builders;
pub mod club;
pub mod http;
pub mod joint;
pub mod keys;
pub mod large_group;
pub mod mailbox;
pub mod mutation;
pub mod openapi;
pub mod oversight;
pub mod port;
pub mod proxied;
pub mod server;
#[cfg(feature = "site")]
pub mod setup;
#[cfg(feature = "site")]
pub mod site;
#[cfg(feature = "site")]
pub mod venture;
pub mod wait;
pub mod world;
