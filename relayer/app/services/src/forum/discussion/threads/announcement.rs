//! Marks an opening post as an announcement, and limits the number of announcements.

use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use serde::{Deserialize, Serialize};

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::{Office, Role};
use crate::base::posts::post::Post;
use crate::forum::discussion::store::REPEAT_SECONDS;

/// Each announcement mails the whole group, so one member can make only this many in 24 hours.
const MAX_ANNOUNCEMENTS: i64 = 3;

/// The details of an announcement's post. Its JSON form is stored.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Announcement {
    is_announcement: bool,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(super) is_for_list: bool,
    /// The hash of the file that is sent with it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) file: Option<String>,
}

impl Announcement {
    pub(super) fn new(cx: Context<'_>, group: &Group, file: Option<String>) -> Self {
        Self {
            is_announcement: true,
            is_for_list: may_announce_to_list(cx, group),
            file,
        }
    }

    pub(super) fn of(post: &Post) -> Self {
        serde_json::from_slice(post.details.as_bytes()).unwrap_or_default()
    }
}

/// Whether the caller's announcements are also mailed to the members who haven't signed in.
pub fn may_announce_to_list(cx: Context<'_>, group: &Group) -> bool {
    Role::of(cx, group, Some(Office::Any)) == Role::Officer
}

/// A deleted post may have been an announcement that was mailed, so it counts too. A form that is sent twice doesn't.
pub(super) async fn check_limit(cx: Context<'_>, new: &Post) -> Result<(), Error> {
    let select = "SELECT count(*) FROM posts WHERE grp = $1 AND seat = $2 AND at > $3 AND home = $4 AND thread = $5 \
        AND (details LIKE '%\"is_announcement\":true%' OR text = '') \
        AND NOT (text = $6 AND details = $7 AND at > $8)";
    let earlier: i64 = sqlx::query_scalar(select)
        .bind(&new.group)
        .bind(i64::from(new.seat))
        .bind(new.at.saturating_sub(Seconds::days(1).0).cast_signed())
        .bind(&new.home)
        .bind(&new.thread)
        .bind(&new.text)
        .bind(&new.details)
        .bind(new.at.cast_signed() - REPEAT_SECONDS)
        .fetch_one(cx.db.readers())
        .await?;
    if earlier >= MAX_ANNOUNCEMENTS {
        return Err(Error::new(429, "too-many-announcements").because(MAX_ANNOUNCEMENTS));
    }
    Ok(())
}
