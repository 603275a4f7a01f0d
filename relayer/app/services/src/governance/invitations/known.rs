//! Indexes the people whom a group knows, by name and by address.

use std::collections::{HashMap, HashSet};

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::continuing::{Invitable, name_words};
use super::members::retain_invited;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::people::invitee::Invitee;
use crate::base::register::members::MemberList;

/// The most people with one address or name that a row is compared with. An office's address may be on every row.
pub(super) const MAX_COMPARED: usize = 20;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Source {
    Member,
    /// A member group. It is on the downloaded list, but nobody expects it on another.
    Group,
    Invited,
    /// The membership ended at this Unix time.
    Former(u64),
    /// Like `Former`, but she still has her seat, so an invitation would give her a second one.
    AwaitsRemoval(u64),
    /// An earlier row of the list, by its number.
    Row(usize),
}

pub(super) struct Entry {
    pub(super) source: Source,
    pub(super) name: String,
    /// The name's words, without case or accents.
    words: Vec<String>,
    /// In lower case. Empty if it isn't known.
    pub(super) email: String,
    /// Set for a member, and for a former one who still has her seat.
    pub(super) account: Option<SeatId>,
    /// The number of a member who hasn't signed in.
    pub(super) unseated: Option<SeatId>,
    /// Whether that member also lacks an invitation.
    pub(super) is_invitable: bool,
}

impl Entry {
    pub(super) fn new(source: Source, name: &str, email: &str) -> Self {
        Self {
            source,
            name: name.to_owned(),
            words: name_words(name),
            account: None,
            unseated: None,
            is_invitable: false,
            email: email.to_lowercase(),
        }
    }

    /// `Lee, Ann` and `Ann Lee` have the same key.
    pub(super) fn name_key(&self) -> String {
        let mut words = self.words.clone();
        words.sort_unstable();
        words.join(" ")
    }

    /// Returns the keys of the name, and of the name without a middle name or a second surname.
    fn name_keys(&self) -> Vec<String> {
        let mut keys = vec![self.name_key()];
        if let [first, second, .., last] = &self.words[..] {
            let pairs = [second, last].map(|other| (first.min(other), first.max(other)));
            keys.extend(pairs.map(|(one, other)| format!("{one} {other}")));
        }
        keys
    }

    /// Whether one name is the other with words left out or shortened, such as `J. Ruiz` and `José Luis Ruiz`.
    pub(super) fn resembles(&self, other: &Self) -> bool {
        let is_within = |short: &Self, long: &Self| {
            let is_shortened = |word: &String| long.words.iter().any(|full| full.starts_with(word));
            short.words.iter().all(is_shortened)
        };
        is_within(self, other) || is_within(other, self)
    }
}

#[derive(Default)]
pub(super) struct Index {
    pub(super) entries: Vec<Entry>,
    pub(super) by_name: HashMap<String, Vec<usize>>,
    by_email: HashMap<String, Vec<usize>>,
    by_both: HashMap<(String, String), usize>,
    /// The members who share both name and address with another member.
    doubles: HashSet<usize>,
}

impl Index {
    pub(super) fn add(&mut self, entry: Entry) {
        let at = self.entries.len();
        for key in entry.name_keys() {
            self.by_name.entry(key).or_default().push(at);
        }
        if !entry.email.is_empty() {
            let sharing = self.by_email.entry(entry.email.clone());
            sharing.or_default().push(at);
        }
        let both = (entry.name_key(), entry.email.clone());
        let first = *self.by_both.entry(both).or_insert(at);
        if first != at && entry.source == Source::Member {
            self.doubles.extend([first, at]);
        }
        self.entries.push(entry);
    }

    /// Returns the entry with the same name and address.
    pub(super) fn same(&self, row: &Entry) -> Option<usize> {
        let found = self.by_both.get(&(row.name_key(), row.email.clone()));
        found.copied()
    }

    /// Whether a row can't show which of two members it is about.
    pub(super) fn has_double(&self, at: usize) -> bool {
        self.doubles.contains(&at)
    }

    /// Returns the only member with exactly this name.
    pub(super) fn only_member_named(&self, row: &Entry) -> Option<usize> {
        let key = row.name_key();
        let similar = self.by_name.get(&key)?.iter().take(MAX_COMPARED).copied();
        let mut members = similar.filter(|at| {
            let entry = &self.entries[*at];
            entry.source == Source::Member && entry.name_key() == key
        });
        members.next().filter(|_| members.next().is_none())
    }

    pub(super) fn namesake(&self, row: &Entry) -> Option<usize> {
        let keys = row.name_keys();
        let similar = keys.iter().filter_map(|key| self.by_name.get(key));
        let mut similar = similar.flat_map(|all| all.iter().take(MAX_COMPARED).copied());
        similar.find(|at| self.entries[*at].resembles(row))
    }

    pub(super) fn sharing(&self, row: &Entry) -> impl Iterator<Item = usize> {
        let all = self.by_email.get(&row.email).into_iter().flatten();
        all.take(MAX_COMPARED).copied()
    }
}

/// Returns the members, then the people who can still join or are the subject of a vote, and last the former members.
pub(super) async fn known_people(cx: Context<'_>, group: &Group) -> Result<Index, Error> {
    let mut invitees: Vec<Invitee> = sqlx::query_as("SELECT * FROM invitees WHERE grp = $1")
        .bind(group.address())
        .fetch_all(cx.db.readers())
        .await?;
    let list = MemberList::of(cx, group);
    let mut batches = HashMap::new();
    invitees.retain(|invitee| {
        let batch = batches
            .entry(invitee.list.clone())
            .or_insert_with(|| invitee.batch(group));
        let entry = batch.and_then(|batch| list.at_place(batch.batch, invitee.place));
        entry.is_none_or(|entry| !entry.is_member() && entry.open_place(group, cx.now()).is_some())
    });
    retain_invited(cx, group, &mut invitees);
    let resolver = cx.resolver();
    let invitable = Invitable::new(cx, group);
    let mut index = Index::default();
    for member in list.members() {
        if member.seat.is_some_and(|seat| seat.holder.is_group()) {
            index.add(Entry::new(Source::Group, member.name, ""));
            continue;
        }
        index.add(Entry {
            account: Some(member.account),
            unseated: member.seat.is_none().then_some(member.number),
            is_invitable: invitable.includes(&member),
            ..Entry::new(Source::Member, member.name, member.email)
        });
    }
    for invitee in invitees {
        let name = resolver.shown(&invitee.name);
        index.add(Entry::new(Source::Invited, &name, &invitee.email));
    }
    for former in list.former().filter(|former| !former.name.is_empty()) {
        let left_at = former.left_at.unwrap_or_default();
        let mut entry = Entry::new(Source::Former(left_at), former.name, former.email);
        if former.awaits_removal() {
            entry.source = Source::AwaitsRemoval(left_at);
            entry.account = Some(former.account);
        }
        index.add(entry);
    }
    Ok(index)
}
