//! Finds members by name, and namesakes, without going through a group's seats for each request.

use std::collections::{BTreeSet, HashMap};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::{Arc, LazyLock, Mutex, OnceLock, PoisonError, Weak};

use folkmoot_api::msg::SeatView;
use folkmoot_journal::{Group, Seats};
use folkmoot_rules::SeatId;
use folkmoot_words::{Words, say};

use super::people::invited;
use super::query::{Query, simplified};
use super::register::Reference;

/// The number of seats in one part of an index. A change to the seats rebuilds only the parts that it affects.
const PART_SIZE: usize = 1_024;

/// The indexes of each group, by its address. Readers see different names, so a group has one for each copy of its
/// seats. An index is used only with the very copy that it was built from.
static INDEXES: LazyLock<Mutex<HashMap<String, Vec<Arc<Index>>>>> = LazyLock::new(Mutex::default);

pub struct Index {
    source: Weak<Seats>,
    pub parts: Vec<Arc<Part>>,
}

#[derive(Default)]
pub struct Part {
    entries: Vec<Entry>,
    /// The names, one after the other.
    names: String,
    /// The names without case or accents, each followed by a line break.
    simplified: String,
    /// The sorted hashes of the current members' names.
    hashes: Vec<u64>,
    /// The entries' positions in the order of their names, from the first use on.
    by_name: OnceLock<Vec<usize>>,
}

struct Entry {
    seat: SeatId,
    is_held: bool,
    /// Where the name ends in [`Part::names`].
    name_end: usize,
    /// Where its line ends in [`Part::simplified`].
    line_end: usize,
}

pub fn hash_of(name: &str) -> u64 {
    let mut hasher = DefaultHasher::new();
    name.to_lowercase().hash(&mut hasher);
    hasher.finish()
}

impl Part {
    fn new(seats: &[&SeatView]) -> Self {
        let mut part = Self::default();
        for seat in seats {
            let is_held = seat.left_at.is_none();
            part.names.push_str(&seat.name);
            part.simplified.push_str(&simplified(&seat.name));
            part.simplified.push('\n');
            part.hashes.extend(is_held.then(|| hash_of(&seat.name)));
            part.entries.push(Entry {
                seat: seat.seat,
                is_held,
                name_end: part.names.len(),
                line_end: part.simplified.len(),
            });
        }
        part.hashes.sort_unstable();
        part
    }

    fn describes(&self, seats: &[&SeatView]) -> bool {
        let mut start = 0;
        let is_same = |(entry, seat): (&Entry, &&SeatView)| {
            let name = &self.names[start..entry.name_end];
            start = entry.name_end;
            entry.seat == seat.seat && entry.is_held == seat.left_at.is_none() && name == seat.name
        };
        self.entries.len() == seats.len() && self.entries.iter().zip(seats).all(is_same)
    }

    pub fn count(&self, hash: u64) -> usize {
        let later = &self.hashes[self.hashes.partition_point(|other| *other < hash)..];
        later.iter().take_while(|other| **other == hash).count()
    }

    fn has_current_member(&self, name: &str) -> bool {
        let mut start = 0;
        self.entries.iter().any(|entry| {
            let own = &self.names[start..entry.name_end];
            start = entry.name_end;
            entry.is_held && own == name
        })
    }

    fn line(&self, place: usize) -> &str {
        let start = self.entries[..place]
            .last()
            .map_or(0, |before| before.line_end);
        &self.simplified[start..self.entries[place].line_end]
    }

    fn by_name(&self) -> &[usize] {
        self.by_name.get_or_init(|| {
            let mut places: Vec<_> = (0..self.entries.len()).collect();
            places.sort_by_cached_key(|place| self.line(*place));
            places
        })
    }

    /// Scans for the longest word, and then checks the others only in the names that have it.
    pub fn matching(&self, words: &[String]) -> Vec<SeatId> {
        let Some(longest) = words.iter().max_by_key(|word| word.len()) else {
            return self.entries.iter().map(|entry| entry.seat).collect();
        };
        let mut found = Vec::new();
        for (offset, _) in self.simplified.match_indices(longest.as_str()) {
            let place = self
                .entries
                .partition_point(|entry| entry.line_end <= offset);
            let entry = &self.entries[place];
            let line = self.line(place);
            if found.last() != Some(&entry.seat) && words.iter().all(|word| line.contains(word)) {
                found.push(entry.seat);
            }
        }
        found
    }
}

impl Index {
    fn of(group: &Group) -> Arc<Self> {
        let lock = || INDEXES.lock().unwrap_or_else(PoisonError::into_inner);
        let seats = &group.state.seats;
        let known = lock().get(group.address()).cloned().unwrap_or_default();
        if let Some(index) = known.iter().find(|index| index.is_of(seats)) {
            return Arc::clone(index);
        }
        let index = Arc::new(Self::new(seats, &known));
        let mut all = lock();
        let known = all.entry(group.address().to_owned()).or_default();
        known.retain(|other| other.source.strong_count() > 0 && !other.is_of(seats));
        known.push(Arc::clone(&index));
        index
    }

    fn is_of(&self, seats: &Arc<Seats>) -> bool {
        std::ptr::eq(self.source.as_ptr(), Arc::as_ptr(seats))
    }

    /// Shares the parts of earlier indexes that are still right.
    pub fn new(seats: &Arc<Seats>, earlier: &[Arc<Self>]) -> Self {
        let all: Vec<_> = seats.iter().collect();
        let parts = all.chunks(PART_SIZE).enumerate().map(|(place, seats)| {
            let mut known = earlier.iter().filter_map(|index| index.parts.get(place));
            let same = known.find(|part| part.describes(seats));
            same.map_or_else(|| Arc::new(Part::new(seats)), Arc::clone)
        });
        Self {
            source: Arc::downgrade(seats),
            parts: parts.collect(),
        }
    }
}

/// Whether another current member has this seat's name, apart from case.
pub(crate) fn has_namesake(group: &Group, seat: &SeatView) -> bool {
    count_named(group, &seat.name) > usize::from(seat.left_at.is_none())
}

/// Counts the held seats with this name, apart from case.
pub(crate) fn count_named(group: &Group, name: &str) -> usize {
    let hash = hash_of(name);
    let index = Index::of(group);
    index.parts.iter().map(|part| part.count(hash)).sum()
}

/// Whether a current member has exactly this name.
pub fn is_member_name(group: &Group, name: &str) -> bool {
    let hash = hash_of(name);
    let index = Index::of(group);
    index
        .parts
        .iter()
        .any(|part| part.count(hash) > 0 && part.has_current_member(name))
}

/// Returns the current and former members whose names match, in order of their numbers.
pub fn search<'g>(group: &'g Group, query: &Query) -> impl Iterator<Item = &'g SeatView> {
    let parts = Index::of(group).parts.clone().into_iter();
    let found = parts.flat_map(move |part| part.matching(query.words()));
    found.filter_map(|seat| group.state.seats.get(seat))
}

/// Returns up to `limit` of the wanted seats, in the order of their names.
pub(crate) fn first_by_name(group: &Group, wanted: &BTreeSet<SeatId>, limit: usize) -> Vec<SeatId> {
    let index = Index::of(group);
    let mut found: Vec<(&str, SeatId)> = Vec::new();
    for part in &index.parts {
        let places = part.by_name().iter().copied();
        let places = places.filter(|place| wanted.contains(&part.entries[*place].seat));
        for place in places.take(limit) {
            found.push((part.line(place), part.entries[place].seat));
        }
    }
    found.sort();
    found.iter().take(limit).map(|(_, seat)| *seat).collect()
}

/// Returns a member's name, with their number only if another member's name could be mistaken for it.
pub fn member_name(words: &Words, group: &Group, seat: SeatId) -> String {
    let seat = invited::seat_of(group, seat);
    if seat >= invited::FIRST && group.remote().is_none() {
        return say!(words, "dues-name-unknown");
    }
    let member = group.state.seats.get(seat);
    if member.is_none() && group.remote().is_some() {
        return say!(words, "remote-member", group = words.foreign(group.name()));
    }
    let name = member.map_or("", |member| &member.name);
    if Reference::parse(name).is_some() {
        return say!(words, "member-number", seat = seat.to_string());
    }
    if name.is_empty() || member.is_some_and(|member| has_namesake(group, member)) {
        format!("{} ({seat})", words.foreign(name))
    } else {
        words.foreign(name)
    }
}
