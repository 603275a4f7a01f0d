//! Tests that run the committed wasm in the interpreter.
#![cfg(test)]

mod earlier_elections;
mod error_codes;
#[path = "../../src/interpreter/mod.rs"]
mod interpreter;
mod memory;
