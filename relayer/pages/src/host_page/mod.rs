//! The pages for the person who runs the site.

mod access;
mod address;
mod backups;
pub(crate) mod download;
pub(crate) mod federation;
mod founders;
mod groups;
mod mail;
mod mail_settings;
mod offsite;
mod overview;
mod restore_code;
pub(crate) mod setup;

pub(crate) use access::use_link;
pub(crate) use groups::manage as manage_group;
pub(crate) use mail::show as mail_settings;
pub(crate) use overview::show;
pub(crate) use restore_code::show as restore_code;
