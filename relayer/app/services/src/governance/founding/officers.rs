//! Shows the officers whom a founder has named or a decision has invited, and lets members confirm them.

use folkmoot_api::founding::{ConfirmOfficers, Person, Reservation};
use folkmoot_api::invitation::Batch;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::{Words, say};

use super::record::Record;
use super::types::{FirstOfficers, FirstTerm, WaitingOfficer};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::base::register::members::{ListRecord, listed_name};
use crate::base::register::{Reference, Register};

pub(super) fn reservations(group: &Group, now: u64) -> impl Iterator<Item = &Reservation> {
    group
        .founding()
        .reserved
        .iter()
        .filter(move |reservation| now < reservation.lapses)
}

/// Returns the Unix time until which the group waits for its invited members, unless enough of them join first.
pub(super) fn waits_until(cx: Context<'_>, group: &Group) -> Option<u64> {
    group
        .founding()
        .waits_until
        .filter(|until| !cx.has_reached(*until))
}

fn is_waiting(cx: Context<'_>, group: &Group) -> bool {
    group.awaits_voters() || waits_until(cx, group).is_some()
}

/// Returns the officers whom the caller can confirm now.
pub(super) fn confirmable(cx: Context<'_>, group: &Group) -> Vec<SeatId> {
    let own = cx.member_of(group).ok().map(|seat| seat.seat);
    let Some(own) = own.filter(|_| !is_waiting(cx, group)) else {
        return Vec::new();
    };
    let awaiting = reservations(group, cx.now())
        .filter(|reservation| reservation.awaits(own, group.founding().needed));
    let mut seats: Vec<_> = awaiting
        .filter_map(|reservation| reservation.seat)
        .collect();
    seats.sort_unstable();
    seats.dedup();
    seats
}

/// Finds people's names in the register, whoever the caller is.
struct Names<'a> {
    group: &'a Group,
    register: &'a Register,
    invited: Vec<String>,
}

fn names_in(register: &Register, batch: &Batch) -> Vec<String> {
    let list = Reference::from_bytes(batch.spec.list.as_slice());
    let record = list.and_then(|list| register.record::<ListRecord>(list));
    record.map(|record| record.names).unwrap_or_default()
}

impl<'a> Names<'a> {
    fn new(group: &'a Group, register: &'a Register) -> Self {
        let founding = group.batches().first();
        Self {
            group: group.on_chain(),
            register,
            invited: founding
                .map(|batch| names_in(register, batch))
                .unwrap_or_default(),
        }
    }

    fn of(&self, person: Person) -> String {
        let name = match person {
            Person::Seat(seat) => self
                .group
                .state
                .seats
                .get(seat)
                .map(|seat| self.register.name_of(seat).to_owned()),
            Person::Invited(place) => self
                .invited
                .get(place as usize)
                .map(|name| listed_name(self.register, name)),
            Person::Elected { batch, index, .. } => {
                let mut batches = self.group.batches().iter();
                let approved = batches.find(|other| other.batch == batch);
                let names = approved.map(|batch| names_in(self.register, batch));
                let name = names.and_then(|names| names.into_iter().nth(index as usize));
                name.map(|name| listed_name(self.register, &name))
            }
            _ => None,
        };
        name.unwrap_or_default()
    }
}

pub async fn first_officers(cx: Context<'_>, group: &Group) -> Result<FirstOfficers, Error> {
    cx.require(group, Operation::ReadInvitations)?;
    let register = cx.registers.load(cx.db, group.address()).await?;
    let names = Names::new(group, &register);
    let confirmable = confirmable(cx, group);
    let mut seen = Vec::new();
    let mut waiting = Vec::new();
    for reservation in reservations(group, cx.now()) {
        let person = reservation.officer.person;
        if seen.contains(&person) {
            continue;
        }
        seen.push(person);
        let own = reservations(group, cx.now()).filter(|other| other.officer.person == person);
        let offices = own.map(|other| FirstTerm {
            role: other.officer.role.clone(),
            until: other.officer.until,
        });
        waiting.push(WaitingOfficer {
            name: names.of(person),
            member: reservation.seat,
            offices: offices.collect(),
            confirmed_by: reservation.confirmed_by.clone(),
            may_confirm: reservation
                .seat
                .is_some_and(|seat| confirmable.contains(&seat)),
        });
    }
    Ok(FirstOfficers {
        waiting,
        needed: group.founding().needed,
        waits_until: waits_until(cx, group),
        waits_for_voters: group.awaits_voters(),
    })
}

/// Returns the message for the caller to sign. It skips officers whom others have confirmed meanwhile.
pub fn confirm_officers(
    cx: Context<'_>,
    group: &Group,
    seats: &[SeatId],
) -> Result<ConfirmOfficers, Error> {
    cx.require(group, Operation::ReadInvitations)?;
    if is_waiting(cx, group) {
        return Err(Error::conflict("officers-wait"));
    }
    let mut chosen = confirmable(cx, group);
    chosen.retain(|seat| seats.contains(seat));
    if chosen.is_empty() {
        return Err(Error::conflict("no-officer-chosen"));
    }
    Ok(ConfirmOfficers::new(chosen))
}

impl FirstTerm {
    /// Returns a phrase such as `chair until 31 May 2028`.
    pub fn in_words(&self, words: &Words) -> String {
        let role = words.preset_label(&self.role);
        match self.until {
            Some(until) => say!(
                words,
                "first-term-until",
                role = role,
                day = words.full_date(until)
            ),
            None => role,
        }
    }
}

/// Returns a line such as `Ada Quill: chair and board until 31 May 2028`.
pub fn officer_line(words: &Words, name: &str, offices: &[FirstTerm]) -> String {
    let mut phrases = Vec::new();
    for (index, office) in offices.iter().enumerate() {
        let ends_with_next = offices
            .get(index + 1)
            .is_some_and(|next| next.until == office.until);
        phrases.push(if ends_with_next {
            words.preset_label(&office.role)
        } else {
            office.in_words(words)
        });
    }
    format!("{}: {}", words.foreign(name), words.list(phrases))
}

/// Describes a new group's officers, confirmed or not. Returns `None` for any other group.
///
/// It checks no permission, so the caller must know that the reader has been invited.
pub async fn officers_for_invitee(
    cx: Context<'_>,
    group: &Group,
) -> Result<Option<Vec<String>>, Error> {
    if Record::of_new_group(cx.db, group, cx.now())
        .await?
        .is_none()
    {
        return Ok(None);
    }
    let mut people: Vec<(Person, Vec<FirstTerm>)> = Vec::new();
    let mut add = |person, role: &str, until| {
        let term = FirstTerm {
            role: role.to_owned(),
            until,
        };
        match people.iter_mut().find(|(known, _)| *known == person) {
            Some((_, offices)) => offices.push(term),
            None => people.push((person, vec![term])),
        }
    };
    for view in &group.state.about.roles {
        for holder in &view.holders {
            add(Person::Seat(holder.seat), &view.role.name, holder.until);
        }
    }
    for Reservation { officer, .. } in reservations(group, cx.now()) {
        add(officer.person, &officer.role, officer.until);
    }
    let register = cx.registers.load(cx.db, group.address()).await?;
    let names = Names::new(group, &register);
    let lines = people
        .iter()
        .map(|(person, offices)| officer_line(cx.words, &names.of(*person), offices));
    Ok(Some(lines.collect()))
}
