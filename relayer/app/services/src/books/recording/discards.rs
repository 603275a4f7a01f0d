//! Notifies the recorder of a discarded entry. The reason is a row beside the transfers, and so reaches partner sites.

use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::{Group, RecordedEntry};
use folkmoot_rules::Seconds;
use folkmoot_words::say;

use super::entries;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::member_names::member_name;
use crate::base::membership::group_in_seat;
use crate::base::notices::notice::{Notice, RECENT};
use crate::base::paths;
use crate::books::bank_transfers::transfer_cache::transfers_of;
use crate::books::bank_transfers::transfers::{self, MAX_ROWS, Transfer, TransferKind};
use crate::books::common::access::acts_for;
use crate::books::common::input::check_line;
use crate::books::common::types::Order;
use crate::books::history::key::{DISCARD, Key};
use crate::books::history::movements::was_confirmed;
use crate::books::history::periods;
use crate::signing::preflight::Mode;

/// Older entries aren't searched for a recent discard.
const MAX_AGE: Seconds = Seconds::days(120);

/// Returns the partner that recorded an entry in joint books.
fn partner<'a>(cx: Context<'a>, books: &Group, recorded: &RecordedEntry) -> Option<&'a Group> {
    books.joint_books()?;
    group_in_seat(cx.chain, books.state.seats.get(recorded.seat)?)
}

fn key(cx: Context<'_>, books: &Group, recorded: &RecordedEntry) -> String {
    let key = Key {
        payee: partner(cx, books, recorded).unwrap_or(books).address(),
        height: recorded.height,
        proposal: None,
        amount: recorded.entry.amount.amount,
        suffix: Some(DISCARD),
    };
    key.to_string()
}

/// Returns the order that discards an entry. Its recorder reads the reason, which may be empty, once that is signed.
pub async fn discard_with_reason(
    cx: Context<'_>,
    group: &Group,
    id: &str,
    reason: &str,
    mode: Mode,
) -> Result<Order, Error> {
    let order = entries::discard_entry(cx, group, id)?;
    if !reason.is_empty() {
        check_line("reason", reason, MAX_TITLE)?;
    }
    let (books, recorded) = entries::find(cx, group, id)?;
    let key = key(cx, books, recorded);
    let earlier = transfers_of(cx, books).await?.side(&key, &order.group);
    let row = Transfer {
        receiver: order.group.clone(),
        number: earlier.last().map_or(0, |row| row.number + 1).min(MAX_ROWS),
        kind: TransferKind::Discarded,
        reference: reason.to_owned(),
        source: order.group.clone(),
        seat: cx.member_of(cx.group(&order.group)?)?.seat.0.into(),
        ..Transfer::mark(books.address(), &key, false, cx.now())
    };
    if matches!(mode, Mode::Store) {
        cx.require_active(&order.group)?;
        transfers::append(cx.db, &[row]).await?;
    }
    Ok(order)
}

/// Returns a notice for each of the caller's entries in `books` that somebody else has lately discarded.
pub(crate) async fn notices(
    cx: Context<'_>,
    home: &Group,
    books: &Group,
) -> Result<Vec<Notice>, Error> {
    let words = cx.words;
    let entries = books.history.entries();
    let start = entries.partition_point(|recorded| MAX_AGE.after(recorded.at) < cx.now());
    let mut all = Vec::new();
    for recorded in &entries[start..] {
        let Some((seat, _)) = recorded
            .ended
            .filter(|(seat, _)| *seat != recorded.seat && !was_confirmed(books, recorded))
        else {
            continue;
        };
        let in_partner = partner(cx, books, recorded);
        let is_own = match in_partner {
            Some(partner) => acts_for(cx, partner),
            None => cx
                .member_of(books)
                .is_ok_and(|own| own.seat == recorded.seat),
        };
        if !is_own {
            continue;
        }
        let key = key(cx, books, recorded);
        let transfers = transfers_of(cx, books).await?;
        let rows = transfers.rows(&key).iter();
        let note = rows
            .filter(|row| in_partner.is_some() || row.seat == i64::from(seat.0))
            .max_by_key(|row| row.at);
        // The chain reports a confirmed late cost as discarded, but only a real discard leaves a note.
        if note.is_none() && periods::of_late_cost(books, recorded).is_some() {
            continue;
        }
        let at = note.map_or(recorded.at, |row| row.at);
        if RECENT.after(at) > cx.now() {
            let title = say!(
                words,
                match in_partner {
                    Some(_) => "update-groups-entry-discarded",
                    None => "update-entry-discarded",
                },
                name = member_name(words, books, seat),
                amount = words.money(&recorded.entry.amount)
            );
            let key = format!("discarded/{}/{key}", books.address());
            let mut notice = Notice::update(
                cx,
                books,
                key,
                title,
                paths::below(home.address(), "books"),
                at,
            );
            let reason = note.filter(|row| !row.reference.is_empty());
            notice
                .details
                .extend(reason.map(|row| words.quoted(&row.reference)));
            all.push(notice);
        }
    }
    Ok(all)
}
