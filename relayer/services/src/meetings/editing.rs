//! Changes a meeting's agenda and minutes, or erases them.

use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::ProposalId;
use folkmoot_words::say;

use super::announcement::Meeting;
use super::record::{Entry, MeetingRecord};
use super::routes::NewMinutes;
use super::signers::checked_name;
use crate::context::Context;
use crate::discussion::text::{self, malformed};
use crate::discussion::{Author, Post, Posts, attendee};
use crate::error::Error;
use crate::permissions::Operation;

/// The longest notes, in bytes.
pub const MAX_NOTES: usize = 16_000;
/// The most proposals on an agenda, which a meeting's page shows all at once.
const MAX_AGENDA: usize = 100;

/// The facts from which minutes are written.
pub struct MinutesContent<'a> {
    pub meeting: &'a Meeting,
    pub agenda: Vec<&'a Proposal>,
    /// The chair's name, ready for display.
    pub chair: String,
    pub secretary: String,
    pub notes: Option<&'a str>,
}

/// Refuses a caller who can't change the agenda now.
pub fn require_editor(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Result<(), Error> {
    let caller = Author::of(&attendee(cx, group, Operation::CallMeeting)?);
    let is_editor = meeting.organiser == caller || record.message(group, &caller).is_some();
    match is_editor && !record.is_final(group) {
        true => Ok(()),
        false => Err(Error::forbidden("meeting-not-editable")),
    }
}

/// Refuses a caller who can't draw up or correct the minutes now.
pub fn require_minutes_editor(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Result<(), Error> {
    require_editor(cx, group, meeting, record)?;
    match meeting.has_begun(cx) {
        true => Ok(()),
        false => Err(Error::conflict("meeting-not-begun")),
    }
}

/// Replaces the agenda. Minutes that were drawn up earlier keep their text.
pub async fn set_agenda(
    cx: Context<'_>,
    group: &Group,
    id: i64,
    proposals: &[ProposalId],
) -> Result<(), Error> {
    let (meeting, record) = MeetingRecord::read(cx, group, id).await?;
    require_editor(cx, group, &meeting, &record)?;
    let count = proposals.len();
    if count > MAX_AGENDA {
        return Err(malformed(format!(
            "an agenda may have {MAX_AGENDA} proposals, and this one has {count}"
        )));
    }
    let mut agenda = Vec::new();
    for &number in proposals {
        let proposal = group.proposal(number);
        let proposal =
            proposal.ok_or_else(|| malformed(format!("the group has no proposal {number}")))?;
        let item = (number, proposal.view.opened_at);
        if !agenda.contains(&item) {
            agenda.push(item);
        }
    }
    let text = say!(cx.words, "meeting-agenda");
    record.save(cx, group, text, &Entry::Agenda(agenda)).await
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
    if minutes
        .revision
        .is_some_and(|seen| seen != record.revision())
    {
        return Err(Error::conflict("minutes-edited"));
    }
    let chair = Author::from(minutes.chair);
    let secretary = Author::from(minutes.secretary);
    if chair == secretary {
        return Err(malformed(
            "the chair and the secretary must be different members",
        ));
    }
    let notes = match minutes.notes.as_deref() {
        None | Some("") => None,
        Some(notes) => Some(text::lines("the text of the notes", notes, MAX_NOTES)?),
    };
    let chair_name = checked_name(cx, group, &record, &chair).await?;
    let secretary_name = checked_name(cx, group, &record, &secretary).await?;
    let text = write(&MinutesContent {
        meeting: &meeting,
        agenda: record.agenda(group),
        chair: chair_name,
        secretary: secretary_name,
        notes: notes.as_deref(),
    });
    let entry = Entry::Minutes {
        chair: chair.seat,
        secretary: secretary.seat,
        chair_home: chair.home,
        secretary_home: secretary.home,
        notes: notes.unwrap_or_default(),
    };
    record.save(cx, group, text, &entry).await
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
        for entry in posts.thread(group, &post.id.to_string()).await? {
            posts.erase(entry.id).await?;
        }
    } else if cx.chain.position == 0 || cx.chain.unread.contains_key(&post.group) {
        return Err(Error::try_later());
    }
    posts.erase(post.id).await
}
