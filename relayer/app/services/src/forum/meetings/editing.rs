//! Changes a meeting's agenda and minutes, or erases them.

use std::collections::HashSet;

use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_rules::{ProposalId, Seconds};

use super::agenda::{AgendaEntry, Subject, check_count, checked_topic};
use super::coops::{CoopAttendance, acting_seat, coop_attendance};
use super::meeting::Meeting;
use super::minutes::Office;
use super::record::{Entry, MeetingRecord};
use super::roll::Roll;
use super::room::counting::decide;
use super::room::types::{Decision, RoomMinutes};
use super::room::wording::check_codes;
use super::routes::{NewAgendaItem, NewMinutes};
use super::saving::MAX_ATTEMPTS;
use super::signers::{attendee_names, checked_name};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::base::posts::post::{Author, Post};
use crate::base::register::members::serving;
use crate::forum::discussion::text::{self, malformed};
use crate::forum::discussion::{Posts, attendee};

/// The longest notes, in bytes.
pub const MAX_NOTES: usize = 16_000;
/// How long after a meeting in the room any voter can write its minutes, so that its officers can't bury the results.
const OFFICERS_TIME: Seconds = Seconds::days(14);

/// The facts from which minutes are written.
pub struct MinutesContent<'a> {
    pub meeting: &'a Meeting,
    pub agenda: Vec<AgendaEntry<'a>>,
    /// The people who attended, with their names ready for display.
    pub present: Vec<(Author, String)>,
    /// The chair's name, ready for display.
    pub chair: String,
    pub secretary: String,
    pub notes: Option<&'a str>,
    /// Only for a meeting of a federation's co-ops.
    pub coops: Option<CoopAttendance>,
    /// Only for a meeting that votes in the room, or counts co-ops.
    pub roll: Option<Roll>,
    pub decisions: &'a [Decision],
}

/// Refuses a caller who can't change the meeting now. The group's chair and secretary can, as can the meeting's own.
pub fn require_editor(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Result<(), Error> {
    let caller = Author::of(&attendee(cx, group, Operation::CallMeeting)?);
    // Members may have demanded the meeting against the officers' wishes.
    let admits_officers = meeting.plan.demanded_at.is_none() || meeting.has_begun(cx);
    let holds = |office: Office| {
        admits_officers
            && caller.is_direct()
            && serving(cx, group, office.as_str()).contains(&caller.seat)
    };
    let is_overdue = meeting.is_in_room()
        && acting_seat(cx, group).is_some_and(|own| own.standing.is_core())
        && meeting.invites_caller(cx, group)
        && cx.has_reached(OFFICERS_TIME.after(meeting.ends_at().max(meeting.announced_at)));
    let is_editor = meeting.organiser == caller
        || is_overdue
        || record.message(group, &caller).is_some()
        || holds(Office::Chair)
        || holds(Office::Secretary);
    if meeting.is_elsewhere {
        return Err(Error::conflict("meeting-elsewhere"));
    }
    if is_editor && meeting.is_cancelled {
        return Err(Error::conflict("meeting-is-cancelled"));
    }
    if !is_editor || record.is_final(group) {
        return Err(Error::forbidden("meeting-not-editable"));
    }
    Ok(())
}

/// Refuses a caller who can't draw up or correct the minutes now.
pub fn require_minutes_editor(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Result<(), Error> {
    require_editor(cx, group, meeting, record)?;
    if !meeting.has_begun(cx) {
        return Err(Error::conflict("meeting-not-begun"));
    }
    Ok(())
}

/// A change to one item of an agenda.
pub enum ItemEdit {
    MoveUp,
    MoveDown,
    /// A motion stays on the agenda until it is withdrawn.
    Remove,
}

/// Lets an editor change the latest agenda. Minutes that were drawn up earlier keep their text.
pub(super) async fn edit_agenda<'g>(
    cx: Context<'_>,
    group: &'g Group,
    id: i64,
    edit: impl Fn(Vec<AgendaEntry<'g>>) -> Result<Vec<AgendaEntry<'g>>, Error> + Send + Sync,
) -> Result<(), Error> {
    for _ in 0..MAX_ATTEMPTS {
        if try_to_edit_agenda(cx, group, id, &edit).await? {
            return Ok(());
        }
    }
    Err(Error::try_later())
}

/// Returns false if another editor was faster.
async fn try_to_edit_agenda<'g>(
    cx: Context<'_>,
    group: &'g Group,
    id: i64,
    edit: impl FnOnce(Vec<AgendaEntry<'g>>) -> Result<Vec<AgendaEntry<'g>>, Error> + Send,
) -> Result<bool, Error> {
    let (meeting, record) = MeetingRecord::read(cx, group, id).await?;
    require_editor(cx, group, &meeting, &record)?;
    let before = record.agenda(group, &meeting);
    let edited = edit(before.clone())?;
    check_count(edited.len())?;
    let mut rewritten = Vec::new();
    for entry in &edited {
        let key = entry.key();
        let is_kept = before
            .iter()
            .any(|old| old.notes == entry.notes && old.key() == key);
        if !is_kept && record.sheet.notes.contains_key(&key) {
            rewritten.push((key, entry.notes.clone()));
        }
    }
    if !rewritten.is_empty() {
        record
            .change_sheet(cx, group, |sheet| sheet.notes.extend(rewritten.clone()))
            .await?;
    }
    let mut seen = HashSet::new();
    let distinct = edited.into_iter().filter(|entry| seen.insert(entry.key()));
    let items = distinct.map(AgendaEntry::stored).collect();
    record.save_agenda(cx, group, items).await
}

fn proposal_entry(group: &Group, number: ProposalId) -> Result<AgendaEntry<'_>, Error> {
    let proposal = group.proposal(number);
    let proposal = proposal.ok_or_else(|| malformed(detail!("no-such-proposal", number)))?;
    Ok(AgendaEntry::new(Subject::Proposal(proposal)))
}

pub(super) fn checked_notes(notes: &str) -> Result<String, Error> {
    match notes {
        "" => Ok(String::new()),
        notes => text::lines("the text of the notes", notes, MAX_NOTES),
    }
}

/// Chooses the proposals on the agenda that aren't motions. Other items keep their places, and new ones come last.
pub async fn set_agenda(
    cx: Context<'_>,
    group: &Group,
    id: i64,
    proposals: &[ProposalId],
) -> Result<(), Error> {
    edit_agenda(cx, group, id, |mut agenda| {
        check_count(proposals.len())?;
        agenda.retain(|entry| {
            let proposal = entry.proposal();
            proposal
                .is_none_or(|one| one.motion().is_some() || proposals.contains(&one.view.proposal))
        });
        for &number in proposals {
            agenda.push(proposal_entry(group, number)?);
        }
        Ok(agenda)
    })
    .await
}

/// Replaces all items and their notes.
pub async fn replace_agenda(
    cx: Context<'_>,
    group: &Group,
    id: i64,
    items: &[NewAgendaItem],
) -> Result<(), Error> {
    edit_agenda(cx, group, id, |_| {
        let mut agenda = Vec::new();
        for item in items {
            let mut entry = match (item.proposal, &item.title) {
                (Some(number), _) => proposal_entry(group, number)?,
                (None, title) => AgendaEntry::new(Subject::Topic(checked_topic(
                    title.as_deref().unwrap_or_default(),
                )?)),
            };
            entry.notes = checked_notes(item.notes.as_deref().unwrap_or_default())?;
            agenda.push(entry);
        }
        Ok(agenda)
    })
    .await
}

/// Adds an item without a vote at the end of the agenda.
pub async fn add_topic(cx: Context<'_>, group: &Group, id: i64, title: &str) -> Result<(), Error> {
    edit_agenda(cx, group, id, |mut agenda| {
        agenda.push(AgendaEntry::new(Subject::Topic(checked_topic(title)?)));
        Ok(agenda)
    })
    .await
}

/// Changes the item with this [key](AgendaEntry::key).
pub async fn edit_item(
    cx: Context<'_>,
    group: &Group,
    id: i64,
    key: &str,
    edit: ItemEdit,
) -> Result<(), Error> {
    edit_agenda(cx, group, id, |mut agenda| {
        let place = agenda.iter().position(|entry| entry.key() == key);
        let place = place.ok_or_else(|| Error::missing("no-such-path"))?;
        let last = agenda.len() - 1;
        match edit {
            ItemEdit::MoveUp => agenda.swap(place, place.saturating_sub(1)),
            ItemEdit::MoveDown => agenda.swap(place, last.min(place + 1)),
            ItemEdit::Remove => {
                agenda.remove(place);
            }
        }
        Ok(agenda)
    })
    .await
}

/// Without `typed` notes, a room's minutes have those that were saved during the meeting.
fn closing_notes(
    meeting: &Meeting,
    record: &MeetingRecord,
    typed: Option<&str>,
) -> Result<Option<String>, Error> {
    let drafted = meeting.is_in_room().then(|| record.closing_notes());
    let notes = checked_notes(typed.or(drafted).unwrap_or_default())?;
    Ok(Some(notes).filter(|notes| !notes.is_empty()))
}

/// Stores new minutes, which voids the signatures of earlier ones. `write` words them.
pub async fn draw_up_minutes(
    cx: Context<'_>,
    group: &Group,
    id: i64,
    minutes: NewMinutes,
    write: impl FnOnce(&MinutesContent<'_>) -> String + Send,
) -> Result<(), Error> {
    let (meeting, record) = MeetingRecord::read(cx, group, id).await?;
    require_minutes_editor(cx, group, &meeting, &record)?;
    let revision = record.revision();
    if minutes.revision.is_some_and(|seen| seen != revision) {
        return Err(Error::conflict("minutes-edited"));
    }
    let chair = Author::from(minutes.chair);
    let secretary = Author::from(minutes.secretary);
    if chair == secretary {
        return Err(malformed(detail!("meeting-same-signer")));
    }
    let notes = closing_notes(&meeting, &record, minutes.notes.as_deref())?;
    let chair_name = checked_name(cx, group, &record, &chair).await?;
    let secretary_name = checked_name(cx, group, &record, &secretary).await?;
    let present = attendee_names(cx, group, &meeting, &record, usize::MAX).await?;
    let coops = Box::pin(coop_attendance(cx, group, &meeting, &record)).await?;
    let agenda = record.agenda(group, &meeting);
    let roll = Roll::of(cx, group, &meeting, &record);
    let questions = agenda.iter().filter_map(|entry| entry.room.as_ref());
    let decisions: Vec<_> = questions
        .map(|item| decide(cx, group, &meeting, &roll, item))
        .collect();
    let codes = check_codes(cx.words, &agenda, &decisions);
    let mut text = write(&MinutesContent {
        roll: (meeting.is_in_room() || coops.is_some()).then_some(roll),
        coops,
        decisions: &decisions,
        meeting: &meeting,
        agenda,
        present,
        chair: chair_name,
        secretary: secretary_name,
        notes: notes.as_deref(),
    });
    let codes_start = codes.as_ref().map(|_| text.len());
    text.extend(codes);
    let motions = meeting.motions_and_runoffs(group).into_iter();
    let entry = Entry::Minutes {
        decided_motions: Some(motions.filter(|motion| !motion.is_undecided()).count()),
        chair: chair.seat,
        secretary: secretary.seat,
        chair_home: chair.home,
        secretary_home: secretary.home,
        notes: notes.unwrap_or_default(),
        room: meeting.is_in_room().then(|| RoomMinutes {
            decisions,
            digest: record.digest(group, &meeting),
        }),
        codes_start,
    };
    if !record.save_if_current(cx, group, text, &entry).await? {
        return Err(Error::conflict("minutes-edited"));
    }
    if record.sheet.closing_notes.is_some() {
        record
            .change_sheet(cx, group, |sheet| sheet.closing_notes = None)
            .await?;
    }
    Ok(())
}

/// Erases one entry, or a meeting with all its entries. Refuses once the minutes are final.
pub(crate) async fn erase(cx: Context<'_>, post: &Post) -> Result<(), Error> {
    let posts = Posts(cx.db);
    let meeting = post.thread.parse().unwrap_or(post.id);
    // A former member's `cx.model` lacks a private group.
    if let Some(group) = cx.chain.group(&post.group) {
        let record = MeetingRecord::load(cx, group, meeting).await?;
        if record.is_final(group) {
            return Err(Error::conflict("minutes-are-final"));
        }
        // These hold other members' entries too, or are withdrawn on the meeting's page.
        let is_shared = record.sheet_post == Some(post.id)
            || record.questions.iter().any(|stored| stored.post == post.id);
        if is_shared || (post.id == meeting && record.has_results()) {
            return Err(Error::conflict("meeting-record-kept"));
        }
        let meeting = Meeting::of(group, post.clone());
        if meeting.is_some_and(|meeting| !meeting.named_by(group).is_empty()) {
            return Err(Error::conflict("meeting-has-motions"));
        }
        for entry in posts.thread(group, &post.id.to_string()).await? {
            posts.erase(entry.id).await?;
        }
    } else if cx.chain.position == 0 || cx.chain.unread.contains_key(&post.group) {
        return Err(Error::try_later());
    }
    posts.erase(post.id).await
}
