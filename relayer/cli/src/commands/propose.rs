//! `folkmoot propose`.

mod actions;
pub mod denominations;
mod oversight;
mod payees;
mod special_rules;
pub mod upstream;
mod voting_times;

use std::path::PathBuf;

use clap::Args;
use folkmoot_api::action::{Action, Bill};
use folkmoot_api::bylaws::Formalities;
use folkmoot_api::charter::{Procedure, Stage};
use folkmoot_api::meetings::MeetingSpec;
use folkmoot_api::msg::{ExecuteMsg, GroupView, ProposalSpec, SeatId, Text};
use folkmoot_protocol::procedure::effective_procedure;
use folkmoot_rules::{ProposalId, ReviewMode};
use serde::Serialize;

pub use self::actions::next_charter;
use self::actions::{ActionArgs, actions};
use self::oversight::HouseArgs;
use self::payees::{Payee, aside, payees};
use self::upstream::Route;
use self::voting_times::schedule;
use crate::args::ActingArgs;
use crate::chain::conflicts;
use crate::chain::events;
use crate::chain::events::ProposalWarning;
use crate::chain::open_payments;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::{Sent, Transaction};
use crate::commands::meeting::signed::for_motions;
use crate::names::NameCache;
use crate::output::{Report, bold, indent};
use crate::{CliError, Output, display, input, parse};

/// The contract's errors for a member whose own seat can't open a proposal.
const MAY_NOT_PROPOSE: [&str; 2] = ["permission.not_core", "permission.may_not_propose"];

/// Open a proposal
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot propose wasm1… --title 'Combined BBQ' --text 'Meat and bread' --spend wasm1…:500ustake"
)]
pub struct ProposeArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// Open the proposal in this joint group, through GROUP. Unless you represent GROUP, it first votes on that
    #[arg(long, value_name = "GROUP", value_parser = parse::address)]
    upstream: Option<String>,
    /// With --upstream, ask your group to vote on opening the proposal there, even if you represent it
    #[arg(long, requires = "upstream", hide = true)]
    by_decision: bool,
    /// Hold the vote until the meeting with this number on the group's site
    #[arg(long, value_name = "NUMBER", conflicts_with = "upstream")]
    meeting: Option<i64>,
    #[command(flatten)]
    content: ContentArgs,
    #[command(flatten, next_help_heading = None)]
    sign: ActingArgs,
}

/// What a proposal says.
#[derive(Args, Debug)]
pub struct ContentArgs {
    /// The proposal's title
    #[arg(long, value_parser = parse::title)]
    title: String,
    /// The proposal's text
    #[arg(long, conflicts_with = "text_file")]
    text: Option<String>,
    /// Read the proposal's text from this file
    #[arg(long, value_name = "FILE")]
    text_file: Option<PathBuf>,
    /// Put the text in the transaction only, which costs less. The contract stores just its hash
    #[arg(long)]
    carry: bool,
    /// Make this member group a party; repeat for each. Only the parties vote, and all must vote yes
    #[arg(long, value_name = "SEAT")]
    party: Vec<SeatId>,
    #[command(flatten)]
    actions: ActionArgs,
    #[command(flatten)]
    houses: HouseArgs,
}

impl ContentArgs {
    /// Builds the proposal in the contract's format, for the group that `reader` queries.
    pub async fn spec(self, reader: &Reader<'_>) -> Result<ProposalSpec, CliError> {
        let mut actions = actions(self.actions, reader).await?;
        actions.extend(self.houses.actions());
        Ok(ProposalSpec {
            title: self.title,
            text: text(self.text, self.text_file, self.carry)?,
            actions,
            parties: self.party,
        })
    }
}

pub async fn run(args: ProposeArgs, output: &mut Output) -> Result<(), CliError> {
    let session = Session::acting(&args.sign).await?;
    let target = args.upstream.as_deref().unwrap_or(&args.group);
    let reader = Reader::new(&session.client, target);
    let proposal = args.content.spec(&reader).await?;
    if let Some(number) = args.meeting {
        let meeting = Box::pin(for_motions(&args.sign, &args.group, number)).await?;
        return output.print(
            &open_in(
                &session,
                &args.group,
                Destination::Meeting(meeting),
                proposal,
            )
            .await?,
        );
    }
    let opened = match &args.upstream {
        Some(target) => {
            let own = reader.of(&args.group);
            let mut route = Route::from_group(&own, target, &session.address).await?;
            route.is_representative &= !args.by_decision;
            open_along(&session, &route, proposal).await?
        }
        None => open(&session, &args.group, proposal).await?,
    };
    output.print(&opened)
}

fn text(text: Option<String>, file: Option<PathBuf>, carry: bool) -> Result<Text, CliError> {
    let text = match (text, file) {
        (Some(text), _) => text,
        (None, Some(path)) => input::read_text(&path)?,
        (None, None) => return Ok(Text::None),
    };
    Ok(if carry {
        Text::Carried(text)
    } else {
        Text::Stored(text)
    })
}

/// The report for a new proposal.
#[derive(Debug, Serialize)]
pub struct Opened {
    group: String,
    group_name: String,
    pub proposal: ProposalId,
    title: String,
    /// When voting and any secret count end, in Unix seconds.
    deadline: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    formalities: Option<Formalities>,
    #[serde(skip)]
    schedule: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    payees: Vec<Payee>,
    /// Actions that would fail if the proposal were executed today.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<ProposalWarning>,
    #[serde(flatten)]
    transaction: Transaction,
    #[serde(skip)]
    actions: Vec<String>,
    #[serde(skip)]
    procedure: Option<String>,
    #[serde(skip)]
    other_deciders: Vec<String>,
}

/// Opens a proposal with a single action and no text.
pub async fn open_with_action(
    session: &Session,
    group: &str,
    title: String,
    action: Action,
) -> Result<Opened, CliError> {
    let proposal = ProposalSpec {
        title,
        text: Text::None,
        actions: vec![action],
        parties: vec![],
    };
    open(session, group, proposal).await
}

/// Opens a proposal in a group. If the signer can't do that herself, it goes through the member group that she belongs to.
pub async fn open(
    session: &Session,
    group: &str,
    proposal: ProposalSpec,
) -> Result<Opened, CliError> {
    let (target, wallet) = (Reader::new(&session.client, group), &session.address);
    if let Some(own) = session.through.as_deref().filter(|own| *own != group) {
        let route = Route::from_group(&target.of(own), group, wallet).await?;
        return open_along(session, &route, proposal).await;
    }
    let mut refusal = None;
    if target.seat_of(wallet).await?.is_some() {
        // A federation's officer can have a seat that proposes nothing, and still represent her own group.
        match Box::pin(open_in(session, group, Destination::Own, proposal.clone())).await {
            Err(error) if MAY_NOT_PROPOSE.iter().any(|code| error.has_code(code)) => {
                refusal = Some(error);
            }
            opened => return opened,
        }
    }
    match (Box::pin(Route::find(&target, wallet)).await?, refusal) {
        (Some(route), _) => open_along(session, &route, proposal).await,
        (None, Some(refusal)) => Err(refusal),
        (None, None) => Box::pin(open_in(session, group, Destination::Own, proposal)).await,
    }
}

/// A representative opens the proposal in the nearest joint group. Any other member asks her own group to do that.
async fn open_along(
    session: &Session,
    route: &Route,
    proposal: ProposalSpec,
) -> Result<Opened, CliError> {
    let (above, proposal) = route.first_step(proposal);
    let (destination, proposal) = if route.is_representative {
        (Destination::Joint(&above), proposal)
    } else {
        (
            Destination::Own,
            folkmoot_services::membership::request_to_propose(&above, proposal),
        )
    };
    Box::pin(open_in(session, &route.own, destination, proposal)).await
}

/// Where a new proposal is decided.
#[derive(Clone, Copy)]
enum Destination<'a> {
    Own,
    Meeting(MeetingSpec),
    Joint(&'a str),
}

async fn open_in(
    session: &Session,
    group: &str,
    destination: Destination<'_>,
    proposal: ProposalSpec,
) -> Result<Opened, CliError> {
    let target = match destination {
        Destination::Joint(above) => above,
        Destination::Own | Destination::Meeting(_) => group,
    };
    let reader = Reader::new(&session.client, target);
    let view = reader.group().await?;
    let procedure = procedure(&reader, &proposal.actions).await?;
    let (title, actions) = (proposal.title.clone(), proposal.actions.clone());
    let mut called = NameCache::for_actions(&reader, &actions).await;
    called.read_groups(&reader, &procedure).await;
    let mut warnings = conflicts::warnings(&reader, None, &actions).await?;
    warnings.extend(open_payments::warnings(&reader, &actions).await);
    for warning in warnings {
        crate::output::print_stderr(&warning);
    }
    let special = reader.special_rules().await?;
    let other_deciders = display::other_deciders(&called.words(target), &special, &actions);
    let message = match destination {
        Destination::Own => ExecuteMsg::Propose { proposal },
        Destination::Meeting(meeting) => ExecuteMsg::ProposeMotion { proposal, meeting },
        Destination::Joint(above) => ExecuteMsg::ProposeUpstream {
            group: above.to_owned(),
            proposal,
        },
    };
    let sent = session.act(group, message).await?;
    let (number, deadline) = number_and_deadline(&sent, &view)?;
    let opened = deadline.map(|_| number);
    let mut procedure = special_rules::apply(&reader, procedure, &actions, opened).await;
    let warnings = events::warnings(sent.events(), target);
    if warnings.iter().any(ProposalWarning::repeats_veto) {
        procedure.iter_mut().for_each(require_ratification);
    }
    let payees = payees(&reader, &actions).await?;
    let (formalities, schedule) = schedule(&reader, number, deadline).await;
    Ok(Opened {
        group: target.to_owned(),
        group_name: view.name,
        proposal: number,
        title,
        deadline,
        formalities,
        schedule,
        warnings,
        transaction: Transaction::from(&sent),
        actions: actions
            .iter()
            .map(|action| called.action(target, action) + &aside(&payees, action))
            .collect(),
        payees,
        procedure: procedure.map(|one| display::procedure(&called.words(target), &one)),
        other_deciders,
    })
}

/// The contract asks for a Yes on a repeat of a vetoed action, where the rules only allow a veto.
fn require_ratification(procedure: &mut Procedure) {
    for stage in &mut procedure.stages {
        if let Stage::Refer(review) = stage
            && review.mode == ReviewMode::Optimistic
        {
            review.mode = ReviewMode::Ratify;
        }
    }
}

fn number_and_deadline(
    sent: &Sent,
    group: &GroupView,
) -> Result<(ProposalId, Option<u64>), CliError> {
    let transaction = Transaction::from(sent);
    if transaction.is_dry_run() {
        return Ok((ProposalId(group.proposals).next(), None));
    }
    let value = |key| events::attribute(sent.events(), &group.address, "proposal_opened", key);
    let number = value("proposal").and_then(|number| number.parse().ok());
    let number = number.ok_or_else(|| {
        CliError::refused(format!(
            "the node did not report the proposal's number: find it with `folkmoot group show {} --proposals`. {}",
            group.address,
            transaction.words()
        ))
    })?;
    let deadline = value("deadline").and_then(|deadline| deadline.parse().ok());
    Ok((number, deadline))
}

/// Finds the procedure that applies to these actions. The contract itself rejects a proposal that mixes procedures.
async fn procedure(reader: &Reader<'_>, actions: &[Action]) -> Result<Option<Procedure>, CliError> {
    let bill = Bill::of(actions)?;
    let charter = reader.charter().await?.charter;
    let found = if let Some(
        Action::Rescind { proposal }
        | Action::AmendMotion {
            motion: proposal, ..
        },
    ) = actions.first()
    {
        let name = reader.proposal(*proposal).await?.procedure;
        charter.procedures.iter().find(|found| found.name == name)
    } else {
        let kind = actions.first().and_then(Action::kind);
        charter.procedure_for(kind, &bill).map(|(_, found)| found)
    };
    let houses = if charter.has_houses() {
        reader.houses().await?
    } else {
        Vec::new()
    };
    Ok(found.map(|found| effective_procedure(&charter, found, actions, &houses)))
}

impl Report for Opened {
    fn words(&self) -> String {
        let head = self.transaction.tense("would be opened", "is open");
        let title = bold(&display::numbered_title(self.proposal, &self.title));
        let mut lines = vec![format!(
            "{title} {head} in {}.",
            display::line(&self.group_name)
        )];
        lines.extend_from_slice(&self.schedule);
        lines.push("If it passes, it will:".to_owned());
        match self.actions.as_slice() {
            [] => lines.push("  record the decision, with no payment or other change".to_owned()),
            actions => lines.extend(actions.iter().map(|action| indent(action))),
        }
        lines.extend(self.warnings.iter().map(ProposalWarning::words));
        if let Some(procedure) = &self.procedure {
            lines.push("It will be decided by this procedure:".to_owned());
            lines.push(indent(procedure));
        }
        lines.extend_from_slice(&self.other_deciders);
        lines.push(self.transaction.words());
        lines.join("\n")
    }
}
