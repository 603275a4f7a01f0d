//! A group's discussion, in the form in which it moves to another host.

use std::collections::{HashMap, HashSet};

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use serde::Deserialize;
use serde_json::json;
use sqlx::AnyConnection;

use super::staged::StagedFiles;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::file_store::{Owner, staging};
use crate::base::posts::post::{Kind, Post};
use crate::forum::discussion::files::FileDetails;
use crate::forum::discussion::import_post;
use crate::forum::discussion::polls::{Details, answered_poll, counted_answers};
use crate::forum::meetings::imported_details;

/// Says which posts an archive includes.
pub(super) type PostFilter = fn(Context<'_>, &Group, &Post) -> bool;

#[derive(Default, Deserialize)]
pub(super) struct ArchivedDiscussion {
    /// Oldest first, with the IDs that they had on the old host.
    pub(super) posts: Vec<Post>,
}

/// Returns the round, draft or poll that a post is in.
fn topic_of(post: &Post) -> Option<i64> {
    post.thread.parse().ok()
}

/// Whether the chain has a post's author and proposal, and its topic is among the `earlier` posts.
fn fits(post: &Post, group: &Group, earlier: &HashSet<i64>) -> bool {
    post.belongs_to(group)
        && (!post.home.is_empty() || group.state.seats.get(SeatId(post.seat)).is_some())
        && topic_of(post).is_none_or(|topic| earlier.contains(&topic))
        && i64::try_from(post.at).is_ok()
}

/// Returns a poll's details for another host: closed, and with its answers but not who gave them.
async fn closed_poll(cx: Context<'_>, group: &Group, poll: &Post) -> Result<String, Error> {
    let Some(mut details) = Details::parse(&poll.details) else {
        return Ok(poll.details.clone());
    };
    let answers = counted_answers(cx, group, poll.id, details.closes_at).await?;
    details.close(cx.now());
    Ok(details.with_anonymous(answers.iter().map(|answer| answer.choice)))
}

impl ArchivedDiscussion {
    pub(super) async fn read(
        cx: Context<'_>,
        group: &Group,
        includes: PostFilter,
    ) -> Result<Self, Error> {
        let mut archive = Self::default();
        let mut ids = HashSet::new();
        let posts: Vec<Post> = sqlx::query_as("SELECT * FROM posts WHERE grp = $1 ORDER BY id")
            .bind(group.address())
            .fetch_all(cx.db.readers())
            .await?;
        for mut post in posts {
            if !fits(&post, group, &ids) || !includes(cx, group, &post) {
                continue;
            }
            // A poll's own post gets the totals of these answers.
            if answered_poll(&post.thread).is_some() {
                continue;
            }
            if post.kind == Kind::Poll && !post.text.is_empty() {
                post.details = closed_poll(cx, group, &post).await?;
            }
            ids.insert(post.id);
            archive.posts.push(post);
        }
        Ok(archive)
    }

    /// Returns the ID of the first post that doesn't fit the chain, is repeated, or has a damaged file.
    pub(super) fn first_invalid(&self, group: &Group, files: &StagedFiles) -> Option<i64> {
        let mut ids = HashSet::new();
        let invalid = self.posts.iter().find(|post| {
            let is_file = post.kind == Kind::File && !post.text.is_empty();
            let is_whole = match files.attachments.get(&post.id) {
                Some(file) => {
                    is_file
                        && FileDetails::of(post)
                            .is_some_and(|details| details.sha256 == file.sha256)
                }
                None => !is_file,
            };
            !(is_whole && fits(post, group, &ids) && ids.insert(post.id))
        });
        invalid.map(|post| post.id)
    }

    /// Stores the posts under new IDs, because other groups may have the old ones.
    pub(super) async fn store(
        &self,
        db: &mut AnyConnection,
        files: &StagedFiles,
    ) -> Result<(), Error> {
        let mut ids = HashMap::<i64, i64>::new();
        for post in &self.posts {
            let topic = topic_of(post).and_then(|old| ids.get(&old));
            let details = match post.reply_to().map(|old| ids.get(&old)) {
                Some(Some(parent)) if post.expects_own_proposal() => {
                    json!({ "reply_to": parent, "by_author": true }).to_string()
                }
                Some(Some(parent)) => json!({ "reply_to": parent }).to_string(),
                Some(None) => String::new(),
                None => imported_details(post),
            };
            let thread = topic.map_or_else(|| post.thread.clone(), i64::to_string);
            let id = import_post(
                db,
                &Post {
                    thread,
                    details,
                    ..post.clone()
                },
            )
            .await?;
            ids.insert(post.id, id);
            if let Some(file) = files.attachments.get(&post.id) {
                staging::assign(db, file.id, Owner::Post(id)).await?;
            }
        }
        Ok(())
    }
}
