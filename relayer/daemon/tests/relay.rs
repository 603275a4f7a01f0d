//! Integration tests of the relayer on the embedded chain, over real sockets and with real signatures.
//!
//! The main harness is `relay/world.rs`. `people.rs` builds seats and charters, `venture.rs` sets up a joint group,
//! `browser.rs` drives the web app, and `commons/valley.rs` sets up commons servers.
#![expect(
    clippy::unwrap_used,
    clippy::expect_used,
    reason = "a test ends at the first surprise"
)]

#[path = "../../wallets/tests/doubles/mod.rs"]
mod doubles;

mod relay {
    mod api;
    mod backup;
    mod ballots;
    mod blind;
    mod browser;
    mod commons;
    mod decisions;
    mod disk;
    mod docs;
    mod failing_orders;
    mod faults;
    mod fees;
    mod houses;
    mod journal;
    mod members;
    mod money;
    mod openapi;
    mod operator_requests;
    mod orders;
    mod pages;
    mod peers;
    mod people;
    mod promises;
    mod questions;
    mod rate_limits;
    mod releases;
    mod restarts;
    mod rollbacks;
    mod venture;
    mod wallets;
    mod world;
}
