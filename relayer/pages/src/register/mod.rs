//! The pages about a group's private register, which [`folkmoot_services::register`] keeps.

pub(crate) mod archive_stream;
pub(crate) mod joining_dates;
pub(crate) mod personal_data;
pub(crate) mod privacy;
pub(crate) mod storage;
pub(crate) mod transfer;

pub(crate) use folkmoot_services::register::{Privacy, Profile};
