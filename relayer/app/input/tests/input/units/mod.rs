//! Tests of single functions and types.

mod released_statement;
