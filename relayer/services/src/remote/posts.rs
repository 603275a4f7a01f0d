//! Shares the comments and sharing rounds that members write for all partners, with their authors' names.
//!
//! A received post is stored like any other. Its author's name is in its details, so erasing the post erases the name.

use std::collections::HashMap;

use folkmoot_api::limits::MAX_NAME;
use folkmoot_api::msg::LinkSide;
use folkmoot_journal::Group;
use folkmoot_protocol::links::proxy::limits::MAX_CLOCK_SKEW;
use folkmoot_rules::SeatId;
use serde_json::json;
use sqlx::AnyConnection;

use super::addresses::local_address;
use super::items::{Item, POST_KEY, Place, SharedAuthor, SharedPost, Thread, to_json};
use super::scope::Scope;
use crate::database::Database;
use crate::discussion::{Kind, Post, anchors};
use crate::register::Registers;
use crate::secret::id_of;

/// The threads whose posts start a thread of their own, each with the kind of post that is shared.
const TOPIC_THREADS: [(&str, Kind); 2] = [("topics", Kind::Round), ("threads", Kind::Remark)];
/// In bytes.
const MAX_TEXT: usize = 32_000;
/// In bytes. An opening has a time and a hash.
const MAX_OPENING: usize = 100;
/// A received post's `seat_since`. Zero would mark it as one that has yet to be tied to a seat.
const NO_ADMISSION: i64 = 1;

pub(super) struct PostToSend {
    pub(super) key: String,
    pub(super) json: String,
    /// Covers the posts that this one depends on, so that it is always sent after them.
    pub(super) hash: String,
}

/// Returns the groups whose discussion crosses the link. An oversight group's own discussion doesn't.
pub(super) fn groups<'m>(scope: &Scope<'m>) -> Vec<&'m Group> {
    match scope.proxy.side {
        LinkSide::Above | LinkSide::Reviewed => scope.shared.clone(),
        LinkSide::Below | LinkSide::House => scope.written_in(),
    }
}

/// Returns the key of a post that was written on this site. Other sites pass it on unchanged.
fn own_key(post: &Post) -> String {
    let group = id_of(&post.group);
    format!("{POST_KEY}{}-{}-{}", post.id, post.at, &group[..12])
}

/// Whether a thread's posts are for the partner. `group` is missing if its copy hasn't arrived yet.
fn is_shared(scope: &Scope<'_>, group: Option<&Group>, thread: &str, kind: Kind) -> bool {
    let is_membership = matches!(scope.proxy.side, LinkSide::Above | LinkSide::Below);
    let Some(number) = anchors::proposal_of(thread) else {
        return is_membership && TOPIC_THREADS.contains(&(thread, kind));
    };
    let is_reviewed = || {
        let found = group.and_then(|group| Some((group, group.proposal(number)?)));
        found.is_some_and(|(group, proposal)| scope.shares_proposal(group, proposal))
    };
    kind == Kind::Remark && (scope.proxy.side != LinkSide::Reviewed || is_reviewed())
}

/// Returns the posts of one group that the partner didn't send, oldest first.
pub(super) async fn to_send(
    db: &Database,
    registers: &Registers,
    scope: &Scope<'_>,
    group: &Group,
) -> sqlx::Result<Vec<PostToSend>> {
    let query = sqlx::query_as(
        "SELECT * FROM posts WHERE grp = $1 AND joint_since != 0 AND at < $2 AND kind IN ('remark', 'round', 'share') ORDER BY id",
    );
    let query = query.bind(group.address()).bind(scope.until.cast_signed());
    let posts: Vec<Post> = query.fetch_all(db.readers()).await?;
    let origins = origins(db, group).await?;
    // The key and the hash of each shared post.
    let mut shared = HashMap::<i64, (String, String)>::new();
    let mut numbers = HashMap::new();
    let mut all = Vec::new();
    for post in posts {
        let topic = post.thread.parse::<i64>().ok();
        let topic = topic.and_then(|id| shared.get(&id)).cloned();
        let is_in_scope = topic.is_some() || is_shared(scope, Some(group), &post.thread, post.kind);
        if !is_in_scope || !post.belongs_to(group) {
            continue;
        }
        let origin = origins.get(&post.id);
        let key = origin.map_or_else(|| own_key(&post), |(key, _)| key.clone());
        let author = (post.home.clone(), post.seat, post.seat_since);
        let first_id = *numbers.entry(author).or_insert(post.id);
        if post.text.is_empty() || origin.is_some_and(|(_, proxy)| proxy == scope.proxy.address()) {
            shared.insert(post.id, (key, String::new()));
            continue;
        }
        let parent = post.reply_to().and_then(|id| shared.get(&id)).cloned();
        let json = to_json(&Item::Post(Box::new(SharedPost {
            author: author_of(db, registers, scope, &post, first_id).await?,
            group: scope.place(group),
            is_announcement: post.is_announcement(),
            thread: match &topic {
                Some((key, _)) => Thread::Under(key.clone()),
                None => Thread::Named(post.thread),
            },
            opening: post.opening,
            founded_at: post.joint_since,
            kind: post.kind,
            at: post.at,
            text: post.text,
            reply_to: parent.as_ref().map(|(key, _)| key.clone()),
        })));
        let hash = id_of(&to_json(&(&json, topic, parent)));
        shared.insert(post.id, (key.clone(), hash.clone()));
        all.push(PostToSend { key, json, hash });
    }
    Ok(all)
}

/// Returns the key and the link of each post in a group that came from another site.
async fn origins(db: &Database, group: &Group) -> sqlx::Result<HashMap<i64, (String, String)>> {
    let query = sqlx::query_as(
        "SELECT post, item, proxy FROM received_items JOIN posts ON id = post WHERE grp = $1 AND post > 0",
    );
    let rows: Vec<(i64, String, String)> =
        query.bind(group.address()).fetch_all(db.readers()).await?;
    Ok(rows
        .into_iter()
        .map(|(id, key, proxy)| (id, (key, proxy)))
        .collect())
}

async fn author_of(
    db: &Database,
    registers: &Registers,
    scope: &Scope<'_>,
    post: &Post,
    first_id: i64,
) -> sqlx::Result<SharedAuthor> {
    let address = if post.home.is_empty() {
        &post.group
    } else {
        &post.home
    };
    if let Some(name) = post.remote_author() {
        return Ok(SharedAuthor {
            group: address.clone(),
            number: post.seat,
            name,
        });
    }
    let seat = SeatId(post.seat);
    let member = scope.chain.group(address).and_then(|home| {
        let handover = home.successions().get(&seat).map(|handover| handover.at);
        let is_same_person = anchors::is_same_seat(home, seat, post.seat_since)
            && handover.is_none_or(|at| at <= post.at);
        home.state.seats.get(seat).filter(|_| is_same_person)
    });
    let register = registers.load(db, address).await?;
    Ok(SharedAuthor {
        group: address.clone(),
        number: u32::try_from(first_id).unwrap_or(u32::MAX),
        name: member
            .map_or("", |member| register.name(&member.name))
            .to_owned(),
    })
}

/// Finds a post in a group by its key, and returns its ID and its thread.
async fn find(
    db: &mut AnyConnection,
    group: &str,
    key: &str,
) -> sqlx::Result<Option<(i64, String)>> {
    let query = sqlx::query_as(
        "SELECT id, thread FROM received_items JOIN posts ON id = post WHERE item = $1 AND grp = $2 AND post > 0",
    );
    let received = query.bind(key).bind(group).fetch_optional(&mut *db).await?;
    let id = key
        .strip_prefix(POST_KEY)
        .and_then(|rest| rest.split('-').next());
    let Some(id) = id
        .and_then(|id| id.parse::<i64>().ok())
        .filter(|_| received.is_none())
    else {
        return Ok(received);
    };
    let query =
        sqlx::query_as("SELECT * FROM posts WHERE id = $1 AND grp = $2 AND joint_since != 0");
    let own: Option<Post> = query.bind(id).bind(group).fetch_optional(db).await?;
    Ok(own
        .filter(|post| own_key(post) == key)
        .map(|post| (post.id, post.thread)))
}

/// Whether a post in a shared group has this key. Other partners would take a second post with it for an edit of the first.
pub(super) async fn is_key_taken(
    db: &mut AnyConnection,
    scope: &Scope<'_>,
    key: &str,
) -> sqlx::Result<bool> {
    for group in &scope.shared {
        if find(db, group.address(), key).await?.is_some() {
            return Ok(true);
        }
    }
    Ok(false)
}

fn is_valid(post: &SharedPost) -> bool {
    let texts = [&post.text, &post.author.name, &post.opening];
    (1..=MAX_TEXT).contains(&post.text.len())
        && post.author.name.chars().count() <= MAX_NAME
        && post.opening.len() <= MAX_OPENING
        && post.founded_at != 0
        && !texts.iter().any(|text| text.contains('\0'))
}

/// Returns this site's name for a received post's thread, if the partner may write in it.
async fn thread_of(
    db: &mut AnyConnection,
    scope: &Scope<'_>,
    group: &str,
    post: &SharedPost,
) -> sqlx::Result<Option<String>> {
    Ok(match &post.thread {
        Thread::Named(thread) => {
            let is_allowed = is_shared(scope, scope.chain.group(group), thread, post.kind);
            is_allowed.then(|| thread.clone())
        }
        Thread::Under(key) => {
            let is_reply = matches!(post.kind, Kind::Remark | Kind::Share);
            let topic = find(db, group, key).await?.filter(|(_, thread)| {
                let mut topics = TOPIC_THREADS.iter();
                topics.any(|(name, kind)| name == thread && is_shared(scope, None, name, *kind))
            });
            topic.filter(|_| is_reply).map(|(id, _)| id.to_string())
        }
    })
}

/// Stores a partner's post, or updates the one with the ID `known`. Returns its ID, or `None` if it is refused.
pub(super) async fn store(
    db: &mut AnyConnection,
    scope: &Scope<'_>,
    known: Option<i64>,
    post: &SharedPost,
) -> sqlx::Result<Option<i64>> {
    let home = local_address(scope.proxy, &post.author.group);
    // A partner can't write in the name of this site's members.
    let is_allowed = is_valid(post) && home != scope.local.address();
    // A former partner can still remove a name from its posts.
    let is_too_late =
        scope.is_former() && known.is_none() && matches!(post.group, Place::Receiver(_));
    let Some(group) = scope
        .writable(&post.group)
        .filter(|_| is_allowed && !is_too_late)
    else {
        return Ok(None);
    };
    let Some(thread) = thread_of(db, scope, &group, post).await? else {
        return Ok(None);
    };
    let mut details = json!({ "author": post.author.name });
    if post.is_announcement {
        details["is_announcement"] = true.into();
    }
    if let Some(key) = &post.reply_to
        && let Some((parent, parent_thread)) = find(db, &group, key).await?
        && parent_thread == thread
    {
        details["reply_to"] = parent.into();
    }
    if let Some(id) = known {
        let update = sqlx::query("UPDATE posts SET text = $2, details = $3 WHERE id = $1");
        let update = update.bind(id).bind(&post.text).bind(details.to_string());
        update.execute(db).await?;
        return Ok(known);
    }
    let insert = sqlx::query_scalar(
        "INSERT INTO posts (grp, thread, seat, wallet, at, text, details, kind, seat_since, opening, home, joint_since) \
         VALUES ($1, $2, $3, '', $4, $5, $6, $7, $8, $9, $10, $11) ON CONFLICT DO NOTHING RETURNING id",
    );
    let latest = scope.chain.now.at.saturating_add(MAX_CLOCK_SKEW.0);
    let mut inserted: Vec<i64> = insert
        .bind(group)
        .bind(thread)
        .bind(i64::from(post.author.number))
        .bind(post.at.min(latest).cast_signed())
        .bind(&post.text)
        .bind(details.to_string())
        .bind(json!(post.kind).as_str().unwrap_or_default().to_owned())
        .bind(NO_ADMISSION)
        .bind(&post.opening)
        .bind(home)
        .bind(post.founded_at)
        .fetch_all(db)
        .await?;
    Ok(inserted.pop())
}

pub(super) async fn erase(db: &mut AnyConnection, id: i64) -> sqlx::Result<()> {
    let erase = sqlx::query("UPDATE posts SET text = '', details = '' WHERE id = $1");
    erase.bind(id).execute(db).await.map(drop)
}
