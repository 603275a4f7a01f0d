//! Texts, records and files that a member has prepared for a signature.
//!
//! Only the author reads one until it is published. That happens when this site submits the signed message, or when the
//! chain refers to the text, by whatever way it got there. A text that stays unsigned is deleted once no order that
//! refers to it can be valid any more. A text that may have been signed is never deleted.

use folkmoot_detail::detail;
use folkmoot_journal::{Group, Model};
use folkmoot_rules::SeatId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use sqlx::AnyConnection;

use super::author::Author;
use super::cache::Registers;
use super::expiry::{self, end_of_day};
use super::hidden::{self, Change, Deletion, ROW_OVERHEAD, Row};
use super::private_text::{PrivateText, TextKind};
use super::store::{self, Hiding};
use super::{drafts, mentions, publishing};
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::file_store::{self, FileEntry, Owner, quota};
use crate::base::membership::{last_membership, proposer};

/// The most bytes of unsigned texts and records that a member can have. A list of 10,000 invitations takes 3 MB.
pub const MAX_TEXT_BYTES: i64 = 10_000_000;
/// The most bytes of unsigned files that a member can have, in base64. That is seven of the largest receipts.
pub const MAX_FILE_BYTES: i64 = 20_000_000;

impl Context<'_> {
    /// Stores texts that the caller is about to sign for, hidden from everybody else. The operation must have checked that
    /// the caller may.
    pub async fn keep_private(self, group: &str, texts: &[PrivateText]) -> Result<(), Error> {
        let author = Author::new(self.wallet()?, home(self, group)?);
        let receipt = texts.iter().find(|text| text.kind == TextKind::File);
        let in_drafts = if receipt.is_some() {
            drafts::size_of_receipts(self, group, &author.group, author.seat).await?
        } else {
            0
        };
        let mut transaction = self.db.begin_write().await?;
        let db = transaction.connection();
        check_quota(db, &author, texts, in_drafts).await?;
        insert(self, db, &author, group, texts).await?;
        if let Some(receipt) = receipt {
            let hash = receipt.reference().hex();
            let uploader = file_store::uploader(&author.group, author.seat);
            let entry = FileEntry {
                group,
                owner: Owner::Receipt(&hash),
                uploader: &uploader,
                at: self.now(),
            };
            quota::check(db, entry).await?;
        }
        Ok(transaction.commit().await?)
    }
}

/// Like [`Context::keep_private`], as part of a transaction, and not for files.
pub async fn keep(
    cx: Context<'_>,
    db: &mut AnyConnection,
    group: &str,
    texts: &[PrivateText],
) -> Result<(), Error> {
    keep_from(cx, db, home(cx, group)?, group, texts).await
}

/// Returns the group in which the caller signs for `group`.
fn home<'a>(cx: Context<'a>, group: &str) -> Result<&'a Group, Error> {
    let wallet = cx.wallet()?;
    match proposer(cx.model, wallet, group).or_else(|| last_membership(cx.model, wallet, group)) {
        Some(member) => Ok(member.home),
        None => cx.group(group),
    }
}

/// Like [`keep`], for a message that the caller signs in `home`.
pub(crate) async fn keep_from(
    cx: Context<'_>,
    db: &mut AnyConnection,
    home: &Group,
    group: &str,
    texts: &[PrivateText],
) -> Result<(), Error> {
    let author = Author::new(cx.wallet()?, home);
    check_quota(db, &author, texts, 0).await?;
    insert(cx, db, &author, group, texts).await
}

async fn insert(
    cx: Context<'_>,
    db: &mut AnyConnection,
    author: &Author,
    group: &str,
    texts: &[PrivateText],
) -> Result<(), Error> {
    let hiding = Hiding {
        author,
        keep_until: expiry::for_program(cx.now()),
    };
    Ok(store::insert(db, group, texts, cx.now(), Some(hiding)).await?)
}

/// `in_drafts` is the size of the receipts that the author has shared in drafts, in bytes.
async fn check_quota(
    db: &mut AnyConnection,
    author: &Author,
    texts: &[PrivateText],
    in_drafts: i64,
) -> Result<(), Error> {
    for of_files in [false, true] {
        let counted = (texts.iter()).filter(|text| (text.kind == TextKind::File) == of_files);
        let added: i64 = counted
            .map(|text| (text.body.len() as u64).cast_signed() + ROW_OVERHEAD)
            .sum();
        if added == 0 {
            continue;
        }
        let shared = if of_files { in_drafts } else { 0 };
        let bytes = added + shared + hidden::size(db, author, of_files).await?;
        let detail = if of_files && bytes > MAX_FILE_BYTES {
            detail!(
                "unsigned-files",
                bytes,
                most = MAX_FILE_BYTES,
                megabytes = MAX_FILE_BYTES / 1_000_000
            )
        } else if !of_files && bytes > MAX_TEXT_BYTES {
            detail!(
                "unsigned-texts",
                bytes,
                most = MAX_TEXT_BYTES,
                megabytes = MAX_TEXT_BYTES / 1_000_000
            )
        } else {
            continue;
        };
        return Err(Error::conflict("unsigned-quota").because(detail));
    }
    Ok(())
}

/// The caller's own hidden texts that a message refers to.
pub struct Prepared(Vec<Row>);

impl Prepared {
    pub async fn of(cx: Context<'_>, message: &(impl Serialize + Sync)) -> Result<Self, Error> {
        if cx.caller.wallet().is_none() {
            return Ok(Self(Vec::new()));
        }
        let mut rows = hidden::find(cx.db, &mentions::in_value(message)).await?;
        rows.retain(|row| cx.readable.reader().acts_for(&row.author()));
        Ok(Self(publishing::with_contents(cx.db, rows).await?))
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Lets the texts expire with the only ballot or order that refers to them, at a Unix time.
    pub async fn expire_at(&self, db: &Database, expires: u64) -> Result<(), Error> {
        Ok(hidden::change(db, &self.0, Change::ExpireAt(end_of_day(expires))).await?)
    }

    /// Stops the texts from expiring. Call this before submitting the signed message, whose outcome may stay unknown.
    pub async fn keep(&self, db: &Database) -> Result<(), Error> {
        Ok(hidden::change(db, &self.0, Change::Keep).await?)
    }

    /// Lets the members read the texts, because the relayer has accepted the message or a draft has been shared.
    pub async fn publish(&self, db: &Database) -> Result<(), Error> {
        Ok(hidden::change(db, &self.0, Change::Publish).await?)
    }
}

/// Deletes the expired texts of every group. Time is the model's, so nothing expires while the journal is behind.
pub async fn delete_expired(
    db: &Database,
    registers: &Registers,
    chain: &Model,
) -> Result<(), Error> {
    for group in hidden::groups_with_expired(db, chain.now.at).await? {
        registers.refresh(db).await?;
        registers.load_settled(db, chain, &group).await?;
        publishing::delete_expired(db, chain, &group).await?;
    }
    Ok(())
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct UnsignedText {
    /// `name`, `reason`, `text`, `record` or `file`.
    pub kind: String,
    /// JSON for a record, and base64 for a file.
    pub body: String,
}

/// Returns what a member has prepared since a Unix time and not signed, also for joint groups.
pub async fn of_member(
    db: &Database,
    group: &str,
    seat: SeatId,
    since: i64,
) -> Result<Vec<UnsignedText>, Error> {
    let rows = hidden::of_member(db, group, seat.0, since).await?;
    let text = |(kind, body)| UnsignedText { kind, body };
    Ok(rows.into_iter().map(text).collect())
}

/// Deletes what `discard` does, and also the member's own names and reasons that may have been signed.
pub async fn erase_member(
    db: &mut AnyConnection,
    group: &str,
    seat: SeatId,
    since: i64,
) -> Result<(), Error> {
    Ok(hidden::delete_of_member(db, group, seat.0, since, Deletion::Erase).await?)
}

/// Deletes the texts that a member has prepared since a Unix time and not submitted, with the addresses on such lists.
pub(crate) async fn discard(
    db: &mut AnyConnection,
    group: &str,
    seat: SeatId,
    since: i64,
) -> Result<(), Error> {
    Ok(hidden::delete_of_member(db, group, seat.0, since, Deletion::Discard).await?)
}

/// Whether [`discard`] would delete anything.
pub(crate) async fn can_discard(
    db: &Database,
    group: &str,
    seat: SeatId,
    since: i64,
) -> Result<bool, Error> {
    Ok(hidden::has_unsubmitted(db, group, seat.0, since).await?)
}
