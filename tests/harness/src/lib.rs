//! The harness that tests and benchmarks share.
//!
//! [`world`] runs a chain and relayers on manual clocks, and [`server`] starts a whole site. [`browser`] drives the web
//! app, and [`http`] sends other requests. [`club`] founds a club as the wizard does, and [`builders`] builds seats and
//! charters.
#![expect(missing_docs, reason = "only tests use this crate")]

#[cfg(feature = "relayer")]
pub mod backup;
#[cfg(feature = "relayer")]
pub mod browser;
pub mod builders;
pub mod club;
pub mod http;
pub mod keys;
pub mod mailbox;
pub mod mutation;
pub mod port;
pub mod server;
pub mod wait;
pub mod world;
