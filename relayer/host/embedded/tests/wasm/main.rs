//! Tests that run the committed wasm in the interpreter.
#![cfg(test)]

mod earlier_elections;
#[path = "../../src/interpreter/mod.rs"]
mod interpreter;
mod memory;
