//! The SQL for posts, files and poll answers.

use folkmoot_detail::detail;
use folkmoot_journal::{Group, Model};
use folkmoot_rules::SeatId;
use serde_json::json;
use sqlx::{AnyConnection, AnyExecutor, AssertSqlSafe};

use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::file_store::{self, FileEntry, Owner, quota};
use crate::base::membership::Membership;
use crate::base::posts::anchors;
use crate::base::posts::post::{Author, Post};

/// The most posts that one seat can make in 24 hours.
const MAX_POSTS_PER_DAY: i64 = 100;
/// An identical post within this time counts as the same form, sent again.
pub(crate) const REPEAT_SECONDS: i64 = 600;

/// Omits the details of drafts, which are large.
const SELECT_POSTS: &str = "SELECT id, grp, thread, seat, wallet, at, text, CASE kind WHEN 'draft' THEN '' ELSE details END AS details, \
    kind, seat_since, opening, home, joint_since FROM posts";

#[derive(Default)]
pub(crate) struct PollAnswer {
    pub author: Author,
    /// The index among the poll's choices. In a poll for a date, bit `n` is set if the member can make choice `n`.
    pub choice: u32,
    pub wallet: String,
    /// The name that came from another site with an answer to a poll for a date. Otherwise empty.
    pub remote_name: String,
}

/// Reads and writes posts without checking who is asking.
#[derive(Clone, Copy)]
pub(crate) struct Posts<'a>(pub &'a Database);

impl Posts<'_> {
    /// Stores a post, and returns its ID. A form that is sent twice gets the ID of the first post.
    pub async fn add(self, post: &Post) -> Result<i64, Error> {
        let mut db = self.0.begin_write().await?;
        let id = Self::add_in(db.connection(), post).await?;
        db.commit().await?;
        Ok(id)
    }

    /// Stores an opening post and a file in its thread, or neither. Mail about the post then never lacks the file.
    pub(super) async fn add_with_file(
        self,
        post: &Post,
        mut file: Post,
        content: &[u8],
    ) -> Result<i64, Error> {
        let mut db = self.0.begin_write().await?;
        let id = Self::add_in(db.connection(), post).await?;
        file.thread = id.to_string();
        Self::attach_in(db.connection(), &file, content, u64::MAX).await?;
        db.commit().await?;
        Ok(id)
    }

    /// Like [`Self::add`], but returns `None` if its thread has a conflicting post whose ID is above `seen`.
    pub(crate) async fn add_unless(
        self,
        post: &Post,
        seen: i64,
        conflicts: impl Fn(&Post) -> bool + Send,
    ) -> Result<Option<i64>, Error> {
        let mut db = self.0.begin_write().await?;
        let sql = format!("{SELECT_POSTS} WHERE grp = $1 AND thread = $2 AND id > $3");
        let later = sqlx::query_as::<_, Post>(AssertSqlSafe(sql))
            .bind(&post.group)
            .bind(&post.thread)
            .bind(seen);
        let later = later.fetch_all(db.connection()).await?;
        let id = if later.iter().any(conflicts) {
            None
        } else {
            Some(Self::add_in(db.connection(), post).await?)
        };
        db.commit().await?;
        Ok(id)
    }

    async fn add_in(db: &mut AnyConnection, post: &Post) -> Result<i64, Error> {
        match Self::twin(&mut *db, post).await? {
            Some(id) => Ok(id),
            None => Self::insert(db, post).await,
        }
    }

    /// Finds the post that the same form made a moment ago.
    async fn twin(db: impl AnyExecutor<'_>, post: &Post) -> Result<Option<i64>, Error> {
        let twin = sqlx::query_scalar(
            "SELECT id FROM posts WHERE grp = $1 AND seat = $2 AND at > $3 AND thread = $4 AND text = $5 AND details = $6 \
             AND opening = $7 AND seat_since = $8 AND home = $9",
        );
        let twin = twin
            .bind(&post.group)
            .bind(i64::from(post.seat))
            .bind(post.at.cast_signed() - REPEAT_SECONDS)
            .bind(&post.thread)
            .bind(&post.text)
            .bind(&post.details)
            .bind(&post.opening)
            .bind(post.seat_since)
            .bind(&post.home);
        Ok(twin.fetch_optional(db).await?)
    }

    async fn insert(db: impl AnyExecutor<'_>, post: &Post) -> Result<i64, Error> {
        let added = sqlx::query_scalar(
            "INSERT INTO posts (grp, thread, seat, wallet, at, text, details, kind, seat_since, opening, home, joint_since) \
             SELECT $1, $2, $3, $4, $5, $6, $7, $8, $10, $11, $12, $13 \
             WHERE (SELECT count(*) FROM posts WHERE grp = $1 AND seat = $3 AND home = $12 AND at > $5 - 86400) < $9 RETURNING id",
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
            .bind(&post.home)
            .bind(post.joint_since)
            .fetch_all(db)
            .await
        {
            Err(sqlx::Error::Database(error)) if error.is_unique_violation() => {
                Err(Error::new(409, "has-spoken"))
            }
            added => added?.pop().ok_or_else(|| {
                Error::new(429, "too-many-acts")
                    .because(detail!("too-many-posts", limit = MAX_POSTS_PER_DAY))
            }),
        }
    }

    /// Stores a file within the quota. `most_in_thread` limits the number of its author's files in its thread.
    pub async fn attach(
        self,
        post: &Post,
        content: &[u8],
        most_in_thread: u64,
    ) -> Result<(), Error> {
        let mut db = self.0.begin_write().await?;
        Self::attach_in(db.connection(), post, content, most_in_thread).await?;
        Ok(db.commit().await?)
    }

    async fn attach_in(
        db: &mut AnyConnection,
        post: &Post,
        content: &[u8],
        most_in_thread: u64,
    ) -> Result<(), Error> {
        if Self::twin(&mut *db, post).await?.is_some() {
            return Ok(());
        }
        let id = Self::insert(&mut *db, post).await?;
        let in_thread: i64 = sqlx::query_scalar(
            "SELECT count(*) FROM posts WHERE grp = $1 AND thread = $2 AND kind = 'file' AND text != '' \
             AND seat = $3 AND home = $4 AND seat_since IN (0, $5) AND opening IN ('', $6)",
        )
        .bind(&post.group).bind(&post.thread).bind(i64::from(post.seat)).bind(&post.home).bind(post.seat_since).bind(&post.opening)
        .fetch_one(&mut *db).await?;
        if in_thread.unsigned_abs() > most_in_thread {
            let detail = format!("{in_thread} > {most_in_thread}");
            return Err(Error::conflict("files-of-thread").because(detail));
        }
        let home = if post.home.is_empty() {
            &post.group
        } else {
            &post.home
        };
        let uploader = file_store::uploader(home, post.seat);
        let entry = FileEntry {
            group: &post.group,
            owner: Owner::Post(id),
            uploader: &uploader,
            at: post.at,
        };
        entry.insert(&mut *db, content).await?;
        quota::check(db, entry).await?;
        Ok(())
    }

    pub async fn content(self, file: i64) -> Result<Vec<u8>, Error> {
        let found = file_store::of_post(self.0.readers(), file).await?;
        found.ok_or_else(|| Error::missing("no-such-path"))
    }

    /// Stores a seat's answer, replacing any earlier one. Does nothing if the poll has been deleted.
    pub async fn answer(
        self,
        member: &Membership<'_>,
        wallet: &str,
        poll: i64,
        choice: usize,
        at: u64,
    ) -> Result<(), Error> {
        let answer = sqlx::query(
            "INSERT INTO answers (poll, seat, wallet, at, choice, seat_since, home) \
             SELECT id, $1, $2, $3, $4, $5, $7 FROM posts WHERE id = $6 AND text != '' \
             ON CONFLICT (poll, home, seat) DO UPDATE SET wallet = $2, at = $3, choice = $4, seat_since = $5",
        );
        let answer = answer
            .bind(i64::from(member.seat.seat.0))
            .bind(wallet)
            .bind(at.cast_signed());
        answer
            .bind((choice as u64).cast_signed())
            .bind(anchors::seat_since(member.home, member.seat.seat))
            .bind(poll)
            .bind(Author::of(member).home)
            .execute(self.0.writer())
            .await?;
        Ok(())
    }

    /// Returns the answers that this site's members gave, except for those whose seat was lost in a rollback.
    pub async fn answers(
        self,
        chain: &Model,
        group: &Group,
        poll: i64,
    ) -> sqlx::Result<Vec<PollAnswer>> {
        let rows = sqlx::query_as(
            "SELECT home, seat, choice, wallet, seat_since FROM answers WHERE poll = $1",
        );
        let rows: Vec<(String, i64, i64, String, i64)> =
            rows.bind(poll).fetch_all(self.0.readers()).await?;
        let current = rows
            .into_iter()
            .filter_map(|(home, seat, choice, wallet, since)| {
                let author = Author {
                    home,
                    seat: SeatId(seat.try_into().ok()?),
                };
                let choice = choice.try_into().ok()?;
                anchors::is_same_seat(author.home_group(chain, group)?, author.seat, since)
                    .then_some(PollAnswer {
                        author,
                        choice,
                        wallet,
                        remote_name: String::new(),
                    })
            });
        Ok(current.collect())
    }

    /// Whether a member has answered a poll, with a seat that wasn't lost in a rollback.
    pub async fn has_answered(self, member: &Membership<'_>, poll: i64) -> Result<bool, Error> {
        let author = Author::of(member);
        let since: Option<i64> = sqlx::query_scalar(
            "SELECT seat_since FROM answers WHERE poll = $1 AND home = $2 AND seat = $3",
        )
        .bind(poll)
        .bind(&author.home)
        .bind(i64::from(author.seat.0))
        .fetch_optional(self.0.readers())
        .await?;
        Ok(since.is_some_and(|since| anchors::is_same_seat(member.home, author.seat, since)))
    }

    /// Returns the start of a query for answers, in the table `own`. Each is its poll's post, with the question as its
    /// text. Its details have the stored `choice`, and the details of the `poll`.
    pub(crate) fn select_answers() -> String {
        let details = r#"'{"choice":' || choice || ',"poll":' || details || '}'"#;
        format!(
            "SELECT id, grp, thread, own.seat, own.wallet, own.at, text, kind, own.seat_since, opening, own.home, joint_since, \
             {details} AS details FROM answers own JOIN posts ON id = poll"
        )
    }

    /// Returns a wallet's answers as posts, newest first.
    pub(crate) async fn answers_of(self, wallet: &str) -> Result<Vec<Post>, Error> {
        let sql = format!(
            "{} WHERE own.wallet = $1 ORDER BY id DESC",
            Self::select_answers()
        );
        let answers = sqlx::query_as(AssertSqlSafe(sql));
        Ok(answers.bind(wallet).fetch_all(self.0.readers()).await?)
    }

    pub async fn get(self, id: i64) -> Result<Post, Error> {
        let found = sqlx::query_as("SELECT * FROM posts WHERE id = $1")
            .bind(id)
            .fetch_optional(self.0.readers())
            .await?;
        found.ok_or_else(|| Error::missing("no-such-path"))
    }

    /// Returns a thread's posts, oldest first. Omits the details of drafts, and posts whose seat or proposal was lost
    /// in a rollback.
    pub async fn thread(self, group: &Group, thread: &str) -> Result<Vec<Post>, Error> {
        let sql =
            format!("{SELECT_POSTS} WHERE grp = $1 AND thread = CAST($2 AS TEXT) ORDER BY id");
        let posts = sqlx::query_as::<_, Post>(AssertSqlSafe(sql))
            .bind(group.address())
            .bind(thread);
        let key = format!("thread/{}/{thread}", group.address());
        let read = Box::pin(posts.fetch_all(self.0.readers()));
        let mut posts = self.0.cached(key, read).await?;
        posts.retain(|post| post.belongs_to(group));
        Ok(posts)
    }

    /// Like [`Self::thread`], for two threads in one statement.
    pub(crate) async fn two_threads(
        self,
        group: &Group,
        [first, second]: [&str; 2],
    ) -> Result<(Vec<Post>, Vec<Post>), Error> {
        // With `thread IN (…)`, SQLite may choose an index that reads all of the group's posts.
        let sql = format!(
            "{SELECT_POSTS} WHERE grp = $1 AND thread = CAST($2 AS TEXT) \
             UNION ALL {SELECT_POSTS} WHERE grp = $1 AND thread = CAST($3 AS TEXT) ORDER BY id"
        );
        let query = sqlx::query_as::<_, Post>(AssertSqlSafe(sql))
            .bind(group.address())
            .bind(first)
            .bind(second);
        let key = format!("threads/{}/{first}/{second}", group.address());
        let read = Box::pin(query.fetch_all(self.0.readers()));
        let mut posts = self.0.cached(key, read).await?;
        posts.retain(|post| post.belongs_to(group));
        Ok(posts.into_iter().partition(|post| post.thread == first))
    }

    /// Returns at most `limit` of a group's comments since a Unix time, newest first.
    pub async fn comments(self, group: &Group, since: u64, limit: i64) -> Result<Vec<Post>, Error> {
        let posts = sqlx::query_as::<_, Post>(
            "SELECT * FROM posts WHERE grp = $1 AND thread NOT IN ('threads', 'proposed') AND kind = 'remark' AND text != '' AND at >= $2 \
             ORDER BY at DESC, id DESC LIMIT CAST($3 AS BIGINT)",
        );
        let posts = posts
            .bind(group.address())
            .bind(since.cast_signed())
            .bind(limit);
        let key = format!("comments/{}/{since}/{limit}", group.address());
        let read = Box::pin(posts.fetch_all(self.0.readers()));
        let mut posts = self.0.cached(key, read).await?;
        posts.retain(|post| post.belongs_to(group));
        Ok(posts)
    }

    /// Returns the logos of all groups, oldest first.
    pub async fn logos(self) -> Result<Vec<Post>, Error> {
        let posts =
            sqlx::query_as("SELECT * FROM posts WHERE thread = 'logo' AND text != '' ORDER BY id");
        Ok(posts.fetch_all(self.0.readers()).await?)
    }

    pub(crate) async fn comment_ids(
        self,
        group: &Group,
        author: &Author,
    ) -> Result<Vec<i64>, Error> {
        let ids =
            sqlx::query_scalar("SELECT id FROM posts WHERE grp = $1 AND seat = $2 AND home = $3");
        let ids = ids
            .bind(group.address())
            .bind(i64::from(author.seat.0))
            .bind(&author.home);
        Ok(ids.fetch_all(self.0.readers()).await?)
    }

    /// Returns a wallet's posts, newest first.
    pub async fn of_wallet(self, wallet: &str) -> Result<Vec<Post>, Error> {
        Ok(
            sqlx::query_as("SELECT * FROM posts WHERE wallet = $1 AND text != '' ORDER BY id DESC")
                .bind(wallet)
                .fetch_all(self.0.readers())
                .await?,
        )
    }

    /// Does nothing if the post has been erased.
    pub(crate) async fn set_details(self, id: i64, details: &str) -> Result<(), Error> {
        let update = sqlx::query("UPDATE posts SET details = $2 WHERE id = $1 AND text != ''");
        update
            .bind(id)
            .bind(details)
            .execute(self.0.writer())
            .await?;
        Ok(())
    }

    /// Like [`Self::set_details`], but returns false if somebody else has changed the details from `old`.
    pub(crate) async fn replace_details(
        self,
        id: i64,
        old: &str,
        new: &str,
    ) -> Result<bool, Error> {
        let update = sqlx::query("UPDATE posts SET details = $3 WHERE id = $1 AND details = $2");
        let update = update.bind(id).bind(old).bind(new);
        Ok(update.execute(self.0.writer()).await?.rows_affected() == 1)
    }

    /// Erases a post's text, and with it any file or poll answers. The row remains, so that nobody can speak twice in a
    /// round.
    pub async fn erase(self, id: i64) -> Result<(), Error> {
        sqlx::query("UPDATE posts SET text = '', details = '' WHERE id = $1")
            .bind(id)
            .execute(self.0.writer())
            .await?;
        Ok(())
    }
}

/// Stores a post from an archive, without the daily limit. Returns its new ID.
pub(crate) async fn import_post(db: &mut AnyConnection, post: &Post) -> Result<i64, sqlx::Error> {
    let insert = sqlx::query_scalar(
        "INSERT INTO posts (grp, thread, seat, wallet, at, text, details, kind, seat_since, opening, home, joint_since) \
         VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12) RETURNING id",
    );
    insert
        .bind(&post.group)
        .bind(&post.thread)
        .bind(i64::from(post.seat))
        .bind(&post.wallet)
        .bind(post.at.cast_signed())
        .bind(&post.text)
        .bind(&post.details)
        .bind(json!(post.kind).as_str())
        .bind(post.seat_since)
        .bind(&post.opening)
        .bind(&post.home)
        .bind(post.joint_since)
        .fetch_one(db)
        .await
}
