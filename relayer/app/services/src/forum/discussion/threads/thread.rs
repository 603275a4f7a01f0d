//! Starts, reads and lists threads.

use std::cmp::Reverse;
use std::collections::HashMap;

use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::Group;
use serde_json::json;
use sqlx::AssertSqlSafe;

use super::announcement::{self, Announcement};
use super::routes::NewThread;
use super::task::{self, Task};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::notices::notice::RECENT;
use crate::base::paths;
use crate::base::permissions::Operation;
use crate::base::posts::post::{Kind, Post};
use crate::forum::discussion::access::{
    is_readable, new_post, participant, read_post, read_thread,
};
use crate::forum::discussion::store::Posts;
use crate::forum::discussion::text;

/// The thread that holds a group's opening posts.
pub(in crate::forum::discussion) const THREADS: &str = "threads";
/// The longest opening post in bytes, without its title.
pub const MAX_TEXT: usize = 8_000;
const AFTER_TITLE: &str = "\n\n";

/// A thread's opening post. Its title and text are empty once its author has deleted it.
#[derive(Clone)]
pub struct Thread {
    pub post: Post,
}

#[derive(Clone, Copy)]
pub struct Activity {
    pub replies: u64,
    /// The time of the latest reply, or else of the opening post, in Unix seconds.
    pub latest_at: u64,
}

impl Thread {
    fn parts(&self) -> (&str, &str) {
        let whole = self.post.text.as_str();
        whole.split_once(AFTER_TITLE).unwrap_or((whole, ""))
    }

    pub fn title(&self) -> &str {
        self.parts().0
    }

    pub fn text(&self) -> &str {
        self.parts().1
    }

    pub fn is_announcement(&self) -> bool {
        self.post.is_announcement()
    }

    /// Whether it is an announcement that an officer made, which is also mailed to the members who haven't signed in.
    pub(crate) fn is_for_list(&self) -> bool {
        Announcement::of(&self.post).is_for_list
    }

    /// Returns the hash of the file that is sent with an announcement.
    pub(in crate::forum::discussion) fn file_hash(&self) -> Option<String> {
        Announcement::of(&self.post).file
    }

    pub fn task(&self) -> Option<Task> {
        Task::of(&self.post)
    }

    /// Whether it is new enough to be news.
    pub(crate) fn is_recent(&self, cx: Context<'_>) -> bool {
        cx.clock <= RECENT.after(self.post.at)
    }

    /// Returns the key under which mail about its opening is recorded.
    pub(crate) fn notice_key(&self) -> String {
        format!("update{}", paths::thread(&self.post.group, self.post.id))
    }

    pub fn is_deleted(&self) -> bool {
        self.post.text.is_empty()
    }
}

/// Returns the new thread's ID. The same thread within ten minutes is stored once.
pub async fn start(cx: Context<'_>, group: &Group, new: NewThread) -> Result<i64, Error> {
    let post = opening_post(cx, group, &new, None).await?;
    Posts(cx.db).add(&post).await
}

/// Checks a new thread and builds its post, without storing it.
pub(in crate::forum::discussion) async fn opening_post(
    cx: Context<'_>,
    group: &Group,
    new: &NewThread,
    file_hash: Option<String>,
) -> Result<Post, Error> {
    let mut post = new_post(
        cx,
        group,
        THREADS,
        Kind::Comment,
        String::new(),
        String::new(),
    )?;
    post.text = text::line("the title", &new.title, MAX_TITLE)?;
    if !new.text.trim().is_empty() {
        post.text.push_str(AFTER_TITLE);
        post.text
            .push_str(&text::lines("the text", &new.text, MAX_TEXT)?);
    }
    if new.is_announcement {
        post.details = json!(Announcement::new(cx, group, file_hash)).to_string();
        announcement::check_limit(cx, &post).await?;
    }
    Ok(post)
}

pub async fn read(cx: Context<'_>, group: &Group, id: i64) -> Result<Thread, Error> {
    let post = read_post(cx, group, id).await?;
    if post.thread != THREADS {
        return Err(Error::missing("no-such-path"));
    }
    Ok(Thread { post })
}

/// Returns a group's threads, oldest first, including the deleted ones.
pub async fn list(cx: Context<'_>, group: &Group) -> Result<Vec<Thread>, Error> {
    let posts = read_thread(cx, group, THREADS).await?;
    Ok(posts.into_iter().map(|post| Thread { post }).collect())
}

/// Returns the recent threads and the open tasks, oldest first, except those that have been deleted.
pub async fn current(cx: Context<'_>, group: &Group) -> Result<Vec<Thread>, Error> {
    participant(cx, group, Operation::ReadDiscussion)?;
    let since = cx.clock.saturating_sub(RECENT.0);
    let select = format!(
        "SELECT * FROM posts WHERE grp = $1 AND thread = CAST($2 AS TEXT) AND (at >= $3 OR {}) AND text != '' ORDER BY id",
        task::IS_OPEN
    );
    let select = sqlx::query_as::<_, Post>(AssertSqlSafe(select))
        .bind(group.address())
        .bind(THREADS)
        .bind(since.cast_signed());
    let key = format!("new-threads/{}/{since}", group.address());
    let read = Box::pin(select.fetch_all(cx.db.readers()));
    let mut posts = cx.db.cached(key, read).await?;
    posts.retain(|post| is_readable(cx, group, post));
    Ok(posts.into_iter().map(|post| Thread { post }).collect())
}

/// Returns the threads with the latest activity first. A deleted thread stays listed while it has replies.
pub async fn by_activity(cx: Context<'_>, group: &Group) -> Result<Vec<(Thread, Activity)>, Error> {
    let threads = list(cx, group).await?;
    let select = "SELECT root.id, count(*), max(reply.at) FROM posts root JOIN posts reply \
        ON reply.grp = root.grp AND reply.thread = CAST(root.id AS TEXT) AND reply.text != '' \
        WHERE root.grp = $1 AND root.thread = $2 GROUP BY root.id";
    let rows: Vec<(i64, i64, i64)> = sqlx::query_as(select)
        .bind(group.address())
        .bind(THREADS)
        .fetch_all(cx.db.readers())
        .await?;
    let mut replied = HashMap::new();
    for (id, replies, latest_at) in rows {
        let activity = Activity {
            replies: replies.cast_unsigned(),
            latest_at: latest_at.cast_unsigned(),
        };
        replied.insert(id, activity);
    }
    let mut listed = Vec::new();
    for thread in threads {
        let unanswered = Activity {
            replies: 0,
            latest_at: thread.post.at,
        };
        let activity = replied.get(&thread.post.id).copied().unwrap_or(unanswered);
        if activity.replies > 0 || !thread.is_deleted() {
            listed.push((thread, activity));
        }
    }
    listed.sort_by_key(|(thread, activity)| Reverse((activity.latest_at, thread.post.id)));
    Ok(listed)
}
