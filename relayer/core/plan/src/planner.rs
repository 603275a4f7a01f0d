//! The rules for when each job is due, and the order in which jobs run.

use folkmoot_rules::{Outcome, Status};

use crate::ballots::{self, PendingBallots};
use crate::context::Context;
use crate::{Assessment, Group, GroupSeat, Job, JobTracker, Kind, Now, Proposal, View, assess};

/// A roll-up becomes urgent this many seconds before the joint deadline.
pub const URGENT_BEFORE: u64 = 600;
/// The longest backoff for an urgent job, in seconds.
pub const URGENT_WAIT: u64 = 2;
/// The contract's limit on seats counted as absent in one message.
const MAX_ABSENT: usize = 30;

/// Returns the jobs to perform now, most urgent first. It omits those that are running, are backing off, or were
/// completed after the view was read.
#[must_use]
pub fn plan(view: &View, tracker: &JobTracker, now: Now) -> Vec<Job> {
    let context = Context { view, tracker, now };
    let mut found = Vec::new();
    for group in &view.groups {
        for proposal in &group.proposals {
            for job in jobs_for_proposal(&context, group, proposal) {
                push_if_admitted(
                    &context,
                    &mut found,
                    job,
                    proposal.height,
                    deadline_of(proposal),
                );
            }
        }
        for job in group
            .seats
            .iter()
            .filter_map(|seat| refresh_weight(&context, group, seat))
            .chain(end_venture(&context, group))
            .chain(settle_books(&context, group))
            .chain(pay_claims(&context, group))
        {
            push_if_admitted(&context, &mut found, job, group.height, u64::MAX);
        }
    }
    found.sort_by_key(|(rank, job)| (priority(job), *rank));
    found.into_iter().map(|(_, job)| job).collect()
}

/// Returns the jobs that are due for one proposal, most urgent first, for a user who performs them manually. It
/// assumes no earlier attempts and no pending ballots.
#[must_use]
pub fn due(group: &str, proposal: Proposal, now: u64) -> Vec<Job> {
    let group = Group {
        address: group.to_owned(),
        own_account: true,
        proposals: vec![proposal],
        ..Group::default()
    };
    let view = View {
        groups: vec![group],
        ..View::default()
    };
    let now = Now {
        chain: now,
        clock: now,
    };
    plan(&view, &JobTracker::default(), now)
}

/// Adds a job to `found`, unless it is running, backing off or already done.
fn push_if_admitted(
    context: &Context,
    found: &mut Vec<(u64, Job)>,
    job: Job,
    height: u64,
    rank: u64,
) {
    let most = matches!(job, Job::RollUp { urgent: true, .. }).then_some(URGENT_WAIT);
    // Pending ballots prove that these two jobs are needed, so an earlier completion must not suppress them.
    let height = match job.kind() {
        Kind::CarryBallots | Kind::RefuseBallots => u64::MAX,
        _ => height,
    };
    if context
        .tracker
        .admits(&job.key(&context.view.chain), height, context.now, most)
    {
        found.push((rank, job));
    }
}

/// Returns a job's priority, lowest first: roll-ups, then ballots, then jobs that unblock other people.
const fn priority(job: &Job) -> u8 {
    match job {
        Job::RollUp { .. } => 0,
        Job::CarryBallots { .. } => 1,
        Job::FanOut { .. } => 2,
        Job::CountAbsent { .. } => 3,
        Job::MoveOn { .. } | Job::Refer { .. } | Job::Execute { .. } | Job::ReportVeto { .. } => 4,
        Job::RefuseBallots { .. } => 5,
        Job::RefreshWeight { .. }
        | Job::EndVenture { .. }
        | Job::SettleBooks { .. }
        | Job::PayClaims { .. } => 6,
    }
}

/// Returns the deadline that orders jobs of equal priority.
fn deadline_of(proposal: &Proposal) -> u64 {
    match &proposal.mirror {
        Some(mirror) => mirror.deadline,
        None => proposal.facts.deadline,
    }
}

fn jobs_for_proposal(context: &Context, group: &Group, proposal: &Proposal) -> Vec<Job> {
    let now = context.now.chain;
    let at = assess(proposal, now);
    let waiting = PendingBallots::of(group, proposal, &at, context.now);
    let mut jobs = ballots::plan(context, group, proposal, &at, &waiting);
    let is_over =
        proposal.facts.ended.is_some() || (at.status.is_final() && !needs_roll_up(proposal));
    if is_over {
        jobs.extend(report_veto(context, group, proposal, &at));
        return jobs;
    }
    jobs.extend(fan_out(context, group, proposal, &at));
    jobs.extend(count_absent(context, group, proposal, &at));
    let ballots_first = !waiting.relayable.is_empty() && context.can_relay_ballots(group, proposal);
    if at.may_resolve {
        jobs.extend(begin_resolving(context, group, proposal, ballots_first));
        return jobs;
    }
    jobs.extend(match &proposal.mirror {
        Some(_) => roll_up(context, group, proposal, &at, ballots_first),
        None => conclude(context, group, proposal, &at, ballots_first),
    });
    jobs
}

/// Returns whether the proposal is a mirror whose vote hasn't been rolled up.
fn needs_roll_up(proposal: &Proposal) -> bool {
    proposal
        .mirror
        .as_ref()
        .is_some_and(|mirror| !mirror.rolled_up)
}

fn fan_out(context: &Context, group: &Group, proposal: &Proposal, at: &Assessment) -> Option<Job> {
    let wanted = at.status == Status::Open
        && !proposal.to_ask.is_empty()
        && context.now.chain < proposal.ask_until
        && context.can_pay(group);
    wanted.then(|| Job::FanOut {
        group: group.address.clone(),
        proposal: proposal.proposal,
    })
}

fn count_absent(
    context: &Context,
    group: &Group,
    proposal: &Proposal,
    at: &Assessment,
) -> Option<Job> {
    let waited_for = at.status == Status::Open && proposal.early_finish && !at.ripe;
    let wanted = waited_for && !proposal.absent.is_empty() && context.can_pay(group);
    wanted.then(|| Job::CountAbsent {
        group: group.address.clone(),
        proposal: proposal.proposal,
        seats: proposal.absent.iter().copied().take(MAX_ABSENT).collect(),
    })
}

/// A late vote is rolled up too. It doesn't count, but it goes on record.
fn roll_up(
    context: &Context,
    group: &Group,
    proposal: &Proposal,
    at: &Assessment,
    ballots_first: bool,
) -> Option<Job> {
    let mirror = proposal
        .mirror
        .as_ref()
        .filter(|mirror| !mirror.rolled_up)?;
    let now = context.now.chain;
    let left = mirror.deadline.saturating_sub(now);
    let urgent = left > 0 && left <= URGENT_BEFORE;
    let has_turn = !group.yields_roll_ups || proposal.is_past_half_the_buffer(now);
    let wanted = at.ripe && group.own_account && has_turn && (urgent || !ballots_first);
    wanted.then(|| Job::RollUp {
        group: group.address.clone(),
        mirror: proposal.proposal,
        urgent,
    })
}

/// Starts resolution as soon as everyone has responded and objections remain, so that it also ends sooner.
fn begin_resolving(
    context: &Context,
    group: &Group,
    proposal: &Proposal,
    ballots_first: bool,
) -> Option<Job> {
    (context.can_pay(group) && !ballots_first).then(|| Job::MoveOn {
        group: group.address.clone(),
        proposal: proposal.proposal,
    })
}

/// Returns the next step for a decided proposal that isn't a mirror.
fn conclude(
    context: &Context,
    group: &Group,
    proposal: &Proposal,
    at: &Assessment,
    ballots_first: bool,
) -> Option<Job> {
    if !context.can_pay(group) || ballots_first {
        return None;
    }
    let group = group.address.clone();
    let proposal_id = proposal.proposal;
    let decided_early = at.status == Status::Open && at.ripe && at.outcome == Outcome::Passed;
    match at.status {
        Status::Open if decided_early && !proposal.facts.later.is_empty() => Some(Job::MoveOn {
            group,
            proposal: proposal_id,
        }),
        Status::Open if is_lost_by_all(proposal, at) => Some(Job::MoveOn {
            group,
            proposal: proposal_id,
        }),
        Status::Open if !decided_early => None,
        Status::Open | Status::Passed | Status::ExecutionFailed => Some(Job::Execute {
            group,
            proposal: proposal_id,
        }),
        Status::Referred { .. } if at.to_refer => Some(Job::Refer {
            group,
            proposal: proposal_id,
        }),
        _ => None,
    }
}

/// Whether everybody has voted, and rejected the proposal. Otherwise a lost vote stays open, so that the rest can be heard.
fn is_lost_by_all(proposal: &Proposal, at: &Assessment) -> bool {
    proposal.early_finish
        && at.outcome == Outcome::Rejected
        && at.tally.has_all(&at.rounds.electorate)
}

/// A failed veto keeps the reviewed group's decision on hold until the failure is reported.
fn report_veto(
    context: &Context,
    group: &Group,
    proposal: &Proposal,
    at: &Assessment,
) -> Option<Job> {
    let failed = at.status.is_final() && at.status != Status::Executed;
    (proposal.holds && failed && context.can_pay(group)).then(|| Job::ReportVeto {
        group: group.address.clone(),
        proposal: proposal.proposal,
    })
}

/// If seats are weighted by members, refreshes a seat whose weight is out of date or whose announced increase is due.
fn refresh_weight(context: &Context, group: &Group, seat: &GroupSeat) -> Option<Job> {
    if !group.by_members || !context.can_pay(group) {
        return None;
    }
    let capped = |members: u64| members.min(group.cap.unwrap_or(u64::MAX));
    let below = |found: &&Group| found.address == seat.group;
    let members = context
        .view
        .groups
        .iter()
        .find(below)
        .map(|group| group.core_seats);
    let wanted = match (seat.announced, members) {
        (Some(rise), _) if rise.from <= context.now.chain => true,
        (Some(rise), Some(members)) => capped(members) < seat.weight || members < rise.members,
        (None, Some(members)) => capped(members) != seat.weight,
        (_, None) => false,
    };
    wanted.then(|| Job::RefreshWeight {
        group: group.address.clone(),
        seat: seat.seat,
    })
}

/// A venture's contract keeps the money while a proposal may still need it.
fn end_venture(context: &Context, group: &Group) -> Option<Job> {
    let now = context.now.chain;
    let may_spend =
        |proposal: &Proposal| proposal.mirror.is_none() && !assess(proposal, now).status.is_final();
    let wanted = group.venture_ends_at? <= now
        && !group.proposals.iter().any(may_spend)
        && context.can_pay(group);
    wanted.then(|| Job::EndVenture {
        group: group.address.clone(),
    })
}

/// A venture that has an end gets its money back through [`end_venture`] instead.
fn settle_books(context: &Context, group: &Group) -> Option<Job> {
    let wanted = group.books_due_at? <= context.now.chain
        && group.venture_ends_at.is_none()
        && context.can_pay(group);
    wanted.then(|| Job::SettleBooks {
        group: group.address.clone(),
    })
}

/// An outsider's proposal can end by time alone, which frees its deposit without an event.
fn pay_claims(context: &Context, group: &Group) -> Option<Job> {
    let now = context.now.chain;
    let frees_deposit = |proposal: &Proposal| {
        proposal.is_from_outsider()
            && assess(proposal, now).status.is_final()
            && !assess(proposal, proposal.as_of).status.is_final()
    };
    let is_due = group.claims_due_at.is_some_and(|at| at <= now)
        || group.proposals.iter().any(frees_deposit);
    (is_due && context.can_pay(group)).then(|| Job::PayClaims {
        group: group.address.clone(),
    })
}
