//! The error of the serde adapters.

use std::fmt::Display;

/// Drops serde's message, which keeps its formatting code out of the wasm.
#[derive(Debug, thiserror::Error)]
#[error("invalid encoding")]
pub(super) struct Invalid;

impl serde::ser::Error for Invalid {
    fn custom<T: Display>(_: T) -> Self {
        Self
    }
}

impl serde::de::Error for Invalid {
    fn custom<T: Display>(_: T) -> Self {
        Self
    }
}
