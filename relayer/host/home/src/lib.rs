//! The home folder of a site or a relayer, and the configuration file in it.
//!
//! This crate only finds and parses. The daemon validates the settings, and a backup reads just the few that it needs.

mod error;
mod file;
mod folder;
mod postgres_marker;
mod secret;

pub use error::{ConfigError, invalid};
pub use file::{ConfigFile, PREFIX, extract};
pub use folder::{HOME_VARIABLE, Home, HomeError};
pub use postgres_marker::{POSTGRES_MARKER_TEXT, postgres_marker};
pub use secret::{Secret, read_named_file};
