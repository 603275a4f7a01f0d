//! Runs random groups under random faults, and checks that nothing is lost, duplicated, wrong or late.
//!
//! The runs are a separate program, `tests/chaos`, because they need the whole relayer and a chain.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use clap::Args;

use crate::workspace::{cargo, target};

/// The arguments of `cargo xtask chaos`.
#[derive(Args, Debug)]
#[command(disable_help_flag = true)]
pub struct Options {
    /// Build with optimisation, which takes minutes but runs several times faster. Must come first
    #[arg(long)]
    release: bool,
    /// Arguments for the chaos program, such as `--runs N --seed S` or `--help`
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    arguments: Vec<String>,
}

/// Builds the program and runs it.
pub fn run(root: &Path, options: &Options) -> Result<()> {
    let mut build = cargo(root);
    let profile = if options.release {
        build.args(["build", "--quiet", "--release", "--package", "chaos"]);
        "release"
    } else {
        // Selecting the whole workspace reuses the build of `cargo test --workspace`. One crate alone would be rebuilt.
        build.args(["test", "--quiet", "--workspace", "--test", "runs"]);
        build.arg("--no-run");
        "debug"
    };
    let built = build.status().context("cargo can't be run")?;
    ensure!(built.success(), "cargo stopped with {built}");
    let status = Command::new(target(root).join(profile).join("chaos"))
        .current_dir(root)
        .args(&options.arguments)
        // Nothing here uses TLS, and each of the many HTTP clients would otherwise load all system certificates.
        .env("SSL_CERT_FILE", "/dev/null")
        .env_remove("SSL_CERT_DIR")
        .status()
        .context("can't run the chaos program")?;
    ensure!(status.success(), "chaos ended with {status}");
    Ok(())
}
