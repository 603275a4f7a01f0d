//! Tests of single functions and types.

#![cfg(test)]

mod cursor;
mod dues;
