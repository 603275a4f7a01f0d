//! Reads and writes the registers in the database. Every write raises the group's version.

use std::sync::Arc;

use folkmoot_database::internal::from_row;
use folkmoot_protocol::reference::Reference;
use sqlx::any::AnyRow;
use sqlx::{AnyConnection, FromRow};

use super::author::Author;
use super::corrections::{self, Correction};
use super::privacy::Privacy;
use super::private_text::{PrivateText, TextKind};
use super::snapshot::StoredText;
use crate::base::database::{Database, Flag, ROWS_PER_INSERT, insert_rows};
use crate::base::file_store::{self, FileEntry, Owner, receipts};

const COLUMNS: [&str; 13] = [
    "grp",
    "hash",
    "kind",
    "salt",
    "body",
    "seat",
    "at",
    "version",
    "hidden",
    "author",
    "author_group",
    "author_seat",
    "keep_until",
];

/// A group's settings on this site.
#[derive(Debug, Clone, Default)]
pub struct Profile {
    pub group: String,
    pub privacy: Privacy,
    /// The currency of its books. Empty if it chose none.
    pub currency: String,
    /// The purpose that its founder typed. Only a decision can adopt it.
    pub purpose: String,
    /// The token of its link for asking to join. Empty while that is turned off.
    pub request_token: String,
    pub version: i64,
    /// How many of its versions only added or published texts.
    pub additions: i64,
    /// Raised when the rows behind its list of members change.
    pub list_version: i64,
    /// Whether it may have unsigned texts, from an earlier release or an archive, that haven't been hidden yet.
    pub needs_review: bool,
    /// Whether its privacy was stored on purpose, and not as the default of a row that something else needed.
    pub is_chosen: bool,
}

from_row!(Profile { group = "grp", privacy as String, currency, purpose, request_token, version, additions, list_version, needs_review as Flag, is_chosen as Flag });

/// Stores texts that members can read at once, such as the founders' names. A text that is already stored is skipped.
///
/// After deleting texts, call this with none, so that every process reloads the register.
pub async fn add_texts(
    db: &mut AnyConnection,
    group: &str,
    texts: &[PrivateText],
    now: u64,
) -> Result<(), sqlx::Error> {
    if texts.is_empty() {
        invalidate(db, group).await
    } else {
        insert(db, group, texts, now, None).await
    }
}

/// Raises a register's version in the way that makes caches reload all of it.
pub(super) async fn invalidate(db: &mut AnyConnection, group: &str) -> Result<(), sqlx::Error> {
    let raise = "INSERT INTO registers (grp) VALUES ($1) ON CONFLICT (grp) DO UPDATE SET version = registers.version + 1";
    sqlx::query(raise).bind(group).execute(db).await.map(drop)
}

/// Raises a register's version for rows that are being added or published, and returns the version to give them.
pub(super) async fn next_addition(db: &mut AnyConnection, group: &str) -> Result<i64, sqlx::Error> {
    let raise = sqlx::query(
        "INSERT INTO registers (grp) VALUES ($1) ON CONFLICT (grp) DO UPDATE \
         SET version = registers.version + 1, additions = registers.additions + 1",
    );
    raise.bind(group).execute(&mut *db).await?;
    let version = sqlx::query_scalar("SELECT version FROM registers WHERE grp = $1");
    version.bind(group).fetch_one(db).await
}

/// Who may read texts that are stored hidden, and when they expire, in Unix seconds.
#[derive(Clone, Copy)]
pub(super) struct Hiding<'a> {
    pub(super) author: &'a Author,
    pub(super) keep_until: u64,
}

pub(super) async fn insert(
    db: &mut AnyConnection,
    group: &str,
    texts: &[PrivateText],
    now: u64,
    hiding: Option<Hiding<'_>>,
) -> Result<(), sqlx::Error> {
    let version = next_addition(db, group).await?;
    let nobody = Author::default();
    let author = hiding.map_or(&nobody, |hiding| hiding.author);
    let uploader = match hiding {
        Some(_) => file_store::uploader(&author.group, author.seat),
        None => String::new(),
    };
    for chunk in texts.chunks(ROWS_PER_INSERT) {
        let mut insert = sqlx::query(insert_rows("private_texts", &COLUMNS, chunk.len()));
        for text in chunk {
            let expiry = hiding.filter(|_| text.expires);
            let hash = text.reference().hex();
            let body = match text.kind {
                TextKind::File => {
                    let entry = FileEntry {
                        group,
                        owner: Owner::Receipt(&hash),
                        uploader: &uploader,
                        at: now,
                    };
                    store_receipt(db, entry, &text.body).await?
                }
                _ => text.body.as_str(),
            };
            insert = insert
                .bind(group)
                .bind(hash)
                .bind(text.kind.as_str())
                .bind(&text.salt)
                .bind(body)
                .bind(i64::from(text.seat))
                .bind(now.cast_signed())
                .bind(version)
                .bind(i64::from(hiding.is_some()))
                .bind(&author.wallet)
                .bind(&author.group)
                .bind(i64::from(author.seat))
                .bind(expiry.map_or(0, |hiding| hiding.keep_until.cast_signed()));
        }
        insert.execute(&mut *db).await?;
    }
    Ok(())
}

/// Puts a receipt's bytes into the file store, and returns the body for its row in the register.
async fn store_receipt<'t>(
    db: &mut AnyConnection,
    entry: FileEntry<'_>,
    text: &'t str,
) -> sqlx::Result<&'t str> {
    let Some(content) = receipts::decode(text) else {
        return Ok(text);
    };
    entry.insert(db, &content).await?;
    Ok("")
}

impl Profile {
    /// Returns a number that changes unless the register has only gained texts.
    pub(super) const fn generation(&self) -> i64 {
        self.version - self.additions
    }

    /// Whether its privacy is final. Otherwise a site applies its default.
    pub(super) fn has_level(&self) -> bool {
        self.is_chosen || self.privacy.hides_names()
    }

    /// Stores the settings of a new group. A group that already has a level keeps its settings.
    pub async fn create(&self, db: &mut AnyConnection) -> Result<(), sqlx::Error> {
        let insert = sqlx::query(
            "INSERT INTO registers (grp, privacy, currency, purpose, is_chosen) VALUES ($1, $2, $3, $4, 1) ON CONFLICT (grp) DO UPDATE \
             SET privacy = $2, is_chosen = 1, version = registers.version + 1 WHERE registers.privacy = 'public' AND registers.is_chosen = 0",
        );
        let insert = insert.bind(&self.group).bind(self.privacy.as_str());
        let insert = insert.bind(&self.currency).bind(&self.purpose);
        insert.execute(db).await.map(drop)
    }

    /// Like [`Self::create`], in place of any earlier level and currency. Use it only before anybody has read the group.
    pub(crate) async fn replace(&self, db: &mut AnyConnection) -> Result<(), sqlx::Error> {
        let upsert = sqlx::query(
            "INSERT INTO registers (grp, privacy, currency, is_chosen) VALUES ($1, $2, $3, 1) ON CONFLICT (grp) DO UPDATE \
             SET privacy = $2, currency = $3, is_chosen = 1, version = registers.version + 1",
        );
        let upsert = upsert.bind(&self.group).bind(self.privacy.as_str());
        upsert.bind(&self.currency).execute(db).await.map(drop)
    }

    /// Stores imported settings in place of any public ones. Returns false if the group is already private here.
    pub async fn import(&self, db: &mut AnyConnection) -> Result<bool, sqlx::Error> {
        let upsert = sqlx::query(
            "INSERT INTO registers (grp, privacy, currency, purpose, needs_review, is_chosen) VALUES ($1, $2, $3, $4, 1, 1) ON CONFLICT (grp) DO UPDATE \
             SET privacy = $2, currency = $3, purpose = $4, needs_review = 1, is_chosen = 1, version = registers.version + 1 WHERE registers.privacy = 'public'",
        );
        let upsert = upsert.bind(&self.group).bind(self.privacy.as_str());
        let upsert = upsert.bind(&self.currency).bind(&self.purpose);
        Ok(upsert.execute(db).await?.rows_affected() > 0)
    }
}

/// Returns a number that changes whenever any register does.
pub(super) async fn sum_of_versions(db: &Database) -> Result<i64, sqlx::Error> {
    let sum = sqlx::query_scalar("SELECT CAST(coalesce(sum(version), 0) AS BIGINT) FROM registers");
    sum.fetch_one(db.readers()).await
}

/// Whether a name on the chain is a reference whose text is gone.
pub async fn is_erased(db: &Database, group: &str, name: &str) -> Result<bool, sqlx::Error> {
    let Some(reference) = Reference::parse(name) else {
        return Ok(false);
    };
    let row = sqlx::query("SELECT hash FROM private_texts WHERE grp = $1 AND hash = $2");
    let row = row.bind(group).bind(reference.hex());
    Ok(row.fetch_optional(db.readers()).await?.is_none())
}

pub(super) async fn profiles(db: &Database) -> Result<Vec<Profile>, sqlx::Error> {
    let all = sqlx::query_as("SELECT * FROM registers");
    all.fetch_all(db.readers()).await
}

/// Returns the texts that were added or published after a version, except for files. Version -1 gives all of them.
pub(super) async fn texts_after(
    db: &Database,
    group: &str,
    version: i64,
) -> Result<Vec<(Reference, StoredText)>, sqlx::Error> {
    let rows = sqlx::query(
        "SELECT hash, kind, salt, seat, body, at, hidden, author, author_group, author_seat FROM private_texts \
         WHERE grp = $1 AND version > $2 AND kind != 'file'",
    );
    let rows = rows.bind(group).bind(version);
    // Each row is converted as it arrives, so that a large register is never in memory twice.
    let texts = rows.try_map(|row: AnyRow| TextRow::from_row(&row).map(TextRow::parse));
    let texts = texts.fetch_all(db.readers()).await?;
    Ok(texts.into_iter().flatten().collect())
}

struct TextRow {
    hash: String,
    kind: String,
    salt: String,
    seat: u32,
    body: String,
    at: u64,
    hidden: i64,
    author: String,
    author_group: String,
    author_seat: u32,
}

from_row!(TextRow { hash, kind, salt, seat as i64, body, at as i64, hidden, author, author_group, author_seat as i64 });

impl TextRow {
    fn parse(self) -> Option<(Reference, StoredText)> {
        let author = Author {
            wallet: self.author,
            group: self.author_group,
            seat: self.author_seat,
        };
        let reference = Reference::from_hex(&self.hash)?;
        let text = StoredText {
            correction: Correction::parse(self.seat, &self.salt, reference).map(Box::new),
            kind: TextKind::parse(&self.kind),
            body: self.body.into(),
            at: self.at,
            hidden_for: (self.hidden != 0).then(|| Arc::new(author)),
        };
        Some((reference, text))
    }
}

/// Returns the hash, salt and body of the signed names, texts and reasons whose hashes follow `after`.
pub(crate) async fn verifiable_texts(
    db: &Database,
    group: &str,
    after: &str,
    limit: i64,
) -> Result<Vec<(String, String, String)>, sqlx::Error> {
    let rows = sqlx::query_as(
        "SELECT hash, salt, body FROM private_texts WHERE grp = $1 AND hash > $2 \
         AND kind IN ('name', 'reason', 'text') AND hidden = 0 AND salt NOT LIKE $4 ORDER BY hash LIMIT $3",
    );
    let rows = rows.bind(group).bind(after).bind(limit);
    let rows = rows.bind(format!("{}%", corrections::MARK));
    rows.fetch_all(db.readers()).await
}

/// Moves a name to the register of a subgroup, in which its member has `seat`.
pub(super) async fn move_name(
    db: &mut AnyConnection,
    name: Reference,
    parent: &str,
    subgroup: &str,
    seat: u32,
) -> Result<(), sqlx::Error> {
    sqlx::query(
        "UPDATE private_texts SET grp = $1, seat = $2, version = 0, hidden = 0, author = '', author_group = '', author_seat = 0 \
         WHERE grp = $3 AND hash = $4 AND kind = 'name'",
    )
    .bind(subgroup)
    .bind(i64::from(seat))
    .bind(parent)
    .bind(name.hex())
    .execute(db)
    .await
    .map(drop)
}
