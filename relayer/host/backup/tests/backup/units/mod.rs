//! Tests of single functions and types.

mod lock;
