//! Numbers the changes to the items that a link shares, and sends them in pages.
//!
//! The table `sent_items` has only each item's hash and number. An item's content is always read from its source, so an
//! erased text leaves no copy here. A former partner's summaries are the exception. They have no private texts, and are
//! kept in place of their hashes, so that the partner can never fetch a later state.

use std::collections::HashMap;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use folkmoot_protocol::links::{AttachmentPage, LinkStatus, MAX_ATTACHMENT_BYTES, MINIMUM_RELEASE};

use super::authors::Authors;
use super::former::{LAST_VERSION, LastSummaries};
use super::items::{MAX_ITEM_BYTES, POST_KEY, Piece, TEXT_KEY, is_about_money};
use super::scope::Scope;
use super::texts::TextToSend;
use super::{accounts, details, parts, posts, summary, texts, transfers};
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::secret::id_of;
use crate::links::json::from_json;

/// The bytes of items in a page. The rest is left for keys and cursors, and for other kinds of attachment.
const PAGE_BYTES: usize = MAX_ATTACHMENT_BYTES * 5 / 8;
/// The approximate size of an attachment without its item, in bytes.
const PIECE_OVERHEAD: usize = 250;
const MAX_PIECES: i64 = 300;
/// The hash of every receipt, since a text never changes under its key.
const RECEIPT: &str = "receipt";

enum Source {
    Json(String),
    Text(TextToSend),
    /// A post's JSON without its file, and its ID.
    File(String, i64),
}

/// Everything that a link's partner should have.
#[derive(Default)]
pub(super) struct Outbox {
    /// Each item's key and hash, in the order of sending.
    hashes: Vec<(String, String)>,
    sources: HashMap<String, Source>,
    /// A former partner keeps what it has received. Only erasures are passed on.
    keeps_records: bool,
}

impl Outbox {
    pub(super) async fn gather(cx: Context<'_>, scope: &Scope<'_>) -> sqlx::Result<Self> {
        let Context { db, registers, .. } = cx;
        let mut outbox = Self {
            keeps_records: scope.is_former(),
            ..Self::default()
        };
        if !scope.has_agreed() {
            return Ok(outbox);
        }
        let summaries = summary::summarise(scope, registers);
        // Texts come first, so that a proposal is complete when it arrives.
        for text in texts::to_send(db, scope, &summaries).await? {
            let hash = if text.is_receipt() { RECEIPT } else { "text" };
            outbox.add(text.key(), hash.to_owned(), Source::Text(text));
        }
        let last_summaries = LastSummaries::load(db, scope).await?;
        for summary in summaries {
            let hash = last_summaries.version(scope, &summary.key, &summary.json);
            outbox.add(summary.key, hash, Source::Json(summary.json));
        }
        for (key, json) in parts::to_send(cx, scope).await? {
            outbox.add_json(key, json);
        }
        for departure in scope.departures() {
            for (key, json) in parts::to_send(cx, &departure).await? {
                outbox.add_json(key, json);
            }
        }
        for (key, json) in transfers::to_send(db, scope).await? {
            outbox.add_json(key, json);
        }
        for (key, json) in accounts::to_send(cx, scope).await? {
            outbox.add_json(key, json);
        }
        let authors = Authors {
            db,
            registers,
            scope,
        };
        for group in posts::groups(scope) {
            for post in posts::to_send(authors, group).await? {
                let source = match post.file {
                    Some(id) => Source::File(post.json, id),
                    None => Source::Json(post.json),
                };
                outbox.add(post.key, post.hash, source);
            }
        }
        Ok(outbox)
    }

    pub(super) fn add_json(&mut self, key: String, json: String) {
        self.add(key, id_of(&json), Source::Json(json));
    }

    fn add(&mut self, key: String, hash: String, source: Source) {
        if self.sources.insert(key.clone(), source).is_none() {
            self.hashes.push((key, hash));
        }
    }

    /// Gives each new, changed or removed item the next number. Returns whether there was any.
    ///
    /// Numbers follow the chain's time `now`, so they still rise after the table has been lost.
    pub(super) async fn record(&self, db: &Database, proxy: &str, now: u64) -> sqlx::Result<bool> {
        let query = sqlx::query_as("SELECT item, hash FROM sent_items WHERE proxy = $1");
        let rows: Vec<(String, String)> = query.bind(proxy).fetch_all(db.readers()).await?;
        let known = HashMap::<String, String>::from_iter(rows);
        let mut changes = Vec::new();
        for (key, hash) in &known {
            let is_erasure = key.starts_with(POST_KEY) || key.starts_with(TEXT_KEY);
            if !hash.is_empty()
                && !self.sources.contains_key(key)
                && (is_erasure || !self.keeps_records)
            {
                changes.push((key.as_str(), ""));
            }
        }
        let has_last_version = known.values().any(|hash| hash.starts_with(LAST_VERSION));
        for (key, hash) in &self.hashes {
            // A post's time is the server's, so it doesn't show reliably whether the partner had left.
            let is_closed = (self.keeps_records && key.starts_with(POST_KEY))
                || (has_last_version && hash.starts_with(LAST_VERSION));
            let is_due = match known.get(key) {
                Some(known) => version_of(known) != version_of(hash),
                None => !is_closed,
            };
            if is_due {
                changes.push((key.as_str(), hash.as_str()));
            }
        }
        if changes.is_empty() {
            return Ok(false);
        }
        let mut transaction = db.begin_write().await?;
        let last =
            sqlx::query_scalar("SELECT coalesce(max(number), 0) FROM sent_items WHERE proxy = $1");
        let last: i64 = last.bind(proxy).fetch_one(transaction.connection()).await?;
        let mut number = last.max(now.cast_signed());
        for (key, hash) in changes {
            number += 1;
            let upsert = sqlx::query(
                "INSERT INTO sent_items (proxy, item, hash, number) VALUES ($1, $2, $3, $4) \
                 ON CONFLICT (proxy, item) DO UPDATE SET hash = $3, number = $4",
            );
            let upsert = upsert.bind(proxy).bind(key).bind(hash).bind(number);
            upsert.execute(transaction.connection()).await?;
        }
        transaction.commit().await?;
        Ok(true)
    }

    async fn json(&self, db: &Database, key: &str) -> sqlx::Result<Option<String>> {
        Ok(match self.sources.get(key) {
            Some(Source::Json(json)) => Some(json.clone()),
            Some(Source::Text(text)) => text.load(db).await?,
            Some(Source::File(json, id)) => details::with_file(db, json, *id).await?,
            None => None,
        })
    }

    /// Returns the changes after the partner's cursor, or `None` if there are none. Receipts wait for everything else.
    ///
    /// A partner below the minimum release gets no items about money, and keeps those that it has.
    pub(super) async fn page(
        &self,
        db: &Database,
        link: &LinkStatus,
        after: Option<&str>,
    ) -> sqlx::Result<Option<AttachmentPage>> {
        let proxy = &link.own().proxy;
        let generation = link.position.sent.epoch;
        let mut cursor = Cursor::resume(after, generation, link.has_outdated_partner());
        let mut queue = Queue::Main;
        let mut rows = queue.after(db, proxy, &cursor).await?;
        if rows.is_empty() {
            queue = Queue::Receipts;
            rows = queue.after(db, proxy, &cursor).await?;
        }
        let Some(last) = rows.last().map(|(_, _, number)| *number) else {
            return Ok(None);
        };
        let mut pieces = vec![Piece::Generation { generation }];
        let mut bytes = 0;
        for (key, hash, number) in rows.into_iter().take(MAX_PIECES as usize) {
            if cursor.skips_money && is_about_money(&key) {
                cursor.finish(queue, number);
                continue;
            }
            let json = match hash.split_once(' ') {
                Some((_, kept)) => Some(kept.to_owned()),
                None => self.json(db, &key).await?,
            };
            let size = json.as_ref().map_or(0, String::len) + PIECE_OVERHEAD;
            if bytes > 0 && bytes + size > PAGE_BYTES {
                break;
            }
            bytes += size;
            match json {
                Some(json) if json.len() > MAX_ITEM_BYTES => pieces.push(Piece::TooLarge { key }),
                Some(json) if size > PAGE_BYTES => {
                    pieces.push(cursor.next_part(queue, key, number, &json));
                    break;
                }
                Some(json) => pieces.extend(from_json(&json).map(|item| Piece::Item { key, item })),
                None if hash.is_empty() => pieces.push(Piece::Removed { key }),
                None => {}
            }
            cursor.finish(queue, number);
        }
        if cursor.done == last {
            pieces.push(Piece::Complete {});
        }
        if cursor.skips_money {
            let release = MINIMUM_RELEASE.to_owned();
            pieces.push(Piece::NeedsRelease { release });
        }
        Ok(Some(AttachmentPage {
            after: after.map(str::to_owned),
            cursor: cursor.encode(),
            items: pieces.into_iter().map(Piece::into_attachment).collect(),
        }))
    }
}

fn version_of(hash: &str) -> &str {
    hash.split_once(' ').map_or(hash, |(version, _)| version)
}

/// Changes are sent in the order of their numbers, but only within each queue.
#[derive(Clone, Copy)]
enum Queue {
    Main,
    Receipts,
}

impl Queue {
    /// Returns the key, the hash and the number of the next changes. There is one more than fits in a page.
    async fn after(
        self,
        db: &Database,
        proxy: &str,
        cursor: &Cursor,
    ) -> sqlx::Result<Vec<(String, String, i64)>> {
        let (select, done) = match self {
            Self::Main => (
                "SELECT item, hash, number FROM sent_items WHERE proxy = $1 AND number > $2 AND hash != $3 ORDER BY number LIMIT $4",
                cursor.done,
            ),
            Self::Receipts => (
                "SELECT item, hash, number FROM sent_items WHERE proxy = $1 AND number > $2 AND hash = $3 ORDER BY number LIMIT $4",
                cursor.receipts_done,
            ),
        };
        let query = sqlx::query_as(select).bind(proxy).bind(done);
        let query = query.bind(RECEIPT).bind(MAX_PIECES + 1);
        query.fetch_all(db.readers()).await
    }
}

#[derive(Default)]
struct Cursor {
    generation: u64,
    /// The number of the last change in the main queue that the partner has in full.
    done: i64,
    /// The number of the change that is being sent in parts.
    partial: i64,
    /// How much of that item the partner has, in characters of base64.
    offset: usize,
    /// Like `done`, for the receipts.
    receipts_done: i64,
    skips_money: bool,
}

impl Cursor {
    /// The main queue starts again once the partner has reached the minimum release, or is first seen below it.
    fn resume(after: Option<&str>, generation: u64, skips_money: bool) -> Self {
        let known = after.and_then(Self::parse);
        match known.filter(|cursor| cursor.generation == generation) {
            Some(cursor) if cursor.skips_money == skips_money => cursor,
            other => Self {
                generation,
                receipts_done: other.map_or(0, |cursor| cursor.receipts_done),
                skips_money,
                ..Self::default()
            },
        }
    }

    fn parse(text: &str) -> Option<Self> {
        let mut fields = text.split(':');
        Some(Self {
            generation: fields.next()?.parse().ok()?,
            done: fields.next()?.parse().ok()?,
            partial: fields.next()?.parse().ok()?,
            offset: fields.next()?.parse().ok()?,
            receipts_done: fields.next()?.parse().ok()?,
            skips_money: fields.next().is_some(),
        })
    }

    fn encode(&self) -> String {
        let suffix = if self.skips_money { ":no-money" } else { "" };
        format!(
            "{}:{}:{}:{}:{}{suffix}",
            self.generation, self.done, self.partial, self.offset, self.receipts_done
        )
    }

    const fn finish(&mut self, queue: Queue, number: i64) {
        match queue {
            Queue::Main => self.done = number,
            Queue::Receipts => self.receipts_done = number,
        }
    }

    fn next_part(&mut self, queue: Queue, key: String, number: i64, json: &str) -> Piece {
        let whole = BASE64_STANDARD.encode(json);
        let offset = if self.partial == number {
            self.offset.min(whole.len())
        } else {
            0
        };
        let end = whole.len().min(offset + PAGE_BYTES);
        let is_last = end == whole.len();
        if is_last {
            self.finish(queue, number);
        }
        self.partial = number;
        self.offset = end;
        Piece::Part {
            key,
            offset,
            data: whole[offset..end].to_owned(),
            is_last,
        }
    }
}
