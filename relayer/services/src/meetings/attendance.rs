//! Who was present at a meeting. Attendance is a record for the minutes, and gives nobody a vote.

use folkmoot_api::changes::quorum_of;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{SeatId, Status};
use folkmoot_words::say;

use super::editing::require_editor;
use super::meeting::Meeting;
use super::record::{Entry, MeetingRecord};
use super::routes::AttendanceChange;
use crate::context::Context;
use crate::discussion::text::malformed;
use crate::discussion::{Author, attendee};
use crate::error::Error;
use crate::permissions::Operation;

/// How long before a meeting's start attendance can be taken, in seconds.
const EARLY_ARRIVAL: u64 = 60 * 60;

fn require_arrivals(cx: Context<'_>, meeting: &Meeting) -> Result<(), Error> {
    match meeting.at <= cx.now().max(cx.clock) + EARLY_ARRIVAL {
        true => Ok(()),
        false => Err(Error::conflict("attendance-too-early")),
    }
}

/// Refuses a caller who can't mark other members as present or absent now.
pub fn require_roll_keeper(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Result<(), Error> {
    require_editor(cx, group, meeting, record)?;
    require_arrivals(cx, meeting)
}

/// Returns the caller, if they can say that they are present.
pub fn arriving(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Result<Author, Error> {
    let caller = Author::of(&attendee(cx, group, Operation::CallMeeting)?);
    if meeting.is_elsewhere {
        return Err(Error::conflict("meeting-elsewhere"));
    }
    require_arrivals(cx, meeting)?;
    match meeting.is_cancelled || meeting.has_ended(cx) || record.is_final(group) {
        true => Err(Error::conflict("attendance-closed")),
        false => Ok(caller),
    }
}

/// Records that the caller is present.
pub async fn check_in(cx: Context<'_>, group: &Group, id: i64) -> Result<(), Error> {
    let (meeting, record) = MeetingRecord::read(cx, group, id).await?;
    if record
        .present
        .contains(&arriving(cx, group, &meeting, &record)?)
    {
        return Ok(());
    }
    let text = say!(cx.words, "meeting-attendance");
    let entry = Entry::Arrival(record.attendance_changes);
    record.save(cx, group, text, &entry).await
}

/// Marks some of the group's own members as present, and others as absent.
pub async fn take_attendance(
    cx: Context<'_>,
    group: &Group,
    id: i64,
    change: AttendanceChange,
) -> Result<(), Error> {
    let (meeting, record) = MeetingRecord::read(cx, group, id).await?;
    require_roll_keeper(cx, group, &meeting, &record)?;
    let AttendanceChange { present, absent } = change;
    let was_member = |seat: &&SeatId| {
        let seat = group.state.seats.get(**seat);
        seat.is_some_and(|seat| {
            !seat.holder.is_group() && seat.left_at.is_none_or(|left| left > meeting.at)
        })
    };
    if let Some(seat) = present.iter().find(|seat| !was_member(seat)) {
        return Err(malformed(format!(
            "member {seat} can't have attended this meeting"
        )));
    }
    if present.is_empty() && absent.is_empty() {
        return Ok(());
    }
    let entry = Entry::Attendance {
        present,
        absent,
        sequence: record.attendance_changes,
    };
    let text = say!(cx.words, "meeting-attendance");
    record.save(cx, group, text, &entry).await
}

/// Whether those present could meet the quorum of every motion. `None` if no motion has a quorum that counts people.
pub fn has_quorum(group: &Group, meeting: &Meeting, record: &MeetingRecord) -> Option<bool> {
    let is_met = |motion: &Proposal| {
        let view = &motion.view;
        let voters = u64::from(view.electorate.seats);
        let counts_people = view.electorate.weight == voters && view.status != Status::Withdrawn;
        let quorum = quorum_of(&view.rule).filter(|_| counts_people)?;
        let present = (record.present.iter())
            .filter(|person| person.is_direct() && motion.electorate.contains(person.seat));
        Some(present.count() as u64 >= (voters * quorum.numerator()).div_ceil(quorum.denominator()))
    };
    meeting.motions(group).into_iter().filter_map(is_met).min()
}
