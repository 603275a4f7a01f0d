//! Asks a new group's members to confirm its officers, and reports who has taken office.

use std::collections::BTreeMap;

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::officers::{confirmable, reservations};
use super::record::Record;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::member_names::member_name;
use crate::base::notices::notice::{Notice, RECENT};
use crate::base::paths;
use crate::governance::invitations::count_expired;

pub(crate) async fn notices(cx: Context<'_>, group: &Group) -> Result<Vec<Notice>, Error> {
    cx.note_deadline(group.founding().changes_at);
    let mut all: Vec<_> = confirmation(cx, group).into_iter().collect();
    if let Some(record) = Record::of_new_group(cx.db, group, cx.now()).await? {
        all.extend(took_office(cx, group, &record));
        all.extend(expired_links(cx, group).await?);
    }
    Ok(all)
}

fn confirmation(cx: Context<'_>, group: &Group) -> Option<Notice> {
    let seats = confirmable(cx, group);
    if seats.is_empty() {
        return None;
    }
    // The task is mailed again when a further officer has joined.
    let absent = reservations(group, cx.now()).filter(|reservation| reservation.seat.is_none());
    let id = absent.count().to_string();
    let names = cx
        .words
        .list(seats.iter().map(|seat| member_name(cx.words, group, *seat)));
    let path = paths::below(group.address(), "officers");
    Some(Notice::need(
        cx,
        group,
        "confirm-officers",
        &id,
        names,
        path,
    ))
}

fn took_office(cx: Context<'_>, group: &Group, record: &Record) -> Vec<Notice> {
    let words = cx.words;
    let mut by_time: BTreeMap<u64, BTreeMap<SeatId, Vec<String>>> = BTreeMap::new();
    for (officer, seat, since) in record.in_office(group) {
        if cx.now() < RECENT.after(since) {
            let offices = by_time.entry(since).or_default().entry(seat).or_default();
            offices.push(words.preset_label(&officer.role));
        }
    }
    let updates = by_time.into_iter().map(|(at, officers)| {
        let names = officers.into_iter().map(|(seat, offices)| {
            let name = member_name(words, group, seat);
            format!("{name} ({})", words.list(offices))
        });
        let key = format!("first-officers/{}/{at}", group.address());
        let title = say!(words, "officers-took-office", names = words.list(names));
        let path = paths::below(group.address(), "roles");
        Notice::update(cx, group, key, title, path, at)
            .urgent(say!(words, "mail-officers-confirmed"))
    });
    updates.collect()
}

/// Asks the founder to invite again the people whose links have expired.
async fn expired_links(cx: Context<'_>, group: &Group) -> Result<Option<Notice>, Error> {
    let own = cx.member_of(group)?.seat;
    let first = group.batches().first();
    let Some(batch) =
        first.filter(|batch| batch.spec.inviter == own && group.is_open(batch, cx.now()))
    else {
        return Ok(None);
    };
    let count = count_expired(cx, group, batch).await?;
    let people = say!(cx.words, "count-people", count = count);
    let path = paths::below(group.address(), &format!("invitations/{}", batch.batch));
    Ok((count > 0).then(|| Notice::need(cx, group, "renew-invitations", "", people, path)))
}
