//! The rows from which a group's list is derived. They are loaded with its register.

use std::collections::{BTreeMap, HashMap};

use folkmoot_api::msg::Standing;
use folkmoot_rules::SeatId;
use sqlx::any::AnyRow;
use sqlx::{AnyConnection, FromRow};

use super::change::ChangeRow;
use crate::base::database::Database;

/// Takes the place of a list's hash in the row with the founder's email address. That row's place is the founder's seat, and
/// it has no name. It is exported, archived and erased like an invited member's row.
pub(crate) const FOUNDER_LIST: &str = "founder";

/// The values of the column `wish`.
pub(super) const NO_MAIL: &str = "no-mail";
/// The secretary has stopped the mail to an address that bounces.
pub(super) const LETTERS: &str = "letters";
pub(super) const SIGN_IN: &str = "sign-in";

/// Who has stopped a member's mail. Her own wish is the greater, because the secretary can't undo it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum StoppedBy {
    Secretary,
    Member,
}

pub(super) struct Row {
    pub(super) standing: Standing,
    pub(super) email: String,
}

#[derive(Default)]
pub(crate) struct StoredList {
    /// The register's `list_version`. `None` if nothing has been loaded.
    pub(crate) version: Option<i64>,
    /// By the list's hash, and then by place.
    pub(super) rows: HashMap<String, BTreeMap<u32, Row>>,
    /// The waiting changes, and then the others in the order in which they were applied.
    pub(super) changes: Vec<ChangeRow>,
    pub(super) without_mail: BTreeMap<SeatId, StoppedBy>,
    /// The Unix time of each request to sign in.
    pub(super) asked_at: BTreeMap<SeatId, u64>,
    pub(super) joining_dates: BTreeMap<u32, String>,
}

impl StoredList {
    pub(crate) async fn load(db: &Database, group: &str, version: i64) -> sqlx::Result<Self> {
        let mut stored = Self {
            version: Some(version),
            ..Self::default()
        };
        stored.load_rows(db, group).await?;
        stored.load_wishes(db, group).await?;
        let changes = sqlx::query_as(
            "SELECT * FROM member_changes WHERE grp = $1 ORDER BY sequence, at, request, number",
        );
        stored.changes = changes.bind(group).fetch_all(db.readers()).await?;
        let dates = sqlx::query_scalar(
            "SELECT value FROM books_settings WHERE grp = $1 AND name = 'joining-dates'",
        );
        let dates: Option<String> = dates.bind(group).fetch_optional(db.readers()).await?;
        stored.joining_dates =
            serde_json::from_slice(dates.unwrap_or_default().as_bytes()).unwrap_or_default();
        Ok(stored)
    }

    async fn load_rows(&mut self, db: &Database, group: &str) -> sqlx::Result<()> {
        let rows = sqlx::query("SELECT list, place, standing, email FROM invitees WHERE grp = $1")
            .bind(group)
            .try_map(|row: AnyRow| <(String, i64, String, String)>::from_row(&row))
            .fetch_all(db.readers())
            .await?;
        for (list, place, standing, email) in rows {
            let mut others = [Standing::Contributor, Standing::Observer].into_iter();
            let standing = others
                .find(|other| other.as_str() == standing)
                .unwrap_or_default();
            if let Ok(place) = u32::try_from(place) {
                self.rows
                    .entry(list)
                    .or_default()
                    .insert(place, Row { standing, email });
            }
        }
        Ok(())
    }

    async fn load_wishes(&mut self, db: &Database, group: &str) -> sqlx::Result<()> {
        let wishes = sqlx::query_as("SELECT number, wish, at FROM member_wishes WHERE grp = $1");
        let wishes: Vec<(i64, String, i64)> = wishes.bind(group).fetch_all(db.readers()).await?;
        for (number, wish, at) in wishes {
            let number = SeatId(u32::try_from(number).unwrap_or_default());
            if wish == NO_MAIL {
                self.without_mail.insert(number, StoppedBy::Member);
            } else if wish == LETTERS {
                self.without_mail
                    .entry(number)
                    .or_insert(StoppedBy::Secretary);
            } else {
                self.asked_at.insert(number, at.cast_unsigned());
            }
        }
        Ok(())
    }

    pub(super) fn row(&self, list: &str, place: u32) -> Option<&Row> {
        self.rows.get(list)?.get(&place)
    }
}

/// Makes every process load a group's list again, but not its texts.
pub(crate) async fn note_change(db: &mut AnyConnection, group: &str) -> sqlx::Result<()> {
    let raise = sqlx::query(
        "INSERT INTO registers (grp, list_version) VALUES ($1, 1) ON CONFLICT (grp) DO UPDATE SET \
         version = registers.version + 1, additions = registers.additions + 1, list_version = registers.list_version + 1",
    );
    raise.bind(group).execute(db).await.map(drop)
}
