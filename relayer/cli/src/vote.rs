//! `folkmoot vote`.

mod signed;

use clap::Args;
use folkmoot_chain::{Client, execute};
use folkmoot_daemon::relay::{next_ballot, proposal_of};
use folkmoot_group::msg::{
    ConsentView, ExecuteMsg, ProposalId, ProposalView, SeatView, WeightView,
};
use folkmoot_plan::{Ballot, Carries, assess_with};
use folkmoot_rules::{Choice, Counted, SeatId, Status};
use serde::Serialize;

pub(crate) use signed::{CarryArgs, Unsigned};

use super::api::Receipt;
use super::args::SignArgs;
use super::output::{Report, bold, indent};
use super::reader::Reader;
use super::session::Session;
use super::transaction::Transaction;
use super::{CliError, Output, parse, words};

/// Cast your ballot. A Cosmos key sends a transaction; an Ethereum key signs a ballot that a relayer carries
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot vote wasm1… 3 yes --reason 'It will be fun'\n  folkmoot vote wasm1… 4 object --reason 'The pool is closed that day'
  folkmoot vote wasm1… 3 no --key bob --relayer http://127.0.0.1:8080"
)]
pub struct VoteArgs {
    /// The group's address
    #[arg(value_parser = parse::address)]
    group: String,
    /// The proposal's number
    proposal: ProposalId,
    /// yes, no, abstain, stand_aside or block, as the rule allows; in a circle consent or object
    #[arg(value_parser = parse::choice)]
    choice: Choice,
    /// Why, for all to read
    #[arg(long, value_name = "TEXT")]
    reason: Option<String>,
    #[command(flatten)]
    carry: CarryArgs,
    #[command(flatten)]
    sign: SignArgs,
}

/// A ballot that was cast, or would be.
#[derive(Serialize)]
struct Voted {
    #[serde(skip)]
    named: folkmoot_words::Words,
    group: String,
    group_name: String,
    seat: SeatId,
    name: String,
    choice: Choice,
    /// The proposal with the ballot in it, also where it would be cast only.
    proposal: ProposalView,
    #[serde(flatten)]
    delivery: Delivery,
    #[serde(skip)]
    now: u64,
}

/// How the ballot went.
#[derive(Debug, Serialize)]
#[serde(untagged)]
pub(crate) enum Delivery {
    Sent(Transaction),
    Carried { receipt: Receipt },
    DryRun { dry_run: bool },
}

impl Delivery {
    pub(crate) fn is_dry_run(&self) -> bool {
        match self {
            Self::Sent(transaction) => transaction.is_dry_run(),
            Self::Carried { .. } => false,
            Self::DryRun { .. } => true,
        }
    }

    pub(crate) fn words(&self) -> String {
        match self {
            Self::Sent(transaction) => transaction.words(),
            Self::Carried { receipt } => receipt.words(),
            Self::DryRun { .. } => "Nothing was signed or sent.".to_owned(),
        }
    }
}

/// Runs the command.
pub async fn run(args: VoteArgs, output: &mut Output) -> Result<(), CliError> {
    let voted = if args.sign.signer.is_ethereum()? {
        let client = Client::connect(&args.sign.chain.node).await?;
        by_ballot(&client, args).await?
    } else {
        let session = Session::open(&args.sign).await?;
        by_transaction(&session, args).await?
    };
    output.tell(&voted)
}

async fn by_transaction(session: &Session, args: VoteArgs) -> Result<Voted, CliError> {
    let reader = Reader::new(&session.client, &args.group);
    let before = reader.proposal(args.proposal).await?;
    let seat = seat(&reader, &session.address).await?;
    let would = with_ballot(&reader, &before, &seat, args.choice).await?;
    let message = ExecuteMsg::Vote {
        proposal: args.proposal,
        choice: args.choice,
        reason: args.reason,
    };
    let call = execute(&session.address, &args.group, &message, Vec::new())?;
    let sent = session.send(vec![call]).await?;
    let proposal = match session.dry_run {
        true => would,
        false => reader.proposal(args.proposal).await?,
    };
    let delivery = Delivery::Sent(Transaction::from(&sent));
    report(&reader, &seat, args.choice, proposal, delivery).await
}

async fn by_ballot(client: &Client, args: VoteArgs) -> Result<Voted, CliError> {
    let reader = Reader::new(client, &args.group);
    let before = reader.proposal(args.proposal).await?;
    let key = args.sign.signer.key()?;
    let wallet = super::keys::address_of(&key, &args.sign.chain.prefix)?;
    let seat = seat(&reader, &wallet).await?;
    let would = with_ballot(&reader, &before, &seat, args.choice).await?;
    if args.sign.dry_run {
        let delivery = Delivery::DryRun { dry_run: true };
        return report(&reader, &seat, args.choice, would, delivery).await;
    }
    let last = reader.ballot(args.proposal, seat.seat).await?;
    let ballot = Unsigned {
        chain_id: client.chain_id(),
        group: &args.group,
        proposal: &before,
        choice: args.choice,
        reason: args.reason.as_deref().unwrap_or_default(),
        revision: next_ballot(&before, last.as_ref()),
    };
    let receipt = ballot.hand_in(&args.sign, &args.carry).await?;
    let proposal = reader.proposal(args.proposal).await?;
    report(
        &reader,
        &seat,
        args.choice,
        proposal,
        Delivery::Carried { receipt },
    )
    .await
}

async fn report(
    reader: &Reader<'_>,
    seat: &SeatView,
    choice: Choice,
    proposal: ProposalView,
    delivery: Delivery,
) -> Result<Voted, CliError> {
    Ok(Voted {
        named: match proposal.origin.is_mirror() {
            true => crate::group::Surroundings::names(reader.client(), reader.address()).await,
            false => words::here().clone(),
        },
        group: reader.address().to_owned(),
        group_name: reader.group().await?.name,
        seat: seat.seat,
        name: seat.name.clone(),
        choice,
        proposal,
        delivery,
        now: reader.now().await?,
    })
}

async fn seat(reader: &Reader<'_>, wallet: &str) -> Result<SeatView, CliError> {
    let group = format!("group {}", reader.address());
    reader.seat_held(wallet, &group).await
}

/// The proposal as the rules say that it would be with this ballot.
async fn with_ballot(
    reader: &Reader<'_>,
    view: &ProposalView,
    seat: &SeatView,
    choice: Choice,
) -> Result<ProposalView, CliError> {
    if view.status != Status::Open {
        let hint = match view.status {
            Status::Resolving { .. } => {
                ". To take an objection back: `folkmoot objection`, or with any wallet `folkmoot sign ballot`"
            }
            _ => "",
        };
        return Err(CliError::refused(format!(
            "proposal {} takes no ballots any more: {}{hint}",
            view.proposal,
            words::status(view, reader.now().await?)
        )));
    }
    if !view.ballot_options.knows(choice) {
        return Err(CliError::refused(format!(
            "{choice} is not a choice on proposal {}: its rule allows {}",
            view.proposal,
            view.ballot_options.as_str()
        )));
    }
    let WeightView { weight, carries } = reader.weight(view.proposal, seat.seat).await?;
    if weight == 0 {
        return Err(CliError::refused(format!(
            "seat {} has no vote on proposal {}: it was not in the electorate when that opened",
            seat.seat, view.proposal
        )));
    }
    let before = reader.ballot(view.proposal, seat.seat).await?;
    let live = before.filter(|ballot| !ballot.lapsed);
    let carries = carries.into_iter().map(|one| Carries {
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
        let dry = self.delivery.is_dry_run();
        let did = if dry { "would vote" } else { "voted" };
        let name = words::line(&self.name);
        let choice = words::here().choice(self.choice, self.proposal.ballot_options);
        let group_name = words::line(&self.group_name);
        let title = bold(&words::proposal_title_in(&self.named, &self.proposal));
        let view = &self.proposal;
        let mut lines = vec![
            format!(
                "{name}, seat {} of {group_name}, {did} {choice} on {title}.",
                self.seat
            ),
            indent(&words::tally(&view.rule, &view.electorate, &view.tally)),
            format!("  {}", words::status(view, self.now)),
        ];
        let missing = words::here().missing_yes(&view.rule, &view.electorate, &view.tally);
        lines.extend(missing.map(|missing| format!("  {missing}")));
        lines.push(self.delivery.words());
        lines.join("\n")
    }
}
