//! `folkmoot count`: counts a ballot file offline, with the same code as the contract.

mod approval;
mod lot;
mod report;
mod stv;

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use folkmoot_counting::{CountError, MAX_CANDIDATES, MAX_VOTES};
use folkmoot_input::blt::{self, Election};

use crate::{CliError, Output, input};
use lot::Lot;

/// Count an election from a ballot file. For a proposal's tally, use `group show`
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot count board.blt --method scottish-stv\n  folkmoot count board.blt --method approval --lot 3,1,4,2"
)]
pub struct CountArgs {
    /// The ballots, in BLT format
    file: PathBuf,
    /// How to count. With approval, each candidate on a ballot gets one vote
    #[arg(long, value_enum, ignore_case = true, default_value_t = Method::ScottishStv)]
    method: Method,
    /// Break ties by this lot: every candidate's number, luckiest first. Without it, a tied place stays open
    #[arg(long, value_name = "NUMBERS", value_delimiter = ',')]
    lot: Vec<usize>,
    /// The fewest votes that a winner needs, for approval only [default: 1]
    #[arg(long, value_name = "NUMBER")]
    min_votes: Option<u64>,
}

#[derive(ValueEnum, Clone, Copy, Debug)]
enum Method {
    ScottishStv,
    Approval,
}

/// Counts the file to the end, and prints one report. A tie that needs a lot is an error.
pub fn run(args: &CountArgs, output: &mut Output) -> Result<(), CliError> {
    let invalid = |reason: String| CliError::Content {
        path: args.file.clone(),
        what: "BLT file",
        reason,
    };
    let uncountable = |error: CountError| invalid(error.to_string());
    let election =
        blt::parse(&input::read_exact(&args.file)?).map_err(|error| invalid(error.to_string()))?;
    check_size(&election).map_err(uncountable)?;
    let lot = Lot::new(&election, &args.lot)?;
    let tied = match (args.method, args.min_votes) {
        (Method::Approval, min_votes) => {
            let report = approval::count(&election, &lot, min_votes.unwrap_or(1));
            output.print(&report)?;
            report.summary.tied
        }
        (Method::ScottishStv, None) => {
            let report = stv::count(&election, &lot).map_err(uncountable)?;
            output.print(&report)?;
            report.summary.tied
        }
        (Method::ScottishStv, Some(_)) => {
            return Err(CliError::refused(
                "--min-votes needs --method approval: Scottish STV has no minimum",
            ));
        }
    };
    if tied.is_empty() {
        return Ok(());
    }
    Err(CliError::refused(format!(
        "a tie ({}) needs a lot: draw every candidate's number, and count again with --lot",
        report::list(&tied)
    )))
}

/// Applies the same limits to both methods, so that no later sum can overflow.
fn check_size(election: &Election) -> Result<(), CountError> {
    let counts = election.ballots.iter().map(|ballot| ballot.count);
    let votes = counts.fold(0, u64::saturating_add);
    if votes > MAX_VOTES {
        return Err(CountError::TooManyVotes(votes));
    }
    if election.candidates.len() > MAX_CANDIDATES {
        return Err(CountError::TooManyCandidates(election.candidates.len()));
    }
    Ok(())
}
