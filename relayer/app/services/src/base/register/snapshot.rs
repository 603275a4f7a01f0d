//! A register in memory. A new version shares the texts of the previous one, so adding a text doesn't copy the rest.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::{Arc, Mutex, PoisonError};

use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_protocol::reference::Reference;
use folkmoot_rules::SeatId;
use serde::de::DeserializeOwned;

use super::author::{Author, Reader};
use super::corrections::{self, Correction, DELEGATES};
use super::members::stored::StoredList;
use super::private_text::{PrivateText, TextKind};

/// A group's private texts at one version, except for files.
#[derive(Clone, Default)]
pub struct Register {
    version: i64,
    /// Registers of the same generation differ only by added and published texts.
    generation: i64,
    /// A later layer overrides an earlier one, and is less than half its size. So there are few, and merging is rare.
    pub layers: Vec<Arc<HashMap<Reference, StoredText>>>,
    hidden_count: usize,
    /// Each member's corrections of their own name, oldest first.
    corrections: Arc<BTreeMap<SeatId, Vec<Correction>>>,
    /// The groups in which the authors of hidden texts sign.
    authors_groups: BTreeSet<String>,
    /// The state of each group when it was last searched for references to hidden texts. A generation shares it.
    searched: Arc<Mutex<BTreeMap<String, Arc<Group>>>>,
    /// For a former partner, the Unix time from which texts are hidden.
    until: Option<u64>,
    pub(super) list: Arc<StoredList>,
}

#[derive(Clone)]
pub struct StoredText {
    pub kind: TextKind,
    pub body: Arc<str>,
    /// The time of the latest block when the text was stored, in Unix seconds.
    pub at: u64,
    /// Set until the text is signed.
    pub hidden_for: Option<Arc<Author>>,
    pub correction: Option<Box<Correction>>,
}

impl Register {
    /// Registers with the same result differ only by added and published texts.
    pub(crate) const fn lineage(&self) -> (i64, Option<u64>) {
        (self.generation, self.until)
    }

    /// Its version is below that of every stored text.
    pub fn empty(generation: i64) -> Self {
        Self {
            version: -1,
            generation,
            ..Self::default()
        }
    }

    /// Returns a later version, in which these texts have been added or published.
    pub fn with(&self, texts: Vec<(Reference, StoredText)>, version: i64) -> Self {
        let mut next = Self {
            version,
            ..self.clone()
        };
        for (reference, text) in &texts {
            next.hidden_count -= usize::from(self.author_of_hidden(*reference).is_some());
            if let Some(correction) = text.correction.as_deref() {
                let own = Arc::make_mut(&mut next.corrections)
                    .entry(correction.seat)
                    .or_default();
                own.push(correction.clone());
                own.sort_by_key(|correction| correction.number);
            }
            if let Some(author) = &text.hidden_for {
                next.hidden_count += 1;
                next.authors_groups.insert(author.group.clone());
            }
        }
        let mut layer = HashMap::from_iter(texts);
        while let Some(below) = next.layers.pop_if(|below| below.len() <= 2 * layer.len()) {
            let mut merged = Arc::unwrap_or_clone(below);
            merged.extend(layer);
            layer = merged;
        }
        next.layers.push(Arc::new(layer));
        next
    }

    pub(super) fn before(&self, until: u64) -> Self {
        Self {
            until: Some(until),
            ..self.clone()
        }
    }

    pub(super) const fn version(&self) -> i64 {
        self.version
    }

    pub(super) const fn generation(&self) -> i64 {
        self.generation
    }

    pub(super) const fn until(&self) -> Option<u64> {
        self.until
    }

    /// Returns a text whoever may read it.
    pub(super) fn stored(&self, reference: Reference) -> Option<&StoredText> {
        let mut newest_first = self.layers.iter().rev();
        newest_first.find_map(|layer| layer.get(&reference))
    }

    fn find(&self, reader: Option<&Reader>, reference: Reference) -> Option<(TextKind, &str)> {
        let text = self.stored(reference)?;
        let is_in_time = self.until.is_none_or(|until| text.at < until);
        let is_readable = (text.hidden_for.as_deref())
            .is_none_or(|author| reader.is_some_and(|reader| reader.acts_for(author)));
        (is_in_time && is_readable).then_some((text.kind, &*text.body))
    }

    /// Resolves a name, a title, a description or a reason. A record never resolves here, or a member could read one by
    /// using its reference as a title.
    pub fn text(&self, reader: Option<&Reader>, reference: Reference) -> Option<&str> {
        let (kind, body) = self.find(reader, reference)?;
        (kind != TextKind::Record).then_some(body)
    }

    /// Whether a signed title or description resolves.
    pub(crate) fn has_text(&self, reference: Reference) -> bool {
        self.text(None, reference).is_some()
    }

    /// Returns a signed record. The operation must have checked that the caller may read it.
    pub fn record<T: DeserializeOwned>(&self, reference: Reference) -> Option<T> {
        self.record_for(&Reader::default(), reference)
    }

    /// Like [`Self::record`], but also finds the reader's own unsigned records.
    pub(crate) fn record_for<T: DeserializeOwned>(
        &self,
        reader: &Reader,
        reference: Reference,
    ) -> Option<T> {
        match self.find(Some(reader), reference)? {
            (TextKind::Record, body) => serde_json::from_slice(body.as_bytes()).ok(),
            _ => None,
        }
    }

    /// Returns what to show for a name on the chain. It is empty if the name has been erased.
    pub fn name<'a>(&'a self, on_chain: &'a str) -> &'a str {
        Reference::parse(on_chain)
            .map_or(on_chain, |name| self.text(None, name).unwrap_or_default())
    }

    /// Like [`Self::name`], with the member's own correction. `seat` must be as the chain has it.
    pub fn name_of<'a>(&'a self, seat: &'a SeatView) -> &'a str {
        self.corrected(seat.seat, &seat.name)
            .unwrap_or_else(|| self.name(&seat.name))
    }

    pub(super) fn corrected(&self, seat: SeatId, on_chain: &str) -> Option<&str> {
        let latest = self.corrections.get(&seat)?.last()?;
        self.text(None, latest.text)
            .filter(|_| latest.corrects(on_chain))
    }

    pub(crate) fn corrected_seats(&self) -> impl Iterator<Item = SeatId> {
        self.corrections
            .keys()
            .copied()
            .filter(|seat| *seat != DELEGATES)
    }

    /// Returns the names that were given for a delegate's tenure, oldest first.
    pub(crate) fn delegate_names(&self, tenure: &str) -> Vec<Reference> {
        let all = self.corrections.get(&DELEGATES).into_iter().flatten();
        let own = all.filter(|name| name.corrects(tenure));
        own.map(|name| name.text).collect()
    }

    /// Returns the text to store for a delegate's name.
    pub(crate) fn new_delegate_name(&self, tenure: &str, name: &str) -> PrivateText {
        corrections::text(DELEGATES, tenure, self.next_correction(DELEGATES), name)
    }

    fn next_correction(&self, seat: SeatId) -> u32 {
        let latest = self.corrections.get(&seat).and_then(|own| own.last());
        latest.map_or(0, |latest| latest.number + 1)
    }

    /// Returns the names that a member has given themselves since a Unix time, oldest first.
    pub(crate) fn corrected_names(&self, seat: SeatId, since: u64) -> Vec<&str> {
        let own = self.corrections.get(&seat).into_iter().flatten();
        let texts = own.filter_map(|correction| self.stored(correction.text));
        texts
            .filter(|text| text.at >= since)
            .map(|text| &*text.body)
            .collect()
    }

    /// Returns the text to store for a correction. `seat` must be as the chain has it.
    pub(crate) fn new_correction(&self, seat: &SeatView, name: &str) -> PrivateText {
        corrections::text(seat.seat, &seat.name, self.next_correction(seat.seat), name)
    }

    /// Returns every signed name, including those of invitees and former members.
    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        let texts = self.layers.iter().flat_map(|layer| layer.values());
        let names = texts.filter(|text| text.kind == TextKind::Name && text.hidden_for.is_none());
        names.map(|text| &*text.body)
    }

    pub(super) const fn has_hidden(&self) -> bool {
        self.hidden_count > 0
    }

    pub(super) fn author_of_hidden(&self, reference: Reference) -> Option<&Author> {
        self.stored(reference)?.hidden_for.as_deref()
    }

    /// Returns the reference of an identical text that the reader has stored, and that nobody has signed yet.
    pub(crate) fn unsigned(&self, reader: &Reader, wanted: &PrivateText) -> Option<Reference> {
        if wanted.kind == TextKind::Name || !self.has_hidden() {
            return None;
        }
        let all = self.layers.iter().flat_map(|layer| layer.iter());
        let same = all.filter(|(_, text)| text.kind == wanted.kind && *text.body == wanted.body);
        let own = same.map(|(reference, _)| *reference).filter(|reference| {
            let author = self.author_of_hidden(*reference);
            author.is_some_and(|author| reader.acts_for(author))
        });
        own.min_by_key(|reference| reference.0)
    }

    /// Returns the groups in which a reference to a hidden text appears first: the register's own, and the authors'.
    pub(super) fn sources<'a>(&'a self, own: &'a str) -> BTreeSet<&'a str> {
        let authors = self.authors_groups.iter().map(String::as_str);
        authors.chain([own]).collect()
    }

    pub(super) fn searched(&self, group: &str) -> Option<Arc<Group>> {
        let searched = self.searched.lock().unwrap_or_else(PoisonError::into_inner);
        searched.get(group).cloned()
    }

    pub(super) fn set_searched(&self, group: &Arc<Group>) {
        let mut searched = self.searched.lock().unwrap_or_else(PoisonError::into_inner);
        searched.insert(group.address().to_owned(), Arc::clone(group));
    }
}
