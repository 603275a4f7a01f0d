//! A member's posts and answers to polls, in their own group and in its joint groups.

use serde::Deserialize;
use serde_json::json;
use sqlx::{AnyConnection, AssertSqlSafe};

use super::inventory;
use super::subject::Subject;
use super::types::{OwnPost, rfc3339};
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::posts::post::{Kind, Post};
use crate::forum::discussion::Posts;
use crate::forum::discussion::polls::{Details, counted_answers};

/// Returns the posts that the caller's key wrote in any group, newest first.
pub async fn posts_of_caller(cx: Context<'_>) -> Result<Vec<Post>, Error> {
    Posts(cx.db).of_wallet(cx.wallet()?).await
}

/// Returns the answers that the caller's key gave, each as a post with the poll's question.
pub async fn answers_of_caller(cx: Context<'_>) -> Result<Vec<Post>, Error> {
    let stored = Posts(cx.db).answers_of(cx.wallet()?).await?;
    Ok(stored.into_iter().map(with_labels).collect())
}

impl OwnPost {
    /// `origin` is the site's public address.
    pub fn new(post: &Post, origin: &str) -> Self {
        Self {
            group: post.group.clone(),
            thread: post.thread.clone(),
            at: rfc3339(post.at),
            text: post.text.clone(),
            details: serde_json::from_slice(post.details.as_bytes()).ok(),
            download: (post.kind == Kind::File).then(|| format!("{origin}/files/{}", post.id)),
        }
    }
}

/// Runs a query whose table `own` has posts or answers, for the member's rows. A key identifies the rows of a seat that
/// was lost in a rollback, and the seat identifies those of a key that has been replaced.
async fn select(db: &Database, subject: Subject<'_>, from: &str) -> sqlx::Result<Vec<Post>> {
    let select = format!(
        "{from} WHERE text != '' AND (grp = $1 AND own.home = '' OR own.home = $1 AND own.home != '') \
         AND (own.seat = $2 AND own.seat_since IN (0, $3) AND own.at >= $4 \
              OR own.seat_since != $3 AND own.wallet IN (SELECT value FROM {})) ORDER BY id",
        db.dialect().json_strings(5)
    );
    sqlx::query_as(AssertSqlSafe(select))
        .bind(subject.address())
        .bind(subject.number())
        .bind(subject.seat.since.cast_signed())
        .bind(subject.since())
        .bind(subject.keys_json())
        .fetch_all(db.readers())
        .await
}

pub(super) async fn posts(db: &Database, subject: Subject<'_>) -> sqlx::Result<Vec<Post>> {
    select(db, subject, "SELECT * FROM posts own").await
}

/// Returns each answer as its poll's post, with the member as its author and `{"answer": LABEL}` as its details.
pub(super) async fn answers(db: &Database, subject: Subject<'_>) -> sqlx::Result<Vec<Post>> {
    let stored = select(db, subject, &Posts::select_answers()).await?;
    Ok(stored.into_iter().map(with_labels).collect())
}

/// Replaces a stored answer with the label of the choice, or with the labels of the dates.
fn with_labels(mut answer: Post) -> Post {
    #[derive(Deserialize)]
    struct Stored {
        choice: u32,
        poll: Details,
    }
    let stored = serde_json::from_slice::<Stored>(answer.details.as_bytes());
    let labels = stored.map(|Stored { choice, poll }| {
        let indexes = poll.chosen(choice);
        indexes
            .iter()
            .map(|&index| poll.choices[index].label.as_str())
            .collect::<Vec<_>>()
            .join(", ")
    });
    answer.details = json!({ "answer": labels.ok() }).to_string();
    answer
}

/// An answer that is about to be erased.
pub(super) struct Answer {
    post: Post,
    /// The choice, if it is part of a closed poll's result.
    counted: Option<u32>,
}

pub(super) async fn answers_to_erase(
    cx: Context<'_>,
    subject: Subject<'_>,
) -> Result<Vec<Answer>, Error> {
    let mut found = Vec::new();
    for post in answers(cx.db, subject).await? {
        let poll = Posts(cx.db).get(post.id).await?;
        let mut counted = None;
        if let Some(group) = cx.chain.group(&poll.group)
            && let Some(details) = Details::parse(&poll.details)
            && !details.is_open(cx.now())
        {
            let all = counted_answers(cx, group, poll.id, details.closes_at).await?;
            let own = all.iter().find(|answer| answer.author == post.author());
            counted = own.map(|answer| answer.choice);
        }
        found.push(Answer { post, counted });
    }
    Ok(found)
}

/// A closed poll keeps the choice without its author. Otherwise its result would change, and reveal the choice.
pub(super) async fn erase_answer(db: &mut AnyConnection, answer: &Answer) -> sqlx::Result<()> {
    let poll = answer.post.id;
    let deleted = sqlx::query("DELETE FROM answers WHERE poll = $1 AND home = $2 AND seat = $3")
        .bind(poll)
        .bind(&answer.post.home)
        .bind(i64::from(answer.post.seat))
        .execute(&mut *db)
        .await?;
    if answer.counted.is_none() || deleted.rows_affected() == 0 {
        return Ok(());
    }
    let stored: String = sqlx::query_scalar("SELECT details FROM posts WHERE id = $1")
        .bind(poll)
        .fetch_one(&mut *db)
        .await?;
    if let Some(details) = Details::parse(&stored) {
        sqlx::query("UPDATE posts SET details = $2 WHERE id = $1")
            .bind(poll)
            .bind(details.with_anonymous(answer.counted))
            .execute(db)
            .await?;
    }
    Ok(())
}

/// The logo is the group's, and an election's only text is the name of a role.
fn is_erasable(post: &Post) -> bool {
    let is_election = Details::parse(&post.details).is_some_and(|details| details.is_election);
    inventory::erases_post(post.kind) && post.thread != "logo" && !is_election
}

/// Triggers delete a post's file, its search terms and the answers to it.
pub(super) async fn erase_post(db: &mut AnyConnection, post: &Post) -> sqlx::Result<()> {
    if is_erasable(post) {
        let erase = sqlx::query("UPDATE posts SET text = '', details = '' WHERE id = $1");
        erase.bind(post.id).execute(db).await?;
    }
    Ok(())
}
