//! Replaces references with the texts of some registers.

use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard};

use folkmoot_journal::PrivateTexts;
use folkmoot_protocol::reference::Reference;
use folkmoot_rules::SeatId;
use folkmoot_words::{Language, Words, say};

use super::author::Reader;
use super::snapshot::Register;

/// Resolves references from some registers, and words those that none of them has.
pub struct Resolver {
    registers: Vec<Arc<Register>>,
    reader: Option<Arc<Reader>>,
    words: Words,
}

impl Resolver {
    /// Resolves only signed texts.
    pub fn new(registers: Vec<Arc<Register>>, language: Language) -> Self {
        let words = Words {
            language,
            ..Words::default()
        };
        Self {
            registers,
            reader: None,
            words,
        }
    }

    pub(crate) fn for_reader(self, reader: &Arc<Reader>) -> Self {
        Self {
            reader: Some(Arc::clone(reader)),
            ..self
        }
    }

    /// Returns what to show for any text.
    pub fn shown(&self, on_chain: &str) -> String {
        self.text(on_chain).unwrap_or_else(|| on_chain.to_owned())
    }

    fn find(&self, reference: Reference) -> Option<&str> {
        let mut registers = self.registers.iter();
        registers.find_map(|register| register.text(self.reader.as_deref(), reference))
    }
}

impl PrivateTexts for Resolver {
    fn text(&self, on_chain: &str) -> Option<String> {
        let found = self.find(Reference::parse(on_chain)?);
        Some(found.map_or_else(|| say!(self.words, "private-text"), str::to_owned))
    }

    fn name(&self, seat: SeatId, on_chain: &str) -> Option<String> {
        let found = self.find(Reference::parse(on_chain)?);
        let number = || say!(self.words, "member-number", seat = seat.to_string());
        Some(found.map_or_else(number, str::to_owned))
    }
}

/// The texts of a cached copy of a group. They follow the registers as those gain texts, so that the copy stays in use.
pub(super) struct GrowingResolver {
    texts: RwLock<Resolver>,
    /// The place of the group's own register, which has its members' corrections.
    own: Option<usize>,
    renamed_partners: Vec<(SeatId, String)>,
}

impl GrowingResolver {
    pub(super) fn new(
        registers: Vec<Arc<Register>>,
        own: Option<usize>,
        renamed_partners: Vec<(SeatId, String)>,
        language: Language,
    ) -> Self {
        Self {
            texts: RwLock::new(Resolver::new(registers, language)),
            own,
            renamed_partners,
        }
    }

    /// Moves on to later versions of the same registers. Returns false if a text may have been removed, so that the copy
    /// must be made again.
    pub(super) fn advance(&self, registers: &[Arc<Register>]) -> bool {
        let mut resolver = self.texts.write().unwrap_or_else(PoisonError::into_inner);
        for (known, register) in resolver.registers.iter_mut().zip(registers) {
            if register.generation() != known.generation() {
                return false;
            }
            if register.version() > known.version() {
                *known = Arc::clone(register);
            }
        }
        true
    }

    fn current(&self) -> RwLockReadGuard<'_, Resolver> {
        self.texts.read().unwrap_or_else(PoisonError::into_inner)
    }
}

impl PrivateTexts for GrowingResolver {
    fn text(&self, on_chain: &str) -> Option<String> {
        self.current().text(on_chain)
    }

    fn name(&self, seat: SeatId, on_chain: &str) -> Option<String> {
        if let Some((_, name)) = self
            .renamed_partners
            .iter()
            .find(|partner| partner.0 == seat)
        {
            return Some(name.clone());
        }
        let resolver = self.current();
        let own = self.own.and_then(|place| resolver.registers.get(place));
        match own.and_then(|register| register.corrected(seat, on_chain)) {
            Some(name) => Some(name.to_owned()),
            None => resolver.name(seat, on_chain),
        }
    }

    fn is_missing(&self, on_chain: &str) -> bool {
        let resolver = self.current();
        // A stranger's copy has no registers, so no text can arrive for it.
        !resolver.registers.is_empty()
            && Reference::parse(on_chain)
                .is_some_and(|reference| resolver.find(reference).is_none())
    }
}
