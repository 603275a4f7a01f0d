//! Decides when a site makes backups and off-site copies, and reports on them. The program that runs the site makes the
//! files.

mod download;
mod health;
mod mailing;
mod schedule;

pub use health::CHECK;
pub(crate) use schedule::keep;
