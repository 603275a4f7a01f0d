//! Preprocesses the command line before its values are parsed.

mod clean;
mod resolve;

pub use clean::clean_arguments;
pub use resolve::{CommandLine, lenient};
