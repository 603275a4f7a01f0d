//! A group's discussion, in the form in which it moves to another host.

use std::collections::{BTreeMap, HashMap, HashSet};

use cosmwasm_std::Binary;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::discussion::{Kind, Post, import_post, is_readable};
use serde::{Deserialize, Serialize};
use serde_json::json;
use sqlx::AnyConnection;

use super::{files, meeting_record, polls};
use crate::error::Refusal;
use crate::request::RequestContext;

#[derive(Default, Serialize, Deserialize)]
pub(crate) struct ArchivedDiscussion {
    /// Oldest first, with the IDs that they had on the old host.
    posts: Vec<Post>,
    /// The content of attachments, by post.
    files: BTreeMap<i64, Binary>,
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

impl ArchivedDiscussion {
    pub(crate) async fn read(req: &RequestContext, group: &Group) -> Result<Self, Refusal> {
        let (db, mut archive, mut ids) = (&req.site.db, Self::default(), HashSet::new());
        let posts = sqlx::query_as("SELECT * FROM posts WHERE grp = $1 ORDER BY id");
        let posts: Vec<Post> = posts.bind(group.address()).fetch_all(db.readers()).await?;
        for mut post in posts {
            if !fits(&post, group, &ids) || !is_readable(req.services(), group, &post) {
                continue;
            }
            match post.kind {
                _ if post.text.is_empty() => {}
                Kind::Poll => post.details = polls::archived(req, group, post.id).await?,
                Kind::File => {
                    archive
                        .files
                        .insert(post.id, db.posts().content(post.id).await?.into());
                }
                _ => {}
            }
            ids.insert(post.id);
            archive.posts.push(post);
        }
        Ok(archive)
    }

    /// Returns the ID of the first post that doesn't fit the chain, is repeated, or has a damaged file.
    pub(crate) fn first_invalid(&self, group: &Group) -> Option<i64> {
        let mut ids = HashSet::new();
        let invalid = self.posts.iter().find(|post| {
            let is_file = post.kind == Kind::File && !post.text.is_empty();
            let is_whole = match self.files.get(&post.id) {
                Some(content) => is_file && files::is_content_of(post, content),
                None => !is_file,
            };
            !(is_whole && fits(post, group, &ids) && ids.insert(post.id))
        });
        invalid.map(|post| post.id)
    }

    /// Stores the posts under new IDs, because other groups may have the old ones.
    pub(crate) async fn store(&self, db: &mut AnyConnection) -> Result<(), sqlx::Error> {
        let mut ids = HashMap::<i64, i64>::new();
        for post in &self.posts {
            let topic = topic_of(post).and_then(|old| ids.get(&old));
            let details = match post.reply_to().map(|old| ids.get(&old)) {
                Some(Some(parent)) => json!({ "reply_to": parent }).to_string(),
                Some(None) => String::new(),
                None => meeting_record::imported_details(post),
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
            if let Some(content) = self.files.get(&post.id) {
                let file = sqlx::query("INSERT INTO files (post, content) VALUES ($1, $2)");
                file.bind(id)
                    .bind(content.as_slice())
                    .execute(&mut *db)
                    .await?;
            }
        }
        Ok(())
    }
}
