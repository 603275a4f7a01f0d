//! Compares a list of people with the members and the invited people, so that nobody gets two votes by accident.

use std::collections::{HashMap, HashSet};

use folkmoot_api::wallet::Holder;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::continuing::{Invitable, name_words};
use super::members::retain_invited;
use super::routes::{Finding, ListReview, PersonToReview, ReviewedPerson};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::people::invitee::Invitee;
use crate::base::permissions::Operation;
use crate::base::register::members::{EntryChange, ListChange, MemberList};
use crate::governance::founding::{Person, check_length, check_name};

/// The most people with one address or name that a row is compared with. An office's address may be on every row.
const MAX_COMPARED: usize = 20;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    Member,
    Invited,
    /// An earlier row of the list, by its number.
    Row(usize),
}

struct Entry {
    source: Source,
    name: String,
    /// The name's words, without case or accents.
    words: Vec<String>,
    /// In lower case. Empty if it isn't known.
    email: String,
    /// Set for a member.
    account: Option<SeatId>,
    /// The number of a member who hasn't signed in.
    unseated: Option<SeatId>,
    /// Whether that member also lacks an invitation.
    is_invitable: bool,
}

impl Entry {
    fn new(source: Source, name: &str, email: &str) -> Self {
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
    fn name_key(&self) -> String {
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
    fn resembles(&self, other: &Self) -> bool {
        let is_within = |short: &Self, long: &Self| {
            let is_shortened = |word: &String| long.words.iter().any(|full| full.starts_with(word));
            short.words.iter().all(is_shortened)
        };
        is_within(self, other) || is_within(other, self)
    }
}

#[derive(Default)]
struct Index {
    entries: Vec<Entry>,
    by_name: HashMap<String, Vec<usize>>,
    by_email: HashMap<String, Vec<usize>>,
    by_both: HashMap<(String, String), usize>,
}

impl Index {
    fn add(&mut self, entry: Entry) {
        let at = self.entries.len();
        for key in entry.name_keys() {
            self.by_name.entry(key).or_default().push(at);
        }
        if !entry.email.is_empty() {
            let sharing = self.by_email.entry(entry.email.clone());
            sharing.or_default().push(at);
        }
        let both = (entry.name_key(), entry.email.clone());
        self.by_both.entry(both).or_insert(at);
        self.entries.push(entry);
    }

    /// Returns the entry with the same name and address.
    fn same(&self, row: &Entry) -> Option<usize> {
        let found = self.by_both.get(&(row.name_key(), row.email.clone()));
        found.copied()
    }

    fn namesake(&self, row: &Entry) -> Option<usize> {
        let keys = row.name_keys();
        let similar = keys.iter().filter_map(|key| self.by_name.get(key));
        let mut similar = similar.flat_map(|all| all.iter().take(MAX_COMPARED).copied());
        similar.find(|at| self.entries[*at].resembles(row))
    }

    fn sharing(&self, row: &Entry) -> impl Iterator<Item = usize> {
        let all = self.by_email.get(&row.email).into_iter().flatten();
        all.take(MAX_COMPARED).copied()
    }
}

/// Returns the members, and the people who can still join or are the subject of a vote.
async fn known_people(cx: Context<'_>, group: &Group) -> Result<Index, Error> {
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
        if member
            .seat
            .is_none_or(|seat| matches!(seat.holder, Holder::Keys { .. }))
        {
            index.add(Entry {
                account: Some(member.account),
                unseated: member.seat.is_none().then_some(member.number),
                is_invitable: invitable.includes(&member),
                ..Entry::new(Source::Member, member.name, member.email)
            });
        }
    }
    for invitee in invitees {
        let name = resolver.shown(&invitee.name);
        index.add(Entry::new(Source::Invited, &name, &invitee.email));
    }
    Ok(index)
}

struct Reviewer<'a> {
    cx: Context<'a>,
    index: Index,
    /// The entries that some row names.
    listed: HashSet<usize>,
    /// The entries that a row matches exactly, or has drafted a change to.
    settled: HashSet<usize>,
    /// Only the keeper of the register learns whose an address is.
    may_see_addresses: bool,
}

impl Reviewer<'_> {
    fn review(&self, row: &Entry, lapsed: Option<&str>) -> (Finding, String) {
        let words = self.cx.words;
        let same = self.index.same(row).map(|at| self.index.entries[at].source);
        match (same, lapsed.map(|cell| words.quoted(cell))) {
            (Some(Source::Member), Some(cell)) => {
                return (
                    Finding::LapsedMember,
                    say!(words, "review-lapsed-member", cell = cell),
                );
            }
            (Some(Source::Member), None)
                if self.same(row).is_some_and(|known| known.is_invitable) =>
            {
                return (Finding::Repeated, say!(words, "review-without-seat"));
            }
            (Some(Source::Member), None) => return (Finding::Member, say!(words, "review-member")),
            (Some(Source::Invited), _) => return (Finding::Invited, say!(words, "review-invited")),
            (_, Some(cell)) => return (Finding::Lapsed, say!(words, "review-lapsed", cell = cell)),
            _ => {}
        }
        let resembling = || {
            self.index
                .sharing(row)
                .find(|at| self.index.entries[*at].resembles(row))
        };
        if let Some(at) = self.index.namesake(row) {
            return (Finding::Repeated, self.about_name(at));
        }
        if let Some(at) = resembling() {
            return (Finding::Repeated, self.about_address(at));
        }
        // Somebody who has this address and isn't on the list may be this person under another name.
        if let Some(at) = self.index.sharing(row).find(|at| !self.listed.contains(at)) {
            return (Finding::Repeated, self.about_address(at));
        }
        match self.index.sharing(row).next() {
            Some(at) => (Finding::SharedAddress, self.about_address(at)),
            None => (Finding::New, String::new()),
        }
    }

    fn same(&self, row: &Entry) -> Option<&Entry> {
        self.index.same(row).map(|at| &self.index.entries[at])
    }

    /// Suggests a change to a member who hasn't signed in. An empty cell removes nothing, and an address alone identifies
    /// nobody.
    fn draft(&mut self, row: &Entry, person: &PersonToReview) -> Option<ListChange> {
        if person.lapsed.is_some() || self.same(row).is_some() {
            let member = self
                .same(row)?
                .unseated
                .filter(|_| person.lapsed.is_some())?;
            return Some(ListChange {
                member,
                change: EntryChange::End,
            });
        }
        let entries = &self.index.entries;
        let namesakes = self
            .index
            .by_name
            .get(&row.name_key())
            .into_iter()
            .flatten()
            .take(MAX_COMPARED)
            .copied();
        let namesakes = namesakes
            .filter(|at| !row.email.is_empty() && entries[*at].name_key() == row.name_key());
        let renamed = self
            .index
            .sharing(row)
            .filter(|at| entries[*at].resembles(row));
        let found: Vec<_> = namesakes
            .chain(renamed)
            .filter(|at| !self.settled.contains(at))
            .collect();
        let [at] = found[..] else {
            return None;
        };
        self.settled.insert(at);
        let is_renamed = entries[at].email == row.email;
        let change = EntryChange::Edit {
            name: is_renamed.then(|| person.name.clone()),
            email: person.email.clone().filter(|_| !is_renamed),
            standing: None,
        };
        Some(ListChange {
            member: entries[at].unseated?,
            change,
        })
    }

    fn about_name(&self, at: usize) -> String {
        let words = self.cx.words;
        let other = &self.index.entries[at];
        let name = other.name.as_str();
        match other.source {
            Source::Member => say!(words, "review-name-of-member", name = name),
            Source::Invited => say!(words, "review-name-of-invited", name = name),
            Source::Row(row) => say!(words, "review-name-of-row", name = name, row = row),
        }
    }

    fn about_address(&self, at: usize) -> String {
        let words = self.cx.words;
        let other = &self.index.entries[at];
        let name = other.name.as_str();
        match other.source {
            Source::Row(row) => say!(words, "review-address-of-row", name = name, row = row),
            _ if self.may_see_addresses => say!(words, "review-address-of", name = name),
            _ => say!(words, "review-address-known"),
        }
    }
}

/// Says for each row whether the person is new. It stores nothing.
pub async fn review_list(
    cx: Context<'_>,
    group: &Group,
    people: &[PersonToReview],
) -> Result<ListReview, Error> {
    cx.require(group, Operation::ProposeInvitations)?;
    check_length(people.len())?;
    people
        .iter()
        .try_for_each(|person| check_name(&person.name))?;
    let index = known_people(cx, group).await?;
    let rows = (1..).zip(people).map(|(position, person)| {
        let number = person.row.unwrap_or(position);
        let email = person.email.as_deref().unwrap_or_default();
        (number, Entry::new(Source::Row(number), &person.name, email))
    });
    let rows: Vec<_> = rows.collect();
    let named =
        (rows.iter()).filter_map(|(_, row)| index.same(row).or_else(|| index.namesake(row)));
    let listed: HashSet<usize> = named.collect();
    let members = index.entries.iter().enumerate();
    let members = members.filter(|(_, entry)| entry.source == Source::Member);
    let (present, absent): (Vec<_>, Vec<_>) = members.partition(|(at, _)| listed.contains(at));
    // A list of newcomers isn't meant to have the members.
    let is_whole = present.len() >= absent.len();
    let absent = absent.into_iter().filter(|_| is_whole);
    let mut review = ListReview {
        people: Vec::new(),
        absent: absent.map(|(_, entry)| entry.name.clone()).collect(),
    };
    let mut reviewer = Reviewer {
        cx,
        settled: rows.iter().filter_map(|(_, row)| index.same(row)).collect(),
        index,
        listed,
        may_see_addresses: cx.may(group, Operation::DownloadRegister),
    };
    for (person, (row, entry)) in people.iter().zip(rows) {
        let (finding, note) = reviewer.review(&entry, person.lapsed.as_deref());
        review.people.push(ReviewedPerson {
            row,
            name: person.name.clone(),
            finding,
            note,
            member: reviewer.same(&entry).and_then(|known| known.unseated),
            account: reviewer.same(&entry).and_then(|known| known.account),
            draft: reviewer
                .draft(&entry, person)
                .filter(|_| reviewer.may_see_addresses),
        });
        if finding.is_invited_by_default() {
            reviewer.listed.insert(reviewer.index.entries.len());
            reviewer.index.add(entry);
        }
    }
    Ok(review)
}

/// Removes the people who are members or invited already. Returns every row that isn't plainly new.
pub async fn leave_out_invited(
    cx: Context<'_>,
    group: &Group,
    people: &mut Vec<Person>,
) -> Result<Vec<ReviewedPerson>, Error> {
    let rows = people.iter().map(|person| PersonToReview {
        name: person.name.clone(),
        email: Some(person.email.clone()),
        row: None,
        lapsed: None,
    });
    let mut reviewed = review_list(cx, group, &rows.collect::<Vec<_>>())
        .await?
        .people;
    let mut findings = reviewed.iter().map(|person| person.finding);
    people.retain(|_| findings.next().is_some_and(Finding::may_be_invited));
    reviewed.retain(|person| person.finding != Finding::New);
    Ok(reviewed)
}
