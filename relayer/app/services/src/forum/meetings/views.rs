//! Meetings as the REST API returns them, and the file with signed minutes.

use folkmoot_journal::Group;
use serde_json::{Value, json};

use super::agenda::Subject;
use super::meeting::{Meeting, list};
use super::minutes::Minutes;
use super::record::MeetingRecord;
use super::routes::{
    AgendaItem, Attendee, MeetingDetails, MeetingMinutes, MeetingSummary, MinutesSignatureState,
    MinutesSigner,
};
use super::signers::{attendee_names, signer_names};
use super::signing::to_sign;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::base::posts::post::Author;
use crate::forum::discussion::PartnerAuthors;

/// Returns one page of a group's meetings, most recently called first.
pub async fn page(
    cx: Context<'_>,
    group: &Group,
    query: &PageQuery,
) -> Result<Paged<MeetingSummary>, Error> {
    let mut meetings = list(cx, group).await?;
    let request = PageRequest::<i64>::new(query)?;
    meetings.retain(|meeting| request.after.is_none_or(|after| meeting.id < after));
    meetings.sort_by_key(|meeting| std::cmp::Reverse(meeting.id));
    let page = request.take(meetings, |meeting| meeting.id);
    let mut items = Vec::new();
    for meeting in page.items {
        items.push(summary(cx, group, meeting).await?);
    }
    Ok(Paged {
        items,
        next: page.next,
    })
}

pub async fn show(cx: Context<'_>, group: &Group, id: i64) -> Result<MeetingDetails, Error> {
    let (meeting, record) = MeetingRecord::read(cx, group, id).await?;
    let names = signer_names(cx, &record).await?;
    let agenda = record
        .agenda(group, &meeting)
        .into_iter()
        .map(|entry| AgendaItem {
            key: meeting.is_in_room().then(|| entry.key()),
            proposal: entry.proposal().map(|proposal| proposal.view.proposal),
            is_motion: entry
                .proposal()
                .is_some_and(|proposal| proposal.motion().is_some()),
            title: match entry.subject {
                Subject::Topic(title) => title,
                Subject::Proposal(proposal) => proposal.view.title.clone(),
            },
            notes: Some(entry.notes).filter(|notes| !notes.is_empty()),
        });
    let agenda = agenda.collect();
    let present = attendee_names(cx, group, &meeting, &record, usize::MAX).await?;
    let attendee = |(person, name): (Author, String)| Attendee {
        id: person.into(),
        name,
    };
    let for_motions = meeting
        .require_open_to_motions(cx, group)
        .ok()
        .map(|()| meeting.spec());
    let minutes = record.minutes.as_ref();
    let minutes = minutes.map(|minutes| describe(cx, group, &meeting, &record, minutes, &names));
    Ok(MeetingDetails {
        meeting: summary(cx, group, meeting).await?,
        agenda,
        present: present.into_iter().map(attendee).collect(),
        for_motions,
        act_to_sign: None,
        minutes,
    })
}

/// Returns the minutes with their signatures, in the format that `folkmoot verify` checks.
pub async fn minutes_file(cx: Context<'_>, group: &Group, id: i64) -> Result<Value, Error> {
    let (_, record) = MeetingRecord::read(cx, group, id).await?;
    let minutes = record.minutes.as_ref();
    let minutes = minutes.ok_or_else(|| Error::missing("no-such-path"))?;
    let mut file = json!({ "group": group.address(), "text": minutes.text });
    for (office, signer) in &minutes.signers {
        let mut signature = json!(record.signature(group, signer));
        if signature.is_object() && !signer.is_direct() {
            signature["home"] = json!(signer.home);
        }
        file[office.as_str()] = signature;
    }
    Ok(file)
}

async fn summary(
    cx: Context<'_>,
    group: &Group,
    meeting: Meeting,
) -> Result<MeetingSummary, Error> {
    let mut names = PartnerAuthors::default();
    names
        .add(cx, &meeting.organiser, meeting.announced_at)
        .await?;
    let (organiser, organiser_group) = names.as_fields(cx.words, group, &meeting.organiser);
    Ok(MeetingSummary {
        id: meeting.id,
        in_room: meeting.is_in_room(),
        office: meeting.office().map(str::to_owned),
        ends_at: meeting.ends_at(),
        is_cancelled: meeting.is_cancelled,
        is_entered_afterwards: meeting.is_entered_afterwards(),
        place: Some(meeting.place).filter(|place| !place.is_empty()),
        title: meeting.title,
        at: meeting.at,
        link: Some(meeting.link).filter(|link| !link.is_empty()),
        organiser,
        organiser_group,
    })
}

fn describe(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
    minutes: &Minutes,
    names: &PartnerAuthors,
) -> MeetingMinutes {
    let [chair, secretary] = minutes.signers.each_ref().map(|(_, signer)| {
        let (name, own_group) = names.as_fields(cx.words, group, signer);
        MinutesSigner {
            id: signer.clone().into(),
            name,
            group: own_group,
            signature: match record.signature(group, signer) {
                None => MinutesSignatureState::Missing,
                Some(signature) if signature.imported => MinutesSignatureState::Imported,
                Some(_) => MinutesSignatureState::Signed,
            },
        }
    });
    let request = to_sign(cx, group, meeting, record).ok();
    let request = request.filter(|request| record.awaits(group, &Author::of(&request.member)));
    MeetingMinutes {
        text: minutes.text.clone(),
        notes: minutes.notes.clone(),
        revision: record.revision(),
        chair,
        secretary,
        is_final: record.is_final(group),
        message_to_sign: request.map(|request| request.message),
    }
}
