//! Private items that the integration tests check directly.

pub use crate::blocking::DedicatedThreads;
pub use crate::event_store::id_filter::IdFilter;
pub use crate::opaque::Opaque;
