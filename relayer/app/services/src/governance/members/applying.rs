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
    ChangeRow, Entry, EntryChange, ListChange, MemberList, Status, note_change,
};
use crate::books::accounts;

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
    seconder: Option<SeatId>,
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
    if take_waiting(db, address, &request.request).await? {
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
            let Some(entry) = list.get(*member) else {
                continue;
            };
            mail::queue(db, address, &entry, change, cx.now()).await?;
            if let EntryChange::Edit {
                email: Some(email), ..
            } = change
            {
                readdress(db, group, &entry, email).await?;
            } else if *change == EntryChange::Erase {
                erase_unapproved_rows(db, group, &entry).await?;
                erase_entry(db, group, &list, &entry, cx.now()).await?;
            }
        }
    }
    transaction.commit().await?;
    MemberList::load(cx.db, cx.registers, cx.chain, group).await?;
    Ok(())
}

/// Sends later links to the new address, and ends a link that was mailed to the old one. Mail starts again, because
/// whoever stopped it read the old address.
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
    sqlx::query("DELETE FROM member_wishes WHERE grp = $1 AND number = $2 AND wish = 'no-mail'")
        .bind(group.address())
        .bind(i64::from(entry.number.0))
        .execute(db)
        .await
        .map(drop)
}
