//! Preprocesses the command line before its values are parsed.

mod clean;
mod prune;
pub(crate) mod resolve;

pub use clean::clean_arguments;
pub use prune::prune;
pub use resolve::{CommandLine, lenient};
