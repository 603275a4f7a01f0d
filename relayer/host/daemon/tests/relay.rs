//! Integration tests of the relayer on the embedded chain, over real sockets and with real signatures.
//!
//! The harness is in `tests/harness`, and `relay/venture.rs` sets up a joint group.
#![expect(
    clippy::unwrap_used,
    clippy::expect_used,
    reason = "a test ends at the first surprise"
)]

#[path = "../../../core/wallets/tests/doubles/mod.rs"]
mod doubles;

mod relay {
    mod api;
    mod backup;
    mod ballot_box;
    mod ballots;
    mod budgets;
    mod claims;
    mod decisions;
    mod disk;
    mod docs;
    mod engine_example;
    mod failing_orders;
    mod failing_transactions;
    mod faults;
    mod faulty_nodes;
    mod fee_grants;
    mod fees;
    mod journal;
    mod large_groups;
    mod links;
    mod members;
    mod missed_deadlines;
    mod new_groups;
    mod openapi;
    mod operator_requests;
    mod orders;
    mod oversight;
    mod peers;
    mod polling;
    mod proposal_lists;
    mod query_load;
    mod rate_limits;
    mod receipts;
    mod releases;
    mod reloading;
    mod restarts;
    mod rollbacks;
    mod shared_node;
    mod units;
    mod venture;
    mod venture_endings;
    mod wallets;
    mod webhooks;
}
