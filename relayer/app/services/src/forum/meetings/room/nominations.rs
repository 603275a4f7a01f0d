//! Adds and withdraws the candidates of an election in the room.

use folkmoot_api::invitation::BatchSpec;
use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::invitees::FIRST_NUMBER;
use super::questions::{require_open, unknown_item};
use super::types::{Invitee, RoomItem, RoomResult};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::query::simplified;
use crate::base::register::members::MemberList;
use crate::base::register::unsigned::Prepared;
use crate::forum::discussion::text::malformed;
use crate::forum::meetings::coops::counts_coops;
use crate::forum::meetings::editing::require_editor;
use crate::forum::meetings::meeting::Meeting;
use crate::forum::meetings::record::MeetingRecord;
use crate::forum::meetings::sheet::Sheet;

/// The limit for one election, and for the invitees of a whole meeting.
const MAX_CANDIDATES: usize = 60;

/// Refuses a caller who can't nominate somebody from outside the member list. An invitation needs an inviter with a seat.
pub fn require_open_to_invitees(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Result<(), Error> {
    require_open(cx, group, meeting, record)?;
    if !counts_coops(group, meeting) {
        return Err(Error::conflict("room-no-coops"));
    }
    cx.member_of(group).map(drop)
}

/// An election whose candidates the caller can change.
pub(crate) struct Election {
    meeting: Meeting,
    record: MeetingRecord,
    item: RoomItem,
}

fn add_candidate(sheet: &mut Sheet, key: &str, member: SeatId) {
    let candidates = sheet.candidates.entry(key.to_owned()).or_default();
    if !candidates.contains(&member) {
        candidates.push(member);
    }
}

impl Election {
    pub(crate) async fn open(
        cx: Context<'_>,
        group: &Group,
        id: i64,
        key: &str,
    ) -> Result<Self, Error> {
        let (meeting, record) = MeetingRecord::read(cx, group, id).await?;
        require_open(cx, group, &meeting, &record)?;
        let item = record.room_item(key);
        let item = item.filter(|item| item.question.is_election());
        let item = item.ok_or_else(|| unknown_item(key))?;
        // Once the vote has been entered, a change of the candidates can change the winners.
        if item.result != RoomResult::default() {
            require_editor(cx, group, &meeting, &record)?;
        }
        Ok(Self {
            meeting,
            record,
            item,
        })
    }

    fn require_space(&self) -> Result<(), Error> {
        if self.item.candidates.len() >= MAX_CANDIDATES {
            return Err(Error::conflict("room-candidates-full"));
        }
        Ok(())
    }

    /// Refuses a name that can't be added as an invitee's.
    pub(crate) fn check_invitee(
        &self,
        cx: Context<'_>,
        group: &Group,
        name: &str,
    ) -> Result<(), Error> {
        require_open_to_invitees(cx, group, &self.meeting, &self.record)?;
        self.require_space()?;
        if self.item.invitees.len() >= MAX_CANDIDATES {
            return Err(Error::conflict("room-candidates-full"));
        }
        let list = MemberList::of(cx, group);
        let mut members = list.members();
        if members.any(|entry| simplified(entry.name) == simplified(name)) {
            return Err(Error::conflict("room-invitee-listed"));
        }
        Ok(())
    }

    /// Finds an invitee who is a candidate in any of the meeting's elections.
    pub(crate) fn invitee_named(&self, name: &str) -> Option<SeatId> {
        let mut invitees = self.item.invitees.iter();
        let found = invitees.find(|other| other.is_named(name))?;
        Some(found.number)
    }

    /// `invitation` is a list that the caller has just stored.
    pub(crate) async fn add_invitee(
        &self,
        cx: Context<'_>,
        group: &Group,
        name: &str,
        invitation: BatchSpec,
    ) -> Result<(), Error> {
        // The list was stored as if for a signature.
        Prepared::of(cx, &invitation).await?.publish(cx.db).await?;
        let saved = self.record.change_sheet(cx, group, |sheet| {
            // Another editor may just have nominated her.
            let standing: Vec<_> = sheet.candidates.values().flatten().copied().collect();
            let mut invitees = sheet.invitees.iter();
            let same = invitees.find(|one| standing.contains(&one.number) && one.is_named(name));
            if let Some(number) = same.map(|one| one.number) {
                return add_candidate(sheet, &self.item.key, number);
            }
            let last = sheet.invitees.last();
            let number = SeatId(last.map_or(FIRST_NUMBER, |last| last.number.0 + 1));
            sheet.invitees.retain(|one| standing.contains(&one.number));
            sheet.invitees.push(Invitee {
                number,
                name: name.to_owned(),
                invitation: invitation.clone(),
            });
            add_candidate(sheet, &self.item.key, number);
        });
        saved.await
    }

    /// Returns the number by which the election names a member, who may have had several.
    fn number_of(&self, list: &MemberList<'_>, member: SeatId) -> Result<SeatId, Error> {
        if self.item.invitee(member).is_some() {
            return Ok(member);
        }
        let entry = list.get(member);
        let entry = entry.ok_or_else(|| malformed(detail!("no-such-member", member)))?;
        let mut listed = self.item.candidates.iter().copied();
        let earlier = listed.find(|other| list.account(*other) == entry.account);
        Ok(earlier.unwrap_or(entry.number))
    }
}

/// Nominates a member or one of the meeting's invitees, or withdraws the nomination.
pub(crate) async fn nominate(
    cx: Context<'_>,
    group: &Group,
    election: &Election,
    member: SeatId,
    withdraw: bool,
) -> Result<(), Error> {
    let Election {
        meeting,
        record,
        item,
    } = election;
    let list = MemberList::of(cx, group);
    let number = election.number_of(&list, member)?;
    if withdraw {
        let own = cx.member_of(group);
        if !own.is_ok_and(|own| own.seat == list.account(member)) {
            require_editor(cx, group, meeting, record)?;
        }
    } else if let Some(entry) = list.get(member) {
        if !entry.may_stand(meeting.at) {
            return Err(malformed(detail!("no-such-member", member)));
        }
        if entry.seat.is_some_and(|seat| seat.holder.is_group()) {
            return Err(Error::invalid("room-candidate-group"));
        }
    }
    if !withdraw && !item.candidates.contains(&number) {
        election.require_space()?;
    }
    let saved = record.change_sheet(cx, group, |sheet| {
        if !withdraw {
            return add_candidate(sheet, &item.key, number);
        }
        let candidates = sheet.candidates.entry(item.key.clone()).or_default();
        candidates.retain(|other| *other != number);
        let result = sheet.results.entry(item.key.clone()).or_default();
        result.votes.retain(|other| other.member != number);
        result.elected.retain(|other| *other != number);
    });
    saved.await
}
