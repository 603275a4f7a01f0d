//! Chaos tests for the relayer. A random tree of groups makes a joint decision while faults hit its relayer: crashes,
//! lost or full disks, wrong clocks, chain rollbacks, misbehaving nodes and scarce funds. Afterwards, nothing may be lost,
//! duplicated, wrong or late. After an outage past the deadline, each lost vote must be reported instead. Each relayer
//! is a separate process, so a crash is a real `kill -9`.
//!
//! A run has four stages:
//!
//! 1. [`Plan::draw`] generates the groups, the votes and one fault per step from a seed (`draw.rs`, `trouble.rs`, `funding.rs`).
//! 2. The groups are created on a chain (`town.rs`, `world.rs`).
//! 3. Each step injects its fault, lets the relayers work, clears the fault and waits for them to catch up (`run.rs`).
//! 4. The chain's state is compared with the result that the pure voting rules give for the plan (`verdict.rs`).
//!
//! A seed always gives the same plan, but the order of concurrent requests may differ between runs.
#![expect(
    clippy::missing_panics_doc,
    reason = "a run ends at the first surprise, as a test does"
)]

mod chain_params;
#[path = "../../../relayer/core/wallets/tests/doubles/mod.rs"]
mod doubles;
mod draw;
mod funding;
mod machine;
mod process;
mod real;
pub mod relayer;
mod relayers;
mod run;
mod town;
mod trouble;
mod verdict;
mod world;

pub use draw::Plan;
pub use funding::Funding;
pub use real::Real;
pub use run::Broken;
use run::Run;
use town::Town;
pub use world::Stage;

/// Runs a plan and checks the result. Returns the number of relayer crashes.
///
/// # Errors
/// Describes the first thing that was lost, duplicated, wrong or late.
pub async fn play(stage: &Stage, plan: &Plan) -> Result<u32, Broken> {
    let town = Town::found(stage, plan).await;
    let mut run = Run::play(stage, plan, &town).await?;
    verdict::check(plan, &mut run).await?;
    Ok(run.deaths())
}
