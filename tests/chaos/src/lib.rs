//! Chaos: random groups decide together while things go wrong with their relayers, and afterwards nothing may be lost,
//! doubled, wrong or late. Relayers are processes of their own, which are really killed.
//!
//! A [`Plan`] is drawn from a seed and holds the whole run as data: who sits where, who says what by which wallet, and what
//! goes wrong when. What must come out is computed from the plan by the rules alone, and compared with what the chain has.
//! The same seed draws the same run; only the order in which requests overtake each other may differ.
#![expect(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::missing_panics_doc,
    reason = "a run ends at the first surprise, as a test does"
)]

mod chain_params;
mod doubles;
mod draw;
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
pub use real::Real;
pub use run::Broken;
use run::Run;
use town::Town;
pub use world::Stage;

/// Plays the run of a plan. Says how often relayers died.
///
/// # Errors
/// What is lost, doubled, wrong or late.
pub async fn play(stage: &Stage, plan: &Plan) -> Result<u32, Broken> {
    let town = Town::found(stage, plan).await;
    let mut run = Run::play(stage, plan, &town).await?;
    verdict::check(plan, &mut run).await?;
    Ok(run.deaths())
}
