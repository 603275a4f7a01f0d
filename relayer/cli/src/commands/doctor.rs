//! `folkmoot doctor`: checks a member's or relayer's setup, and suggests fixes.

mod args;
pub mod checks;
mod code;
pub mod disk;
mod files;
pub mod report;
pub mod server;

use self::report::print_checks;
use crate::commands::relay::ConfigArgs;
use crate::{CliError, Output};

pub use args::DoctorArgs;

pub async fn run(args: DoctorArgs, output: &mut Output) -> Result<(), CliError> {
    let mut checks = Vec::new();
    let place = ConfigArgs {
        config: args.config.clone(),
        home: args.keys.home.clone(),
    };
    if let Err(error) = place.back_up_before_migration().await {
        let fix = "fix the cause before you start the server";
        checks.push(report::Check::broken("backups", error.chain(), fix));
    }
    checks::all(args, &mut checks).await;
    print_checks(checks, output)
}
