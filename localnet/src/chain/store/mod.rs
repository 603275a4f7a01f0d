//! The chain's key-value state, with an undo log and write buffers.

mod journal;
mod layer;
mod table;

pub use journal::{Journal, Store};
pub(crate) use layer::next_prefix;
pub use layer::{Changes, Layer, apply};
