//! The types with which every feature describes its notices.

pub(crate) mod deadline;
pub(crate) mod notice;
pub(crate) mod reader;
