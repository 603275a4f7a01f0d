//! Shows members the list and its log, and gives its keeper one person's data.

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::Words;

use super::checks::require_reader;
use super::routes::{EntryData, ListEntry, ListQuery, LoggedChange};
use super::wording;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::base::permissions::Operation;
use crate::base::query::Query;
use crate::base::register::members::{ChangeRow, Counts, Entry, MemberList, Status};
use crate::books::accounts;
use crate::books::opening;

fn shown(entry: &Entry<'_>, is_keeper: bool) -> ListEntry {
    ListEntry {
        number: entry.number,
        name: entry.name.to_owned(),
        email: is_keeper.then(|| entry.email.to_owned()),
        standing: entry.standing,
        status: entry.status,
        seat: entry.seat.map(|seat| seat.seat),
        since: entry.since,
        member_since: entry.member_since.map(str::to_owned),
        left_at: entry.left_at,
    }
}

/// Returns the email address of a member who has a namesake, ready for display. Only the list's keeper gets one.
pub fn namesakes_address(cx: Context<'_>, group: &Group, number: SeatId) -> Option<String> {
    let list = MemberList::of(cx, group);
    let entry = list.get(number)?;
    let is_shown = !entry.email.is_empty()
        && list.has_namesake(&entry)
        && cx.may(group, Operation::DownloadRegister);
    is_shown.then(|| cx.words.foreign(entry.email))
}

pub fn counts(cx: Context<'_>, group: &Group) -> Result<Counts, Error> {
    Ok(require_reader(cx, group)?.counts())
}

pub fn page(cx: Context<'_>, group: &Group, query: ListQuery) -> Result<Paged<ListEntry>, Error> {
    let list = require_reader(cx, group)?;
    let page = PageRequest::<u32>::new(&PageQuery {
        cursor: query.cursor,
        limit: query.limit,
    })?;
    let status = query.status.unwrap_or(Status::Member);
    let search = Query::new(&query.search.unwrap_or_default());
    let first = page.after.map_or(0, |last| last.saturating_add(1));
    let rest = list.starting_at(SeatId(first)).filter(|entry| {
        let is_forgotten = entry.name.is_empty() && !entry.has_been_member();
        entry.status == status && !is_forgotten && search.matches(&[entry.name])
    });
    let is_keeper = cx.may(group, Operation::DownloadRegister);
    let found = page.take(rest, |entry| entry.account.0);
    Ok(found.map(|entry| shown(&entry, is_keeper)))
}

pub fn person(cx: Context<'_>, group: &Group, number: SeatId) -> Result<ListEntry, Error> {
    let list = require_reader(cx, group)?;
    let entry = list
        .get(number)
        .ok_or_else(|| Error::missing("no-such-account"))?;
    Ok(shown(&entry, cx.may(group, Operation::DownloadRegister)))
}

/// Returns the accounts that are in use, although their names have been deleted. Only the list's keeper gets any.
pub async fn lost_names(cx: Context<'_>, group: &Group) -> Result<Vec<SeatId>, Error> {
    let list = MemberList::of(cx, group);
    if list.index.nameless.is_empty() || !cx.may(group, Operation::DownloadRegister) {
        return Ok(Vec::new());
    }
    accounts::with_lines(cx, group, &list.index.nameless).await
}

/// A change in the log. It is described only if it is shown.
pub struct LogLine<'l>(&'l ChangeRow);

impl LogLine<'_> {
    pub fn describe(&self, words: &Words, list: &MemberList<'_>) -> Option<LoggedChange> {
        let Self(row) = self;
        let mut change = row.parsed()?;
        change.change = change.change.without_details();
        Some(LoggedChange {
            sentence: wording::logged(words, list, &change, row.at),
            change,
            author: SeatId(row.author),
            confirmed_by: (row.seconder > 0).then_some(SeatId(row.seconder)),
            at: row.at,
        })
    }
}

/// Returns the applied changes, newest first.
pub fn log<'l>(list: &'l MemberList<'_>) -> impl ExactSizeIterator<Item = LogLine<'l>> {
    let (_, applied) = list.changes();
    applied.iter().rev().map(LogLine)
}

pub fn log_page(
    cx: Context<'_>,
    group: &Group,
    query: &PageQuery,
) -> Result<Paged<LoggedChange>, Error> {
    let list = require_reader(cx, group)?;
    let page = PageRequest::<usize>::new(query)?;
    let (_, applied) = list.changes();
    let earlier = applied
        .iter()
        .enumerate()
        .take(page.after.unwrap_or(usize::MAX));
    let Paged { items, next } = page.take(earlier.rev(), |(position, _)| *position);
    let described = items
        .into_iter()
        .filter_map(|(_, row)| LogLine(row).describe(cx.words, &list));
    Ok(Paged {
        items: described.collect(),
        next,
    })
}

/// Somebody who has signed in downloads her data herself.
pub async fn export(cx: Context<'_>, group: &Group, number: SeatId) -> Result<EntryData, Error> {
    cx.require(group, Operation::DownloadRegister)?;
    if accounts::has_dues(cx, group).await? {
        cx.require(group, Operation::ReadArrears)?;
    }
    let list = MemberList::of(cx, group);
    let entry = list.get(number).filter(|entry| entry.seat.is_none());
    let entry = entry.ok_or_else(|| Error::missing("no-such-account"))?;
    Ok(EntryData {
        group: group.name().to_owned(),
        entry: shown(&entry, true),
        has_stopped_mail: entry.has_stopped_mail,
        changes: list.changes_to(&entry),
        account: accounts::export_lines(cx, group, entry.account).await?,
        account_drafts: opening::of_member(cx, group, entry.account).await?,
    })
}
