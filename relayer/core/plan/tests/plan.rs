//! Tests of the planner: tables of the jobs for a given state and time, and property tests of its invariants.
#![expect(clippy::unwrap_used, reason = "a test ends at the first surprise")]

mod plan {
    mod ballots;
    mod fixtures;
    mod money;
    mod properties;
    mod table;
    mod weights;
}
