//! `folkmoot election show`.

use clap::Args;
use folkmoot_api::action::Action;
use folkmoot_api::ballot_box::{Candidate, VoteStage, VoteView};
use folkmoot_api::msg::{ProposalId, ProposalView};
use folkmoot_booth::{ElectionCount, recount_election};
use folkmoot_chain::Client;
use folkmoot_protocol::election::blank_ballots;
use serde::Serialize;

use crate::args::{ChainArgs, ProposalArgs};
use crate::ballot_box::progress::Progress;
use crate::ballot_box::results;
use crate::chain::reader::Reader;
use crate::output::{Report, bold, indent};
use crate::{CliError, Output, display};

/// Show an election's candidates and result, with each round of a ranked count
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot election show wasm1… 4")]
pub struct ShowArgs {
    #[command(flatten)]
    on: ProposalArgs,
    #[command(flatten)]
    chain: ChainArgs,
}

#[derive(Serialize)]
struct Shown {
    proposal: ProposalView,
    #[serde(flatten)]
    progress: Progress,
    count: Option<ElectionCount>,
    #[serde(skip)]
    blank: u64,
}

pub async fn run(args: ShowArgs, output: &mut Output) -> Result<(), CliError> {
    let client = Client::connect(&args.chain.node).await?;
    let (reader, id) = (Reader::new(&client, &args.on.group), args.on.proposal);
    let progress = Progress::read(&reader, id)
        .await?
        .filter(|found| found.formalities.election.is_some());
    let progress = progress.ok_or_else(|| {
        CliError::refused(format!(
            "proposal {id} is not an election: use `folkmoot group show`"
        ))
    })?;
    let count = match &progress.ballot_box {
        Some(vote) if vote.stage == VoteStage::Counted => {
            Some(count(&reader, id, vote, &progress).await?)
        }
        _ => None,
    };
    let (count, blank) = count.unzip();
    output.print(&Shown {
        proposal: reader.proposal(id).await?,
        progress,
        count,
        blank: blank.unwrap_or(0),
    })
}

/// The box stores no rounds, so they are worked out from the ballots. Also returns the number of blank ballots.
async fn count(
    reader: &Reader<'_>,
    id: ProposalId,
    vote: &VoteView,
    progress: &Progress,
) -> Result<(ElectionCount, u64), CliError> {
    let ballots = if vote.formalities.secret {
        Vec::new()
    } else {
        reader
            .ballot_box(&vote.formalities.ballot_box)
            .ballots(id)
            .await?
    };
    let rankings: Vec<_> = ballots
        .iter()
        .filter_map(|one| results::open_marks(&one.content))
        .collect();
    Ok((
        recount_election(vote, &rankings, progress.election_result.as_ref())?.0,
        blank_ballots(vote, &rankings),
    ))
}

impl Shown {
    fn candidate(&self, candidate: &Candidate) -> String {
        let name = self.progress.named.seat(candidate.seat);
        match candidate.statement.as_deref() {
            None => format!("{name} is nominated, but hasn't accepted yet"),
            Some("") => name,
            Some(statement) => format!("{name}: {}", display::inline_text(statement)),
        }
    }
}

impl Report for Shown {
    fn words(&self) -> String {
        let Progress {
            named,
            formalities,
            ballot_box,
            ..
        } = &self.progress;
        let mut lines = vec![bold(&display::proposal_title(&self.proposal))];
        let action = formalities
            .election
            .clone()
            .map(Box::new)
            .map(Action::Elect);
        lines.extend(action.map(|action| indent(&named.action(&action))));
        lines.push(indent(&self.progress.lines(&self.proposal).join("\n")));
        if let Some(vote) = ballot_box {
            lines.push(bold("Candidates"));
            lines.extend(vote.candidates.is_empty().then(|| indent("none")));
            lines.extend(
                vote.candidates
                    .iter()
                    .map(|one| indent(&self.candidate(one))),
            );
            if let Some(count) = &self.count {
                let figures = results::figures(vote, count, self.blank, &|seat| named.seat(seat));
                lines.extend([bold("Count"), indent(&figures.join("\n"))]);
            }
        }
        lines.join("\n")
    }
}
