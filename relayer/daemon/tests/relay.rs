//! Integration tests of the relayer on the embedded chain, over real sockets and with real signatures.
//!
//! The main harness is `relay/world.rs`. `builders.rs` builds seats and charters, `venture.rs` sets up a joint group,
//! `browser.rs` drives the web app, and `commons/cluster.rs` sets up commons servers.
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
    mod browser;
    mod builders;
    mod commons;
    mod decisions;
    mod disk;
    mod docs;
    mod failing_orders;
    mod failing_transactions;
    mod faults;
    mod faulty_nodes;
    mod fees;
    mod journal;
    mod members;
    mod openapi;
    mod operator_requests;
    mod orders;
    mod oversight;
    mod pages;
    mod peers;
    mod query_load;
    mod rate_limits;
    mod receipts;
    mod releases;
    mod restarts;
    mod rollbacks;
    mod venture;
    mod wallets;
    mod world;
}
