//! Tests the booth against the real group and ballot box contracts.

#![expect(clippy::unwrap_used, reason = "the tests' helpers may panic")]

mod ceremony;
mod coop;
mod counts;
mod fuzz;
mod keys;
mod samples;
mod tampering;
mod tellers;
