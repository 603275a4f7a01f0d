//! Deletes a person's names and addresses from the list. Her number, her amounts and the kinds of change stay.

use folkmoot_journal::Group;
use serde_json::json;
use sqlx::AnyConnection;

use crate::base::error::Error;
use crate::base::people::invitee::{Invitee, raise_version};
use crate::base::register::members::{Entry, MemberList, Place};
use crate::base::register::{Reference, add_texts};
use crate::books::accounts;

/// Each takes the group's address and an entry's number.
const DELETIONS: [&str; 3] = [
    "DELETE FROM member_changes WHERE grp = $1 AND number = $2 AND sequence = 0",
    "DELETE FROM member_wishes WHERE grp = $1 AND number = $2",
    "DELETE FROM member_change_mail WHERE grp = $1 AND number = $2",
];

pub(crate) async fn erase_entry(
    db: &mut AnyConnection,
    group: &Group,
    list: &MemberList<'_>,
    entry: &Entry<'_>,
    now: u64,
) -> Result<(), Error> {
    let address = group.address();
    for place in entry.places {
        erase_row(db, address, &place.list(group), place.index, place.name).await?;
        erase_changes(db, address, list, place).await?;
    }
    accounts::erase_reasons(db, group, &entry.numbers()).await?;
    Ok(add_texts(db, address, &[], now).await?)
}

/// An unclaimed row is deleted once its batch has ended, because the other links' proofs depend on it.
async fn erase_row(
    db: &mut AnyConnection,
    group: &str,
    list: &str,
    index: u32,
    name: Option<Reference>,
) -> sqlx::Result<()> {
    sqlx::query("UPDATE invitees SET email = '' WHERE grp = $1 AND list = $2 AND place = $3")
        .bind(group)
        .bind(list)
        .bind(i64::from(index))
        .execute(&mut *db)
        .await?;
    if let Some(name) = name {
        let delete = sqlx::query("DELETE FROM private_texts WHERE grp = $1 AND hash = $2");
        delete
            .bind(group)
            .bind(name.hex())
            .execute(&mut *db)
            .await?;
    }
    raise_version(db, group, list).await
}

async fn erase_changes(
    db: &mut AnyConnection,
    group: &str,
    list: &MemberList<'_>,
    place: &Place,
) -> sqlx::Result<()> {
    let number = i64::from(place.number.0);
    for delete in DELETIONS {
        sqlx::query(delete)
            .bind(group)
            .bind(number)
            .execute(&mut *db)
            .await?;
    }
    let (_, applied) = list.changes();
    for row in applied {
        if row.number == place.number.0
            && let Some(logged) = row.parsed()
        {
            sqlx::query("UPDATE member_changes SET change = $1 WHERE grp = $2 AND request = $3 AND number = $4")
                .bind(json!(logged.change.without_details()).to_string())
                .bind(group)
                .bind(&row.request)
                .bind(number)
                .execute(&mut *db)
                .await?;
        }
    }
    Ok(())
}

/// Erases her request to join, and her rows on lists that haven't been approved. Both the name and the address must match.
pub(super) async fn erase_unapproved_rows(
    db: &mut AnyConnection,
    group: &Group,
    entry: &Entry<'_>,
) -> sqlx::Result<()> {
    let address = group.address();
    let rows: Vec<Invitee> = sqlx::query_as(
        "SELECT * FROM invitees WHERE grp = $1 AND lower(email) = lower($2) AND name != '' AND (name = $3 OR name IN \
         (SELECT 'private:' || hash FROM private_texts WHERE grp = $1 AND kind = 'name' AND body = $3))",
    )
    .bind(address)
    .bind(entry.email)
    .bind(entry.name)
    .fetch_all(&mut *db)
    .await?;
    for row in rows {
        if row.batch(group).is_none() {
            erase_row(
                db,
                address,
                &row.list,
                row.place,
                Reference::parse(&row.name),
            )
            .await?;
        }
    }
    sqlx::query(
        "DELETE FROM join_requests WHERE grp = $1 AND lower(email) = lower($2) AND name = $3",
    )
    .bind(address)
    .bind(entry.email)
    .bind(entry.name)
    .execute(db)
    .await
    .map(drop)
}
