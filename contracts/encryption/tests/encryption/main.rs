//! Tests of the public API, from the key ceremony to the totals.
#![cfg(test)]

mod ballots;
mod ceremony;
mod codes;
mod count;
mod fixture;
mod mutation;
mod vectors;
