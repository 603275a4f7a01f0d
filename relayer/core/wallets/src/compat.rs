//! Former names of public items, kept so that existing code still compiles.

pub use crate::NormalizeError as CollectError;
pub use crate::normalize_signature as collect;
