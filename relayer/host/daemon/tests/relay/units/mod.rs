//! Tests of single functions and types.

mod client_address;
mod coin_names;
mod log;
