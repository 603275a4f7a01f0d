//! `folkmoot election vote`.

use clap::Args;
use folkmoot_api::msg::{SeatId, SeatView};
use folkmoot_booth::Selection;

use crate::args::ProposalArgs;
use crate::ballot_box::ballot::{BoxBallot, VoterArgs};
use crate::ballot_box::sender::Sender;
use crate::chain::secrecy::after_notice;
use crate::names::lookup::find_seat;
use crate::{CliError, Output, display, input, private_texts};

/// Vote in an election. If it is secret, your ballot is encrypted on this device
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot election vote wasm1… 4\n  folkmoot election vote wasm1… 4 Ann Bob\n  folkmoot election vote wasm1… 4 --blank"
)]
pub struct VoteArgs {
    #[command(flatten)]
    on: ProposalArgs,
    /// The names or member numbers of your candidates. In a ranked election, put your favourite first. If you leave them out, you are asked
    // A `SEAT` is looked up with a query for each name, which would tell the node how many were marked.
    #[arg(value_name = "NAME")]
    candidates: Vec<String>,
    /// Vote against all the candidates. A blank ballot counts towards the turnout
    #[arg(long, conflicts_with = "candidates")]
    blank: bool,
    #[command(flatten)]
    voter: VoterArgs,
}

pub async fn run(args: VoteArgs, output: &mut Output) -> Result<(), CliError> {
    let sender = Sender::open(&args.voter.sender).await?;
    let (reader, proposal) = (sender.reader(&args.on.group), args.on.proposal);
    let formalities = after_notice(&reader, proposal)
        .await?
        .filter(|found| found.election.is_some());
    let formalities = formalities.ok_or_else(|| {
        CliError::refused(format!(
            "proposal {proposal} is not an election: use `folkmoot vote`"
        ))
    })?;
    let vote = reader
        .ballot_box(&formalities.ballot_box)
        .vote(proposal)
        .await?;
    let mut standing = reader.seats().await?;
    standing.retain(|seat| vote.candidates.iter().any(|one| one.seat == seat.seat));
    if standing.is_empty() {
        return Err(CliError::refused(format!(
            "election {proposal} has no candidates"
        )));
    }
    let marked = if args.candidates.is_empty() && !args.blank {
        ask(&standing)?
    } else {
        let marked = args
            .candidates
            .iter()
            .map(|name| candidate(&standing, name));
        marked.collect::<Result<_, _>>()?
    };
    let ballot = BoxBallot {
        on: &args.on,
        formalities: &formalities,
        proxy_for: args.voter.proxy_for,
        selection: Selection::Candidates(marked),
    };
    ballot.cast(&sender, output).await
}

/// Asks for member numbers, because a name can contain a space or a comma.
fn ask(standing: &[SeatView]) -> Result<Vec<SeatId>, CliError> {
    let prompt = format!(
        "The candidates are {}.\nType the numbers of yours, your favourite first, with spaces between them, or \"blank\": ",
        display::line(&private_texts::reveal(&list(standing)))
    );
    let answer = input::read_vote(&prompt)?;
    if answer.trim().eq_ignore_ascii_case("blank") {
        return Ok(Vec::new());
    }
    let numbers = answer.split_whitespace();
    let numbers = numbers.map(|number| number.trim_end_matches(','));
    numbers.map(|number| candidate(standing, number)).collect()
}

fn list(standing: &[SeatView]) -> String {
    let all = standing
        .iter()
        .map(|one| format!("{} ({})", one.seat, one.name));
    all.collect::<Vec<_>>().join(", ")
}

fn candidate(standing: &[SeatView], name: &str) -> Result<SeatId, CliError> {
    let found = match name.parse::<SeatId>() {
        Ok(seat) => standing.iter().find(|one| one.seat == seat),
        Err(_) => find_seat(standing, name)?,
    };
    found.map(|one| one.seat).ok_or_else(|| {
        CliError::refused(format!(
            "{name:?} is not a candidate: choose from {}",
            list(standing)
        ))
    })
}
