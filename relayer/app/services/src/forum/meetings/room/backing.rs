//! Says what signed minutes have to do with a proposal, and refuses one that would carry out a result twice.

use folkmoot_api::action::Action;
use folkmoot_api::msg::ProposalSpec;
use folkmoot_journal::{Group, Proposal, reveal_proposal};
use folkmoot_rules::{Seconds, Status};
use folkmoot_words::say;

use super::confirming::{FOLLOWED_FOR, Held, held_among, held_since};
use super::follow_up::{FollowUp, Step};
use super::matching::{includes, is_same, resembles};
use super::types::{Decision, Outcome};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::register::Reference;
use crate::base::register::members::MemberList;
use crate::forum::meetings::meeting::{self, Meeting};
use crate::signing::handover::{appointment, filled_role, release};

/// How long after a meeting a payment is compared with the results that have been confirmed. A bill that comes every month
/// must not mention the meeting for ever.
const COMPARED_FOR: Seconds = Seconds::days(90);

/// The room's decisions that a proposal is about.
pub struct Backing {
    pub meeting: Meeting,
    /// There is at least one.
    pub decisions: Vec<Decision>,
    pub relation: Relation,
}

#[derive(Debug, PartialEq, Eq)]
pub enum Relation {
    /// It has exactly the decisions' effects, and no earlier proposal has.
    Confirms,
    /// It is a new request for the decision's payment, and takes the place of the confirmation.
    Replaces,
    /// It resembles a payment that the room passed, and would be paid in addition.
    Repeats,
    /// It has failed to confirm the decisions, or contradicts them.
    Other(Step),
}

pub async fn backing(
    cx: Context<'_>,
    group: &Group,
    proposal: &Proposal,
) -> Result<Option<Backing>, Error> {
    cx.membership_in(group)?;
    let opened_at = proposal.view.opened_at;
    let mut meetings = held_since(cx, group, opened_at.saturating_sub(FOLLOWED_FOR.0)).await?;
    meetings.retain(|held| held.meeting.at <= opened_at);
    let mut repeated = None;
    for held in meetings {
        let is_about = |step: &&Step| step.proposal() == Some(proposal.view.proposal);
        let mut steps = held.follow_ups.iter().flat_map(|one| &one.steps);
        if let Some(step) = steps.find(is_about).cloned() {
            let named = held.follow_ups.into_iter();
            let named = named.filter(|one| one.steps.contains(&step));
            let decisions: Vec<_> = named.map(|one| one.decision).collect();
            return Ok(Some(Backing {
                meeting: held.meeting,
                relation: relation(group, proposal, &decisions, step),
                decisions,
            }));
        }
        repeated = repeated.or_else(|| repeats(cx, group, held, proposal));
    }
    Ok(repeated)
}

fn relation(group: &Group, proposal: &Proposal, decisions: &[Decision], step: Step) -> Relation {
    let is_exact = |decision: &Decision| {
        let question = &decision.decided;
        question.is_election()
            || includes(&proposal.content.actions, question)
            || is_same(group, question, proposal)
    };
    match step {
        Step::Confirming(_) | Step::Confirmed(_) if decisions.iter().all(is_exact) => {
            Relation::Confirms
        }
        Step::Confirming(_) | Step::Confirmed(_) => Relation::Replaces,
        other => Relation::Other(other),
    }
}

fn repeats(cx: Context<'_>, group: &Group, held: Held, proposal: &Proposal) -> Option<Backing> {
    let is_recent = proposal.view.opened_at < COMPARED_FOR.after(held.meeting.at);
    let is_repeated = |follow_up: &FollowUp| {
        let question = &follow_up.decision.decided;
        let mut actions = question.actions().iter();
        follow_up.decision.outcome == Outcome::Passed
            && actions.any(|action| matches!(action, Action::Spend { .. }))
            && (is_recent || follow_up.steps.iter().any(Step::is_pending))
            && resembles(cx, group, question, proposal)
    };
    let repeated = held.follow_ups.into_iter().filter(is_repeated);
    let decisions: Vec<_> = repeated.map(|one| one.decision).collect();
    (!decisions.is_empty()).then_some(Backing {
        meeting: held.meeting,
        decisions,
        relation: Relation::Repeats,
    })
}

/// Returns the meetings whose results are still followed, latest first. It checks no permission.
async fn recent_meetings(cx: Context<'_>, group: &Group) -> Result<Vec<Held>, Error> {
    let mut meetings = meeting::all(cx, group).await?;
    meetings.retain(|meeting| FOLLOWED_FOR.after(meeting.at) >= cx.now());
    held_among(cx, group, meetings).await
}

/// Whether the actions appoint somebody, and do nothing but appoint a meeting's winners, invite and release.
fn only_seats_winners(list: &MemberList<'_>, held: &Held, actions: &[Action]) -> bool {
    let is_winner = |action: &Action| {
        let mut decisions = held.follow_ups.iter().map(|one| &one.decision);
        decisions.any(|decision| appoints_winner(list, decision, action))
    };
    let mut others = actions
        .iter()
        .filter(|action| release(action).is_none() && !matches!(action, Action::Invite(_)));
    others.clone().next().is_some() && others.all(is_winner)
}

fn appoints_winner(list: &MemberList<'_>, decision: &Decision, action: &Action) -> bool {
    if let Action::AppointInvited {
        role,
        list: invited,
        ..
    } = action
    {
        let mut winners = decision.invitees();
        return decision.decided.role() == Some(role.as_str())
            && winners.any(|winner| winner.invitation.list == *invited);
    }
    appointment(action).is_some_and(|(seat, role)| {
        let mut winners = decision.winners.iter();
        decision.decided.role() == Some(role) && winners.any(|one| list.account(*one) == seat)
    })
}

/// Whether these are the prepared actions for the elections of a members' meeting, which no office confirms.
pub async fn confirms_elections(
    cx: Context<'_>,
    group: &Group,
    actions: &[Action],
) -> Result<bool, Error> {
    if actions.iter().all(|action| filled_role(action).is_none()) {
        return Ok(false);
    }
    let meetings = recent_meetings(cx, group).await?;
    let of_members = meetings
        .iter()
        .filter(|held| held.meeting.office().is_none());
    let mut follow_ups = of_members.flat_map(|held| &held.follow_ups);
    Ok(follow_ups.any(|follow_up| {
        follow_up.decision.decided.is_election()
            && follow_up
                .ready()
                .is_some_and(|spec| spec.actions == actions)
    }))
}

/// Whether an action names a record that is made for one request, so that the same action can only be a repeat.
fn is_unique(action: &Action) -> bool {
    match action {
        Action::Spend { to, .. } => Reference::from_address(to).is_some(),
        Action::Invite(_) | Action::AppointInvited { .. } => true,
        _ => false,
    }
}

/// Refuses a new proposal for a result whose confirmation is open or done. Otherwise returns a key for each result that it
/// confirms, by which two proposals that arrive at once can be compared. It checks no permission.
pub async fn check_confirmation(
    cx: Context<'_>,
    group: &Group,
    spec: &ProposalSpec,
) -> Result<Vec<String>, Error> {
    let mut keys = Vec::new();
    if spec.actions.is_empty() {
        return Ok(keys);
    }
    let mut spec = spec.clone();
    reveal_proposal(&mut spec, &cx.resolver());
    let list = MemberList::of(cx, group);
    for held in recent_meetings(cx, group).await? {
        let seats_winners = only_seats_winners(&list, &held, &spec.actions);
        for follow_up in &held.follow_ups {
            let decision = &follow_up.decision;
            let mut own = spec.actions.clone();
            own.retain(|action| seats_winners && appoints_winner(&list, decision, action));
            if decision.outcome == Outcome::Passed && includes(&spec.actions, &decision.decided) {
                own = decision.decided.actions().to_vec();
            }
            if own.is_empty() {
                continue;
            }
            let mut earlier = confirmations(group, follow_up);
            if let Some(first) = earlier.find(|first| is_repeat(decision, first, &spec, &own)) {
                let number = first.view.proposal;
                let detail = say!(cx.words, "room-see-confirmation", number = number);
                return Err(Error::conflict("room-result-confirmed").because(detail));
            }
            keys.push(format!("result/{}/{}", held.meeting.id, decision.item.key));
        }
        // An earlier meeting may have elected the same people.
        if !keys.is_empty() {
            break;
        }
    }
    Ok(keys)
}

/// Whether `spec`, which has a decision's actions `own`, repeats that decision's `first` confirmation.
///
/// Some actions can be decided again later, such as an appointment or a payment in coins. Once their confirmation is done,
/// only a proposal with its title is a repeat.
fn is_repeat(decision: &Decision, first: &Proposal, spec: &ProposalSpec, own: &[Action]) -> bool {
    let is_in_first = |action: &Action| first.content.actions.contains(action);
    if decision.decided.is_election() && !own.iter().any(is_in_first) {
        return false;
    }
    first.view.status != Status::Executed
        || own.iter().any(is_unique)
        || spec.title == first.view.title
        || spec.title == decision.decided.title
}

fn confirmations<'a>(
    group: &'a Group,
    follow_up: &'a FollowUp,
) -> impl Iterator<Item = &'a Proposal> {
    follow_up.steps.iter().filter_map(|step| match step {
        Step::Confirming(id) | Step::Confirmed(id) => group.proposal(*id),
        _ => None,
    })
}
