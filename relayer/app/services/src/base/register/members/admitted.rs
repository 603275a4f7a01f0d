//! The people on a group's approved lists, after the changes in its log. Signing in changes nothing here.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::ops::Range;
use std::sync::{Arc, OnceLock};

use folkmoot_api::invitation::Batch;
use folkmoot_api::limits::BATCH_SECONDS;
use folkmoot_api::msg::Standing;
use folkmoot_journal::Group;
use folkmoot_protocol::reference::Reference;
use folkmoot_rules::SeatId;

use super::change::{EntryChange, ListChange};
use super::entry::{Place, Status, precedence};
use super::record::{ListKind, ListRecord, ListedFigures};
use super::stored::StoredList;
use super::trigrams::Trigrams;
use crate::base::people::invited;
use crate::base::query::simplified;
use crate::base::register::snapshot::Register;

#[derive(Default)]
pub(super) struct Person {
    pub(super) name: String,
    pub(super) email: String,
    pub(super) standing: Standing,
    pub(super) places: Vec<Place>,
    pub(super) periods: Vec<Range<u64>>,
    pub(super) is_erased: bool,
    /// Whether she is on a list without a kind, and nobody has said that she was only invited.
    pub(super) is_from_older_list: bool,
}

impl Person {
    pub(super) fn left_at(&self) -> Option<u64> {
        let last = self.periods.last()?;
        (last.end != u64::MAX).then_some(last.end)
    }

    /// Returns her status while she has no seat.
    pub(super) fn status(&self) -> Status {
        if self.left_at().is_some() {
            Status::Former
        } else if !self.periods.is_empty() {
            Status::Member
        } else if self.is_from_older_list {
            Status::Unconfirmed
        } else {
            Status::Invited
        }
    }

    fn set_membership(&mut self, at: u64, is_member: bool) {
        let current = self.periods.last_mut().filter(|last| last.end == u64::MAX);
        match current {
            Some(current) if !is_member => current.end = at,
            None if is_member => self.periods.push(at..u64::MAX),
            _ => {}
        }
    }

    /// Adds another entry of the same person. Its details only fill in what is missing.
    fn include(&mut self, other: Self) {
        if self.email.is_empty() {
            self.email = other.email;
        }
        if self.name.is_empty() {
            self.name = other.name;
        }
        self.is_from_older_list |= other.is_from_older_list;
        self.places.extend(other.places);
        self.places.sort_by_key(|place| place.number);
        let mut periods = std::mem::take(&mut self.periods);
        periods.extend(other.periods);
        periods.sort_by_key(|period| period.start);
        for period in periods {
            match self.periods.last_mut() {
                Some(last) if period.start <= last.end => last.end = last.end.max(period.end),
                _ => self.periods.push(period),
            }
        }
    }
}

/// A membership begins or ends.
pub(super) struct Step {
    pub(super) at: u64,
    number: SeatId,
    pub(super) is_member: bool,
}

/// For each batch, its end and when the register got its record. Both are in Unix seconds.
type Stamp = Vec<(u64, Option<u64>)>;

#[derive(Default)]
pub(super) struct Admitted {
    pub(super) stored: Arc<StoredList>,
    stamp: Stamp,
    /// By the number of each person's first place.
    pub(super) people: BTreeMap<SeatId, Person>,
    /// Each person's name without case or accents, and her number, in order.
    pub(super) by_name: Vec<(String, SeatId)>,
    /// Indexes `by_name`, from the first search on.
    trigrams: OnceLock<Trigrams>,
    /// The entry that each later place or joined account belongs to.
    links: HashMap<SeatId, SeatId>,
    /// The Unix time at which each seat was said to be the wrong person's.
    pub(super) detached_at: HashMap<SeatId, u64>,
    /// The endings and restorations of the members who had a seat at the time, oldest first.
    pub(super) seat_steps: BTreeMap<SeatId, Vec<Step>>,
    /// By the number of each person's first place.
    pub(super) figures: BTreeMap<SeatId, ListedFigures>,
}

fn stamp(group: &Group, register: &Register) -> Stamp {
    let stored_at = |batch: &Batch| {
        let text = register.stored(Reference::from_bytes(&batch.spec.list)?)?;
        text.hidden_for.is_none().then_some(text.at)
    };
    // A group that waits for its voters extends its founding batch, which was still approved at the founding.
    let founded_at = group.state.about.group.founded_at;
    let first_expiry = |batch: &Batch| match batch.wait_until.and(founded_at) {
        Some(at) => batch.until.min(at.saturating_add(BATCH_SECONDS)),
        None => batch.until,
    };
    let batches = group.batches().iter();
    batches
        .map(|batch| (first_expiry(batch), stored_at(batch)))
        .collect()
}

/// A public group keeps each listed name as a record, because it has no private names.
pub(crate) fn listed_name(register: &Register, listed: &str) -> String {
    let as_record = Reference::parse(listed).and_then(|reference| register.record(reference));
    as_record.unwrap_or_else(|| register.name(listed).to_owned())
}

impl Admitted {
    pub(super) fn new(group: &Group, register: &Register) -> Self {
        let mut admitted = Self {
            stored: Arc::clone(&register.list),
            stamp: stamp(group, register),
            ..Self::default()
        };
        let mut steps = Vec::new();
        let mut seen = HashSet::new();
        for (position, batch) in group.batches().iter().enumerate() {
            // A second batch with the same list admits nobody again.
            if seen.insert(batch.spec.list.as_slice()) {
                admitted.add_batch(register, position, batch, &mut steps);
            }
        }
        steps.sort_by_key(|step| step.at);
        let mut admissions = steps.into_iter().peekable();
        for row in register.list.changes.iter().filter(|row| !row.is_waiting()) {
            while let Some(admission) = admissions.next_if(|step| step.at <= row.at) {
                admitted.take(admission);
            }
            if let Some(step) = row
                .parsed()
                .and_then(|change| admitted.apply(change, row.at))
            {
                admitted.take(step);
            }
        }
        for admission in admissions {
            admitted.take(admission);
        }
        let names = admitted
            .people
            .iter()
            .map(|(number, person)| (simplified(&person.name), *number));
        admitted.by_name = names.collect();
        admitted.by_name.sort_unstable();
        admitted
    }

    pub(super) fn is_current(&self, group: &Group, register: &Register) -> bool {
        Arc::ptr_eq(&self.stored, &register.list) && self.stamp == stamp(group, register)
    }

    /// Returns the people whose names contain all of these simplified words, by name.
    pub(super) fn matching(&self, words: &[String]) -> impl Iterator<Item = SeatId> {
        let names = self.by_name.iter().map(|(name, _)| name.as_str());
        let trigrams = self.trigrams.get_or_init(|| Trigrams::of(names));
        let candidates = trigrams.candidates(words);
        let count = candidates.map_or(self.by_name.len(), <[u32]>::len);
        (0..count).filter_map(move |nth| {
            let position = candidates.map_or(nth, |positions| positions[nth] as usize);
            let (name, number) = &self.by_name[position];
            let is_match = words.iter().all(|word| name.contains(word));
            is_match.then_some(*number)
        })
    }

    /// Returns the number of the entry that a place belongs to.
    pub(super) fn entry_of(&self, mut number: SeatId) -> SeatId {
        while let Some(next) = self.links.get(&number) {
            number = *next;
        }
        number
    }

    fn add_batch(
        &mut self,
        register: &Register,
        position: usize,
        batch: &Batch,
        steps: &mut Vec<Step>,
    ) {
        let reference = Reference::from_bytes(&batch.spec.list);
        let Some(record) = reference.and_then(|list| register.record::<ListRecord>(list)) else {
            return;
        };
        // A cancelled batch no longer shows when it was approved, but that was after its list was stored.
        let (until, stored_at) = self.stamp[position];
        let approved_at = until
            .saturating_sub(BATCH_SECONDS)
            .max(stored_at.unwrap_or(0));
        let list = batch.spec.list.to_hex();
        let continued = record.entries_by_place();
        for (index, figures) in record.figures {
            self.figures
                .extend(invited::number(batch.batch, index).map(|number| (number, figures)));
        }
        for (index, name) in (0..batch.spec.count).zip(&record.names) {
            let Some(own) = invited::number(batch.batch, index) else {
                return;
            };
            let earlier = continued.get(&index).copied();
            let earlier = earlier.filter(|number| self.people.contains_key(number));
            self.links.extend(earlier.map(|number| (own, number)));
            let number = earlier.unwrap_or(own);
            let person = self.people.entry(number).or_default();
            person.is_from_older_list |= record.kind.is_none();
            person.places.push(Place {
                number: own,
                position,
                index,
                approved_at,
                name: Reference::parse(name),
            });
            if let Some(row) = register
                .list
                .row(&list, index)
                .filter(|_| person.name.is_empty())
            {
                person.name = listed_name(register, name);
                person.email.clone_from(&row.email);
                person.standing = row.standing;
            }
            if record.kind == Some(ListKind::Members) {
                steps.push(Step {
                    at: approved_at,
                    number,
                    is_member: true,
                });
            }
        }
    }

    fn take(&mut self, step: Step) {
        if step.number < invited::FIRST {
            self.seat_steps.entry(step.number).or_default().push(step);
        } else if let Some(person) = self.people.get_mut(&self.entry_of(step.number)) {
            person.set_membership(step.at, step.is_member);
        }
    }

    fn join(&mut self, number: SeatId, account: SeatId) {
        let account = self.entry_of(account);
        if account == number {
            return;
        }
        let Some(mut first) = self.people.remove(&number) else {
            return;
        };
        self.links.insert(number, account);
        if let Some(mut second) = self.people.remove(&account) {
            if precedence(second.status(), account) < precedence(first.status(), number) {
                std::mem::swap(&mut first, &mut second);
            }
            first.include(second);
        }
        self.people.insert(account, first);
    }

    fn apply(&mut self, ListChange { member, change }: ListChange, at: u64) -> Option<Step> {
        let step = |is_member| {
            Some(Step {
                at,
                number: member,
                is_member,
            })
        };
        match (change, self.people.get_mut(&member)) {
            (EntryChange::Detach, _) => {
                self.detached_at.insert(member, at);
            }
            (EntryChange::End, _) => return step(false),
            (EntryChange::Restore, _) => return step(true),
            (_, None) => {}
            (EntryChange::Join { account }, _) => self.join(member, account),
            (
                EntryChange::Edit {
                    name,
                    email,
                    standing,
                },
                Some(person),
            ) => {
                person.name = name.unwrap_or_else(|| person.name.clone());
                person.email = email.unwrap_or_else(|| person.email.clone());
                person.standing = standing.unwrap_or(person.standing);
            }
            (EntryChange::Confirm { name }, Some(person)) => {
                person.name = name.unwrap_or_else(|| person.name.clone());
                return step(true);
            }
            (EntryChange::Dismiss, Some(person)) => person.is_from_older_list = false,
            (EntryChange::Erase, Some(person)) => {
                person.name.clear();
                person.email.clear();
                person.is_erased = true;
                person.is_from_older_list = false;
                return step(false);
            }
        }
        None
    }
}
