//! Compares the cost of the same work in a small and a large members-only group, on two sites side by side.
//!
//! Each site is a `folkmoot serve` process, so this program needn't be built like the one that it measures.

pub mod bulk;
pub mod data;
pub mod default_site;
pub mod dues;
pub mod listed;
pub mod mail_round;
pub mod member;
mod pages;
pub mod report;
pub mod restart;
mod run;
pub mod setup;
pub mod site;

use std::path::{Path, PathBuf};
use std::process::Command;

use self::run::{Mail, Run, Work};
use crate::common::{Failure, binary};

/// The environment variable with a folder in which the sites are kept, so that later runs needn't set them up.
const SITES: &str = "FOLKMOOT_FIGURES_SITES";

/// The default number of rounds. A round does each kind of work once, and then opens every page.
pub const ROUNDS: usize = 9;
/// How often a round opens each page after its first view.
const LATER_VIEWS: usize = 4;
/// Each round needs members who haven't voted, and the history needs voters.
const MIN_MEMBERS: usize = 200;
const MAX_ROUNDS: usize = MIN_MEMBERS / 2 / Work::ALL.len();

pub async fn measure(sizes: [usize; 2], rounds: usize) -> Result<(), Failure> {
    if sizes.iter().any(|size| *size < MIN_MEMBERS) || !(1..=MAX_ROUNDS).contains(&rounds) {
        let limits = format!("at least {MIN_MEMBERS} members and 1 to {MAX_ROUNDS} rounds");
        return Err(format!("expected {limits}, got {sizes:?} and {rounds}").into());
    }
    let binary = binary()?;
    let scratch = tempfile::tempdir()?;
    let kept = std::env::var_os(SITES).map_or_else(|| scratch.path().to_owned(), PathBuf::from);
    let mut small = start(&binary, &kept, &scratch.path().join("small"), sizes[0]).await?;
    let mut large = start(&binary, &kept, &scratch.path().join("large"), sizes[1]).await?;
    for round in 0..rounds {
        for work in Work::ALL {
            let mail = match work {
                // A single round only checks that the benchmark works.
                _ if rounds == 1 => Mail::Ignore,
                _ if round == 0 => Mail::Measure,
                Work::Proposal => Mail::Await,
                _ => Mail::Ignore,
            };
            tokio::try_join!(small.work(work, round, mail), large.work(work, round, mail))?;
        }
        for view in 0..=LATER_VIEWS {
            for page in 0..small.pages.len() {
                small.view(page, view == 0).await?;
                large.view(page, view == 0).await?;
            }
        }
    }
    report::print([&small, &large])
}

/// Starts a new process on a copy of the prepared site, so that the setup doesn't count as peak memory.
async fn start(binary: &Path, kept: &Path, copy: &Path, members: usize) -> Result<Run, Failure> {
    let home = kept.join(members.to_string());
    let group = setup::prepare(binary, &home, members).await?;
    if !Command::new("cp")
        .arg("-a")
        .arg(&home)
        .arg(copy)
        .status()?
        .success()
    {
        return Err(format!("{} couldn't be copied", home.display()).into());
    }
    Run::start(binary, copy, group).await
}
