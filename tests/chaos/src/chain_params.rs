//! The settings that the embedded chain and the wasmd nodes have in common.

pub const DENOM: &str = "ustake";
pub const PREFIX: &str = "wasm";
pub const GAS_PRICE: &str = "0.0005";
