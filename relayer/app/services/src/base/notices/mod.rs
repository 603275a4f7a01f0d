//! The types with which every feature describes its notices.

pub(crate) mod mail_hints;
pub(crate) mod notice;
pub(crate) mod reader;
