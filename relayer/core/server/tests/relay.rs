//! Integration tests of the relayer on the embedded chain, over real sockets and with real signatures.
//!
//! The harness and the fixtures are in `tests/harness`.
#![expect(
    clippy::unwrap_used,
    clippy::expect_used,
    reason = "a test ends at the first surprise"
)]

#[path = "../../wallets/tests/doubles/mod.rs"]
mod doubles;

mod relay {
    mod api;
    mod ballot_box;
    mod ballots;
    mod budgets;
    mod claims;
    mod client_address;
    mod client_queue;
    mod decisions;
    mod disk;
    mod example;
    mod failing_orders;
    mod failing_transactions;
    mod faults;
    mod faulty_nodes;
    mod fee_grants;
    mod fees;
    mod large_groups;
    mod links;
    mod members;
    mod missed_deadlines;
    mod new_groups;
    mod operator_requests;
    mod orders;
    mod oversight;
    mod peers;
    mod polling;
    mod query_load;
    mod rate_limits;
    mod receipts;
    mod releases;
    mod restarts;
    mod rollbacks;
    mod venture_endings;
    mod wallets;
}
