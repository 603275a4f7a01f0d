//! The chain client against the embedded chain. These tests span crates, because that chain depends on the client.

mod chain;
mod contracts;
mod nodes;
