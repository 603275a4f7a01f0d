//! `folkmoot doctor`: checks a member's or relayer's setup, and suggests fixes.

pub(crate) mod checks;
pub(crate) mod disk;

use std::path::PathBuf;

use clap::Args;
use serde::Serialize;

use super::args::{ChainArgs, KeystoreArgs};
use super::code::CodeArgs;
use super::output::{Report, bad, good, warn};
use super::{CliError, Output};

/// Check the node, contract code, keys, balances, database and clock, and suggest fixes
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot doctor --config relayer.toml")]
pub struct DoctorArgs {
    /// Check the setup of the relayer that uses this configuration file
    #[arg(
        long,
        value_name = "FILE",
        env = "FOLKMOOT_CONFIG",
        hide_env_values = true
    )]
    config: Option<PathBuf>,
    #[command(flatten)]
    code: CodeArgs,
    /// The chain ID that the node should report
    #[arg(long, value_name = "ID")]
    chain_id: Option<String>,
    /// The denomination to pay fees in
    #[arg(long, env = "FOLKMOOT_DENOM", default_value = "ustake", hide = true)]
    denom: String,
    #[command(flatten)]
    keys: KeystoreArgs,
    #[command(flatten)]
    chain: ChainArgs,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Health {
    Well,
    Look,
    Broken,
}

#[derive(Debug, Serialize)]
pub(crate) struct Check {
    name: &'static str,
    health: Health,
    found: String,
    /// The suggested fix.
    #[serde(skip_serializing_if = "Option::is_none")]
    mend: Option<String>,
}

#[derive(Debug, Serialize)]
struct Checkup {
    well: bool,
    checks: Vec<Check>,
}

impl Check {
    pub(crate) fn well(name: &'static str, found: impl Into<String>) -> Self {
        Self {
            name,
            health: Health::Well,
            found: found.into(),
            mend: None,
        }
    }

    pub(crate) fn broken(
        name: &'static str,
        found: impl Into<String>,
        mend: impl Into<String>,
    ) -> Self {
        Self {
            name,
            health: Health::Broken,
            found: found.into(),
            mend: Some(mend.into()),
        }
    }

    pub(crate) fn look(
        name: &'static str,
        found: impl Into<String>,
        mend: impl Into<String>,
    ) -> Self {
        Self {
            health: Health::Look,
            ..Self::broken(name, found, mend)
        }
    }
}

pub async fn run(args: DoctorArgs, output: &mut Output) -> Result<(), CliError> {
    let mut checks = Vec::new();
    checks::all(args, &mut checks).await;
    conclude(checks, output)
}

/// Prints the checks, and fails if any of them is broken.
pub(crate) fn conclude(checks: Vec<Check>, output: &mut Output) -> Result<(), CliError> {
    let well = checks.iter().all(|check| check.health != Health::Broken);
    output.tell(&Checkup { well, checks })?;
    if well {
        Ok(())
    } else {
        Err(CliError::Failed("something is broken".to_owned()))
    }
}

impl Report for Checkup {
    fn words(&self) -> String {
        let mut lines = Vec::new();
        for check in &self.checks {
            let mark = match check.health {
                Health::Well => good("well  "),
                Health::Look => warn("look  "),
                Health::Broken => bad("broken"),
            };
            lines.push(format!("{mark}  {}: {}", check.name, check.found));
            lines.extend(check.mend.iter().map(|mend| format!("        → {mend}")));
        }
        lines.join("\n")
    }
}
