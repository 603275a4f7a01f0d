//! The commons, on a real chain behind real sockets. In SQLite, or in the PostgreSQL that `scripts/commons-tests` names.

mod downloads;
mod federation;
mod governance;
mod identity;
mod interfaces;
mod limits;
mod openid;
mod operating;
mod pages;
mod postgres;
mod proofs;
mod requests;
mod sessions;
mod storage;
mod tables;
mod topics;
mod valley;
mod verifying;
