//! Versioned documents that a group adopts.
//!
//! [`document_store`](crate::state::documents::document_store) stores them, [`adopting`] has the action, and [`queries`] answers queries.

pub(crate) mod adopting;
pub(crate) mod queries;
