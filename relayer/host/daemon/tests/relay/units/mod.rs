//! Tests of single functions and types.

mod coin_names;
mod log;
