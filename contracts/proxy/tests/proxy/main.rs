//! Tests of the proxy with the real group contract, on chains with different heights, clocks and IDs.

#![expect(
    clippy::unwrap_used,
    clippy::expect_used,
    reason = "helpers are outside the functions that are marked as tests"
)]

#[path = "../../../group/tests/suite"]
#[expect(
    dead_code,
    unused_imports,
    reason = "the group's own tests use the rest"
)]
mod group_suite {
    pub mod world;
}

mod book_histories;
mod books;
mod delivery;
mod depth;
mod histories;
mod joint;
mod later_releases;
mod linking;
mod oversight;
mod restores;
mod seeds;
mod silence;
mod sites;
mod special_rules;
mod venture;

use group_suite::world;
