//! Stores a page of a partner's items. An item that is malformed, not allowed or over quota is skipped.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use folkmoot_protocol::links::AttachmentPage;
use sqlx::AnyConnection;

use super::items::{Item, MAX_ITEM_BYTES, POST_KEY, Piece, TEXT_KEY, from_json};
use super::scope::Scope;
use super::{marks, posts, texts};
use crate::database::Database;
use crate::register::TextKind;

/// The most that one link can store, in bytes.
const MAX_LINK_BYTES: i64 = 50_000_000;
/// Files stop earlier, so that they never keep a proposal from arriving.
const MAX_BYTES_WITH_FILES: i64 = 40_000_000;
/// What a row takes besides its item, roughly, in bytes.
const ROW_OVERHEAD: i64 = 200;
/// In bytes.
const MAX_KEY: usize = 200;

/// The part of a row in `received_items` that says where its item went.
#[derive(Default)]
struct Stored {
    /// A summary's JSON, or the register from which a personal text can be erased.
    body: String,
    /// A post's ID, or 0.
    post: i64,
    bytes: i64,
}

struct Receiver<'a> {
    db: &'a mut AnyConnection,
    scope: &'a Scope<'a>,
    generation: i64,
    /// The base64 of the parts of a large item that have arrived.
    partial: String,
    /// The size of all the link's items.
    bytes: i64,
    has_changed_copies: bool,
    has_erased: bool,
    skipped: usize,
}

pub(super) async fn cursor(db: &Database, proxy: &str) -> sqlx::Result<Option<String>> {
    let query = sqlx::query_scalar("SELECT last_cursor FROM link_cursors WHERE proxy = $1");
    query.bind(proxy).fetch_optional(db.readers()).await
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
    let partial = sqlx::query_scalar("SELECT unfinished FROM link_cursors WHERE proxy = $1");
    let partial: Option<String> = partial.bind(proxy).fetch_optional(&mut *connection).await?;
    let bytes = sqlx::query_scalar(
        "SELECT CAST(coalesce(sum(bytes), 0) AS BIGINT) FROM received_items WHERE proxy = $1",
    );
    let bytes: i64 = bytes.bind(proxy).fetch_one(&mut *connection).await?;
    let mut receiver = Receiver {
        db: connection,
        scope,
        generation: 0,
        partial: partial.unwrap_or_default(),
        bytes,
        has_changed_copies: false,
        has_erased: false,
        skipped: 0,
    };
    let is_suspended = scope.is_suspended();
    for piece in page.items.into_iter().filter_map(Piece::parse) {
        if !is_suspended || matches!(piece, Piece::Generation { .. } | Piece::Removed { .. }) {
            receiver.apply(piece).await?;
        }
    }
    let changes = i64::from(receiver.has_changed_copies);
    if is_suspended {
        let update = sqlx::query("UPDATE link_cursors SET version = version + $2 WHERE proxy = $1");
        let update = update.bind(proxy).bind(changes);
        update.execute(receiver.db).await?;
    } else {
        let upsert = sqlx::query(
            "INSERT INTO link_cursors (proxy, last_cursor, unfinished, version) VALUES ($1, $2, $3, 1) \
             ON CONFLICT (proxy) DO UPDATE SET last_cursor = $2, unfinished = $3, version = link_cursors.version + $4",
        );
        let upsert = upsert.bind(proxy).bind(page.cursor).bind(receiver.partial);
        upsert.bind(changes).execute(receiver.db).await?;
    }
    let (skipped, has_erased) = (receiver.skipped, receiver.has_erased);
    transaction.commit().await?;
    if skipped > 0 {
        tracing::warn!(
            proxy,
            skipped,
            "some of a partner's attachments were invalid or over quota"
        );
    }
    if has_erased {
        db.scrub().await;
    }
    Ok(())
}

impl Receiver<'_> {
    async fn apply(&mut self, piece: Piece) -> sqlx::Result<()> {
        match piece {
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
            Piece::Removed { key } if is_key(&key) => self.remove(&key).await?,
            Piece::Removed { .. } => self.skipped += 1,
            Piece::Complete {} => {
                let query = sqlx::query_scalar(
                    "SELECT item FROM received_items WHERE proxy = $1 AND generation != $2 AND bytes > $3",
                );
                let query = query.bind(self.scope.proxy.address()).bind(self.generation);
                let lost: Vec<String> = query.bind(ROW_OVERHEAD).fetch_all(&mut *self.db).await?;
                for key in lost {
                    self.remove(&key).await?;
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
        match fits {
            true => self.partial.push_str(data),
            false => self.partial.clear(),
        }
    }

    async fn stored(&mut self, key: &str) -> sqlx::Result<Option<Stored>> {
        let query = sqlx::query_as(
            "SELECT body, post, bytes FROM received_items WHERE proxy = $1 AND item = $2",
        );
        let query = query.bind(self.scope.proxy.address()).bind(key);
        let row: Option<(String, i64, i64)> = query.fetch_optional(&mut *self.db).await?;
        Ok(row.map(|(body, post, bytes)| Stored { body, post, bytes }))
    }

    async fn store(&mut self, key: &str, json: String) -> sqlx::Result<()> {
        let Some(mut item) = from_json::<Item>(&json).filter(|_| is_key(key)) else {
            self.skipped += 1;
            return Ok(());
        };
        let earlier = self.stored(key).await?.unwrap_or_default();
        let mut bytes = (json.len() as u64).cast_signed() + ROW_OVERHEAD;
        // Members still see a file's post if there is no room for its bytes, and are told so when they download it.
        if let Item::Post(post) = &mut item
            && bytes > earlier.bytes
            && self.bytes - earlier.bytes + bytes > MAX_BYTES_WITH_FILES
            && let Some(content) = post.content.take()
        {
            bytes -= (content.len() as u64).cast_signed();
        }
        let total = self.bytes - earlier.bytes + bytes;
        let limit = match &item {
            Item::Text(text) if text.kind == TextKind::File.as_str() => MAX_BYTES_WITH_FILES,
            _ => MAX_LINK_BYTES,
        };
        let placed = match total <= limit || bytes <= earlier.bytes {
            true => self.place(key, item, json, earlier).await?,
            false => None,
        };
        let Some(placed) = placed else {
            self.skipped += 1;
            return Ok(());
        };
        self.bytes = total;
        self.save(key, Stored { bytes, ..placed }).await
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
            Item::Paid(mark) if key.starts_with("paid/") => {
                let is_stored = marks::store(self.db, scope, mark).await?;
                is_stored.then(Stored::default)
            }
            Item::Group(_) | Item::Proposal(_) | Item::Books { .. } if is_summary(key) => {
                self.has_changed_copies = true;
                Some(with_body(json))
            }
            _ => None,
        })
    }

    async fn save(&mut self, key: &str, stored: Stored) -> sqlx::Result<()> {
        let upsert = sqlx::query(
            "INSERT INTO received_items (proxy, item, generation, body, post, bytes) VALUES ($1, $2, $3, $4, $5, $6) \
             ON CONFLICT (proxy, item) DO UPDATE SET generation = $3, body = $4, post = $5, bytes = $6",
        );
        let upsert = upsert.bind(self.scope.proxy.address()).bind(key);
        let upsert = upsert.bind(self.generation).bind(stored.body);
        let upsert = upsert.bind(stored.post).bind(stored.bytes);
        upsert.execute(&mut *self.db).await.map(drop)
    }

    /// Erases a post, a personal text or a summary. Other texts and marks belong to the group's record, and stay.
    async fn remove(&mut self, key: &str) -> sqlx::Result<()> {
        let stored = self.stored(key).await?;
        let Some(stored) = stored.filter(|stored| stored.bytes > ROW_OVERHEAD) else {
            return Ok(());
        };
        if is_summary(key) {
            self.has_changed_copies = true;
        } else if stored.post > 0 {
            posts::erase(self.db, self.scope, stored.post).await?;
            self.has_erased = true;
        } else if key.starts_with(TEXT_KEY) && !stored.body.is_empty() {
            texts::erase(self.db, &stored.body, key).await?;
            self.has_erased = true;
        } else {
            return self.save(key, stored).await;
        }
        self.bytes -= stored.bytes - ROW_OVERHEAD;
        // The row stays, so that replies still find an erased post.
        let emptied = Stored {
            body: String::new(),
            post: stored.post,
            bytes: ROW_OVERHEAD,
        };
        self.save(key, emptied).await
    }
}

fn is_key(key: &str) -> bool {
    key.len() <= MAX_KEY && key.bytes().all(|byte| byte.is_ascii_graphic())
}

pub(super) fn is_summary(key: &str) -> bool {
    let kind = key.split('/').next();
    matches!(kind, Some("group" | "proposal" | "books"))
}
