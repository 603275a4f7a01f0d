//! Opens the contract state that each release wrote, and goes on using it with the current contract.

#![expect(
    clippy::unwrap_used,
    reason = "test helpers are not marked as tests themselves"
)]

mod answers;
mod batches;
mod budgets;
mod chain;
mod elections;
#[path = "../../../../relayer/host/embedded/src/interpreter/mod.rs"]
mod interpreter;
mod motions;
mod old_names;
mod recording;
mod releases;
