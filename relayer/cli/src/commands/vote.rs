//! `folkmoot vote`.

use clap::Args;
use folkmoot_api::bylaws::Formalities;
use folkmoot_api::msg::{ConsentView, ExecuteMsg, ProposalView, SeatView, WeightView};
use folkmoot_booth::Selection;
use folkmoot_engine::proposal_of;
use folkmoot_plan::{Ballot, DelegatedSeat, assess_with};
use folkmoot_rules::{Choice, Counted, SeatId, Status};
use serde::Serialize;

use crate::args::ProposalArgs;
use crate::ballot_box::ballot::{BoxBallot, VoterArgs};
use crate::ballot_box::sender::Sender;
use crate::chain::reader::Reader;
use crate::chain::secrecy::after_notice;
use crate::chain::session::Session;
use crate::chain::transaction::{BALLOT_IS_WAITING, Transaction};
use crate::commands::group::{describe_status, warn_voter};
use crate::names::NameCache;
use crate::output::{Report, bold, indent};
use crate::{CliError, Output, display, input, parse, private_texts};

/// Vote on a proposal
#[derive(Args, Debug)]
#[command(
    after_help = "In a secret vote, leave out CHOICE to keep it out of your shell's history. It is encrypted on this device, and you get a tracking code.\n\nExample:\n  folkmoot vote wasm1… 3 yes --reason 'It will be fun'\n  folkmoot vote wasm1… 4 object --reason 'The pool is closed that day'
  folkmoot vote wasm1… 3 no --key bob --relayer http://127.0.0.1:8080"
)]
pub struct VoteArgs {
    #[command(flatten)]
    on: ProposalArgs,
    /// yes, no, abstain, stand_aside or block, as the voting rule allows. In a sociocratic circle, consent or object. If you leave it out, you are asked
    #[arg(value_parser = parse::choice)]
    choice: Option<Choice>,
    /// The reason for your vote
    #[arg(long, value_name = "TEXT")]
    reason: Option<String>,
    #[command(flatten)]
    voter: VoterArgs,
}

/// The report for a ballot.
#[derive(Serialize)]
struct Voted {
    #[serde(skip)]
    named: folkmoot_words::Words,
    group: String,
    group_name: String,
    seat: SeatId,
    name: String,
    choice: Choice,
    /// The proposal with the ballot counted, unless the relayer still has the ballot. In a dry run, this is a prediction.
    proposal: ProposalView,
    #[serde(flatten)]
    transaction: Transaction,
    #[serde(skip)]
    now: u64,
}

pub async fn run(args: VoteArgs, output: &mut Output) -> Result<(), CliError> {
    let sender = Sender::open(&args.voter.sender).await?;
    let (reader, proposal) = (sender.reader(&args.on.group), args.on.proposal);
    let before = reader.proposal(proposal).await?;
    let formalities = match before.status {
        Status::Open => after_notice(&reader, proposal).await?,
        _ => reader.formalities(proposal).await?,
    };
    let choice = match args.choice {
        Some(choice) => choice,
        None => ask(&before)?,
    };
    match (formalities.filter(Formalities::uses_box), &sender) {
        (Some(formalities), _) => {
            let ballot = BoxBallot {
                on: &args.on,
                selection: secret_selection(&args, choice, &formalities)?,
                formalities: &formalities,
                proxy_for: args.voter.proxy_for,
            };
            warn_voter(&reader, &before).await;
            ballot.cast(&sender, output).await
        }
        (None, Sender::Signing(session)) if args.voter.proxy_for.is_none() => {
            vote_openly(args, choice, session, before, output).await
        }
        (None, _) => Err(CliError::refused(format!(
            "the vote on proposal {proposal} is not secret, so --for and --print-request don't apply"
        ))),
    }
}

fn ask(proposal: &ProposalView) -> Result<Choice, CliError> {
    let choices = display::choices(proposal.ballot_options);
    let answer = input::read_vote(&format!("Your vote ({choices}): "))?;
    // The error doesn't repeat the answer, which may be a secret choice with a typo.
    parse::choice(&answer.trim().to_lowercase())
        .map_err(|_| CliError::refused(format!("the vote must be one of {choices}")))
}

fn secret_selection(
    args: &VoteArgs,
    choice: Choice,
    formalities: &Formalities,
) -> Result<Selection, CliError> {
    let problem = match choice {
        _ if formalities.election.is_some() => "is an election: use `folkmoot election vote`",
        _ if args.reason.is_some() => {
            "has a secret ballot, which can't have a reason: leave out --reason"
        }
        Choice::Yes => return Ok(Selection::Yes),
        Choice::No => return Ok(Selection::No),
        Choice::Abstain => return Ok(Selection::Abstain),
        _ => "has a secret ballot: choose yes, no or abstain",
    };
    Err(CliError::refused(format!(
        "proposal {} {problem}",
        args.on.proposal
    )))
}

async fn vote_openly(
    args: VoteArgs,
    choice: Choice,
    session: &Session,
    before: ProposalView,
    output: &mut Output,
) -> Result<(), CliError> {
    let reader = Reader::new(&session.client, &args.on.group);
    let seat = reader.require_seat(&session.address).await?;
    let would = with_ballot(&reader, &before, &seat, choice).await?;
    warn_voter(&reader, &before).await;
    let message = ExecuteMsg::Vote {
        proposal: args.on.proposal,
        choice,
        reason: args.reason,
    };
    let sent = session.act(&args.on.group, message).await?;
    let proposal = if session.dry_run {
        would
    } else {
        let latest = reader.proposal(args.on.proposal).await?;
        // A relayer acts on a deciding ballot at once, and the report mustn't depend on which of the two is quicker.
        let has_moved_on = latest.facts.moved != before.facts.moved;
        if has_moved_on && latest.outcome == would.outcome {
            would
        } else {
            latest
        }
    };
    output.print(&Voted {
        named: NameCache::groups_in(&reader, &proposal.origin).await,
        group: args.on.group.clone(),
        group_name: reader.group().await?.name,
        seat: seat.seat,
        name: seat.name,
        choice,
        proposal,
        transaction: Transaction::from(&sent),
        now: reader.now().await?,
    })
}

/// Checks that the ballot is allowed, and predicts the proposal's state after it.
async fn with_ballot(
    reader: &Reader<'_>,
    view: &ProposalView,
    seat: &SeatView,
    choice: Choice,
) -> Result<ProposalView, CliError> {
    if view.status != Status::Open {
        let hint = match view.status {
            Status::Resolving { .. } => ". To withdraw an objection, use `folkmoot objection`",
            _ => "",
        };
        return Err(CliError::refused(format!(
            "proposal {} is no longer open for voting: {}{hint}",
            view.proposal,
            describe_status(reader, view.proposal).await?
        )));
    }
    if !view.ballot_options.knows(choice) {
        return Err(CliError::refused(format!(
            "{choice} is not a choice on proposal {}: its rule allows {}",
            view.proposal,
            view.ballot_options.as_str()
        )));
    }
    let WeightView { weight, carries } = reader.weight_view(view.proposal, seat.seat).await?;
    if weight == 0 {
        return Err(CliError::refused(format!(
            "member {} has no vote on proposal {}: they were not eligible to vote when the proposal opened",
            seat.seat, view.proposal
        )));
    }
    let before = reader.ballot(view.proposal, seat.seat).await?;
    let live = before.filter(|ballot| !ballot.lapsed);
    let carries = carries.into_iter().map(|one| DelegatedSeat {
        seat: one.seat,
        weight: one.weight,
        before: one.choice.map(|old| Counted::carried(old, one.weight)),
    });
    let ballot = Ballot {
        seat: seat.seat,
        weight,
        choice,
        before: live.and_then(|ballot| ballot.cast.counted(ballot.weight)),
        carries: carries.collect(),
    };
    let now = reader.now().await?;
    let then = assess_with(&proposal_of(view, 0, now), &[&ballot], now)
        .map_err(|error| CliError::other("the ballot can't be counted", error))?;
    Ok(ProposalView {
        tally: then.tally,
        outcome: then.outcome,
        status: then.status,
        rounds: then.rounds,
        consent: view.consent.map(|consent| ConsentView {
            may_resolve: then.may_resolve,
            ..consent
        }),
        ..view.clone()
    })
}

impl Report for Voted {
    fn words(&self) -> String {
        let dry = self.transaction.is_dry_run();
        let did = if dry { "would vote" } else { "voted" };
        let name = display::line(&self.name);
        let choice = display::locale().choice(self.choice, self.proposal.ballot_options);
        let group_name = display::line(&self.group_name);
        let title = bold(&display::proposal_title_in(&self.named, &self.proposal));
        let view = &self.proposal;
        let heading = format!(
            "{name}, member {} of {group_name}, {did} {choice} on {title}.",
            self.seat
        );
        let mut lines = Vec::new();
        if self.transaction.is_waiting() {
            lines.push(BALLOT_IS_WAITING.to_owned());
            lines.push(heading);
        } else {
            lines.push(heading);
            lines.push(indent(&display::tally(
                &view.rule,
                &view.electorate,
                &view.tally,
            )));
            lines.push(format!("  {}", display::status(view, self.now)));
            let missing = display::locale().missing_yes(&view.rule, &view.electorate, &view.tally);
            lines.extend(missing.map(|missing| format!("  {missing}")));
        }
        lines.push(self.transaction.words());
        let revealed = private_texts::reveal(&lines.join("\n"));
        display::references::replace(&revealed, |_| "(private)".to_owned())
    }
}
