//! Measures what a default site with subscribers and dues uses while it is idle, for one member's vote with and without
//! a round of mail, and while many people vote at once.
//!
//! If `FOLKMOOT_BASELINE` names a second binary, that runs beside the first, and the report compares the two.

mod group;
mod report;
mod run;
mod voter;

use std::time::Duration;

use futures::future::try_join_all;
use test_support::program;

use self::run::Run;
use crate::common::{Failure, binary, say};

const BASELINE: &str = "FOLKMOOT_BASELINE";
/// Lets the connections and threads of the setup time out, so that they don't count as idle work.
const REST: Duration = Duration::from_secs(12);

/// A size of 0 skips that part.
#[derive(Clone, Copy)]
pub struct Sizes {
    /// Votes that are cast one after another, in a group without subscribers.
    pub votes: usize,
    /// People who vote at once. Each hundred has a group, which also gives one sample of a vote with mail.
    pub crowd: usize,
    pub idle_seconds: u64,
}

impl Sizes {
    /// Has enough votes for SQLite's checkpoints to count towards the mean.
    pub const FULL: Self = Self {
        votes: 100,
        crowd: 500,
        idle_seconds: 60,
    };
    /// Has a vote for each choice.
    pub const TINY: Self = Self {
        votes: 4,
        crowd: 5,
        idle_seconds: 1,
    };
}

pub async fn measure(sizes: Sizes) -> Result<(), Failure> {
    let mut binaries = vec![("current", binary()?)];
    binaries.extend(program::named_by(BASELINE).map(|binary| ("baseline", binary)));
    let folder = tempfile::tempdir()?;
    say("phase: setup");
    let starts = binaries
        .iter()
        .map(|(name, binary)| Run::start(name, binary, folder.path(), sizes));
    let mut runs = try_join_all(starts).await?;
    if sizes.idle_seconds > 0 {
        let time = Duration::from_secs(sizes.idle_seconds);
        tokio::time::sleep(REST.min(time)).await;
        say("phase: idle");
        try_join_all(runs.iter_mut().map(|run| run.stay_idle(time))).await?;
    }
    if sizes.votes > 0 {
        say("phase: votes");
        try_join_all(
            runs.iter_mut()
                .map(|run| run.vote_without_mail(sizes.votes)),
        )
        .await?;
        say("phase: mail");
        try_join_all(runs.iter_mut().map(Run::vote_with_mail)).await?;
    }
    if sizes.crowd > 0 {
        // This part is timed by the clock, so the sites mustn't compete. Their rounds of mail have just ended.
        let mut pending = Vec::new();
        for run in &mut runs {
            say(&format!("phase: crowd, {}", run.name));
            pending.push(run.vote_at_once().await?);
        }
        say("phase: the crowd's mail");
        let rounds = runs.iter_mut().zip(pending);
        try_join_all(rounds.map(|(run, pending)| run.await_crowds_mail(pending))).await?;
    }
    runs[0].site.require_only_short_votes().await?;
    say("phase: done");
    report::print(&runs, sizes);
    Ok(())
}
