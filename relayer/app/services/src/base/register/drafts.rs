//! The payment records and receipts of shared drafts. Members read them although nobody has signed them.

use std::collections::HashSet;

use folkmoot_protocol::reference::Reference;
use serde_json::Value;
use sqlx::{AnyConnection, AssertSqlSafe};

use super::hidden::ROW_OVERHEAD;
use super::{expiry, mentions, store};
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::file_store::receipts::TEXT_LENGTH;
use crate::base::posts::post::{Kind, Post};

/// A published payment record, or its receipt or its payee's name.
struct Part {
    hash: String,
    /// The bytes that a receipt takes. 0 for the other parts.
    file_bytes: i64,
}

/// Returns the parts of the payments that a draft's details refer to, except for payments in `used`.
async fn parts(
    db: &Database,
    group: &str,
    details: &str,
    used: &HashSet<Reference>,
) -> sqlx::Result<Vec<Part>> {
    let mut parts = Vec::new();
    let mut unused: HashSet<Reference> = mentions::in_text(details).collect();
    unused.retain(|reference| !used.contains(reference));
    for reference in unused {
        let query = sqlx::query_as(
            "SELECT body, version, at FROM private_texts \
             WHERE grp = $1 AND hash = $2 AND kind = 'record' AND hidden = 0 AND body LIKE '%\"payee\":%'",
        );
        let query = query.bind(group).bind(reference.hex());
        let record: Option<(String, i64, i64)> = query.fetch_optional(db.readers()).await?;
        let Some((body, version, at)) = record else {
            continue;
        };
        // A description can quote any reference, so only the rows that were stored with the record count.
        let sql = format!(
            "SELECT hash, CAST(CASE WHEN kind = 'file' THEN {TEXT_LENGTH} + {ROW_OVERHEAD} ELSE 0 END AS BIGINT) \
             FROM private_texts WHERE grp = $1 AND version = $2 AND at = $3 AND hidden = 0 \
             AND hash IN (SELECT value FROM {})",
            db.dialect().json_strings(4)
        );
        let contents = mentions::in_text(&body).filter(|inner| !used.contains(inner));
        let hashes: Value = contents.chain([reference]).map(Reference::hex).collect();
        let query = sqlx::query_as(AssertSqlSafe(sql)).bind(group);
        let query = query.bind(version).bind(at).bind(hashes.to_string());
        let rows: Vec<(String, i64)> = query.fetch_all(db.readers()).await?;
        parts.extend((rows.into_iter()).map(|(hash, file_bytes)| Part { hash, file_bytes }));
    }
    Ok(parts)
}

/// Returns the bytes that the receipts of a member's drafts take in a group, unless the chain refers to them. `home` and
/// `seat` name the member.
pub(super) async fn size_of_receipts(
    cx: Context<'_>,
    group: &str,
    home: &str,
    seat: u32,
) -> sqlx::Result<i64> {
    let query = sqlx::query_scalar(
        "SELECT details FROM posts WHERE grp = $1 AND thread = 'topics' AND kind = 'draft' AND home = $2 AND seat = $3",
    );
    let query = query
        .bind(group)
        .bind(if home == group { "" } else { home });
    let query = query.bind(i64::from(seat));
    let drafts: Vec<String> = query.fetch_all(cx.db.readers()).await?;
    let details = drafts.join(" ");
    if mentions::in_text(&details).next().is_none() {
        return Ok(0);
    }
    let on_chain = mentions::anywhere(cx.chain, group).unwrap_or_default();
    let parts = parts(cx.db, group, &details, &on_chain).await?;
    Ok(parts.iter().map(|part| part.file_bytes).sum())
}

/// The parts that only a draft refers to, which are hidden again when the draft is deleted.
pub(crate) struct Withdrawal<'a> {
    pub(crate) draft: &'a Post,
    parts: Vec<Part>,
    /// In Unix seconds, or 0 if the model can't show that the parts are unsigned.
    keep_until: u64,
}

impl<'a> Withdrawal<'a> {
    /// Returns `None` for a post that isn't the draft of a payment.
    pub(crate) async fn of(cx: Context<'_>, post: &'a Post) -> sqlx::Result<Option<Self>> {
        if post.kind != Kind::Draft || mentions::in_text(&post.details).next().is_none() {
            return Ok(None);
        }
        let on_chain = mentions::anywhere(cx.chain, &post.group);
        let group = cx.chain.group(&post.group);
        let has_whole_history = group.is_some_and(|group| {
            group.history.missing_to.is_none() && group.state.unreadable.is_empty()
        });
        let keep_until = if on_chain.is_some() && has_whole_history {
            expiry::for_program(cx.now())
        } else {
            0
        };
        let parts = parts(
            cx.db,
            &post.group,
            &post.details,
            &on_chain.unwrap_or_default(),
        )
        .await?;
        Ok((!parts.is_empty()).then_some(Self {
            draft: post,
            parts,
            keep_until,
        }))
    }

    /// Returns the withdrawals of the drafts that `is_abandoned` accepts, without the parts that the chain or another draft
    /// refers to. The model must have the group's whole history.
    pub(crate) async fn of_abandoned(
        cx: Context<'_>,
        group: &str,
        drafts: &'a [Post],
        is_abandoned: impl Fn(&Post) -> bool,
    ) -> sqlx::Result<Vec<Self>> {
        let mut withdrawals = Vec::new();
        let (abandoned, others): (Vec<&Post>, Vec<&Post>) =
            drafts.iter().partition(|draft| is_abandoned(draft));
        if abandoned.is_empty() {
            return Ok(withdrawals);
        }
        let Some(mut used) = mentions::anywhere(cx.chain, group) else {
            return Ok(withdrawals);
        };
        for draft in others {
            used.extend(mentions::in_text(&draft.details));
        }
        for draft in abandoned {
            withdrawals.push(Self {
                draft,
                parts: parts(cx.db, group, &draft.details, &used).await?,
                keep_until: expiry::for_program(cx.now()),
            });
        }
        Ok(withdrawals)
    }

    pub(crate) fn includes(&self, hash: &str) -> bool {
        self.parts.iter().any(|part| part.hash == hash)
    }

    /// The parts count towards the author's quota. They get no author's key, so they appear again whoever has signed the
    /// draft.
    pub(crate) async fn hide(&self, db: &mut AnyConnection) -> sqlx::Result<()> {
        let Post { group, home, .. } = self.draft;
        for part in &self.parts {
            sqlx::query(
                "UPDATE private_texts SET hidden = 1, author_group = $3, author_seat = $4, keep_until = $5 \
                 WHERE grp = $1 AND hash = $2 AND hidden = 0",
            )
            .bind(group)
            .bind(&part.hash)
            .bind(if home.is_empty() { group } else { home })
            .bind(i64::from(self.draft.seat))
            .bind(self.keep_until.cast_signed())
            .execute(&mut *db)
            .await?;
        }
        store::invalidate(db, group).await
    }
}
