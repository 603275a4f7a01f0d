//! Who can be named as the chair or the secretary of a meeting.
//!
//! Partners don't see each other's member lists. In a joint meeting, the caller can therefore name the members of their
//! own group, the current signers, and the members of other partners who were present or have written in the joint group.

use std::collections::BTreeSet;

use folkmoot_journal::Group;

use super::meeting::Meeting;
use super::record::MeetingRecord;
use super::roll::person_name;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::memberships;
use crate::base::permissions::Operation;
use crate::base::posts::post::Author;
use crate::base::query::simplified;
use crate::base::register::members::MemberList;
use crate::forum::discussion::{PartnerAuthors, SHARED_MEETINGS, as_overseer, attendee};

/// The most people that are offered for an office in a joint meeting.
const MAX_OFFERED: usize = 80;

/// The people to offer for the offices of a joint meeting.
pub struct SignerChoices {
    pub people: Vec<Author>,
    pub names: PartnerAuthors,
    /// False if more people can be named than are offered.
    pub is_complete: bool,
}

/// Names the current signers who take part through a partner.
pub async fn signer_names(
    cx: Context<'_>,
    record: &MeetingRecord,
) -> Result<PartnerAuthors, Error> {
    let mut names = PartnerAuthors::default();
    add_signers(cx, record, &mut names).await?;
    Ok(names)
}

/// Returns the first `limit` people who were present, with their names, ready for display. Each group's people are in
/// alphabetical order.
pub async fn attendee_names(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
    limit: usize,
) -> Result<Vec<(Author, String)>, Error> {
    let mut names = PartnerAuthors::default();
    let mut attendees = Vec::new();
    let list = MemberList::of(cx, group);
    let mut named = BTreeSet::new();
    for person in record.present.iter().take(limit) {
        if person.is_direct() {
            // A member who signs in at the door may be present under two numbers.
            let account = list.account(person.seat);
            if named.insert(account) {
                attendees.push((
                    Author::direct(account),
                    person_name(cx, group, account, meeting.at),
                ));
            }
        } else {
            names.add(cx, person, meeting.at).await?;
            attendees.push((person.clone(), names.full_name(cx.words, group, person)));
        }
    }
    attendees.sort_by_cached_key(|(person, name)| (person.home.clone(), simplified(name)));
    Ok(attendees)
}

async fn add_signers(
    cx: Context<'_>,
    record: &MeetingRecord,
    names: &mut PartnerAuthors,
) -> Result<(), Error> {
    if let Some(minutes) = &record.minutes {
        for (_, signer) in &minutes.signers {
            names.add(cx, signer, minutes.written_at).await?;
        }
    }
    Ok(())
}

/// Names the people of all partners whom the caller knows of from the joint group.
pub(super) async fn known_names(
    cx: Context<'_>,
    group: &Group,
    record: &MeetingRecord,
) -> Result<PartnerAuthors, Error> {
    let mut names = PartnerAuthors::load(cx, group).await?;
    for person in &record.present {
        names.add(cx, person, record.first_entry_at).await?;
    }
    add_signers(cx, record, &mut names).await?;
    Ok(names)
}

/// Returns the current signers and those who have written, and then as many of the caller's own group as fit.
pub async fn signer_choices(
    cx: Context<'_>,
    group: &Group,
    record: &MeetingRecord,
) -> Result<SignerChoices, Error> {
    let member = attendee(cx, group, Operation::CallMeeting)?;
    let caller = Author::of(&member);
    let mut names = known_names(cx, group, record).await?;
    let mut people = BTreeSet::new();
    let mut is_complete = true;
    {
        let signers = record.minutes.iter().flat_map(|minutes| &minutes.signers);
        let signers = signers.map(|(_, signer)| signer.clone());
        let authors = names.all().map(|(author, _)| author.clone());
        let direct = group
            .state
            .seats
            .held()
            .map(|seat| Author::direct(seat.seat));
        let colleagues = member.home.state.seats.held().map(|seat| Author {
            home: caller.home.clone(),
            seat: seat.seat,
        });
        let all = signers
            .chain([caller.clone()])
            .chain(authors)
            .chain(direct)
            .chain(colleagues);
        for person in all.filter(|person| can_sign(cx, group, person)) {
            if people.len() == MAX_OFFERED && !people.contains(&person) {
                is_complete = false;
                break;
            }
            people.insert(person);
        }
    }
    for person in &people {
        if person.home == caller.home {
            names.add(cx, person, cx.now()).await?;
        }
    }
    Ok(SignerChoices {
        people: people.into_iter().collect(),
        names,
        is_complete,
    })
}

/// Returns the name with which a signer appears in the minutes, if the caller can name them.
pub(super) async fn checked_name(
    cx: Context<'_>,
    group: &Group,
    record: &MeetingRecord,
    signer: &Author,
) -> Result<String, Error> {
    let caller = Author::of(&attendee(cx, group, Operation::CallMeeting)?);
    let mut names = PartnerAuthors::default();
    if signer.home == caller.home {
        names.add(cx, signer, cx.now()).await?;
    } else if !signer.is_direct() {
        names = known_names(cx, group, record).await?;
    }
    let is_known = signer.is_direct() || names.get(signer).is_some();
    if !is_known || !can_sign(cx, group, signer) {
        return Err(Error::invalid("signer-unknown"));
    }
    Ok(if signer.is_direct() {
        person_name(cx, group, signer.seat, cx.now())
    } else {
        names.full_name(cx.words, group, signer)
    })
}

/// Whether a person still takes part in the group with this seat.
fn can_sign(cx: Context<'_>, group: &Group, person: &Author) -> bool {
    let home = person.home_group(cx.chain, group);
    let seat = home.and_then(|home| home.state.seats.get(person.seat));
    let Some(seat) = seat.filter(|seat| seat.left_at.is_none() && !seat.holder.is_group()) else {
        return false;
    };
    person.is_direct()
        || seat.holder.keys().into_iter().any(|key| {
            let found = memberships(cx.chain, key, group.address());
            let nearest = found.into_iter().next();
            nearest
                .or_else(|| as_overseer(cx.chain, key, group, SHARED_MEETINGS))
                .is_some_and(|nearest| Author::of(&nearest) == *person)
        })
}
