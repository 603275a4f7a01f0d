//! Carries out or deletes a waiting request.

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use serde_json::json;
use sqlx::AnyConnection;

use super::erasure::{erase_entry, erase_unapproved_rows};
use super::mail;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::people::invitee;
use crate::base::register::members::{
    ChangeRow, Entry, EntryChange, ListChange, MemberList, Status, note_change, replace_mail_wish,
};
use crate::books::accounts;

#[derive(Clone, Copy)]
pub(super) enum Agreement {
    /// The request has been waiting. It has a second member, unless the group was too small to need one.
    Given(Option<SeatId>),
    /// The request is applied without being stored first.
    Unneeded,
}

/// Returns false if somebody else has answered the request first.
async fn take_waiting(db: &mut AnyConnection, group: &str, request: &str) -> sqlx::Result<bool> {
    note_change(db, group).await?;
    let delete =
        sqlx::query("DELETE FROM member_changes WHERE grp = $1 AND request = $2 AND sequence = 0");
    let deleted = delete.bind(group).bind(request).execute(db).await?;
    Ok(deleted.rows_affected() > 0)
}

pub(super) async fn discard(cx: Context<'_>, group: &Group, request: &str) -> Result<(), Error> {
    let mut transaction = cx.db.begin_write().await?;
    take_waiting(transaction.connection(), group.address(), request).await?;
    transaction.commit().await?;
    MemberList::load(cx.db, cx.registers, cx.chain, group).await?;
    Ok(())
}

/// `request` is any row of the request, and `changes` must have been checked.
pub(super) async fn apply(
    cx: Context<'_>,
    group: &Group,
    request: &ChangeRow,
    agreement: Agreement,
    changes: &[ListChange],
) -> Result<(), Error> {
    let address = group.address();
    let list = MemberList::of(cx, group);
    let confirmed: Vec<_> = changes
        .iter()
        .filter_map(|change| {
            let entry = list.get(change.member)?;
            let is_confirmed = matches!(change.change, EntryChange::Confirm { .. });
            (is_confirmed && entry.status == Status::Unconfirmed).then_some(entry.number)
        })
        .collect();
    // This comes first, because it can be repeated after a failure. It also charges whatever is due under the old list.
    Box::pin(accounts::draft_missed_dues(cx, group, &confirmed)).await?;

    let mut transaction = cx.db.begin_write().await?;
    let db = transaction.connection();
    let was_waiting = take_waiting(db, address, &request.request).await?;
    let (is_due, seconder) = match agreement {
        Agreement::Given(seconder) => (was_waiting, seconder),
        Agreement::Unneeded => (!repeats_last_change(db, address, request).await?, None),
    };
    if is_due {
        let last = sqlx::query_scalar(
            "SELECT coalesce(max(sequence), 0) FROM member_changes WHERE grp = $1",
        );
        let last: i64 = last.bind(address).fetch_one(&mut *db).await?;
        let rows: Vec<_> = changes
            .iter()
            .map(|change| ChangeRow {
                number: change.member.0,
                change: json!(change.change).to_string(),
                seconder: seconder.map_or(0, |seat| seat.0),
                sequence: u32::try_from(last + 1).unwrap_or(u32::MAX),
                at: cx.now(),
                ..request.clone()
            })
            .collect();
        ChangeRow::insert_all(db, address, &rows).await?;
        for ListChange { member, change } in changes {
            if let Some(entry) = list.get(*member) {
                apply_effects(cx, db, group, &list, &entry, change).await?;
            }
        }
    }
    transaction.commit().await?;
    MemberList::load(cx.db, cx.registers, cx.chain, group).await?;
    Ok(())
}

/// Whether a simultaneous request has just made the same change to the same entry.
async fn repeats_last_change(
    db: &mut AnyConnection,
    group: &str,
    row: &ChangeRow,
) -> sqlx::Result<bool> {
    let select = sqlx::query_scalar(
        "SELECT change FROM member_changes WHERE grp = $1 AND number = $2 ORDER BY sequence DESC LIMIT 1",
    );
    let select = select.bind(group).bind(i64::from(row.number));
    let last: Option<String> = select.fetch_optional(db).await?;
    Ok(last.as_ref() == Some(&row.change))
}

/// Makes the writes that a change needs besides its row in the log.
async fn apply_effects(
    cx: Context<'_>,
    db: &mut AnyConnection,
    group: &Group,
    list: &MemberList<'_>,
    entry: &Entry<'_>,
    change: &EntryChange,
) -> Result<(), Error> {
    let address = group.address();
    let now = cx.now();
    mail::queue(db, address, entry, change, now).await?;
    match change {
        EntryChange::Edit {
            email: Some(email), ..
        } => {
            readdress(db, group, entry, email).await?;
            // The person who stopped the mail was reading the old address.
            replace_mail_wish(db, address, entry.number, None, now).await?;
        }
        EntryChange::Join { account } => {
            if let Some(other) = list.get(*account).filter(|other| other.seat.is_none()) {
                join_addresses(db, group, entry, &other, now).await?;
            }
        }
        EntryChange::Erase => {
            erase_unapproved_rows(db, group, entry).await?;
            erase_entry(db, group, list, entry, now).await?;
        }
        _ => {}
    }
    Ok(())
}

/// Treats the entry that loses its address as if that had been edited. `other` keeps its number.
async fn join_addresses(
    db: &mut AnyConnection,
    group: &Group,
    joined: &Entry<'_>,
    other: &Entry<'_>,
    now: u64,
) -> sqlx::Result<()> {
    let address = group.address();
    let kept = joined.addressee_with(other);
    let mut stopped_by = None;
    for entry in [joined, other] {
        if entry.email.eq_ignore_ascii_case(kept.email) {
            stopped_by = stopped_by.max(entry.mail_stopped_by);
            continue;
        }
        let edit = EntryChange::Edit {
            name: None,
            email: Some(kept.email.to_owned()),
            standing: None,
        };
        mail::queue(db, address, entry, &edit, now).await?;
        readdress(db, group, entry, kept.email).await?;
    }
    replace_mail_wish(db, address, other.number, stopped_by, now).await
}

/// Sends later links to the new address, and ends a link that was mailed to the old one.
async fn readdress(
    db: &mut AnyConnection,
    group: &Group,
    entry: &Entry<'_>,
    email: &str,
) -> sqlx::Result<()> {
    for place in entry.places {
        let list = place.list(group);
        invitee::readdress(db, group.address(), &list, place.index, email).await?;
    }
    Ok(())
}
