//! Recognises people who have an entry already, so that a new invitation continues their account.

use std::collections::{HashMap, HashSet};

use folkmoot_api::action::Action;
use folkmoot_api::invitation::BatchSpec;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use crate::base::context::Context;
use crate::base::query::simplified;
use crate::base::register::Reference;
use crate::base::register::members::{Entry, ListRecord, MemberList};
use crate::signing::deciding::offices::is_outdated;

/// Returns a name's words, without case or accents.
pub(super) fn name_words(name: &str) -> Vec<String> {
    let plain = simplified(name).replace(['\'', '’'], "");
    let words =
        plain.split(|character: char| character.is_whitespace() || ",.-".contains(character));
    words
        .filter(|word| !word.is_empty())
        .map(str::to_owned)
        .collect()
}

/// `Lee, Ann` and `Ann Lee` have the same key.
pub(super) fn name_key(name: &str) -> String {
    let mut words = name_words(name);
    words.sort_unstable();
    words.join(" ")
}

/// Returns the batches that a proposal may yet approve.
pub(super) fn proposed_batches(group: &Group) -> impl Iterator<Item = &BatchSpec> {
    let live = group.unfinished().filter(|proposal| !is_outdated(proposal));
    let actions = live.flat_map(|proposal| &proposal.content.actions);
    actions.filter_map(|action| match action {
        Action::Invite(spec) => Some(spec),
        _ => None,
    })
}

/// Says who can be given a new place. An entry has at most one seat or open place.
pub struct Invitable<'a> {
    group: &'a Group,
    now: u64,
    proposed: HashSet<SeatId>,
}

impl<'a> Invitable<'a> {
    pub fn new(cx: Context<'_>, group: &'a Group) -> Self {
        let records = proposed_batches(group).filter_map(|spec| {
            cx.record::<ListRecord>(group.address(), Reference::from_bytes(&spec.list)?)
        });
        let entries = records.flat_map(|record| record.entries);
        Self {
            group,
            now: cx.now(),
            proposed: entries.map(|(_, number)| number).collect(),
        }
    }

    pub fn awaits_approval(&self, entry: &Entry<'_>) -> bool {
        self.proposed.contains(&entry.number)
    }

    pub fn includes(&self, entry: &Entry<'_>) -> bool {
        entry.seat.is_none()
            && !entry.name.is_empty()
            && !self.awaits_approval(entry)
            && entry.open_place(self.group, self.now).is_none()
    }
}

/// The entries without seats, by name. Current members come first.
pub(super) struct Namesakes<'l>(HashMap<String, Vec<Entry<'l>>>);

impl<'l> Namesakes<'l> {
    pub(super) fn of(list: &'l MemberList<'_>) -> Self {
        let mut by_name: HashMap<_, Vec<_>> = HashMap::new();
        let former = list.former().filter(|entry| entry.seat.is_none());
        for entry in list.without_seats().chain(former).chain(list.candidates()) {
            by_name.entry(name_key(entry.name)).or_default().push(entry);
        }
        Self(by_name)
    }

    /// A household can share an address, and two people a name, so both must match.
    pub(super) fn same(&self, name: &str, email: &str) -> Option<Entry<'l>> {
        let email = email.to_lowercase();
        let mut named = self.0.get(&name_key(name))?.iter().copied();
        named.find(|entry| entry.email.to_lowercase() == email)
    }
}
