//! `folkmoot doctor`: checks a member's or relayer's setup, and suggests fixes.

mod args;
pub mod checks;
mod code;
pub mod disk;
mod files;
pub mod report;
pub mod server;

use self::report::print_checks;
use crate::{CliError, Output};

pub use args::DoctorArgs;

pub async fn run(args: DoctorArgs, output: &mut Output) -> Result<(), CliError> {
    let mut checks = Vec::new();
    checks::all(args, &mut checks).await;
    print_checks(checks, output)
}
