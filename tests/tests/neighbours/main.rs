//! Tests groups against third-party contracts, both well-behaved and hostile, on wasmd, where gas is metered for real.
//! `scripts/neighbours-wasmd` starts the network and runs these tests.

#![expect(
    clippy::unwrap_used,
    clippy::expect_used,
    reason = "helpers of tests stand outside of functions marked as tests"
)]

mod above;
mod below;
mod chain;
mod groups;
mod hostile;
mod largest;
mod published;
mod tools;
