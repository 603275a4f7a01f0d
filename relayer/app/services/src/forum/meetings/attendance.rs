//! Records who was present at a meeting. Attendance is a record for the minutes, and gives nobody a vote.

use std::collections::BTreeSet;

use folkmoot_api::changes::quorum_of;
use folkmoot_api::limits::MAX_NAME;
use folkmoot_detail::detail;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{SeatId, Status};
use folkmoot_words::say;

use super::coops::counts_coops;
use super::editing::require_editor;
use super::list_of_day::ListOfDay;
use super::meeting::Meeting;
use super::record::{Entry, MeetingRecord};
use super::roll::delegations;
use super::room::types::Speaker;
use super::routes::AttendanceChange;
use super::signers::known_names;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::{Membership, has_partners};
use crate::base::permissions::Operation;
use crate::base::posts::post::Author;
use crate::base::register::members::MemberList;
use crate::forum::discussion::attendee;
use crate::forum::discussion::text::{self, malformed};

/// How long before a meeting's start attendance can be taken, in seconds.
const EARLY_ARRIVAL: u64 = 60 * 60;

fn require_attendance_open(cx: Context<'_>, meeting: &Meeting) -> Result<(), Error> {
    if meeting.at > cx.current_time() + EARLY_ARRIVAL {
        return Err(Error::conflict("attendance-too-early"));
    }
    Ok(())
}

/// Whether attendance is taken from the member list. Other groups' members may not see who is on it without a seat, but
/// a federation's co-ops know each other.
pub fn uses_member_list(group: &Group, meeting: &Meeting) -> bool {
    !meeting.is_shared && (group.is_federation() || !has_partners(group))
}

/// Returns the caller's membership, if they can mark their own group's members as present or absent now.
///
/// The editors of a joint meeting can't see the other groups' member lists, so any member calls their own group's roll.
/// Only an editor marks the people on a list that the meeting [uses](uses_member_list).
pub fn require_roll_keeper<'a>(
    cx: Context<'a>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Result<Membership<'a>, Error> {
    let member = attendee(cx, group, Operation::CallMeeting)?;
    let marks_list = member.is_direct() && uses_member_list(group, meeting);
    if marks_list || meeting.is_elsewhere || meeting.is_cancelled || record.is_final(group) {
        require_editor(cx, group, meeting, record)?;
    }
    require_attendance_open(cx, meeting)?;
    Ok(member)
}

/// Returns the members of other groups whom an editor can mark too, with their names ready for display. They are present
/// already, or have written in the joint group.
pub async fn known_guests(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Result<Vec<(Author, String)>, Error> {
    if require_editor(cx, group, meeting, record).is_err() {
        return Ok(Vec::new());
    }
    let caller = Author::of(&attendee(cx, group, Operation::CallMeeting)?);
    let names = known_names(cx, group, record).await?;
    let known: BTreeSet<_> = names
        .all()
        .map(|(person, _)| person)
        .chain(&record.present)
        .collect();
    let guests = known
        .into_iter()
        .filter(|person| person.home != caller.home);
    let named = guests.map(|person| (person.clone(), names.full_name(cx.words, group, person)));
    Ok(named.collect())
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
    require_attendance_open(cx, meeting)?;
    if meeting.is_cancelled || meeting.has_ended(cx) || record.is_final(group) {
        return Err(Error::conflict("attendance-closed"));
    }
    Ok(caller)
}

/// Records that the caller is present.
pub async fn check_in(cx: Context<'_>, group: &Group, id: i64) -> Result<(), Error> {
    let (meeting, record) = MeetingRecord::read(cx, group, id).await?;
    let caller = arriving(cx, group, &meeting, &record)?;
    if record.present.contains(&caller) {
        return Ok(());
    }
    if caller.is_direct() && record.sheet.absent.contains(&caller.seat) {
        return mark_own(cx, group, &meeting, &record, &[caller.seat], &[]).await;
    }
    let text = say!(cx.words, "meeting-attendance");
    let entry = Entry::Arrival(record.attendance_changes);
    record.save(cx, group, text, &entry).await
}

/// Marks some members of one group as present, and others as absent.
pub async fn take_attendance(
    cx: Context<'_>,
    group: &Group,
    id: i64,
    change: AttendanceChange,
) -> Result<(), Error> {
    let (meeting, record) = MeetingRecord::read(cx, group, id).await?;
    let keeper = require_roll_keeper(cx, group, &meeting, &record)?;
    let AttendanceChange {
        mut present,
        absent,
        home,
        mut speakers,
    } = change;
    let home = home
        .filter(|home| home != group.address())
        .unwrap_or_default();
    let roll = if home == Author::of(&keeper).home {
        Attendees::Seats(keeper.home)
    } else {
        require_editor(cx, group, &meeting, &record)?;
        other_roll(cx, group, &meeting, &record, &home).await?
    };
    check_speakers(cx, group, &meeting, &home, &mut speakers)?;
    present.extend(speakers.iter().map(|speaker| speaker.coop));
    let list = MemberList::of(cx, group);
    let uses_list = home.is_empty() && uses_member_list(group, &meeting);
    let may_attend = |member: SeatId| {
        if uses_list {
            let entry = list.get(member);
            return entry.is_some_and(|entry| entry.may_attend(meeting.at));
        }
        roll.includes(member, meeting.at)
    };
    if let Some(seat) = present.iter().find(|seat| !may_attend(**seat)) {
        return Err(malformed(detail!("meeting-attendee", seat)));
    }
    if present.is_empty() && absent.is_empty() {
        return Ok(());
    }
    if home.is_empty() {
        mark_own(cx, group, &meeting, &record, &present, &absent).await?;
        return name_speakers(cx, group, id, &speakers).await;
    }
    let entry = Entry::Attendance {
        present,
        absent,
        home,
        sequence: record.attendance_changes,
    };
    let text = say!(cx.words, "meeting-attendance");
    record.save(cx, group, text, &entry).await
}

/// The people of one group who can be marked as present.
enum Attendees<'a> {
    Seats(&'a Group),
    /// The members of another group who have taken part. The caller can't see that group's other members.
    Guests(Vec<SeatId>),
}

impl Attendees<'_> {
    /// Whether the member is a person who hadn't left at a Unix time.
    fn includes(&self, member: SeatId, at: u64) -> bool {
        match self {
            Self::Seats(group) => match group.state.seats.get(member) {
                Some(seat) => !seat.holder.is_group() && seat.left_at.is_none_or(|left| left > at),
                None => false,
            },
            Self::Guests(guests) => guests.contains(&member),
        }
    }
}

/// Returns the roll of a group other than the editor's own. An empty `home` stands for the meeting's group.
async fn other_roll<'a>(
    cx: Context<'_>,
    group: &'a Group,
    meeting: &Meeting,
    record: &MeetingRecord,
    home: &str,
) -> Result<Attendees<'a>, Error> {
    if home.is_empty() {
        return Ok(Attendees::Seats(group));
    }
    let known = known_guests(cx, group, meeting, record).await?;
    let of_home = known.iter().filter(|(guest, _)| guest.home == home);
    let guests: Vec<_> = of_home.map(|(guest, _)| guest.seat).collect();
    if guests.is_empty() {
        return Err(malformed(
            "`home` must be your own group, or the group of somebody who has taken part",
        ));
    }
    Ok(Attendees::Guests(guests))
}

/// Checks that each speaker represents a co-op, and trims their names.
fn check_speakers(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    home: &str,
    speakers: &mut [Speaker],
) -> Result<(), Error> {
    if speakers.is_empty() {
        return Ok(());
    }
    if !home.is_empty() || !counts_coops(group, meeting) {
        return Err(Error::conflict("room-no-coops"));
    }
    let day = ListOfDay::of(cx, group, meeting);
    let coops = day.coops();
    for speaker in speakers {
        speaker.name = text::line("the speaker's name", &speaker.name, MAX_NAME)?;
        if !coops.contains_key(&day.list.account(speaker.coop)) {
            return Err(Error::invalid("room-not-a-coop"));
        }
    }
    Ok(())
}

async fn name_speakers(
    cx: Context<'_>,
    group: &Group,
    id: i64,
    speakers: &[Speaker],
) -> Result<(), Error> {
    if speakers.is_empty() {
        return Ok(());
    }
    let record = MeetingRecord::load(cx, group, id).await?;
    let saved = record.change_sheet(cx, group, |sheet| {
        for speaker in speakers {
            sheet.speakers.retain(|other| other.coop != speaker.coop);
            sheet.speakers.push(speaker.clone());
        }
    });
    saved.await
}

/// Marks the group's own members, by any number that they have had.
async fn mark_own(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
    present: &[SeatId],
    absent: &[SeatId],
) -> Result<(), Error> {
    let list = MemberList::of(cx, group);
    let present: BTreeSet<_> = present.iter().map(|member| list.account(*member)).collect();
    let absent: BTreeSet<_> = absent.iter().map(|member| list.account(*member)).collect();
    let own = record.present.iter().filter(|person| person.is_direct());
    let mut gone: Vec<_> = own
        .map(|person| person.seat)
        .chain(present.iter().copied())
        // A member group can be present through its members alone.
        .chain(group.state.seats.of_groups().map(|seat| seat.seat))
        .collect();
    gone.retain(|member| absent.contains(&list.account(*member)));
    let delegated = delegations(group, meeting);
    let is_running = !meeting.has_ended(cx);
    let saved = record.change_sheet(cx, group, |sheet| {
        if meeting.is_in_room() && (is_running || sheet.delegations.is_empty()) {
            sheet.delegations.clone_from(&delegated);
        }
        sheet.present.extend(&present);
        sheet.absent.retain(|member| !present.contains(member));
        sheet.absent.extend(&gone);
        sheet
            .speakers
            .retain(|speaker| !absent.contains(&list.account(speaker.coop)));
    });
    saved.await
}

/// Whether the members who are present, with the votes that are delegated to them, could meet the quorum of every motion.
/// Returns `None` if no motion has a quorum that counts people.
pub fn has_quorum(group: &Group, meeting: &Meeting, record: &MeetingRecord) -> Option<bool> {
    let own = record.present.iter().filter(|person| person.is_direct());
    let mut represented: BTreeSet<_> = own.map(|person| person.seat).collect();
    let mut proxies = delegations(group, meeting);
    proxies.retain(|proxy| represented.contains(&proxy.holder));
    represented.extend(proxies.iter().map(|proxy| proxy.member));
    let motions = meeting.motions(group).into_iter();
    let results = motions.filter_map(|motion| meets_quorum(motion, &represented));
    results.reduce(|all_met, is_met| all_met && is_met)
}

/// Returns `None` if the motion is withdrawn, or has no quorum that counts people.
fn meets_quorum(motion: &Proposal, represented: &BTreeSet<SeatId>) -> Option<bool> {
    let view = &motion.view;
    let voters = u64::from(view.electorate.seats);
    if view.electorate.weight != voters || view.status == Status::Withdrawn {
        return None;
    }
    let quorum = quorum_of(&view.rule)?;
    let needed = (voters * quorum.numerator()).div_ceil(quorum.denominator());
    let present = represented
        .iter()
        .filter(|seat| motion.electorate.contains(**seat));
    Some(present.count() as u64 >= needed)
}
