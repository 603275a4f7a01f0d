//! Random groups and random faults, and whether anything was lost, doubled, wrong or late.
//!
//! The runs are a program of their own, `tests/chaos`: they bring the whole relayer and a chain along, which no other task
//! needs.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use clap::Args;

use crate::{cargo, target};

/// What the program is given.
#[derive(Args, Debug)]
#[command(disable_help_flag = true)]
pub struct Options {
    /// Builds with optimisation, which takes minutes, and plays several times as fast; stands first
    #[arg(long)]
    release: bool,
    /// `--runs N --seed S`, and what `--help` tells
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
        // for the whole workspace, as `cargo test --workspace` has built it: for one crate alone it would be built anew
        build.args(["test", "--quiet", "--workspace", "--test", "runs"]);
        build.arg("--no-run");
        "debug"
    };
    let built = build.status().context("cargo can't be run")?;
    ensure!(built.success(), "cargo stopped with {built}");
    let status = Command::new(target(root).join(profile).join("chaos"))
        .current_dir(root)
        .args(&options.arguments)
        // nothing there speaks TLS, and each of its many clients would read all the system's certificates
        .env("SSL_CERT_FILE", "/dev/null")
        .env_remove("SSL_CERT_DIR")
        .status()
        .context("the program can't be run")?;
    ensure!(status.success(), "chaos ended with {status}");
    Ok(())
}
