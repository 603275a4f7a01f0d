//! The commons server, on the embedded chain and over real sockets. The harness is in `cluster.rs`.
//!
//! The tests use SQLite by default, and PostgreSQL when run by `scripts/commons-tests`.
#![expect(clippy::unwrap_used, reason = "a test ends at the first surprise")]

mod cluster;
mod downloads;
mod federation;
mod governance;
mod holds;
mod identity;
mod interfaces;
mod limits;
mod memory;
mod offices;
mod openid;
mod operations;
mod pages;
mod postgres;
mod proofs;
mod registration;
mod requests;
mod sessions;
mod storage;
mod tables;
mod tampering;
mod topics;
mod units;
