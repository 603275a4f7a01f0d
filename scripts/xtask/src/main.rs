//! Project tasks, run as `cargo xtask …`.

// The table of query responses is one object with a field for every query.
#![recursion_limit = "256"]

mod chaos;
mod copies;
mod gas;
mod generate;
mod idl;
mod key;
mod model;
mod mutants;
mod size;
mod tidy;
mod vectors;
mod workspace;

use anyhow::Result;
use clap::{Parser, Subcommand};
// Needed only for its features, as Cargo.toml explains.
use folkmoot as _;

/// Project tasks.
#[derive(Parser)]
#[command(name = "cargo xtask")]
struct Args {
    #[command(subcommand)]
    task: Task,
}

#[derive(Subcommand)]
enum Task {
    /// Generate the files in schema/: messages, events, permissions and signature test vectors.
    Gen {
        /// Write nothing, and fail if a file is out of date.
        #[arg(long)]
        check: bool,
    },
    /// Break down the size of the contract's wasm by crate and module.
    Size(size::Options),
    /// Run random groups while injecting faults into their relayer, and check the outcomes.
    Chaos(chaos::Options),
    /// Measure the gas cost of operations on wasmd, and compare it with the goals, cw3 and DAO DAO.
    Gas(gas::Options),
    /// Model-check every ordering of calls against the contract's own code. Best run with `--release`.
    Model(model::Options),
    /// Run mutation tests, and fail if too few mutants are caught.
    Mutants(mutants::Options),
    /// Check file and function lengths, layers, to-do markers, and links and paths in the docs.
    Tidy,
}

fn main() -> Result<()> {
    let root = workspace::root()?;
    match Args::parse().task {
        Task::Gen { check } => generate::run(&root, check),
        Task::Chaos(options) => chaos::run(&root, &options),
        Task::Gas(options) => gas::run(&root, &options),
        Task::Model(options) => model::run(&options),
        Task::Mutants(options) => mutants::run(&root, &options),
        Task::Size(options) => size::run(&root, &options),
        Task::Tidy => tidy::run(&root),
    }
}
