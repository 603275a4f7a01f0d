//! Calls and lists meetings.

use folkmoot_api::limits::{MAX_TITLE, MAX_URI};
use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use serde_json::json;

use super::routes::NewMeeting;
use crate::context::Context;
use crate::discussion::text::{self, malformed};
use crate::discussion::{
    Author, Kind, Post, SHARED_MEETINGS, add_post, attendee, participant, read_post, read_thread,
};
use crate::error::Error;
use crate::oversight::overseers;
use crate::permissions::Operation;

/// The thread that holds a group's meetings.
const MEETINGS: &str = "meetings";
/// How far ahead a meeting can be.
const MAX_NOTICE: Seconds = Seconds::days(366);

/// A meeting that a member has announced.
pub struct Meeting {
    pub id: i64,
    pub title: String,
    /// Unix seconds.
    pub at: u64,
    /// Empty for a meeting in person.
    pub link: String,
    pub announced_at: u64,
    pub organiser: Author,
    /// Whether the oversight groups are invited.
    pub is_shared: bool,
}

impl Meeting {
    /// Returns `None` if the post isn't an announcement, or was deleted.
    fn of(post: Post) -> Option<Self> {
        let (at, link) = serde_json::from_str(&post.details).ok()?;
        let is_shared = post.thread == SHARED_MEETINGS;
        (is_shared || post.thread == MEETINGS).then(|| Self {
            is_shared,
            id: post.id,
            announced_at: post.at,
            organiser: post.author(),
            title: post.text,
            at,
            link,
        })
    }

    pub(super) async fn read(cx: Context<'_>, group: &Group, id: i64) -> Result<Self, Error> {
        let post = read_post(cx, group, id).await?;
        Self::of(post).ok_or_else(|| Error::missing("no-such-path"))
    }

    pub fn has_begun(&self, cx: Context<'_>) -> bool {
        self.at <= cx.now().max(cx.clock)
    }
}

/// Returns a group's meetings in chronological order. An oversight group's member gets those that they are invited to.
pub async fn list(cx: Context<'_>, group: &Group) -> Result<Vec<Meeting>, Error> {
    let mut posts = read_thread(cx, group, SHARED_MEETINGS).await?;
    if participant(cx, group, Operation::ReadDiscussion).is_ok() {
        posts.extend(read_thread(cx, group, MEETINGS).await?);
    }
    let mut meetings = Vec::from_iter(posts.into_iter().filter_map(Meeting::of));
    meetings.sort_by_key(|meeting| meeting.at);
    Ok(meetings)
}

/// Returns the new meeting's ID. The same meeting within ten minutes is stored once.
pub async fn call(cx: Context<'_>, group: &Group, meeting: NewMeeting) -> Result<i64, Error> {
    attendee(cx, group, Operation::CallMeeting)?;
    let is_shared =
        meeting.with_oversight || participant(cx, group, Operation::CallMeeting).is_err();
    if is_shared && overseers(cx.chain, group).is_empty() {
        return Err(Error::conflict("oversight-missing"));
    }
    let thread = if is_shared { SHARED_MEETINGS } else { MEETINGS };
    let title = text::line("the title", &meeting.title, MAX_TITLE)?;
    let at = meeting.at;
    let now = cx.now();
    if at <= now || at > MAX_NOTICE.after(now) {
        let start = cx.words.full_moment(at);
        return Err(malformed(format!(
            "a meeting must begin within the next 366 days, but this one begins on {start}"
        )));
    }
    let link = match meeting.link {
        Some(link) => checked_link(&link)?,
        None => String::new(),
    };
    let details = json!([at, link]).to_string();
    add_post(cx, group, thread, Kind::Meeting, title, details).await
}

fn checked_link(typed: &str) -> Result<String, Error> {
    let link = text::line("the link", typed, MAX_URI)?;
    match link.starts_with("https://") {
        true => Ok(link),
        false => Err(malformed(format!(
            "the link must start with https://, but is {link:?}"
        ))),
    }
}
