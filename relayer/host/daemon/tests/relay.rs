//! Integration tests of the parts that the daemon adds to the core's relayer, on the embedded chain.
#![expect(
    clippy::unwrap_used,
    clippy::expect_used,
    reason = "a test ends at the first surprise"
)]

mod relay {
    mod backup;
    mod docs;
    mod journal;
    mod openapi;
    mod proposal_lists;
    mod reloading;
    mod shared_node;
    mod units;
    mod webhooks;
}
