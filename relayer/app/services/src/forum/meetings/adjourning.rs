//! Continues a meeting on another day, with its undecided items.

use std::collections::HashSet;

use folkmoot_api::msg::{ProposalSpec, Text, TextView};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;

use super::agenda::{AgendaEntry, Subject, topic_key};
use super::calling::require_notice;
use super::editing::require_minutes_editor;
use super::meeting::{Meeting, list};
use super::record::{Entry, MeetingRecord};
use super::roll::Roll;
use super::room::counting::{amended, decide};
use super::room::types::{Outcome, RoomItem};
use super::routes::{Adjournment, NewMeeting};
use super::scheduling::{announce, save};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::proposal_content::{as_shown, was_prepared};

/// Returns the meeting that continues this one, unless that was cancelled.
pub async fn continuation(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
) -> Result<Option<Meeting>, Error> {
    if meeting.adjourned_to().is_none() {
        return Ok(None);
    }
    let mut all = list(cx, group).await?.into_iter();
    Ok(all.find(|other| other.continues(meeting) && !other.is_cancelled))
}

/// Calls the next sitting, and returns its ID. Members have had notice of its items, so it needs no notice period.
pub async fn adjourn(
    cx: Context<'_>,
    group: &Group,
    id: i64,
    next: Adjournment,
) -> Result<i64, Error> {
    let (meeting, record) = MeetingRecord::read(cx, group, id).await?;
    require_minutes_editor(cx, group, &meeting, &record)?;
    if next.at <= meeting.at {
        return Err(Error::invalid("meeting-adjourned-earlier"));
    }
    let already_held = next.at <= cx.now();
    if meeting.is_entered_afterwards() && !already_held && meeting.office().is_none() {
        require_notice(cx, group, next.at)?;
    }
    let mut undecided = undecided_items(cx, group, &meeting, &record);
    apply_amendments(&mut undecided);
    let topics = undecided.iter().map(|entry| match &entry.subject {
        Subject::Topic(title) => title.clone(),
        Subject::Proposal(proposal) => proposal.view.title.clone(),
    });
    let new = NewMeeting {
        title: meeting.title.clone(),
        at: next.at,
        link: Some(meeting.link.clone()),
        with_oversight: meeting.is_shared,
        place: next.place.or_else(|| Some(meeting.place.clone())),
        minutes: Some(meeting.minutes()),
        voting_after_minutes: Some(meeting.voting_after_minutes()),
        topics: topics.collect(),
        already_held,
        demand: None,
        in_room: meeting.is_in_room(),
        office: meeting.office().map(str::to_owned),
    };
    let next_id = announce(cx, group, new, Some(&meeting)).await?;
    let questions: Vec<_> = undecided
        .into_iter()
        .filter_map(|entry| entry.room)
        .collect();
    copy_questions(cx, group, next_id, &questions).await?;
    let marked = record.change_sheet(cx, group, |sheet| {
        sheet
            .adjourned
            .extend(questions.iter().map(|item| item.key.clone()));
    });
    marked.await?;
    let mut plan = meeting.plan;
    plan.adjourned_to = Some(next.at);
    save(cx, id, &plan).await?;
    Ok(next_id)
}

/// An item without a vote counts as dealt with once it has notes.
fn undecided_items<'g>(
    cx: Context<'_>,
    group: &'g Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Vec<AgendaEntry<'g>> {
    let roll = Roll::of(cx, group, meeting, record);
    let mut agenda = record.agenda(group, meeting);
    agenda.retain(|entry| match (&entry.room, entry.proposal()) {
        (Some(item), _) => decide(cx, group, meeting, &roll, item).outcome == Outcome::NotReached,
        (None, Some(proposal)) => {
            proposal.is_undecided() || proposal.view.status == Status::NoQuorum
        }
        (None, None) => entry.notes.is_empty(),
    });
    agenda
}

/// Gives each question the wording that the room left it with. It keeps its first title if another item has the new one.
fn apply_amendments(entries: &mut [AgendaEntry<'_>]) {
    let mut keys: HashSet<String> = entries.iter().map(AgendaEntry::key).collect();
    for entry in entries {
        let Some(item) = &mut entry.room else {
            continue;
        };
        let mut question = amended(&item.question, &item.result);
        if !keys.insert(topic_key(&question.title)) {
            question.title.clone_from(&item.question.title);
        }
        entry.subject = Subject::Topic(question.title.clone());
        item.question = question;
    }
}

async fn copy_questions(
    cx: Context<'_>,
    group: &Group,
    meeting: i64,
    items: &[RoomItem],
) -> Result<(), Error> {
    let record = MeetingRecord::load(cx, group, meeting).await?;
    for item in items {
        let entry = Entry::Question {
            question: item.question.clone(),
            proposer: item.proposer,
        };
        record
            .save(cx, group, item.question.title.clone(), &entry)
            .await?;
    }
    let saved = record.change_sheet(cx, group, |sheet| {
        for item in items {
            let key = topic_key(&item.question.title);
            if let Some(outgoing) = &item.outgoing {
                sheet.outgoing.insert(key.clone(), outgoing.clone());
            }
            sheet.candidates.insert(key, item.candidates.clone());
            // Every election has the invitees of the whole meeting.
            if !item.invitees.is_empty() {
                sheet.invitees.clone_from(&item.invitees);
            }
        }
    });
    saved.await
}

/// Returns the motions that missed their quorum at the previous sitting, and that nobody has proposed again. A vote on the
/// site can't move once it has opened.
pub async fn motions_to_repeat(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
) -> Result<Vec<ProposalSpec>, Error> {
    if meeting.adjourned_from().is_none() || meeting.require_open_to_motions(cx, group).is_err() {
        return Ok(Vec::new());
    }
    let all = list(cx, group).await?;
    let earlier = all.iter().filter(|other| meeting.continues(other));
    let mut motions: Vec<_> = earlier.flat_map(|other| other.motions(group)).collect();
    let repeated = meeting.motions(group);
    motions.retain(|motion| {
        let hash = as_shown(motion);
        motion.view.status == Status::NoQuorum
            && !repeated
                .iter()
                .any(|other| was_prepared(other, &motion.view.title, hash.as_ref()))
    });
    Ok(motions.into_iter().filter_map(spec_of).collect())
}

/// Returns `None` if the site has only the hash of the description.
fn spec_of(motion: &Proposal) -> Option<ProposalSpec> {
    let text = match motion.content.text.clone() {
        TextView::Stored { text } => Text::Stored(text),
        TextView::Linked { uri, sha256 } => Text::Linked { uri, sha256 },
        TextView::None {} => Text::None,
        TextView::Carried { .. } => return None,
    };
    Some(ProposalSpec {
        title: motion.view.title.clone(),
        text,
        actions: motion.content.actions.clone(),
        parties: motion.view.parties.clone(),
    })
}
