//! Records what a member asks for without signing in. Each function takes the lasting number of her entry.

use folkmoot_database::internal::from_row;
use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};
use sqlx::AnyConnection;

use super::stored::{LETTERS, NO_MAIL, SIGN_IN, StoppedBy, note_change};
use crate::base::database::{Database, insert_rows};

/// A row of `member_wishes`, as an archive also has it.
#[derive(Serialize, Deserialize)]
pub(crate) struct WishRow {
    number: u32,
    wish: String,
    at: u64,
}

from_row!(WishRow { number as i64, wish, at as i64 });

impl WishRow {
    /// Returns whether it is new.
    pub(crate) async fn insert(&self, db: &mut AnyConnection, group: &str) -> sqlx::Result<bool> {
        let inserted = sqlx::query(insert_rows(
            "member_wishes",
            &["grp", "number", "wish", "at"],
            1,
        ))
        .bind(group)
        .bind(i64::from(self.number))
        .bind(&self.wish)
        .bind(self.at.cast_signed().max(0))
        .execute(db)
        .await?;
        Ok(inserted.rows_affected() > 0)
    }
}

pub async fn set_mail_stopped(
    db: &Database,
    group: &str,
    number: SeatId,
    is_stopped: bool,
    now: u64,
) -> sqlx::Result<()> {
    if is_stopped {
        add(db, group, number, NO_MAIL, now).await
    } else {
        remove(db, group, &[number], LETTERS).await?;
        remove(db, group, &[number], NO_MAIL).await
    }
}

/// Stops or restarts her mail for the secretary. Her own wish for no mail is kept.
pub(crate) async fn set_switched_to_letters(
    db: &Database,
    group: &str,
    number: SeatId,
    is_switched: bool,
    now: u64,
) -> sqlx::Result<()> {
    if is_switched {
        add(db, group, number, LETTERS, now).await
    } else {
        remove(db, group, &[number], LETTERS).await
    }
}

/// Makes a wish for no mail follow an address to another entry. The caller notes the change.
pub(crate) async fn replace_mail_wish(
    db: &mut AnyConnection,
    group: &str,
    number: SeatId,
    stopped_by: Option<StoppedBy>,
    now: u64,
) -> sqlx::Result<()> {
    delete(db, group, number, LETTERS).await?;
    delete(db, group, number, NO_MAIL).await?;
    let wish = match stopped_by {
        Some(StoppedBy::Secretary) => LETTERS,
        Some(StoppedBy::Member) => NO_MAIL,
        None => return Ok(()),
    };
    let row = WishRow {
        number: number.0,
        wish: wish.to_owned(),
        at: now,
    };
    row.insert(db, group).await.map(drop)
}

/// The request appears among the group's requests to join, until a link has been made for her.
pub async fn ask_to_sign_in(
    db: &Database,
    group: &str,
    number: SeatId,
    now: u64,
) -> sqlx::Result<()> {
    add(db, group, number, SIGN_IN, now).await
}

pub(crate) async fn forget_sign_in_requests(
    db: &Database,
    group: &str,
    numbers: &[SeatId],
) -> sqlx::Result<()> {
    if numbers.is_empty() {
        Ok(())
    } else {
        remove(db, group, numbers, SIGN_IN).await
    }
}

async fn add(db: &Database, group: &str, number: SeatId, wish: &str, now: u64) -> sqlx::Result<()> {
    let mut transaction = db.begin_write().await?;
    let row = WishRow {
        number: number.0,
        wish: wish.to_owned(),
        at: now,
    };
    if row.insert(transaction.connection(), group).await? {
        note_change(transaction.connection(), group).await?;
    }
    transaction.commit().await
}

async fn remove(db: &Database, group: &str, numbers: &[SeatId], wish: &str) -> sqlx::Result<()> {
    let mut transaction = db.begin_write().await?;
    for number in numbers {
        if delete(transaction.connection(), group, *number, wish).await? {
            note_change(transaction.connection(), group).await?;
        }
    }
    transaction.commit().await
}

/// Returns whether the wish existed.
async fn delete(
    db: &mut AnyConnection,
    group: &str,
    number: SeatId,
    wish: &str,
) -> sqlx::Result<bool> {
    let deleted =
        sqlx::query("DELETE FROM member_wishes WHERE grp = $1 AND number = $2 AND wish = $3")
            .bind(group)
            .bind(i64::from(number.0))
            .bind(wish)
            .execute(db)
            .await?;
    Ok(deleted.rows_affected() > 0)
}
