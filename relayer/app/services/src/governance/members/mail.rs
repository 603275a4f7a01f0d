//! The mail that reports a change to the address that an entry had before it.

use folkmoot_database::internal::from_row;
use folkmoot_rules::SeatId;
use sqlx::AnyConnection;

use crate::base::database::Database;
use crate::base::register::members::{Entry, EntryChange};
use crate::base::secret::random_token;

pub struct ChangeMail {
    pub id: String,
    pub group: String,
    pub name: String,
    pub email: String,
    /// `address`, `edit`, `end` or `restore`.
    pub topic: String,
}

from_row!(ChangeMail { id, group = "grp", name, email, topic });

/// A new address is reported even if she has stopped her mail, because it decides who gets her invitation.
pub(super) async fn queue(
    db: &mut AnyConnection,
    group: &str,
    entry: &Entry<'_>,
    change: &EntryChange,
    now: u64,
) -> sqlx::Result<()> {
    let topic = match change {
        // Somebody who has signed in gets a notice instead.
        _ if entry.email.is_empty() || entry.seat.is_some() => return Ok(()),
        EntryChange::Edit { email: Some(_), .. } => "address",
        EntryChange::Edit { .. } | EntryChange::End | EntryChange::Restore
            if !entry.has_stopped_mail =>
        {
            change.as_str()
        }
        _ => return Ok(()),
    };
    let mail = ChangeMail {
        id: random_token(),
        group: group.to_owned(),
        name: entry.name.to_owned(),
        email: entry.email.to_owned(),
        topic: topic.to_owned(),
    };
    mail.insert(db, entry.number, now).await
}

impl ChangeMail {
    async fn insert(&self, db: &mut AnyConnection, number: SeatId, now: u64) -> sqlx::Result<()> {
        sqlx::query("INSERT INTO member_change_mail (id, grp, number, name, email, topic, at) VALUES ($1, $2, $3, $4, $5, $6, $7)")
            .bind(&self.id)
            .bind(&self.group)
            .bind(i64::from(number.0))
            .bind(&self.name)
            .bind(&self.email)
            .bind(&self.topic)
            .bind(now.cast_signed())
            .execute(db)
            .await
            .map(drop)
    }

    /// Returns the oldest unsent mail of all groups.
    pub async fn unsent(db: &Database) -> sqlx::Result<Vec<Self>> {
        let all = sqlx::query_as("SELECT * FROM member_change_mail ORDER BY at, id LIMIT 1000");
        all.fetch_all(db.readers()).await
    }

    /// Forgets the old address.
    pub async fn finish(&self, db: &Database) -> sqlx::Result<()> {
        let delete = sqlx::query("DELETE FROM member_change_mail WHERE id = $1");
        delete.bind(&self.id).execute(db.writer()).await.map(drop)
    }
}
