//! `folkmoot propose`.

pub mod denominations;
mod oversight;
mod payees;
mod special_rules;
mod upstream;
mod voting_times;

use std::path::{Path, PathBuf};

use clap::Args;
use cosmwasm_std::Coin;
use folkmoot_api::action::{Action, Bill};
use folkmoot_api::bylaws::Formalities;
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::charter::Procedure;
use folkmoot_api::meetings::MeetingSpec;
use folkmoot_api::msg::{
    CharterView, ExecuteMsg, GroupView, ProposalSpec, SeatId, SeatSpec, Standing, Text,
};
use folkmoot_api::wallet::Holder;
use folkmoot_protocol::procedure::effective_procedure;
use folkmoot_rules::ProposalId;
use serde::{Deserialize, Serialize};

use self::oversight::HouseArgs;
use self::payees::{Payee, aside, payees};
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

/// Open a proposal
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot propose wasm1… --title 'Combined BBQ' --text 'Meat and bread' --spend wasm1…:500ustake"
)]
pub struct ProposeArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// Open the proposal in this joint group, as your group's representative. Add --by-decision to ask your group to vote on that
    #[arg(long, value_name = "GROUP", value_parser = parse::address)]
    upstream: Option<String>,
    /// With --upstream, ask your group to vote on opening the proposal there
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

/// What it does once it has passed, in this order; without any it is a statement.
#[derive(Args, Debug)]
#[command(next_help_heading = "Actions")]
struct ActionArgs {
    /// Pay an address or a named member from the common fund; repeat for each payee
    #[arg(long, value_name = "ADDRESS:AMOUNT", value_parser = parse::payment)]
    spend: Vec<(String, Vec<Coin>)>,
    /// Donate to another group's common fund
    #[arg(long, value_name = "GROUP:AMOUNT", value_parser = parse::payment)]
    contribute: Vec<(String, Vec<Coin>)>,
    /// Take the payments and donations from this funding cycle's pool instead of the common fund
    #[arg(long, value_name = "CYCLE")]
    cycle: Option<u32>,
    /// Open a funding cycle with all pledges, ending at the start of the given day, such as ustake@2027-03-31
    #[arg(long, value_name = "DENOM@DAY", value_parser = parse::cycle)]
    open_cycle: Vec<(String, u64)>,
    /// Admit a core (voting) member: NAME=WALLET, NAME=group:ADDRESS@LEAD-TIME or NAME=contract:ADDRESS
    #[arg(long, value_name = "NAME=WALLET", value_parser = parse::member)]
    admit: Vec<(String, Holder)>,
    /// Remove a member
    #[arg(long, value_name = "SEAT")]
    remove: Vec<SeatId>,
    /// Appoint a member as a representative
    #[arg(long, value_name = "SEAT")]
    appoint: Vec<SeatId>,
    /// End a representative's appointment
    #[arg(long, value_name = "SEAT")]
    release: Vec<SeatId>,
    /// Replace the rules with those in this JSON file
    #[arg(long, value_name = "FILE")]
    amend_charter: Option<PathBuf>,
    /// Adopt the document described in this JSON file
    #[arg(long, value_name = "FILE")]
    adopt_document: Vec<PathBuf>,
    /// Create the subgroup described in this JSON file
    #[arg(long, value_name = "FILE")]
    found_subgroup: Vec<PathBuf>,
    /// Cancel a waiting motion, or a passed proposal that hasn't been executed yet
    #[arg(long, value_name = "PROPOSAL")]
    rescind: Option<ProposalId>,
    /// Call a contract. The JSON file gives the contract, `msg` and `funds`
    #[arg(long, value_name = "FILE")]
    call: Vec<PathBuf>,
    /// Any action in the contract's JSON format
    #[arg(long, value_name = "JSON", value_parser = parse::action)]
    action: Vec<Action>,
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
    let Some(target) = args.upstream.clone() else {
        return output.print(&open(&session, &args.group, None, proposal).await?);
    };
    let (above, proposal) = upstream::first_step(&reader.of(&args.group), target, proposal).await?;
    let opened = if args.by_decision {
        let request = upstream::request_to_propose(above, proposal);
        open(&session, &args.group, None, request).await?
    } else {
        open(&session, &args.group, Some(&above), proposal).await?
    };
    output.print(&opened)
}

/// The content of a `--call` file. The message is plain JSON, not yet encoded as bytes.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Call {
    contract: String,
    msg: serde_json::Value,
    #[serde(default)]
    funds: Vec<Coin>,
}

fn call(path: &Path) -> Result<Action, CliError> {
    let Call {
        contract,
        msg,
        funds,
    } = input::read_json::<Call>(path, "call: contract, msg and funds")?;
    let msg = serde_json::to_vec(&msg).map_err(CliError::Json)?;
    Ok(Action::Call {
        contract,
        msg: msg.into(),
        funds,
    })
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

/// Reads the charter that is to follow `current`.
pub fn next_charter(current: &CharterView, path: &Path) -> Result<CharterSpec, CliError> {
    let mut charter = input::read_charter(path)?;
    // Without an heir, a contract before 0.5.0 falls back on the founder, which can be the relayer's account.
    let nobody = current
        .charter
        .heir
        .clone()
        .filter(|heir| folkmoot_words::is_nobody(heir));
    charter.heir = charter.heir.or(nobody);
    Ok(charter)
}

async fn actions(args: ActionArgs, reader: &Reader<'_>) -> Result<Vec<Action>, CliError> {
    let payments = args.spend.iter().chain(&args.contribute);
    let paid = payments
        .flat_map(|(_, coins)| coins)
        .map(|coin| &*coin.denom);
    let denoms = paid.chain(args.open_cycle.iter().map(|(denom, _)| &**denom));
    denominations::check_exist(reader, denoms.collect()).await?;
    let mut actions = Vec::new();
    let spends = args.spend.into_iter();
    let cycle = args.cycle;
    actions.extend(spends.map(|(to, amount)| Action::Spend { to, amount, cycle }));
    let gifts = args.contribute.into_iter();
    actions.extend(gifts.map(|(group, amount)| Action::Contribute {
        group,
        amount,
        cycle,
    }));
    let cycles = args.open_cycle.into_iter();
    actions.extend(cycles.map(|(denom, ends_at)| Action::OpenCycle { denom, ends_at }));
    actions.extend(
        args.admit
            .into_iter()
            .map(|(name, holder)| Action::AdmitSeat {
                seat: SeatSpec {
                    name,
                    holder,
                    standing: Standing::Core,
                    weight: None,
                },
            }),
    );
    actions.extend(
        args.remove
            .into_iter()
            .map(|seat| Action::RemoveSeat { seat }),
    );
    actions.extend(args.appoint.into_iter().map(Action::appoint));
    actions.extend(args.release.into_iter().map(Action::release));
    if let Some(path) = args.amend_charter {
        let current = reader.charter().await?;
        let charter = next_charter(&current, &path)?;
        actions.push(Action::AmendCharter {
            version: current.version,
            charter: Box::new(charter),
        });
    }
    for path in args.adopt_document {
        let document = input::read_json(&path, "document")?;
        actions.push(Action::AdoptDocument(document));
    }
    for path in args.found_subgroup {
        let subgroup = input::read_json(&path, "subgroup: name, charter and seats")?;
        actions.push(Action::FoundSubgroup(subgroup));
    }
    for path in args.call {
        actions.push(call(&path)?);
    }
    actions.extend(args.rescind.map(|proposal| Action::Rescind { proposal }));
    actions.extend(args.action);
    Ok(actions)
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
    open(session, group, None, proposal).await
}

/// Opens a proposal in a group or, as its representative, in the joint group `upstream`.
pub async fn open(
    session: &Session,
    group: &str,
    upstream: Option<&str>,
    proposal: ProposalSpec,
) -> Result<Opened, CliError> {
    open_in(
        session,
        group,
        upstream.map_or(Destination::Own, Destination::Joint),
        proposal,
    )
    .await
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
    let is_joint = view.max_lead_time.is_some();
    let sent = session.act(group, message).await;
    let sent = sent.map_err(|why| upstream::with_advice(why, is_joint.then_some(target)))?;
    let (number, deadline) = number_and_deadline(&sent, &view)?;
    let opened = deadline.map(|_| number);
    let procedure = special_rules::apply(&reader, procedure, &actions, opened).await;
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
        warnings: events::warnings(sent.events(), target),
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
