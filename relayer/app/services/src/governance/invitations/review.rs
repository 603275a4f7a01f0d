//! Compares a list of people with the members and the invited people, so that nobody gets two votes by accident.

use std::collections::HashSet;

use folkmoot_journal::Group;
use folkmoot_words::say;

use super::known::{Entry, Index, MAX_COMPARED, Source, known_people};
use super::routes::{Finding, ListReview, PersonToReview, ReviewedPerson};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::base::register::members::{EntryChange, ListChange};
use crate::governance::founding::{Person, check_length, check_name};

struct Reviewer<'a> {
    cx: Context<'a>,
    index: Index,
    /// The entries that some row names.
    listed: HashSet<usize>,
    /// The entries that a row matches exactly, or has drafted a change to.
    settled: HashSet<usize>,
    /// The entries whose ending or restoration a row has drafted.
    drafted: HashSet<usize>,
    /// The entries that a row matches exactly, without saying that the membership has ended.
    current: HashSet<usize>,
    /// Only the keeper of the register learns whose an address is.
    may_see_addresses: bool,
}

impl Reviewer<'_> {
    /// Returns the entry that a row is about: the one with its name and address, or else the only member with its name.
    fn subject(&self, row: &Entry, is_lapsed: bool) -> Option<usize> {
        let by_name = || {
            let at = self.index.only_member_named(row)?;
            (!self.settled.contains(&at)).then_some(at)
        };
        let at = self.index.same(row).or_else(by_name)?;
        // A register has a row for each membership of somebody who has left and come back.
        (!is_lapsed || !self.current.contains(&at)).then_some(at)
    }

    fn review(
        &self,
        row: &Entry,
        subject: Option<usize>,
        lapsed: Option<&str>,
    ) -> (Finding, String) {
        let words = self.cx.words;
        let known = subject.map(|at| (at, &self.index.entries[at]));
        if let Some(cell) = lapsed.map(|cell| words.quoted(cell)) {
            match known.map(|(_, entry)| entry.source) {
                Some(Source::Member) => {
                    let note = say!(words, "review-lapsed-member", cell = cell);
                    return (Finding::LapsedMember, note);
                }
                None | Some(Source::Row(_)) => {
                    return (Finding::Lapsed, say!(words, "review-lapsed", cell = cell));
                }
                Some(_) => {}
            }
        }
        if let Some((at, entry)) = known.filter(|_| subject == self.index.same(row)) {
            match entry.source {
                Source::Member if entry.is_invitable => {
                    return (Finding::Repeated, say!(words, "review-without-seat"));
                }
                Source::Member | Source::Group => {
                    return (Finding::Member, say!(words, "review-member"));
                }
                Source::Invited => return (Finding::Invited, say!(words, "review-invited")),
                Source::Former(_) => return (Finding::Lapsed, self.about_name(at)),
                Source::AwaitsRemoval(_) => return (Finding::Member, self.about_name(at)),
                Source::Row(_) => {}
            }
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

    /// Suggests a change to a member. An empty cell removes nothing, and an address alone identifies nobody.
    fn draft(
        &mut self,
        row: &Entry,
        subject: Option<usize>,
        person: &PersonToReview,
    ) -> Option<ListChange> {
        let is_lapsed = person.lapsed.is_some();
        if is_lapsed || self.same(row).is_some() {
            let at = subject.filter(|at| !self.index.has_double(*at))?;
            let known = &self.index.entries[at];
            let change = match known.source {
                Source::Member if is_lapsed => EntryChange::End,
                Source::AwaitsRemoval(_) if !is_lapsed => EntryChange::Restore,
                _ => return None,
            };
            let member = known.account?;
            self.settled.insert(at);
            return self
                .drafted
                .insert(at)
                .then_some(ListChange { member, change });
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
            .filter(|at| {
                !self.settled.contains(at) && !matches!(entries[*at].source, Source::Former(_))
            })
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
            Source::Member | Source::Group => say!(words, "review-name-of-member", name = name),
            Source::Former(at) | Source::AwaitsRemoval(at) => {
                say!(
                    words,
                    "review-former",
                    name = name,
                    day = words.full_date(at)
                )
            }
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
            Source::Former(_) | Source::AwaitsRemoval(_) => say!(words, "review-address-of-former"),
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
    let is_listed = |entry: &Entry| index.same(entry).is_some_and(|at| listed.contains(&at));
    let (present, absent): (Vec<_>, Vec<_>) =
        members.partition(|(at, entry)| listed.contains(at) || is_listed(entry));
    // A list of newcomers isn't meant to have the members.
    let is_whole = present.len() >= absent.len();
    let absent = absent.into_iter().filter(|_| is_whole);
    let mut review = ListReview {
        people: Vec::new(),
        absent: absent.map(|(_, entry)| entry.name.clone()).collect(),
    };
    let current_rows = rows
        .iter()
        .zip(people)
        .filter(|(_, person)| person.lapsed.is_none());
    let mut reviewer = Reviewer {
        cx,
        current: current_rows
            .filter_map(|((_, row), _)| index.same(row))
            .collect(),
        drafted: HashSet::new(),
        settled: rows.iter().filter_map(|(_, row)| index.same(row)).collect(),
        index,
        listed,
        may_see_addresses: cx.may(group, Operation::DownloadRegister),
    };
    for (person, (row, entry)) in people.iter().zip(rows) {
        let subject = reviewer.subject(&entry, person.lapsed.is_some());
        let (finding, note) = reviewer.review(&entry, subject, person.lapsed.as_deref());
        let unambiguous = subject.filter(|at| !reviewer.index.has_double(*at));
        review.people.push(ReviewedPerson {
            row,
            name: person.name.clone(),
            finding,
            note,
            member: reviewer.same(&entry).and_then(|known| known.unseated),
            account: unambiguous.and_then(|at| reviewer.index.entries[at].account),
            draft: reviewer
                .draft(&entry, subject, person)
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
