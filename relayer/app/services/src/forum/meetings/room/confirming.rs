//! Compares signed minutes with the chain, to find which results have taken effect.
//!
//! Nothing links a proposal to a meeting but its actions, so no member can claim the room's support for anything else.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{Seconds, Status};

use super::combining::combine;
use super::follow_up::{FollowUp, Step};
use super::questions::unknown_item;
use super::types::{Decision, Matter, Outcome};
use super::{elections, motions};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::books::Frequency;
use crate::books::accounts::{latest_rate, rate_set_at};
use crate::forum::discussion::attendee;
use crate::forum::meetings::meeting::{Meeting, list};
use crate::forum::meetings::record::MeetingRecord;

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
    meetings.retain(|meeting| meeting.at >= since);
    held_among(cx, group, meetings).await
}

/// Like [`held_since`], for meetings in chronological order. It checks no permission.
pub(super) async fn held_among(
    cx: Context<'_>,
    group: &Group,
    mut meetings: Vec<Meeting>,
) -> Result<Vec<Held>, Error> {
    meetings.retain(|meeting| meeting.is_in_room() && meeting.has_begun(cx));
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
        let following = follow(cx, group, &meeting, decisions, &mut proposals);
        let mut follow_ups = following.await?;
        for follow_up in &mut follow_ups {
            follow_up.is_set_aside = record
                .sheet
                .set_aside
                .contains(&follow_up.decision.item.key);
            if follow_up.steps.iter().any(Step::is_pending)
                && is_replaced(group, &follow_up.decision, &all)
            {
                follow_up.make_obsolete();
            }
        }
        all.push(Held {
            meeting,
            record,
            follow_ups,
        });
    }
    for held in &mut all {
        let since = held.meeting.at;
        motions::add_repeats(cx, group, since, &mut held.follow_ups, &mut proposals);
        combine(cx, group, &held.meeting, &mut held.follow_ups);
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
    // A proposal that resembles one of its payments may belong to an earlier meeting.
    let all = held_since(cx, group, meeting.at.saturating_sub(FOLLOWED_FOR.0)).await?;
    let own = all.into_iter().find(|held| held.meeting.id == meeting.id);
    Ok(own.map(|held| held.follow_ups).unwrap_or_default())
}

/// Removes the proposals that confirm the decisions from `proposals`.
async fn follow<'g>(
    cx: Context<'_>,
    group: &'g Group,
    meeting: &Meeting,
    decisions: &[Decision],
    proposals: &mut Vec<&'g Proposal>,
) -> Result<Vec<FollowUp>, Error> {
    let mut follow_ups: Vec<_> = decisions.iter().cloned().map(FollowUp::new).collect();
    motions::add_steps(cx, group, &mut follow_ups, proposals);
    elections::add_steps(cx, group, meeting, &mut follow_ups, proposals);
    for follow_up in &mut follow_ups {
        if follow_up.decision.outcome == Outcome::Passed
            && let Matter::Dues {
                amount,
                every,
                first_day,
            } = &follow_up.decision.decided.matter
        {
            let step = dues_step(cx, group, meeting, amount, *every, first_day).await?;
            follow_up.steps.push(step);
        }
    }
    Ok(follow_ups)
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
