//! The SQL for posts, files and poll answers.

use axum::http::StatusCode;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sqlx::{AnyExecutor, AssertSqlSafe, FromRow};

use super::anchors;
use crate::database::Database;
use crate::error::Refusal;

/// The most posts that one seat can make in 24 hours.
const MAX_POSTS_PER_DAY: i64 = 100;
/// An identical post within this time counts as the same form, sent again.
pub(super) const REPEAT_SECONDS: i64 = 600;

#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Kind {
    /// The opening question of a sharing round.
    Round,
    Draft,
    /// A meeting, or in its thread its agenda, its minutes or a signature of them.
    Meeting,
    /// A member's single contribution to a sharing round.
    Share,
    /// A comment on a proposal, a draft or a poll.
    Remark,
    /// An attachment in a proposal's discussion, or a group's logo.
    File,
    /// The question of a poll, or the role of an election.
    Poll,
}

impl TryFrom<String> for Kind {
    type Error = serde_json::Error;

    fn try_from(name: String) -> Result<Self, Self::Error> {
        serde_json::from_value(name.into())
    }
}

/// Its JSON form is part of the format of a group's archive.
#[derive(FromRow, Serialize, Deserialize)]
pub(super) struct Post {
    pub(super) id: i64,
    #[sqlx(rename = "grp")]
    pub(super) group: String,
    pub(super) thread: String,
    #[sqlx(try_from = "i64")]
    pub(super) seat: u32,
    pub(super) wallet: String,
    #[sqlx(try_from = "i64")]
    pub(super) at: u64,
    pub(super) text: String,
    pub(super) details: String,
    #[sqlx(try_from = "String")]
    pub(super) kind: Kind,
    /// See [`anchors::seat_since`].
    pub(super) seat_since: i64,
    /// See [`anchors::opening`].
    pub(super) opening: String,
}

impl Post {
    /// Whether the chain still has the group, seat and proposal that this post was written for.
    pub(super) fn belongs_to(&self, group: &Group) -> bool {
        let is_same_proposal = || {
            self.opening != anchors::NO_PROPOSAL
                && self.opening == anchors::opening(group, &self.thread)
        };
        self.group == group.address()
            && anchors::is_same_seat(group, SeatId(self.seat), self.seat_since)
            && (self.opening.is_empty() || is_same_proposal())
    }
}

/// The storage that a group's files use.
#[derive(FromRow)]
pub(super) struct FileUsage {
    /// The number of files from this seat in this thread.
    #[sqlx(try_from = "i64")]
    pub(super) in_thread: u64,
    /// The size of this seat's files, in bytes.
    #[sqlx(try_from = "i64")]
    pub(super) of_seat: u64,
    /// The size of all the group's files, in bytes.
    #[sqlx(try_from = "i64")]
    pub(super) of_group: u64,
}

impl Database {
    /// Stores a post, and returns its ID. A form that is sent twice gets the ID of the first post.
    pub(super) async fn add(&self, post: &Post) -> Result<i64, Refusal> {
        let mut db = self.begin_write().await?;
        let id = match Self::twin(db.connection(), post).await? {
            Some(id) => id,
            None => Self::insert(db.connection(), post).await?,
        };
        db.commit().await?;
        Ok(id)
    }

    /// Finds the post that the same form made a moment ago.
    async fn twin(db: impl AnyExecutor<'_>, post: &Post) -> Result<Option<i64>, Refusal> {
        let twin = sqlx::query_scalar(
            "SELECT id FROM posts WHERE grp = $1 AND seat = $2 AND at > $3 AND thread = $4 AND text = $5 AND details = $6 \
             AND opening = $7 AND seat_since = $8",
        );
        let twin = twin
            .bind(&post.group)
            .bind(i64::from(post.seat))
            .bind(post.at.cast_signed() - REPEAT_SECONDS)
            .bind(&post.thread)
            .bind(&post.text)
            .bind(&post.details)
            .bind(&post.opening)
            .bind(post.seat_since);
        Ok(twin.fetch_optional(db).await?)
    }

    async fn insert(db: impl AnyExecutor<'_>, post: &Post) -> Result<i64, Refusal> {
        let added = sqlx::query_scalar(
            "INSERT INTO posts (grp, thread, seat, wallet, at, text, details, kind, seat_since, opening) \
             SELECT $1, $2, $3, $4, $5, $6, $7, $8, $10, $11 \
             WHERE (SELECT count(*) FROM posts WHERE grp = $1 AND seat = $3 AND at > $5 - 86400) < $9 RETURNING id",
        );
        let added = added
            .bind(&post.group)
            .bind(&post.thread)
            .bind(i64::from(post.seat))
            .bind(&post.wallet)
            .bind(post.at.cast_signed());
        // Fetch all rows although there is at most one: the write is confirmed only when the statement completes.
        match added
            .bind(&post.text)
            .bind(&post.details)
            .bind(json!(post.kind).as_str())
            .bind(MAX_POSTS_PER_DAY)
            .bind(post.seat_since)
            .bind(&post.opening)
            .fetch_all(db)
            .await
        {
            Err(sqlx::Error::Database(error)) if error.is_unique_violation() => {
                Err(Refusal::new(StatusCode::CONFLICT, "has-spoken"))
            }
            added => added?.pop().ok_or_else(|| {
                Refusal::new(StatusCode::TOO_MANY_REQUESTS, "too-many-acts")
                    .because(format!("a seat may post {MAX_POSTS_PER_DAY} times a day"))
            }),
        }
    }

    /// Stores a file if `check_quota` accepts the usage that would result.
    pub(super) async fn attach(
        &self,
        post: &Post,
        content: &[u8],
        check_quota: impl FnOnce(FileUsage) -> Result<(), Refusal>,
    ) -> Result<(), Refusal> {
        let mut db = self.begin_write().await?;
        if Self::twin(db.connection(), post).await?.is_some() {
            return Ok(db.commit().await?);
        }
        let id = Self::insert(db.connection(), post).await?;
        let usage = sqlx::query_as(
            "SELECT 1 + count(*) FILTER (WHERE seat = $2 AND seat_since IN (0, $5) AND thread = $3 AND opening IN ('', $6)) AS in_thread, \
             $4 + coalesce(sum(length(content)) FILTER (WHERE seat = $2 AND seat_since IN (0, $5)), 0) AS of_seat, \
             $4 + coalesce(sum(length(content)), 0) AS of_group FROM posts JOIN files ON post = id WHERE grp = $1",
        );
        let usage = usage
            .bind(&post.group)
            .bind(i64::from(post.seat))
            .bind(&post.thread);
        check_quota(
            usage
                .bind((content.len() as u64).cast_signed())
                .bind(post.seat_since)
                .bind(&post.opening)
                .fetch_one(db.connection())
                .await?,
        )?;
        sqlx::query("INSERT INTO files (post, content) VALUES ($1, $2)")
            .bind(id)
            .bind(content)
            .execute(db.connection())
            .await?;
        Ok(db.commit().await?)
    }

    pub(super) async fn content(&self, file: i64) -> Result<Vec<u8>, Refusal> {
        let found = sqlx::query_scalar("SELECT content FROM files WHERE post = $1")
            .bind(file)
            .fetch_optional(self.readers())
            .await?;
        found.ok_or_else(|| Refusal::missing("no-such-path"))
    }

    /// Stores a seat's answer, replacing any earlier one. Does nothing if the poll has been deleted.
    pub(super) async fn answer(
        &self,
        group: &Group,
        poll: i64,
        (seat, wallet): (SeatId, &str),
        choice: usize,
        at: u64,
    ) -> Result<(), Refusal> {
        let answer = sqlx::query(
            "INSERT INTO answers (poll, seat, wallet, at, choice, seat_since) \
             SELECT id, $1, $2, $3, $4, $5 FROM posts WHERE id = $6 AND text != '' \
             ON CONFLICT (poll, seat) DO UPDATE SET wallet = $2, at = $3, choice = $4, seat_since = $5",
        );
        let answer = answer
            .bind(i64::from(seat.0))
            .bind(wallet)
            .bind(at.cast_signed());
        answer
            .bind((choice as u64).cast_signed())
            .bind(anchors::seat_since(group, seat))
            .bind(poll)
            .execute(self.writer())
            .await?;
        Ok(())
    }

    /// Returns each answer as the seat, the index of its choice, and the wallet that answered.
    pub(super) async fn answers(
        &self,
        group: &Group,
        poll: i64,
    ) -> Result<Vec<(u32, u32, String)>, Refusal> {
        let answers =
            sqlx::query_as("SELECT seat, choice, wallet, seat_since FROM answers WHERE poll = $1");
        let answers: Vec<(i64, i64, String, i64)> =
            answers.bind(poll).fetch_all(self.readers()).await?;
        let current = answers
            .into_iter()
            .filter_map(|(seat, choice, wallet, since)| {
                let answer = (seat.try_into().ok()?, choice.try_into().ok()?, wallet);
                anchors::is_same_seat(group, SeatId(answer.0), since).then_some(answer)
            });
        Ok(current.collect())
    }

    /// Returns a wallet's answers as posts, with the question as their text and the choice as their details.
    pub(super) async fn answers_of(&self, wallet: &str) -> Result<Vec<Post>, Refusal> {
        let details = self.dialect().pick(
            "json_object('answer', details ->> 'choices' ->> choice ->> 'label')",
            "json_build_object('answer', details::json -> 'choices' -> choice::int -> 'label')::text",
        );
        let answers = sqlx::query_as(AssertSqlSafe(format!(
            "SELECT id, grp, thread, a.seat, a.wallet, a.at, text, kind, a.seat_since, opening, {details} AS details \
             FROM answers a JOIN posts ON id = poll WHERE a.wallet = $1 ORDER BY id DESC"
        )));
        Ok(answers.bind(wallet).fetch_all(self.readers()).await?)
    }

    pub(super) async fn get(&self, id: i64) -> Result<Post, Refusal> {
        let found = sqlx::query_as("SELECT * FROM posts WHERE id = $1")
            .bind(id)
            .fetch_optional(self.readers())
            .await?;
        found.ok_or_else(|| Refusal::missing("no-such-path"))
    }

    /// Returns a thread's posts, oldest first. Omits the details of drafts, and posts whose seat or proposal was lost
    /// in a rollback.
    pub(super) async fn thread(&self, group: &Group, thread: &str) -> Result<Vec<Post>, Refusal> {
        let posts = "SELECT id, grp, thread, seat, wallet, at, text, CASE kind WHEN 'draft' THEN '' ELSE details END AS details, kind, seat_since, opening FROM posts WHERE grp = $1 AND thread = $2 ORDER BY id";
        let mut posts: Vec<Post> = sqlx::query_as(posts)
            .bind(group.address())
            .bind(thread)
            .fetch_all(self.readers())
            .await?;
        posts.retain(|post| post.belongs_to(group));
        Ok(posts)
    }

    /// Returns at most `limit` of a group's comments on proposals since a Unix time, newest first.
    pub(super) async fn comments(
        &self,
        group: &Group,
        since: u64,
        limit: i64,
    ) -> Result<Vec<Post>, Refusal> {
        let posts = sqlx::query_as(
            "SELECT * FROM posts WHERE grp = $1 AND thread LIKE 'proposal-%' AND kind = 'remark' AND text != '' AND at >= $2 \
             ORDER BY at DESC, id DESC LIMIT $3",
        );
        let posts = posts
            .bind(group.address())
            .bind(since.cast_signed())
            .bind(limit);
        let mut posts: Vec<Post> = posts.fetch_all(self.readers()).await?;
        posts.retain(|post| post.belongs_to(group));
        Ok(posts)
    }

    /// Returns the logos of all groups, oldest first.
    pub(super) async fn logos(&self) -> Result<Vec<Post>, Refusal> {
        let posts =
            sqlx::query_as("SELECT * FROM posts WHERE thread = 'logo' AND text != '' ORDER BY id");
        Ok(posts.fetch_all(self.readers()).await?)
    }

    pub(super) async fn comment_ids(
        &self,
        group: &Group,
        seat: SeatId,
    ) -> Result<Vec<i64>, Refusal> {
        let ids = sqlx::query_scalar("SELECT id FROM posts WHERE grp = $1 AND seat = $2");
        let ids = ids.bind(group.address()).bind(i64::from(seat.0));
        Ok(ids.fetch_all(self.readers()).await?)
    }

    /// Returns a wallet's posts, newest first.
    pub(super) async fn of_wallet(&self, wallet: &str) -> Result<Vec<Post>, Refusal> {
        Ok(
            sqlx::query_as("SELECT * FROM posts WHERE wallet = $1 AND text != '' ORDER BY id DESC")
                .bind(wallet)
                .fetch_all(self.readers())
                .await?,
        )
    }

    /// Does nothing if the post has been erased.
    pub(super) async fn set_details(&self, id: i64, details: &str) -> Result<(), Refusal> {
        let update = sqlx::query("UPDATE posts SET details = $2 WHERE id = $1 AND text != ''");
        update.bind(id).bind(details).execute(self.writer()).await?;
        Ok(())
    }

    /// Erases a post's text, and with it any file or poll answers. The row remains, so that nobody can speak twice in a
    /// round.
    pub(super) async fn erase(&self, id: i64) -> Result<(), Refusal> {
        sqlx::query("UPDATE posts SET text = '', details = '' WHERE id = $1")
            .bind(id)
            .execute(self.writer())
            .await?;
        Ok(())
    }
}
