//! Decides when a server makes backups and off-site copies, and reports on them. The program that runs the web app makes
//! the files.

pub(crate) mod download;
mod health;
mod mailing;
mod schedule;

pub(crate) use health::{CHECK, RESTORE_CODE_PATH};
