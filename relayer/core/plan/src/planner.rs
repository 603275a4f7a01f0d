//! The rules for when each duty is due, and the order in which duties run.

use folkmoot_rules::{Outcome, Status};

use crate::ballots::{self, PendingBallots};
use crate::context::Context;
use crate::{Assessment, Duty, DutyTracker, Group, GroupSeat, Kind, Now, Proposal, View, assess};

/// A roll-up becomes urgent this many seconds before the joint deadline.
pub const URGENT_BEFORE: u64 = 600;
/// The longest backoff for an urgent duty, in seconds.
pub const URGENT_WAIT: u64 = 2;
/// The contract's limit on seats counted as absent in one message.
const MAX_ABSENT: usize = 30;

/// Returns the duties to perform now, most urgent first. It omits those that are running, are backing off, or were
/// completed after the view was read.
#[must_use]
pub fn plan(view: &View, tracker: &DutyTracker, now: Now) -> Vec<Duty> {
    let context = Context { view, tracker, now };
    let mut found = Vec::new();
    for group in &view.groups {
        for proposal in &group.proposals {
            for duty in duties_for_proposal(&context, group, proposal) {
                push_if_admitted(
                    &context,
                    &mut found,
                    duty,
                    proposal.height,
                    deadline_of(proposal),
                );
            }
        }
        for duty in group
            .seats
            .iter()
            .filter_map(|seat| refresh_weight(&context, group, seat))
            .chain(end_venture(&context, group))
            .chain(settle_books(&context, group))
        {
            push_if_admitted(&context, &mut found, duty, group.height, u64::MAX);
        }
    }
    found.sort_by_key(|(rank, duty)| (priority(duty), *rank));
    found.into_iter().map(|(_, duty)| duty).collect()
}

/// Returns the duties that are due for one proposal, most urgent first, for a user who performs them manually. It
/// assumes no earlier attempts and no pending ballots.
#[must_use]
pub fn due(group: &str, proposal: Proposal, now: u64) -> Vec<Duty> {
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
    plan(&view, &DutyTracker::default(), now)
}

/// Adds a duty to `found`, unless it is running, backing off or already done.
fn push_if_admitted(
    context: &Context,
    found: &mut Vec<(u64, Duty)>,
    duty: Duty,
    height: u64,
    rank: u64,
) {
    let most = matches!(duty, Duty::RollUp { urgent: true, .. }).then_some(URGENT_WAIT);
    // Pending ballots prove that these two duties are needed, so an earlier completion must not suppress them.
    let height = match duty.kind() {
        Kind::CarryBallots | Kind::RefuseBallots => u64::MAX,
        _ => height,
    };
    if context
        .tracker
        .admits(&duty.key(&context.view.chain), height, context.now, most)
    {
        found.push((rank, duty));
    }
}

/// Returns a duty's priority, lowest first: roll-ups, then ballots, then duties that unblock other people.
const fn priority(duty: &Duty) -> u8 {
    match duty {
        Duty::RollUp { .. } => 0,
        Duty::CarryBallots { .. } => 1,
        Duty::FanOut { .. } => 2,
        Duty::CountAbsent { .. } => 3,
        Duty::MoveOn { .. }
        | Duty::Refer { .. }
        | Duty::Execute { .. }
        | Duty::ReportVeto { .. } => 4,
        Duty::RefuseBallots { .. } => 5,
        Duty::RefreshWeight { .. } | Duty::EndVenture { .. } | Duty::SettleBooks { .. } => 6,
    }
}

/// Returns the deadline that orders duties of equal priority.
fn deadline_of(proposal: &Proposal) -> u64 {
    match &proposal.mirror {
        Some(mirror) => mirror.deadline,
        None => proposal.facts.deadline,
    }
}

fn duties_for_proposal(context: &Context, group: &Group, proposal: &Proposal) -> Vec<Duty> {
    let now = context.now.chain;
    let at = assess(proposal, now);
    let waiting = PendingBallots::of(group, proposal, &at, now);
    let mut duties = ballots::plan(context, group, proposal, &at, &waiting);
    let is_over =
        proposal.facts.ended.is_some() || (at.status.is_final() && !needs_roll_up(proposal));
    if is_over {
        duties.extend(report_veto(context, group, proposal, &at));
        return duties;
    }
    duties.extend(fan_out(context, group, proposal, &at));
    duties.extend(count_absent(context, group, proposal, &at));
    let ballots_first = !waiting.relayable.is_empty() && context.can_relay_ballots(group, proposal);
    if at.may_resolve {
        duties.extend(begin_resolving(context, group, proposal, ballots_first));
        return duties;
    }
    duties.extend(match &proposal.mirror {
        Some(_) => roll_up(context, group, proposal, &at, ballots_first),
        None => conclude(context, group, proposal, &at, ballots_first),
    });
    duties
}

/// Returns whether the proposal is a mirror whose vote hasn't been rolled up.
fn needs_roll_up(proposal: &Proposal) -> bool {
    proposal
        .mirror
        .as_ref()
        .is_some_and(|mirror| !mirror.rolled_up)
}

fn fan_out(context: &Context, group: &Group, proposal: &Proposal, at: &Assessment) -> Option<Duty> {
    let wanted = at.status == Status::Open
        && !proposal.to_ask.is_empty()
        && context.now.chain < proposal.ask_until
        && context.can_pay(group);
    wanted.then(|| Duty::FanOut {
        group: group.address.clone(),
        proposal: proposal.proposal,
    })
}

fn count_absent(
    context: &Context,
    group: &Group,
    proposal: &Proposal,
    at: &Assessment,
) -> Option<Duty> {
    let waited_for = at.status == Status::Open && proposal.early_finish && !at.ripe;
    let wanted = waited_for && !proposal.absent.is_empty() && context.can_pay(group);
    wanted.then(|| Duty::CountAbsent {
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
) -> Option<Duty> {
    let mirror = proposal
        .mirror
        .as_ref()
        .filter(|mirror| !mirror.rolled_up)?;
    let now = context.now.chain;
    let left = mirror.deadline.saturating_sub(now);
    let urgent = left > 0 && left <= URGENT_BEFORE;
    let wanted = at.ripe && group.own_account && (urgent || !ballots_first);
    wanted.then(|| Duty::RollUp {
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
) -> Option<Duty> {
    (context.can_pay(group) && !ballots_first).then(|| Duty::MoveOn {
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
) -> Option<Duty> {
    if !context.can_pay(group) || ballots_first {
        return None;
    }
    let group = group.address.clone();
    let proposal_id = proposal.proposal;
    let decided_early = at.status == Status::Open && at.ripe && at.outcome == Outcome::Passed;
    match at.status {
        Status::Open if decided_early && !proposal.facts.later.is_empty() => Some(Duty::MoveOn {
            group,
            proposal: proposal_id,
        }),
        Status::Open if is_lost_by_all(proposal, at) => Some(Duty::MoveOn {
            group,
            proposal: proposal_id,
        }),
        Status::Open if !decided_early => None,
        Status::Open | Status::Passed | Status::ExecutionFailed => Some(Duty::Execute {
            group,
            proposal: proposal_id,
        }),
        Status::Referred { .. } if at.to_refer => Some(Duty::Refer {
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
) -> Option<Duty> {
    let failed = at.status.is_final() && at.status != Status::Executed;
    (proposal.holds && failed && context.can_pay(group)).then(|| Duty::ReportVeto {
        group: group.address.clone(),
        proposal: proposal.proposal,
    })
}

/// If seats are weighted by members, refreshes a seat whose weight is out of date or whose announced increase is due.
fn refresh_weight(context: &Context, group: &Group, seat: &GroupSeat) -> Option<Duty> {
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
    wanted.then(|| Duty::RefreshWeight {
        group: group.address.clone(),
        seat: seat.seat,
    })
}

/// A venture's contract keeps the money while a proposal may still need it.
fn end_venture(context: &Context, group: &Group) -> Option<Duty> {
    let now = context.now.chain;
    let may_spend =
        |proposal: &Proposal| proposal.mirror.is_none() && !assess(proposal, now).status.is_final();
    let wanted = group.venture_ends_at? <= now
        && !group.proposals.iter().any(may_spend)
        && context.can_pay(group);
    wanted.then(|| Duty::EndVenture {
        group: group.address.clone(),
    })
}

/// A venture that has an end gets its money back through [`end_venture`] instead.
fn settle_books(context: &Context, group: &Group) -> Option<Duty> {
    let wanted = group.books_due_at? <= context.now.chain
        && group.venture_ends_at.is_none()
        && context.can_pay(group);
    wanted.then(|| Duty::SettleBooks {
        group: group.address.clone(),
    })
}
