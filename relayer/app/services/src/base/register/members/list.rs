//! Reads a group's list.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::{Arc, LazyLock};

use folkmoot_journal::{Group, Model};
use folkmoot_protocol::reference::Reference;
use folkmoot_rules::SeatId;
use folkmoot_words::{Words, say};

use super::change::{ChangeRow, ListChange};
use super::counts::Counts;
use super::endings::first_vote_after;
use super::entry::Entry;
use super::index::ListIndex;
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::member_names;
use crate::base::membership::was_held_at;
use crate::base::people::invited;
use crate::base::query::{Query, simplified};
use crate::base::register::cache::Registers;
use crate::base::register::snapshot::Register;

/// Sorting this many accounts costs less than finding them in a long index of names.
const FEW_ACCOUNTS: usize = 128;

/// A group without a register lists only its seats.
static NO_REGISTER: LazyLock<Arc<Register>> = LazyLock::new(Arc::default);

/// Only a group's own members may be shown the entries without seats, and only the list's keeper the addresses.
#[derive(Clone)]
pub struct MemberList<'a> {
    group: &'a Group,
    register: Arc<Register>,
    pub(crate) index: Arc<ListIndex>,
}

/// Returns the current key of the account that any number belongs to.
pub(crate) fn account(cx: Context<'_>, group: &Group, number: SeatId) -> SeatId {
    MemberList::of(cx, group).account(number)
}

/// Whether the list has ended the membership of somebody who still holds this seat. She keeps her vote, but the site gives
/// her no duties, no powers of an office and no routine notices.
pub fn has_ended(cx: Context<'_>, group: &Group, seat: SeatId) -> bool {
    // Most lists have no changes, and every permission check asks this.
    let register = register_of(cx, group);
    if register.list.changes.is_empty() {
        return false;
    }
    let index = cx.registers.lists.index(group, &register);
    index.awaiting_removal.binary_search(&seat).is_ok()
}

/// Returns a role's holders, without those whose membership [has ended](has_ended).
pub(crate) fn serving(cx: Context<'_>, group: &Group, role: &str) -> Vec<SeatId> {
    let mut holders = group.holders_of(role, cx.now());
    holders.retain(|seat| !has_ended(cx, group, *seat));
    holders
}

fn register_of(cx: Context<'_>, group: &Group) -> Arc<Register> {
    let address = group.address();
    let register = cx.registers.latest(address);
    let register = register.or_else(|| cx.readable.get(address).cloned());
    register.unwrap_or_else(|| Arc::clone(&NO_REGISTER))
}

/// Returns the name of the person that any number belongs to, as the caller may read it.
pub(crate) fn name(cx: Context<'_>, group: &Group, number: SeatId) -> String {
    let list = MemberList::of(cx, group);
    let current = list.index.current(number);
    let lacks_seat = list.get(current).is_some_and(|entry| entry.seat.is_none());
    if lacks_seat && cx.readable.contains_key(group.address()) {
        list.label(cx.words, current)
    } else {
        member_names::member_name(cx.words, group, current)
    }
}

impl<'a> MemberList<'a> {
    /// Makes no query. If the caller can't read the group's register, the list may have only the seats.
    pub fn of(cx: Context<'_>, group: &'a Group) -> Self {
        Self::new(cx.registers, group, register_of(cx, group))
    }

    /// Returns the whole and latest list, for a task without a caller or after a change.
    pub async fn load(
        db: &Database,
        registers: &Registers,
        chain: &Model,
        group: &'a Group,
    ) -> sqlx::Result<Self> {
        registers.refresh(db).await?;
        let register = Box::pin(registers.load_settled(db, chain, group.address())).await?;
        Ok(Self::new(registers, group, register))
    }

    fn new(registers: &Registers, group: &'a Group, register: Arc<Register>) -> Self {
        Self {
            group,
            index: registers.lists.index(group, &register),
            register,
        }
    }

    pub fn counts(&self) -> Counts {
        self.index.counts
    }

    /// A co-op's account also follows the co-op to its next seat.
    pub fn account(&self, number: SeatId) -> SeatId {
        self.index.succession.latest(self.index.current(number))
    }

    /// Finds an entry by any number that it has had.
    pub fn get(&self, number: SeatId) -> Option<Entry<'_>> {
        let mut entry = self.index.entry(self.group, number)?;
        if let Some(seat) = entry
            .seat
            .filter(|seat| Reference::parse(&seat.name).is_some())
        {
            entry.name = self.register.name_of(seat);
        }
        Some(entry)
    }

    /// Finds the entry that an invitation belongs to.
    pub(crate) fn at_place(&self, batch: u32, index: u32) -> Option<Entry<'_>> {
        self.get(invited::number(batch, index)?)
    }

    /// Whether an invitation's entry has a seat already, or has ended since the invitation was approved.
    pub(crate) fn has_outlived(&self, batch: u32, index: u32) -> bool {
        self.at_place(batch, index).is_some_and(|entry| {
            let mut places = entry.places.iter();
            places.any(|place| {
                Some(place.number) == invited::number(batch, index) && entry.has_outlived(place)
            })
        })
    }

    /// Returns the places in a batch whose members have left without signing in.
    pub(crate) fn ended_places(&self, batch: u32) -> Vec<u32> {
        let former = self.entries(self.index.former.iter().copied());
        let places = former.flat_map(|entry| {
            entry
                .places
                .iter()
                .filter(move |place| entry.has_outlived(place))
        });
        let invitations = places.filter_map(|place| invited::invitation(place.number));
        invitations
            .filter_map(|(number, index)| (number == batch).then_some(index))
            .collect()
    }

    /// Whether a seat has been removed and detached from the entry whose invitation created it.
    pub(crate) fn is_wrong_person(&self, seat: SeatId) -> bool {
        self.index.detached.contains_key(&seat)
    }

    fn entries(&self, numbers: impl Iterator<Item = SeatId>) -> impl Iterator<Item = Entry<'_>> {
        numbers.filter_map(|number| self.get(number))
    }

    /// Returns the accounts of the current members: the seats in order, and then the others by name.
    pub fn numbers(&self) -> impl Iterator<Item = SeatId> + Clone {
        let seats = self.group.state.seats.held().map(|seat| seat.seat);
        let ended = &self.index.awaiting_removal;
        let seats = seats.filter(move |seat| ended.binary_search(seat).is_err());
        seats.chain(self.index.members.iter().copied())
    }

    /// Returns the former members who still have a seat, in order.
    pub fn awaiting_removal(&self) -> impl Iterator<Item = Entry<'_>> {
        self.entries(self.index.awaiting_removal.iter().copied())
    }

    /// Returns the seats that were held during this time, although their membership had ended for all of it.
    pub(crate) fn ended_throughout(&self, time: &Range<u64>) -> BTreeSet<SeatId> {
        let ended = self.entries(self.index.gaps.keys().copied());
        let was_held =
            |entry: &Entry<'_>| entry.seat.is_some_and(|seat| was_held_at(seat, time.start));
        let found = ended.filter(|entry| was_held(entry) && entry.was_ended_throughout(time));
        found.map(|entry| entry.account).collect()
    }

    /// Returns each seat whose ended membership has resumed, with the Unix time at which it last did.
    pub fn returns(&self) -> impl Iterator<Item = (SeatId, u64)> {
        self.index.gaps.iter().filter_map(|(seat, gaps)| {
            let end = gaps.last()?.end;
            self.get(*seat)?.is_member().then_some((*seat, end))
        })
    }

    /// Returns the current members, in the order of [`Self::numbers`].
    pub fn members(&self) -> impl Iterator<Item = Entry<'_>> {
        self.entries(self.numbers())
    }

    pub fn page(&self, skip: usize, take: usize) -> Vec<Entry<'_>> {
        self.entries(self.numbers().skip(skip).take(take)).collect()
    }

    /// Returns the current members who haven't signed in, by name.
    pub fn without_seats(&self) -> impl Iterator<Item = Entry<'_>> {
        self.entries(self.index.members.iter().copied())
    }

    /// Like [`Self::without_seats`], for those who have no invitation that they could still use. It doesn't read the
    /// entries whose latest batch is open.
    pub fn without_open_places(&self, now: u64) -> impl Iterator<Item = Entry<'_>> {
        let group = self.group;
        let batches = group.batches().iter();
        let is_open: Vec<_> = batches.map(|batch| group.is_open(batch, now)).collect();
        // The wrong person has used their place.
        let displaced: BTreeSet<_> = self.index.detached.values().collect();
        let members = self.index.members.iter().zip(&self.index.latest_batches);
        let doubtful = members.filter(move |(number, batch)| {
            let has_open_batch = batch.is_some_and(|position| is_open.get(position) == Some(&true));
            !has_open_batch || displaced.contains(number)
        });
        self.entries(doubtful.map(|(number, _)| *number))
            .filter(move |entry| entry.open_place(group, now).is_none())
    }

    /// Like [`Self::numbers`], for the former members.
    pub fn former_numbers(&self) -> Vec<SeatId> {
        let ended = self.group.state.seats.ended_since(0).map(|seat| seat.seat);
        let mut numbers: Vec<_> = ended
            .filter(|seat| !self.index.detached.contains_key(seat))
            .collect();
        numbers.extend(&self.index.awaiting_removal);
        numbers.sort_unstable();
        numbers.extend(&self.index.former);
        numbers
    }

    pub fn former(&self) -> impl Iterator<Item = Entry<'_>> {
        self.entries(self.former_numbers().into_iter())
    }

    /// Returns the invited and unconfirmed people, by name.
    pub fn candidates(&self) -> impl Iterator<Item = Entry<'_>> {
        self.entries(self.index.candidates.iter().copied())
    }

    /// Returns the entries of every status from an account on, in the order of their accounts.
    pub fn starting_at(&self, first: SeatId) -> impl Iterator<Item = Entry<'_>> {
        let seats = self
            .group
            .state
            .seats
            .starting_at(first)
            .map(|seat| seat.seat);
        let seats = seats.filter(|seat| !self.index.detached.contains_key(seat));
        let others = self
            .index
            .admitted
            .people
            .range(first..)
            .map(|(number, _)| *number);
        self.entries(seats.chain(others.filter(|number| self.index.lacks_seat(*number))))
    }

    /// Returns up to `limit` of these accounts, in the order of their names. Case and accents don't matter.
    pub(crate) fn first_by_name(&self, accounts: &BTreeSet<SeatId>, limit: usize) -> Vec<SeatId> {
        let admitted = &self.index.admitted;
        let mut found: Vec<SeatId> = Vec::new();
        if accounts.len() > limit.max(FEW_ACCOUNTS) {
            let listed = admitted.by_name.iter().map(|(_, number)| *number);
            found.extend(
                listed
                    .filter(|number| accounts.contains(number))
                    .take(limit),
            );
            found.extend(member_names::first_by_name(self.group, accounts, limit));
        }
        // This also adds any account that neither index has, which comes last.
        if found.len() < limit {
            found = accounts.iter().copied().collect();
        }
        found.sort_by_cached_key(|number| {
            let name = match self.group.state.seats.get(*number) {
                Some(seat) => Some(simplified(&seat.name)),
                None => admitted
                    .people
                    .get(number)
                    .map(|person| simplified(&person.name)),
            };
            (name.is_none(), name, *number)
        });
        found.truncate(limit);
        found
    }

    /// Returns the current and former members whose names match.
    pub fn search(&self, query: &Query) -> impl Iterator<Item = Entry<'_>> {
        self.entries(self.search_numbers(query))
    }

    /// Like [`Self::search`], with only their accounts.
    pub fn search_numbers(&self, query: &Query) -> impl Iterator<Item = SeatId> {
        let seats = member_names::search(self.group, query).map(|seat| seat.seat);
        let seats = seats.filter(|seat| !self.index.detached.contains_key(seat));
        let others = self.index.admitted.matching(query.words());
        let others = self
            .entries(others.filter(|number| self.index.lacks_seat(*number)))
            .filter(Entry::has_been_member);
        seats.chain(others.map(|entry| entry.account))
    }

    /// Returns the members without seats who have this name, apart from case and accents.
    pub(crate) fn named(&self, name: &str) -> Vec<Entry<'_>> {
        let wanted = simplified(name);
        let all = &self.index.admitted.by_name;
        let later = all[all.partition_point(|(name, _)| *name < wanted)..].iter();
        let numbers = later
            .take_while(|(name, _)| *name == wanted)
            .map(|(_, number)| *number);
        self.entries(numbers)
            .filter(|entry| entry.is_member() && entry.seat.is_none())
            .collect()
    }

    /// Returns the members who have asked to sign in, each with the Unix time of her request.
    pub(crate) fn asking(&self) -> impl Iterator<Item = (Entry<'_>, u64)> {
        let asked = self.register.list.asked_at.iter();
        let entries = asked.filter_map(|(number, at)| Some((self.get(*number)?, *at)));
        entries.filter(|(entry, _)| entry.is_member() && entry.seat.is_none())
    }

    /// Returns the waiting changes and the applied ones, each oldest first.
    pub(crate) fn changes(&self) -> (&[ChangeRow], &[ChangeRow]) {
        let all = &self.register.list.changes;
        all.split_at(all.partition_point(ChangeRow::is_waiting))
    }

    /// Returns the Unix time of the vote with which a member undid the ending that was applied at `ended_at`.
    pub(crate) fn vote_that_undid(&self, number: SeatId, ended_at: u64) -> Option<u64> {
        let seat = self.index.current(number);
        let mut gaps = self.index.gaps.get(&seat)?.iter();
        let gap = gaps.find(|gap| gap.start == ended_at)?;
        first_vote_after(self.group, seat, ended_at).filter(|voted_at| *voted_at == gap.end)
    }

    /// Returns the applied changes to one entry, with their names and addresses.
    pub(crate) fn changes_to(&self, entry: &Entry<'_>) -> Vec<ListChange> {
        let (_, applied) = self.changes();
        let own = applied
            .iter()
            .filter(|row| self.index.lasting(SeatId(row.number)) == entry.number);
        own.filter_map(ChangeRow::parsed).collect()
    }

    /// Whether a current member has the name of another.
    pub(crate) fn has_namesake(&self, entry: &Entry<'_>) -> bool {
        if !entry.is_member() {
            return false;
        }
        let mut without_seats = self.named(entry.name).into_iter();
        // A co-op has two seats while its vote passes from a delegate to its group.
        let may_have_two = self.group.is_federation() && entry.seat.is_some();
        let own_seats = usize::from(entry.seat.is_some());
        without_seats.any(|other| other.number != entry.number)
            || (!may_have_two && member_names::count_named(self.group, entry.name) > own_seats)
    }

    /// Returns an entry's name for a sentence, or says why it has none. Namesakes get their numbers.
    pub fn label(&self, words: &Words, number: SeatId) -> String {
        match self.get(number) {
            Some(entry) if entry.has_lost_name() => say!(words, "people-name-lost"),
            Some(entry) if !entry.name.is_empty() => {
                let name = words.foreign(entry.name);
                if self.has_namesake(&entry) {
                    format!("{name} ({})", invited::short_form(entry.account))
                } else {
                    name
                }
            }
            _ => say!(words, "member-number", seat = number.to_string()),
        }
    }
}
