//! Conformance tests, which check that the embedded chain behaves like wasmd.
//!
//! A test starts both chains ([`pair`]), sends each the same request ([`chain`], [`socket`], [`draft`]), and compares
//! the responses with addresses, hashes, numbers and times masked ([`shape`]). A [`report`] collects the differences.
//! It fails on any that isn't listed as deliberate, and on any listed one that no longer occurs.
//!
//! The requests are in `tests/wasmd/`, and the deliberate differences are in `tests/wasmd/differences.rs`.

pub mod chain;
pub mod draft;
pub mod pair;
pub mod report;
pub mod shape;
pub mod socket;
