//! Shares the comments, polls, meetings and files that members post for all partners, with their authors' names.
//!
//! A received post is stored like any other. Its author's name is in its details, so erasing the post erases the name.

use std::collections::{BTreeMap, HashMap, HashSet};

use folkmoot_api::limits::MAX_NAME;
use folkmoot_api::msg::LinkSide;
use folkmoot_journal::Group;
use folkmoot_protocol::links::proxy::limits::MAX_CLOCK_SKEW;
use serde_json::{Value, json};
use sqlx::AnyConnection;

use super::answers;
use super::authors::Authors;
use super::details::{self, Checked};
use super::items::{Item, POST_KEY, Place, SharedPost, Thread};
use super::scope::Scope;
use crate::base::database::Database;
use crate::base::file_store::{FileEntry, Owner};
use crate::base::posts::anchors;
use crate::base::posts::post::{Kind, Post};
use crate::base::secret::id_of;
use crate::forum::discussion::files::FileDetails;
use crate::forum::discussion::polls::{answered_poll, answers_thread};
use crate::forum::discussion::{SHARED_MEETINGS, documents};
use crate::forum::meetings::demands;
use crate::links::addresses::local_address;
use crate::links::json::{from_json, to_json};

/// The threads whose posts start a thread of their own, each with the kind of post that is shared.
const TOPIC_THREADS: [(&str, Kind); 3] = [
    ("topics", Kind::Round),
    ("threads", Kind::Comment),
    (POLLS, Kind::Poll),
];
/// The other threads that a joint group's partners share.
const LIST_THREADS: [(&str, Kind); 3] = [
    ("meetings", Kind::Meeting),
    (demands::THREAD, Kind::Meeting),
    ("documents", Kind::File),
];
const POLLS: &str = "polls";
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
    /// The ID of a file's post. Its bytes aren't in `json`, and are read only when it is sent.
    pub(super) file: Option<i64>,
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
        let place = (thread, kind);
        let is_for_partners = TOPIC_THREADS.contains(&place) || LIST_THREADS.contains(&place);
        return (is_membership && is_for_partners) || place == (SHARED_MEETINGS, Kind::Meeting);
    };
    let is_reviewed = || {
        let found = group.and_then(|group| Some((group, group.proposal(number)?)));
        found.is_some_and(|(group, proposal)| scope.shares_proposal(group, proposal))
    };
    matches!(kind, Kind::Comment | Kind::File)
        && (scope.proxy.side != LinkSide::Reviewed || is_reviewed())
}

/// Returns the posts of one group that the partner didn't send, oldest first, and then this site's answers to its polls.
pub(super) async fn to_send(authors: Authors<'_>, group: &Group) -> sqlx::Result<Vec<PostToSend>> {
    let Authors { db, scope, .. } = authors;
    let (posts, entries) = load(db, scope, group).await?;
    let mut sender = Sender {
        authors,
        group,
        origins: origins(db, group).await?,
        entries,
        shared: HashMap::new(),
        polls: BTreeMap::new(),
        numbers: HashMap::new(),
    };
    let mut all = Vec::new();
    for post in posts {
        all.extend(sender.next(post).await?);
    }
    if scope.is_former() {
        return Ok(all);
    }
    for (id, poll) in &sender.polls {
        let parent = &sender.shared[id];
        for (key, post) in answers::to_send(authors, group, poll, &parent.0).await? {
            let json = to_json(&Item::Post(Box::new(post)));
            all.push(PostToSend {
                key,
                hash: id_of(&to_json(&(&json, parent))),
                json,
                file: None,
            });
        }
    }
    Ok(all)
}

/// Returns the posts that were written for all partners, and by each meeting's ID the posts of its thread.
async fn load(
    db: &Database,
    scope: &Scope<'_>,
    group: &Group,
) -> sqlx::Result<(Vec<Post>, HashMap<i64, Vec<Post>>)> {
    let query = sqlx::query_as(
        "SELECT * FROM posts WHERE grp = $1 AND (joint_since != 0 OR kind = 'meeting') AND at < $2 AND kind != 'draft' ORDER BY id",
    );
    let query = query.bind(group.address()).bind(scope.until.cast_signed());
    let all: Vec<Post> = query.fetch_all(db.readers()).await?;
    let mut posts = Vec::new();
    let mut entries = HashMap::<i64, Vec<Post>>::new();
    let mut demand_ids = HashSet::new();
    for post in all.into_iter().filter(|post| post.belongs_to(group)) {
        if post.thread == demands::THREAD {
            demand_ids.insert(post.id);
        }
        match post.thread.parse::<i64>() {
            Ok(id) if post.kind == Kind::Meeting && !demand_ids.contains(&id) => {
                entries.entry(id).or_default().push(post)
            }
            _ if post.joint_since != 0 => posts.push(post),
            _ => {}
        }
    }
    Ok((posts, entries))
}

/// Goes through one group's posts in order.
struct Sender<'a> {
    authors: Authors<'a>,
    group: &'a Group,
    origins: HashMap<i64, (String, String)>,
    /// The posts of each meeting's thread.
    entries: HashMap<i64, Vec<Post>>,
    /// The key and the hash of each shared post.
    shared: HashMap<i64, (String, String)>,
    /// The shared polls that haven't been deleted.
    polls: BTreeMap<i64, Post>,
    /// The ID of each author's first post, by her group, seat and admission.
    numbers: HashMap<(String, u32, i64), i64>,
}

impl Sender<'_> {
    /// Returns a post's thread with the hash of the post that it depends on, or `None` if the thread isn't shared.
    fn thread_of(&self, post: &Post) -> Option<(Thread, String)> {
        if let Some(poll) = answered_poll(&post.thread) {
            let (key, hash) = self
                .shared
                .get(&poll)
                .filter(|_| self.polls.contains_key(&poll))?;
            return Some((Thread::Answers(key.clone()), hash.clone()));
        }
        if let Ok(topic) = post.thread.parse::<i64>() {
            let (key, hash) = self.shared.get(&topic)?;
            return Some((Thread::Under(key.clone()), hash.clone()));
        }
        let is_in_scope = is_shared(
            self.authors.scope,
            Some(self.group),
            &post.thread,
            post.kind,
        );
        is_in_scope.then(|| (Thread::Named(post.thread.clone()), String::new()))
    }

    async fn next(&mut self, post: Post) -> sqlx::Result<Option<PostToSend>> {
        let scope = self.authors.scope;
        let Some((thread, topic_hash)) = self.thread_of(&post) else {
            return Ok(None);
        };
        let origin = self.origins.get(&post.id);
        let key = origin.map_or_else(|| own_key(&post), |(key, _)| key.clone());
        let is_partners = origin.is_some_and(|(_, proxy)| proxy == scope.proxy.address());
        let author = (post.home.clone(), post.seat, post.seat_since);
        let first_id = if details::is_anonymous(&post) {
            post.id
        } else {
            *self.numbers.entry(author).or_insert(post.id)
        };
        if post.text.is_empty() {
            self.shared.insert(post.id, (key, String::new()));
            return Ok(None);
        }
        let entries = self.entries.remove(&post.id).unwrap_or_default();
        // Meetings and answers keep changing, and a former partner must not learn how.
        let is_answers = matches!(thread, Thread::Answers(_));
        let is_withheld = scope.is_former() && (is_answers || post.kind == Kind::Meeting);
        let details = details::to_send(scope.chain, self.group, &post, entries);
        let Some(details) = details.filter(|_| !is_withheld) else {
            return Ok(None);
        };
        if post.kind == Kind::Poll && !is_answers {
            self.polls.insert(post.id, post.clone());
        }
        if is_partners {
            self.shared.insert(post.id, (key, String::new()));
            return Ok(None);
        }
        let parent = post.reply_to().and_then(|id| self.shared.get(&id)).cloned();
        let author = self.authors.of_post(&post, first_id).await?;
        let json = to_json(&Item::Post(Box::new(SharedPost {
            author,
            group: scope.place(self.group),
            is_announcement: post.is_announcement(),
            thread,
            opening: post.opening,
            founded_at: post.joint_since,
            kind: post.kind,
            at: post.at,
            text: post.text,
            reply_to: parent.as_ref().map(|(key, _)| key.clone()),
            details,
            content: None,
        })));
        let hash = id_of(&to_json(&(&json, topic_hash, parent)));
        self.shared.insert(post.id, (key.clone(), hash.clone()));
        Ok(Some(PostToSend {
            key,
            json,
            hash,
            file: (post.kind == Kind::File).then_some(post.id),
        }))
    }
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
        Thread::Under(key) if post.kind == Kind::Meeting => {
            let is_allowed = is_shared(scope, None, demands::THREAD, post.kind);
            let demand = find(db, group, key).await?;
            let demand = demand.filter(|(_, thread)| is_allowed && thread == demands::THREAD);
            demand.map(|(id, _)| id.to_string())
        }
        Thread::Under(key) => {
            let is_reply = matches!(post.kind, Kind::Comment | Kind::Share | Kind::File);
            let topic = find(db, group, key).await?.filter(|(_, thread)| {
                let mut topics = TOPIC_THREADS.iter();
                topics.any(|(name, kind)| name == thread && is_shared(scope, None, name, *kind))
            });
            topic.filter(|_| is_reply).map(|(id, _)| id.to_string())
        }
        Thread::Answers(key) => {
            let is_allowed = is_shared(scope, None, POLLS, post.kind);
            let poll = find(db, group, key).await?;
            let poll = poll.filter(|(_, thread)| is_allowed && thread == POLLS);
            poll.map(|(id, _)| answers_thread(id))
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
    let Some(stored) = stored_details(db, known, &group, &thread, post.kind).await? else {
        return Ok(None);
    };
    let Some(Checked { mut details, file }) = details::check(post, &stored) else {
        return Ok(None);
    };
    // A restored partner sends a name again that has been erased since its backup.
    let is_erased = from_json::<Value>(&stored).is_some_and(|earlier| earlier["author"] == "");
    details["author"] = if is_erased {
        "".into()
    } else {
        post.author.name.as_str().into()
    };
    if post.is_announcement {
        details["is_announcement"] = true.into();
    }
    if let Some(key) = &post.reply_to
        && let Some((parent, parent_thread)) = find(db, &group, key).await?
        && parent_thread == thread
    {
        details["reply_to"] = parent.into();
    }
    let id = match known {
        Some(id) => {
            let update = sqlx::query("UPDATE posts SET text = $2, details = $3 WHERE id = $1");
            let update = update.bind(id).bind(&post.text).bind(details.to_string());
            update.execute(&mut *db).await?;
            known
        }
        None => {
            let place = [group.clone(), thread, home];
            insert(db, scope, post, place, details.to_string()).await?
        }
    };
    if let Some((id, file)) = id.zip(file) {
        let entry = FileEntry {
            group: &group,
            owner: Owner::Post(id),
            uploader: "",
            at: scope.chain.now.at,
        };
        entry.insert(db, &file).await?;
    }
    Ok(id)
}

/// Returns the details of the post that an item replaces, which are empty if there is none. Returns `None` if that post
/// is of another kind, or somewhere else.
async fn stored_details(
    db: &mut AnyConnection,
    known: Option<i64>,
    group: &str,
    thread: &str,
    kind: Kind,
) -> sqlx::Result<Option<String>> {
    let Some(id) = known else {
        return Ok(Some(String::new()));
    };
    let query = sqlx::query_as("SELECT * FROM posts WHERE id = $1 AND grp = $2 AND thread = $3");
    let query = query.bind(id).bind(group).bind(thread);
    let stored: Option<Post> = query.fetch_optional(db).await?;
    Ok(stored
        .filter(|post| post.kind == kind)
        .map(|post| post.details))
}

/// The addresses and the thread are this site's.
async fn insert(
    db: &mut AnyConnection,
    scope: &Scope<'_>,
    post: &SharedPost,
    [group, thread, home]: [String; 3],
    details: String,
) -> sqlx::Result<Option<i64>> {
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
        .bind(details)
        .bind(json!(post.kind).as_str().unwrap_or_default().to_owned())
        .bind(NO_ADMISSION)
        .bind(&post.opening)
        .bind(home)
        .bind(post.founded_at)
        .fetch_all(db)
        .await?;
    Ok(inserted.pop())
}

/// A document that the group has adopted stays, without its author's name.
pub(super) async fn erase(db: &mut AnyConnection, scope: &Scope<'_>, id: i64) -> sqlx::Result<()> {
    let query = sqlx::query_as("SELECT * FROM posts WHERE id = $1");
    let post: Option<Post> = query.bind(id).fetch_optional(&mut *db).await?;
    let record = post.filter(|post| documents::is_record_in(scope.chain, post));
    let erase = match record.as_ref().and_then(FileDetails::of) {
        Some(file) => {
            let mut details = json!(file);
            details["author"] = "".into();
            let update = sqlx::query("UPDATE posts SET details = $2 WHERE id = $1");
            update.bind(id).bind(details.to_string())
        }
        None => sqlx::query("UPDATE posts SET text = '', details = '' WHERE id = $1").bind(id),
    };
    erase.execute(db).await.map(drop)
}
