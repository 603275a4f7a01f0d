//! The pages about a group's private register, which [`folkmoot_services::register`] keeps.

mod commons_profiles;
pub(crate) mod personal_data;
pub(crate) mod privacy;
mod request;

pub(crate) use folkmoot_services::register::{Privacy, Profile, Readable, Registers, Resolver};
