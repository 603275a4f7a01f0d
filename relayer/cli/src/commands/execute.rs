//! `folkmoot execute`: the steps that anyone can take, so that a group never depends on a relayer.

use clap::Args;
use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, LinkState, ProposalId, ProposalView, SeatId, UplinkView};
use folkmoot_chain::Node;
use folkmoot_engine::proposal_of;
use folkmoot_plan::{Kind, due};
use folkmoot_rules::{Outcome, Status};
use serde::Serialize;

use crate::args::SignArgs;
use crate::ballot_box::progress::Progress;
use crate::chain::events::{Attention, attention};
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::commands::group::describe_status;
use crate::names::NameCache;
use crate::output::{Report, bad, good, indent, warn};
use crate::{CliError, Output, display, parse};

/// Execute a passed proposal, or trigger its next step
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot execute wasm1… 3 --dry-run\n  folkmoot execute wasm1… 4 --roll-up"
)]
pub struct ExecuteArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The proposal's number
    proposal: ProposalId,
    /// Instead of executing, open a vote on the proposal in each member group that hasn't been asked yet
    #[arg(long, conflicts_with = "roll_up")]
    fan_out: bool,
    /// Instead of executing, submit the result of this group's vote to the joint group
    #[arg(long)]
    roll_up: bool,
    /// Instead of executing, move on before the deadline: to the next stage if decided, or to resolving objections if
    /// blocked and everyone has voted
    #[arg(long, conflicts_with_all = ["fan_out", "roll_up"])]
    move_on: bool,
    /// Instead of executing, send the proposal to the oversight group that must review it next
    #[arg(long, conflicts_with_all = ["fan_out", "roll_up", "move_on"])]
    refer: bool,
    /// Instead of executing, report that this veto proposal failed, which releases the decision that it put on hold
    #[arg(long, conflicts_with_all = ["fan_out", "roll_up", "move_on", "refer"])]
    report_veto: bool,
    /// Instead of executing, stop waiting for this member who has left, and count their vote as not cast; may be repeated
    #[arg(long, value_name = "SEAT", conflicts_with_all = ["fan_out", "roll_up", "move_on", "refer", "report_veto"])]
    count_absent: Vec<SeatId>,
    #[command(flatten)]
    sign: SignArgs,
}

#[derive(Debug, Clone, Copy, Serialize)]
#[serde(rename_all = "snake_case")]
enum Step {
    Execute,
    FanOut,
    RollUp,
    MoveOn,
    Refer,
    ReportVeto,
    CountAbsent,
}

#[derive(Serialize)]
struct StepReport {
    #[serde(skip)]
    named: folkmoot_words::Words,
    group: String,
    step: Step,
    /// The proposal after the step or, in a dry run, as it is now.
    proposal: ProposalView,
    #[serde(flatten)]
    transaction: Transaction,
    /// Problems that the contract reported, such as a failed execution or member groups that couldn't be asked.
    attention: Vec<Attention>,
    #[serde(skip)]
    actions: Vec<String>,
    #[serde(skip)]
    pending_joins: Vec<UplinkView>,
    #[serde(skip)]
    now: u64,
}

pub async fn run(args: ExecuteArgs, output: &mut Output) -> Result<(), CliError> {
    let session = Session::open(&args.sign).await?;
    let reader = Reader::new(&session.client, &args.group);
    let view = reader.proposal(args.proposal).await?;
    let proposal = args.proposal;
    let (step, message) = match (args.fan_out, args.roll_up) {
        _ if args.move_on => (Step::MoveOn, ExecuteMsg::MoveOn { proposal }),
        (true, _) => (
            Step::FanOut,
            ExecuteMsg::FanOut {
                proposal,
                seats: None,
            },
        ),
        (_, true) => (Step::RollUp, ExecuteMsg::RollUp { mirror: proposal }),
        _ if args.refer => (Step::Refer, ExecuteMsg::Refer { proposal }),
        _ if args.report_veto => (Step::ReportVeto, ExecuteMsg::ReportVeto { proposal }),
        _ if !args.count_absent.is_empty() => {
            let seats = args.count_absent;
            (
                Step::CountAbsent,
                ExecuteMsg::CountAbsent { proposal, seats },
            )
        }
        _ => {
            check_counted(&reader, &view).await?;
            check_executable(&reader, &view).await?;
            (Step::Execute, ExecuteMsg::Execute { proposal })
        }
    };
    // Describe the actions first, while a seat that they remove still has its name.
    let actions = match step {
        Step::Execute => reader.content(proposal).await?.actions,
        _ => Vec::new(),
    };
    let mut called = NameCache::for_actions(&reader, &actions).await;
    called.read_groups(&reader, &view.origin).await;
    let mut described: Vec<String> = actions
        .iter()
        .map(|one| called.action(&args.group, one))
        .collect();
    described.extend(winners(&reader, &view, &actions).await?);
    let sent = match session.act(&args.group, message).await {
        Err(error) if error.has_code("review.in_progress") => {
            return Err(under_review(&reader, &view).await?);
        }
        sent => sent?,
    };
    let report = StepReport {
        named: called.words(&args.group),
        step,
        proposal: reader.proposal(proposal).await?,
        transaction: Transaction::from(&sent),
        attention: attention(sent.events(), &args.group),
        actions: described,
        pending_joins: pending_joins(&reader, &actions).await?,
        now: reader.now().await?,
        group: args.group.clone(),
    };
    output.print(&report)?;
    if report.failed() {
        return Err(CliError::Failed(format!(
            "proposal {proposal} can't be executed: no money was moved"
        )));
    }
    Ok(())
}

impl StepReport {
    /// Whether an action failed. The transaction still succeeds, because the contract stores the reason.
    fn failed(&self) -> bool {
        let mut attention = self.attention.iter();
        attention.any(|attention| attention.what == "execution_failed")
    }

    /// Explains that the group isn't a member of a joint group yet, and how it becomes one.
    fn describe_pending_join(&self, link: &UplinkView) -> String {
        format!(
            "The group has applied to join {}, but is not a member yet.\n\
             Next, the joint group must vote to admit it, with a lead time of {}. To propose that, one of its members \
             runs `folkmoot propose` with `--admit NAME=group:{}@LEAD-TIME`.",
            self.named.address(&link.group),
            link.lead_time,
            self.group
        )
    }
}

/// Returns the links to the joint groups that `actions` join and that haven't admitted this group yet.
async fn pending_joins(
    reader: &Reader<'_>,
    actions: &[Action],
) -> Result<Vec<UplinkView>, CliError> {
    let mut joined = Vec::new();
    for action in actions {
        if let Action::Join { group, .. } = action {
            joined.push(group);
        }
    }
    if joined.is_empty() {
        return Ok(Vec::new());
    }
    let mut links = reader.uplinks().await?;
    links.retain(|link| link.state == LinkState::Offered && joined.contains(&&link.group));
    Ok(links)
}

/// Builds the error for a proposal under review. The contract's error gives only the review's end time, which may have
/// passed while the review still needs more blocks.
async fn under_review(reader: &Reader<'_>, view: &ProposalView) -> Result<CliError, CliError> {
    // A proposal that was decided early would only reach its oversight group through this same call.
    if view.status == Status::Open {
        return Ok(needs_referral(view.proposal));
    }
    let (proposal, chain) = (view.proposal, reader.client().status().await?);
    let mut text = format!(
        "proposal {proposal} can't be executed: {}",
        display::status(view, chain.time)
    );
    for house in reader.houses().await? {
        let notice = reader
            .of(&house.group)
            .notice(reader.address(), proposal)
            .await;
        let open = notice.ok().flatten().filter(|one| one.runs && !one.closed);
        let blocks = open.map_or(0, |one| one.ends.height.0.saturating_sub(chain.height));
        if blocks > 0 {
            text.push_str(&format!(
                "; the review needs {}",
                display::count(blocks, "more block")
            ));
        }
    }
    Ok(CliError::refused(text))
}

fn needs_referral(proposal: ProposalId) -> CliError {
    CliError::refused(format!(
        "proposal {proposal} must first go to an oversight group, which has not been notified yet: send it with \
         --refer"
    ))
}

/// Names the members whom the actions put in office, if they are an election.
async fn winners(
    reader: &Reader<'_>,
    view: &ProposalView,
    actions: &[Action],
) -> Result<Vec<String>, CliError> {
    let [Action::Elect(_)] = actions else {
        return Ok(Vec::new());
    };
    let progress = Progress::read(reader, view.proposal).await?;
    Ok(progress
        .map(|found| found.winners(view))
        .unwrap_or_default())
}

/// Explains a notice period or a missing count, which the proposal's own status doesn't show.
async fn check_counted(reader: &Reader<'_>, view: &ProposalView) -> Result<(), CliError> {
    if matches!(view.status, Status::Open | Status::NoQuorum)
        && let Some(progress) = Progress::read(reader, view.proposal).await?
        && progress.replaces_tally()
    {
        let (number, status) = (view.proposal, progress.status(view));
        return Err(CliError::refused(format!(
            "proposal {number} can't be executed: {status}"
        )));
    }
    Ok(())
}

/// Explains why a proposal can't be executed. The contract's error is less helpful, as it doesn't know the caller's
/// aim.
async fn check_executable(reader: &Reader<'_>, view: &ProposalView) -> Result<(), CliError> {
    let number = view.proposal;
    let now = reader.now().await?;
    let due = due(reader.address(), proposal_of(view, 0, now), now);
    let is_due = |kind| due.iter().any(|job| job.kind() == kind);
    let may_resolve = view.consent.is_some_and(|consent| consent.may_resolve);
    if is_due(Kind::Refer) {
        return Err(needs_referral(number));
    }
    // Executing also moves on a proposal that was decided early. The contract refuses that while a stage is running.
    if is_due(Kind::Execute)
        || is_due(Kind::MoveOn) && !may_resolve && view.outcome != Outcome::Rejected
    {
        return Ok(());
    }
    if view.origin.is_mirror() {
        return Err(CliError::refused(format!(
            "proposal {number} is a vote on another group's proposal, so it can't be executed: submit its result with \
             --roll-up"
        )));
    }
    let because = match (view.status, view.outcome) {
        (Status::Open, _) if may_resolve => {
            "is blocked, and everyone has voted: start resolving the objections with --move-on"
                .to_owned()
        }
        (Status::Open, Outcome::Undecided) => {
            let until = display::until(view.deadline, now);
            format!("is undecided; voting is open until {until}")
        }
        (Status::Executed, _) => "has already been executed".to_owned(),
        (Status::Open, outcome) => format!("is decided: {}", display::outcome(outcome)),
        _ => {
            let status = describe_status(reader, number).await?;
            format!("can't be executed: {status}")
        }
    };
    Err(CliError::refused(format!("proposal {number} {because}")))
}

impl Report for StepReport {
    fn words(&self) -> String {
        let dry = self.transaction.is_dry_run();
        let title = display::proposal_title_in(&self.named, &self.proposal);
        let mut lines = vec![match (self.step, dry) {
            (Step::Execute, _) if self.failed() => {
                bad(&format!("{title} could not be executed. Its actions were:"))
            }
            (Step::Execute, true) => format!("{title} would be executed:"),
            (Step::Execute, false) => good(&format!("{title} was executed:")),
            (Step::FanOut, true) => format!("The member groups would be asked to vote on {title}."),
            (Step::FanOut, false) => format!("The member groups were asked to vote on {title}."),
            (Step::MoveOn, true) => format!("{title} would move to its next step."),
            (Step::MoveOn, false) => format!("{title} moved to its next step."),
            (Step::RollUp, true) => format!("The result of {title} would be submitted."),
            (Step::RollUp, false) => format!("The result of {title} was submitted."),
            (Step::Refer, true) => format!("An oversight group would be notified of {title}."),
            (Step::Refer, false) => format!("An oversight group was notified of {title}."),
            (Step::CountAbsent, true) => {
                format!("{title} would stop waiting for members who have left.")
            }
            (Step::CountAbsent, false) => {
                format!("{title} no longer waits for members who have left.")
            }
            (Step::ReportVeto, true) => {
                format!("The reviewed group would be notified that {title} has failed.")
            }
            (Step::ReportVeto, false) => {
                format!("The reviewed group was notified that {title} has failed.")
            }
        }];
        lines.extend(self.actions.iter().map(|one| indent(one)));
        for attention in &self.attention {
            // The proposal's status and its roll-up, which follow, already explain these.
            if dry || !matches!(attention.what.as_str(), "execution_failed" | "vote_lost") {
                lines.push(warn(&indent(&attention.words())));
            }
        }
        if !dry {
            if !matches!(
                (self.step, self.proposal.status),
                (Step::Execute, Status::Executed)
            ) {
                let status = display::status(&self.proposal, self.now);
                lines.push(format!("  {}", display::plain_reason(&status)));
            }
            let up = display::describe_roll_up(&self.named, &self.proposal, self.now);
            lines.extend(up.map(|up| format!("  {up}")));
            let pending = self.pending_joins.iter();
            lines.extend(pending.map(|link| self.describe_pending_join(link)));
        }
        if !(dry && self.failed()) {
            lines.push(self.transaction.words());
        }
        lines.join("\n")
    }
}
