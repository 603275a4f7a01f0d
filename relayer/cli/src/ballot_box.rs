//! The parts that the commands for elections and secret ballots share.

pub mod ballot;
pub mod progress;
pub mod results;
pub mod sender;
