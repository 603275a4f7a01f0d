//! The members' answers to the steps in the books that needed a second member.

use folkmoot_database::internal::from_row;
use serde::{Deserialize, Serialize};
use sqlx::AnyConnection;

use crate::base::database::{Database, Flag, insert_rows};

#[derive(Serialize, Deserialize)]
pub(super) struct EndorsementRow {
    subject: String,
    seat: u32,
    objects: bool,
    at: i64,
    suffices_at: i64,
}

from_row!(EndorsementRow { subject, seat as i64, objects as Flag, at, suffices_at });

impl EndorsementRow {
    /// An answer that directs money or changes the list stays behind, because the member who carries the file could forge it.
    fn moves(&self) -> bool {
        let mut staying = ["payment/", "account/", "list/"].into_iter();
        !staying.any(|prefix| self.subject.starts_with(prefix))
    }

    pub(super) async fn read(db: &Database, group: &str) -> sqlx::Result<Vec<Self>> {
        let query = sqlx::query_as("SELECT * FROM endorsements WHERE grp = $1");
        let mut rows: Vec<Self> = query.bind(group).fetch_all(db.readers()).await?;
        rows.retain(Self::moves);
        Ok(rows)
    }

    pub(super) async fn store(&self, db: &mut AnyConnection, group: &str) -> sqlx::Result<()> {
        if !self.moves() {
            return Ok(());
        }
        let columns = [
            "grp",
            "subject",
            "seat",
            "objects",
            "at",
            "suffices_at",
            "proof",
        ];
        sqlx::query(insert_rows("endorsements", &columns, 1))
            .bind(group)
            .bind(&self.subject)
            .bind(i64::from(self.seat))
            .bind(i64::from(self.objects))
            .bind(self.at.max(0))
            .bind(self.suffices_at.max(0))
            .bind("")
            .execute(db)
            .await
            .map(drop)
    }
}
