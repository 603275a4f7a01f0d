//! Stores a page of a partner's items. An item that is unreadable, not allowed or over quota is set aside, and reported.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use folkmoot_protocol::links::{AttachmentPage, RELEASE};
use serde::de::IgnoredAny;
use sqlx::AnyConnection;

use super::items::{Item, MAX_ITEM_BYTES, POST_KEY, Piece, TEXT_KEY, Thread};
use super::quotas::{KEPT_FOR_COMMENTS, Quota, Usage};
use super::scope::Scope;
use super::unread::{self, Unread, size};
use super::{accounts, dues, marks, posts, texts, transfers};
use crate::base::database::Database;
use crate::governance::ventures::ANSWER_KEY;
use crate::links::json::{from_json, to_json};

/// The approximate size of a row without its item, in bytes.
const ROW_OVERHEAD: i64 = 200;
/// In bytes.
const MAX_KEY: usize = 200;
/// Stands for all attachments of unknown kinds. A real key has no space.
const UNKNOWN_KIND: &str = "unknown kind";
/// Stands for all items whose keys are invalid.
const INVALID_KEY: &str = "invalid key";

/// The part of a row in `received_items` that says where its item went.
#[derive(Default)]
struct Stored {
    /// A summary's JSON, or the register from which a personal text can be erased.
    body: String,
    /// A post's ID, or 0.
    post: i64,
    bytes: i64,
    quota: String,
    /// The generation in which the partner removed the item.
    erased_in: Option<i64>,
}

struct Receiver<'a> {
    db: &'a mut AnyConnection,
    scope: &'a Scope<'a>,
    generation: i64,
    /// The base64 of the parts of a large item that have arrived.
    partial: String,
    usage: Usage,
    has_changed_copies: bool,
    has_erased: bool,
}

/// Returns a link's cursor, and whether another release read the items before it.
pub(super) async fn cursor(db: &Database, proxy: &str) -> sqlx::Result<(Option<String>, bool)> {
    let query = sqlx::query_as("SELECT last_cursor, read_by FROM link_cursors WHERE proxy = $1");
    let row: Option<(String, String)> = query.bind(proxy).fetch_optional(db.readers()).await?;
    let Some((cursor, read_by)) = row else {
        return Ok((None, false));
    };
    Ok(((!cursor.is_empty()).then_some(cursor), read_by != RELEASE))
}

/// Reads the items that an earlier release kept, which works even if the partner has gone. Also drops the cursor, so that
/// the partner sends everything again: that release may have skipped items, or ignored some of their fields.
pub(super) async fn after_upgrade(db: &Database, scope: &Scope<'_>) -> sqlx::Result<()> {
    let proxy = scope.proxy.address();
    let mut transaction = db.begin_write().await?;
    let update = sqlx::query(
        "UPDATE link_cursors SET last_cursor = '', unfinished = '', read_by = $2, version = version + 1 \
         WHERE proxy = $1 AND read_by != $2",
    );
    let update = update.bind(proxy).bind(RELEASE);
    if update
        .execute(transaction.connection())
        .await?
        .rows_affected()
        > 0
    {
        let mut receiver = Receiver::new(transaction.connection(), scope).await?;
        unread::forget(receiver.db, proxy, UNKNOWN_KIND).await?;
        let kept = unread::unreadable(receiver.db, proxy).await?;
        for (key, generation, json) in kept {
            if !json.is_empty() {
                receiver.generation = generation;
                receiver.store(&key, json).await?;
            }
        }
    }
    transaction.commit().await?;
    Ok(())
}

/// Stores the page and its cursor together.
///
/// A suspended group takes only the removals. Its cursor stays, so the rest comes again after the suspension.
pub(super) async fn page(
    db: &Database,
    scope: &Scope<'_>,
    page: AttachmentPage,
) -> sqlx::Result<()> {
    let proxy = scope.proxy.address();
    let mut transaction = db.begin_write().await?;
    let connection = transaction.connection();
    let query = sqlx::query_as("SELECT last_cursor, unfinished FROM link_cursors WHERE proxy = $1");
    let row: Option<(String, String)> = query.bind(proxy).fetch_optional(&mut *connection).await?;
    let (cursor, partial) = row.unwrap_or_default();
    // The cursor was dropped while this page was on its way.
    if cursor.is_empty() && page.after.is_some() {
        transaction.commit().await?;
        return Ok(());
    }
    let mut receiver = Receiver::new(connection, scope).await?;
    receiver.partial = partial;
    let is_suspended = scope.is_suspended();
    for attachment in page.items {
        match Piece::parse(attachment) {
            Some(piece @ (Piece::Generation { .. } | Piece::Removed { .. })) => {
                receiver.apply(piece).await?
            }
            _ if is_suspended => {}
            Some(piece) => receiver.apply(piece).await?,
            // Without a key, its author couldn't erase it, so its body isn't kept.
            None => {
                let reason = Unread::Unreadable(String::new());
                receiver.set_aside(UNKNOWN_KIND, reason).await?;
            }
        }
    }
    let changes = i64::from(receiver.has_changed_copies);
    if is_suspended {
        let update = sqlx::query("UPDATE link_cursors SET version = version + $2 WHERE proxy = $1");
        let update = update.bind(proxy).bind(changes);
        update.execute(receiver.db).await?;
    } else {
        let upsert = sqlx::query(
            "INSERT INTO link_cursors (proxy, last_cursor, unfinished, version, read_by) VALUES ($1, $2, $3, 1, $5) \
             ON CONFLICT (proxy) DO UPDATE SET last_cursor = $2, unfinished = $3, version = link_cursors.version + $4",
        );
        let upsert = upsert.bind(proxy).bind(page.cursor).bind(receiver.partial);
        let upsert = upsert.bind(changes).bind(RELEASE);
        upsert.execute(receiver.db).await?;
    }
    let has_erased = receiver.has_erased;
    transaction.commit().await?;
    if has_erased {
        db.scrub().await;
    }
    Ok(())
}

impl<'a> Receiver<'a> {
    async fn new(db: &'a mut AnyConnection, scope: &'a Scope<'a>) -> sqlx::Result<Self> {
        let usage = Usage::load(db, scope).await?;
        Ok(Self {
            db,
            scope,
            generation: 0,
            partial: String::new(),
            usage,
            has_changed_copies: false,
            has_erased: false,
        })
    }

    async fn apply(&mut self, piece: Piece) -> sqlx::Result<()> {
        let proxy = self.scope.proxy.address();
        match piece {
            Piece::Item { key, .. }
            | Piece::Part { key, .. }
            | Piece::Removed { key }
            | Piece::TooLarge { key }
                if !is_key(&key) =>
            {
                self.set_aside(INVALID_KEY, Unread::Refused).await?;
            }
            Piece::Generation { generation } => self.generation = generation.cast_signed(),
            Piece::Item { key, item } => self.store(&key, item.to_string()).await?,
            Piece::Part {
                key,
                offset,
                data,
                is_last,
            } => {
                self.add_part(offset, &data);
                if is_last {
                    let bytes = BASE64_STANDARD.decode(std::mem::take(&mut self.partial));
                    let json = String::from_utf8(bytes.unwrap_or_default());
                    self.store(&key, json.unwrap_or_default()).await?;
                }
            }
            Piece::TooLarge { key } => self.set_aside(&key, Unread::OverQuota).await?,
            Piece::Removed { key } => {
                self.has_erased |= unread::forget(self.db, proxy, &key).await?;
                self.remove(&key, Some(self.generation)).await?;
            }
            Piece::NeedsRelease { .. } => {}
            Piece::Complete {} => {
                self.has_erased |= unread::forget_lost(self.db, proxy, self.generation).await?;
                let query = sqlx::query_scalar(
                    "SELECT item FROM received_items WHERE proxy = $1 AND generation != $2 AND bytes > $3",
                );
                let query = query.bind(proxy).bind(self.generation);
                let lost: Vec<String> = query.bind(ROW_OVERHEAD).fetch_all(&mut *self.db).await?;
                for key in lost {
                    self.remove(&key, None).await?;
                }
            }
        }
        Ok(())
    }

    fn add_part(&mut self, offset: usize, data: &str) {
        if offset == 0 {
            self.partial.clear();
        }
        let fits = offset == self.partial.len()
            && (offset + data.len()) / 4 * 3 <= MAX_ITEM_BYTES
            && data.bytes().all(|byte| byte.is_ascii_graphic());
        if fits {
            self.partial.push_str(data);
        } else {
            self.partial.clear();
        }
    }

    async fn stored(&mut self, key: &str) -> sqlx::Result<Option<Stored>> {
        let query = sqlx::query_as(
            "SELECT body, post, bytes, quota, erased, generation FROM received_items WHERE proxy = $1 AND item = $2",
        );
        let query = query.bind(self.scope.proxy.address()).bind(key);
        let row: Option<(String, i64, i64, String, i64, i64)> =
            query.fetch_optional(&mut *self.db).await?;
        Ok(
            row.map(|(body, post, bytes, quota, erased, generation)| Stored {
                body,
                post,
                bytes,
                quota,
                erased_in: (erased != 0).then_some(generation),
            }),
        )
    }

    async fn set_aside(&mut self, key: &str, reason: Unread) -> sqlx::Result<()> {
        unread::note(self.db, self.scope, key, self.generation, reason).await
    }

    async fn store(&mut self, key: &str, json: String) -> sqlx::Result<()> {
        let Some(reason) = self.try_store(key, json).await? else {
            self.has_erased |= unread::forget(self.db, self.scope.proxy.address(), key).await?;
            return Ok(());
        };
        self.set_aside(key, reason).await
    }

    /// Returns the reason if members can't see the whole item.
    async fn try_store(&mut self, key: &str, json: String) -> sqlx::Result<Option<Unread>> {
        let Some(mut item) = from_json::<Item>(&json) else {
            return Ok(Some(match from_json::<IgnoredAny>(&json) {
                Some(_) => Unread::Unreadable(json),
                None => Unread::Refused,
            }));
        };
        let earlier = self.stored(key).await?.unwrap_or_default();
        // A restored partner has forgotten the erasures since its backup.
        if is_personal(&item)
            && earlier
                .erased_in
                .is_some_and(|then| then != self.generation)
        {
            return Ok(None);
        }
        let quota = Quota::of(&item);
        let left = self.usage.left(quota);
        let mut bytes = size(&json) + ROW_OVERHEAD;
        let mut shortfall = None;
        // Members still see a file's post if there is no room for its bytes, and are told so when they download it.
        if let Item::Post(post) = &mut item
            && bytes - earlier.bytes > (left - KEPT_FOR_COMMENTS).max(0)
            && let Some(content) = post.content.take()
        {
            bytes -= size(&content);
            shortfall = Some(Unread::OverQuota);
        }
        let growth = bytes - earlier.bytes;
        if growth > left.max(0) {
            return Ok(Some(Unread::OverQuota));
        }
        // A text's hash doesn't cover its kind, so a partner could otherwise move it to another quota.
        let counted = match earlier.quota.as_str() {
            "" => quota.as_str().to_owned(),
            first => first.to_owned(),
        };
        let Some(mut placed) = self.place(key, item, json, earlier).await? else {
            return Ok(Some(Unread::Refused));
        };
        self.usage.add(&counted, growth);
        placed.bytes = bytes;
        placed.quota = counted;
        self.save(key, placed).await?;
        Ok(shortfall)
    }

    /// Puts an item where members read it. Returns `None` if it is refused.
    async fn place(
        &mut self,
        key: &str,
        item: Item,
        json: String,
        earlier: Stored,
    ) -> sqlx::Result<Option<Stored>> {
        let scope = self.scope;
        let with_body = |body| Stored {
            body,
            ..Stored::default()
        };
        Ok(match item {
            Item::Post(post) if key.starts_with(POST_KEY) => {
                let known = Some(earlier.post).filter(|id| *id > 0);
                if known.is_none() && posts::is_key_taken(self.db, scope, key).await? {
                    return Ok(None);
                }
                self.has_erased |= known.is_some();
                let id = posts::store(self.db, scope, known, &post).await?;
                id.map(|post| Stored {
                    post,
                    ..Stored::default()
                })
            }
            Item::Text(text) => {
                let register = texts::store(self.db, scope, key, text).await?;
                // A text that arrives again stays erasable.
                register.map(|register| with_body(register.max(earlier.body)))
            }
            Item::Transfers(rows) if key.starts_with(transfers::TRANSFERS_KEY) => {
                let is_stored = transfers::store(self.db, scope, rows).await?;
                is_stored.then(Stored::default)
            }
            Item::Account(account) => {
                let is_stored = accounts::store(self.db, scope, key, account).await?;
                is_stored.then(Stored::default)
            }
            Item::Dues(shared) if key == dues::KEY => {
                let is_stored = dues::store(self.db, scope, &shared).await?;
                is_stored.then(Stored::default)
            }
            Item::Answer(answer) if key.starts_with(ANSWER_KEY) => {
                Some(with_body(to_json(&answer)))
            }
            Item::Paid(mark) if key.starts_with("paid/") => {
                let is_stored = marks::store(self.db, scope, mark).await?;
                is_stored.then(Stored::default)
            }
            Item::Group(_) | Item::Proposal(_) | Item::Books { .. } | Item::Parts(_)
                if is_summary(key) =>
            {
                self.has_changed_copies = true;
                Some(with_body(json))
            }
            _ => None,
        })
    }

    async fn save(&mut self, key: &str, stored: Stored) -> sqlx::Result<()> {
        let upsert = sqlx::query(
            "INSERT INTO received_items (proxy, item, generation, body, post, bytes, quota, erased) \
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8) \
             ON CONFLICT (proxy, item) DO UPDATE SET generation = $3, body = $4, post = $5, bytes = $6, quota = $7, erased = $8",
        );
        let upsert = upsert.bind(self.scope.proxy.address()).bind(key);
        let upsert = upsert.bind(self.generation).bind(stored.body);
        let upsert = upsert.bind(stored.post).bind(stored.bytes);
        let erased = i64::from(stored.erased_in.is_some());
        let upsert = upsert.bind(stored.quota).bind(erased);
        upsert.execute(&mut *self.db).await.map(drop)
    }

    /// Erases a post, a personal text or a summary. Other texts and marks belong to the group's record, and stay.
    async fn remove(&mut self, key: &str, erased_in: Option<i64>) -> sqlx::Result<()> {
        let stored = self.stored(key).await?;
        let Some(stored) = stored.filter(|stored| stored.bytes > ROW_OVERHEAD) else {
            return Ok(());
        };
        if is_summary(key) {
            self.has_changed_copies = true;
        } else if key.starts_with(accounts::KEY) {
            accounts::remove(self.db, self.scope, key).await?;
        } else if key == dues::KEY {
            dues::remove(self.db, self.scope).await?;
        } else if stored.post > 0 {
            posts::erase(self.db, self.scope, stored.post).await?;
            self.has_erased = true;
        } else if key.starts_with(TEXT_KEY) && !stored.body.is_empty() {
            texts::erase(self.db, &stored.body, key).await?;
            self.has_erased = true;
        } else if !key.starts_with(ANSWER_KEY) {
            return self.save(key, stored).await;
        }
        self.usage.add(&stored.quota, ROW_OVERHEAD - stored.bytes);
        // The row stays, so that replies still find an erased post.
        let emptied = Stored {
            body: String::new(),
            post: stored.post,
            bytes: ROW_OVERHEAD,
            quota: stored.quota,
            erased_in,
        };
        self.save(key, emptied).await
    }
}

/// Whether an item is one person's words or name. A group's answers to a poll reuse their key after a removal.
fn is_personal(item: &Item) -> bool {
    match item {
        Item::Post(post) => !matches!(post.thread, Thread::Answers(_)),
        Item::Text(_) => true,
        _ => false,
    }
}

fn is_key(key: &str) -> bool {
    key.len() <= MAX_KEY && key.bytes().all(|byte| byte.is_ascii_graphic())
}

pub(super) fn is_summary(key: &str) -> bool {
    let kind = key.split('/').next();
    matches!(kind, Some("group" | "proposal" | "books" | "parts"))
}
