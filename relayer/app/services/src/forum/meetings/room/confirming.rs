//! Compares signed minutes with the chain, to find which results have taken effect.
//!
//! Nothing links a proposal to a meeting but its actions, so no member can claim the room's support for anything else.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::action::Action;
use folkmoot_api::msg::{Text, TextView};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{Seconds, Status};

use super::follow_up::{FollowUp, Step, has_failed};
use super::questions::unknown_item;
use super::seating::Seating;
use super::types::{Decision, Matter, Outcome, Question};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::books::accounts::{latest_rate, rate_set_at};
use crate::books::{Frequency, Payment};
use crate::forum::discussion::attendee;
use crate::forum::meetings::meeting::{Meeting, list};
use crate::forum::meetings::motions::adopts_own_text;
use crate::forum::meetings::record::MeetingRecord;
use crate::signing::deciding::choices::is_vote_on_account;

/// How long after a meeting its results cause tasks, and label proposals.
pub(super) const FOLLOWED_FOR: Seconds = Seconds::days(2 * 366);

/// A meeting in the room whose minutes are signed.
pub(super) struct Held {
    pub meeting: Meeting,
    pub record: MeetingRecord,
    pub follow_ups: Vec<FollowUp>,
}

/// Returns the meetings since a Unix time, latest first. A proposal that fits several belongs to the latest.
pub(super) async fn held_since(
    cx: Context<'_>,
    group: &Group,
    since: u64,
) -> Result<Vec<Held>, Error> {
    let mut meetings = list(cx, group).await?;
    meetings.retain(|meeting| meeting.is_in_room() && meeting.at >= since && meeting.has_begun(cx));
    let Some(first) = meetings.first() else {
        return Ok(Vec::new());
    };
    let mut earlier: Vec<_> = group.changed_since(first.at).collect();
    earlier.retain(|proposal| proposal.mirrors().is_none() && proposal.view.parties.is_empty());
    let mut proposals = Vec::new();
    let mut all = Vec::new();
    for meeting in meetings.into_iter().rev() {
        let record = MeetingRecord::load(cx, group, meeting.id).await?;
        let Some(decisions) = record.signed_decisions(group) else {
            continue;
        };
        proposals.extend(earlier.extract_if(.., |proposal| proposal.view.opened_at >= meeting.at));
        proposals.sort_by_key(|proposal| {
            (
                proposal.view.status != Status::Executed,
                proposal.view.proposal,
            )
        });
        let mut follow_ups = Vec::new();
        for decision in decisions {
            let mut steps = steps(cx, group, &meeting, decision, &mut proposals).await?;
            if steps.iter().any(Step::is_pending) && is_replaced(group, decision, &all) {
                steps.retain(|step| !step.is_pending());
                steps.push(Step::Obsolete);
            }
            follow_ups.push(FollowUp {
                decision: decision.clone(),
                steps,
                is_set_aside: record.sheet.set_aside.contains(&decision.item.key),
            });
        }
        all.push(Held {
            meeting,
            record,
            follow_ups,
        });
    }
    Ok(all)
}

/// Whether a later election for all of the role's places has taken effect.
fn is_replaced(group: &Group, decision: &Decision, later: &[Held]) -> bool {
    let Matter::Election { role, .. } = &decision.decided.matter else {
        return false;
    };
    let whole = Matter::Election {
        role: role.clone(),
        places: group
            .state
            .about
            .charter
            .charter
            .role(role)
            .map_or(0, |role| role.places),
    };
    let mut others = later.iter().flat_map(|held| &held.follow_ups);
    others.any(|other| {
        other.decision.decided.matter == whole
            && other
                .steps
                .iter()
                .any(|step| matches!(step, Step::Confirmed(_)))
    })
}

/// Returns what each result still needs. There are none until the minutes are signed.
pub async fn follow_ups(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
) -> Result<Vec<FollowUp>, Error> {
    let all = held_since(cx, group, meeting.at).await?;
    let own = all.into_iter().find(|held| held.meeting.id == meeting.id);
    Ok(own.map(|held| held.follow_ups).unwrap_or_default())
}

/// Removes the proposals that confirm the decision from `proposals`.
async fn steps(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    decision: &Decision,
    proposals: &mut Vec<&Proposal>,
) -> Result<Vec<Step>, Error> {
    let question = &decision.decided;
    Ok(match (decision.outcome, &question.matter) {
        (Outcome::NotReached, _) => Vec::new(),
        (Outcome::Lost, _) => {
            let repeated = proposals.iter().find(|proposal| {
                !has_failed(proposal)
                    && (is_same(group, question, proposal)
                        || is_same_payment(cx, group, question, proposal))
            });
            repeated
                .map(|proposal| Step::Contradicted(proposal.view.proposal))
                .into_iter()
                .collect::<Vec<_>>()
        }
        (
            Outcome::Passed,
            Matter::Dues {
                amount,
                every,
                first_day,
            },
        ) => {
            vec![dues_step(cx, group, meeting, amount, *every, first_day).await?]
        }
        (Outcome::Passed, Matter::Election { role, places }) => {
            let mut roles = group.state.about.roles.iter();
            match roles.find(|view| view.role.name == *role) {
                Some(role) => Seating {
                    cx,
                    group,
                    decision,
                    role,
                    places: *places,
                }
                .steps(proposals),
                None => vec![Step::Obsolete],
            }
        }
        (Outcome::Passed, Matter::Actions(_)) => motion_steps(group, question, proposals),
    })
}

/// The treasurer may have started the dues on another day, or changed them again since.
async fn dues_step(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    amount: &Coin,
    every: Frequency,
    first_day: &str,
) -> Result<Step, Error> {
    let rate = Box::pin(latest_rate(cx, group, None)).await?;
    let is_newer = Box::pin(rate_set_at(cx, group)).await? >= Some(meeting.at);
    let is_set = rate.is_some_and(|rate| {
        let is_same = Uint256::from(rate.amount) == amount.amount && rate.every == every;
        is_same || is_newer && rate.first_day.as_str() > first_day
    });
    Ok(if is_set {
        Step::Finished
    } else {
        Step::SetDues
    })
}

fn motion_steps(group: &Group, question: &Question, proposals: &mut Vec<&Proposal>) -> Vec<Step> {
    let spec = question.spec();
    // The books act on the vote about a bank account, and other servers on an agreement, which is a link.
    let is_acted_on = !spec.actions.is_empty()
        || matches!(spec.text, Text::Linked { .. })
        || is_vote_on_account(&spec);
    if !is_acted_on {
        return vec![Step::Finished];
    }
    let live = proposals
        .iter()
        .position(|proposal| is_same(group, question, proposal) && !has_failed(proposal));
    if let Some(place) = live {
        return vec![Step::of(proposals.remove(place))];
    }
    let failed = proposals
        .iter()
        .rfind(|proposal| is_same(group, question, proposal));
    let mut steps: Vec<_> = failed
        .map(|proposal| Step::of(proposal))
        .into_iter()
        .collect();
    steps.push(Step::Ready(spec));
    steps
}

fn is_same(group: &Group, question: &Question, proposal: &Proposal) -> bool {
    let has_same_text = match (&question.text, &proposal.content.text) {
        (Text::Stored(own), TextView::Stored { text }) => own == text,
        (Text::Linked { sha256: own, .. }, TextView::Linked { sha256, .. }) => own == sha256,
        (Text::None, TextView::None {}) => true,
        _ => false,
    };
    match (question.actions(), proposal.content.actions.as_slice()) {
        ([], []) => has_same_text && question.title == proposal.view.title,
        // In a members-only group, the document's hash is that of the text's salted reference.
        ([Action::AdoptDocument(own)], [Action::AdoptDocument(other)])
            if question.adopts_own_text() =>
        {
            let mut other = other.clone();
            other.sha256.clone_from(&own.sha256);
            let on_chain = group.on_chain().proposal(proposal.view.proposal);
            has_same_text && *own == other && on_chain.is_some_and(adopts_own_text)
        }
        (own, other) => own == other,
    }
}

/// Compares payees and amounts, because a payment that is requested again gets a new record, and so another address.
fn is_same_payment(
    cx: Context<'_>,
    group: &Group,
    question: &Question,
    proposal: &Proposal,
) -> bool {
    let payment = |actions: &[Action]| match actions {
        [Action::Spend { to, amount, .. }] => {
            Payment::find(cx, group, to).map(|payment| (payment.payee, amount.clone()))
        }
        _ => None,
    };
    payment(question.actions()).is_some_and(|own| Some(own) == payment(&proposal.content.actions))
}

/// The room's decision that a proposal confirms, failed to confirm, or contradicts.
pub struct Backing {
    pub meeting: Meeting,
    pub decision: Decision,
    pub step: Step,
}

pub async fn backing(
    cx: Context<'_>,
    group: &Group,
    proposal: &Proposal,
) -> Result<Option<Backing>, Error> {
    cx.member_of(group)?;
    let since = proposal.view.opened_at.saturating_sub(FOLLOWED_FOR.0);
    for held in held_since(cx, group, since).await? {
        for FollowUp {
            decision, steps, ..
        } in held.follow_ups
        {
            let is_about = |step: &Step| step.proposal() == Some(proposal.view.proposal);
            if let Some(step) = steps.into_iter().find(is_about) {
                let meeting = held.meeting;
                return Ok(Some(Backing {
                    meeting,
                    decision,
                    step,
                }));
            }
        }
    }
    Ok(None)
}

/// Stops the reminders of a result, except for those to an election's winners. Members can still confirm it.
pub async fn set_aside(cx: Context<'_>, group: &Group, id: i64, key: &str) -> Result<(), Error> {
    let (_, record) = MeetingRecord::read(cx, group, id).await?;
    attendee(cx, group, Operation::CallMeeting)?;
    if !record.is_responsible(cx, group) {
        return Err(Error::forbidden("room-officers-only"));
    }
    let decisions = record.signed_decisions(group).unwrap_or_default();
    if decisions.iter().all(|decision| decision.item.key != key) {
        return Err(unknown_item(key));
    }
    let saved = record.change_sheet(cx, group, |sheet| {
        sheet.set_aside.insert(key.to_owned());
    });
    saved.await
}
