//! The test harness that the daemon, the web app and the hub share.
//!
//! [`world`] runs a chain and relayers over real sockets, [`builders`] builds seats and charters, and [`browser`] drives
//! the web app.
#![expect(
    missing_docs,
    clippy::unwrap_used,
    reason = "only tests use this crate, and a test ends at the first surprise"
)]

pub mod backup;
#[cfg(feature = "relayer")]
pub mod browser;
pub mod builders;
pub mod keys;
pub mod mailbox;
pub mod mutation;
pub mod port;
pub mod world;
