//! The web app's end of each link: it sends the shared items, and stores the partner's.

use std::collections::HashMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;

use async_trait::async_trait;
use folkmoot_journal::Model;
use folkmoot_protocol::links::{AttachmentPage, Attachments, Backlog, LinkStatus, Links};
use tokio::sync::{Mutex, watch};

use super::copies::Copies;
use super::items::Item;
use super::outbox::Outbox;
use super::scope::Scope;
use super::{accounts, dues, posts, receive, turnout, unread};
use crate::base::caches::Caches;
use crate::base::database::Database;
use crate::base::membership::filled_roles;
use crate::base::register::Registers;
use crate::books::bank_transfers::transfers::revision_of;
use crate::governance::ventures::forwarding::items::SharedAnswer;
use crate::governance::ventures::{forwarding, silence};
use crate::links::json::to_json;

pub struct Exchange {
    db: Database,
    registers: Arc<Registers>,
    copies: Arc<Copies>,
    dues: dues::Sender,
    turnout: turnout::Reporter,
    journal: watch::Receiver<Arc<Model>>,
    /// By proxy. It is locked while one is gathered, so that changes are numbered in order.
    outboxes: Mutex<HashMap<String, Gathered>>,
}

/// An outbox, with what it was gathered from.
struct Gathered {
    outbox: Arc<Outbox>,
    chain: Arc<Model>,
    counts: Vec<i64>,
    answers: Vec<(String, SharedAnswer)>,
    /// Whether it has changes that the transport hasn't been told of.
    has_news: bool,
}

impl Exchange {
    pub fn new(
        db: Database,
        registers: &Arc<Registers>,
        copies: &Arc<Copies>,
        caches: &Arc<Caches>,
        journal: watch::Receiver<Arc<Model>>,
    ) -> Self {
        Self {
            dues: dues::Sender::new(&db, registers, caches),
            db,
            registers: Arc::clone(registers),
            copies: Arc::clone(copies),
            journal,
            turnout: turnout::Reporter::default(),
            outboxes: Mutex::default(),
        }
    }

    /// Returns the latest model, with the copies of remote groups.
    pub fn chain(&self) -> Arc<Model> {
        let journal = Arc::clone(&self.journal.borrow());
        self.copies.add_to(journal)
    }

    /// Wakes each link that has something new to send, and reports its partner's turnout.
    /// A site without links doesn't use its database.
    pub async fn wake_changed(&self, links: &dyn Links) -> sqlx::Result<()> {
        let mut proxies = Vec::new();
        for group in self.chain().groups.values() {
            let own = group.proxies().iter();
            proxies.extend(own.map(|proxy| proxy.address().to_owned()));
        }
        if !proxies.is_empty() {
            self.copies.refresh(&self.db).await?;
        }
        for proxy in proxies {
            self.outbox(&proxy).await?;
            if let Some(gathered) = self.outboxes.lock().await.get_mut(&proxy)
                && std::mem::take(&mut gathered.has_news)
            {
                links.wake(&proxy);
            }
            if let Err(error) = self.turnout.report(links, &self.chain(), &proxy).await {
                tracing::debug!(proxy, %error, "a partner's turnout can't be reported yet");
            }
        }
        Ok(())
    }

    /// Returns a link's cursor. After an upgrade, it first has the link's items read again.
    async fn current_cursor(&self, proxy: &str) -> sqlx::Result<Option<String>> {
        let (cursor, is_outdated) = receive::cursor(&self.db, proxy).await?;
        if !is_outdated {
            return Ok(cursor);
        }
        self.copies.refresh(&self.db).await?;
        let chain = self.chain();
        let scope = Scope::of(&chain, &self.registers.restrictions, proxy);
        let Some(scope) = scope.filter(|scope| !scope.is_suspended()) else {
            return Ok(cursor);
        };
        receive::after_upgrade(&self.db, &scope).await?;
        self.registers.refresh(&self.db).await?;
        self.copies.refresh(&self.db).await?;
        Ok(None)
    }

    /// Returns a link's items, gathered again if anything may have changed. Returns `None` while the journal lacks the link.
    async fn outbox(&self, proxy: &str) -> sqlx::Result<Option<Arc<Outbox>>> {
        let mut outboxes = self.outboxes.lock().await;
        let chain = self.chain();
        let Some(scope) = Scope::of(&chain, &self.registers.restrictions, proxy) else {
            return Ok(None);
        };
        let counts = self.counts(&chain, &scope).await?;
        let answers = forwarding::items::to_send(&self.db, &chain, scope.proxy).await?;
        if let Some(known) = outboxes.get(proxy)
            && known.answers == answers
            && known.counts == counts
            && has_same_groups(&known.chain, &chain)
        {
            return Ok(Some(Arc::clone(&known.outbox)));
        }
        let mut outbox = Outbox::gather(self.dues.context(&chain), &scope).await?;
        if let Some(json) = self.dues.item(&chain, &scope).await? {
            outbox.add_json(dues::KEY.to_owned(), json);
        }
        for (key, answer) in answers.clone() {
            outbox.add_json(key, to_json(&Item::Answer(Box::new(answer))));
        }
        let outbox = Arc::new(outbox);
        let has_changed = outbox.record(&self.db, proxy, chain.now.at).await?;
        let gathered = Gathered {
            outbox: Arc::clone(&outbox),
            chain: Arc::clone(&chain),
            counts,
            answers,
            has_news: has_changed || outboxes.get(proxy).is_none_or(|known| known.has_news),
        };
        outboxes.insert(proxy.to_owned(), gathered);
        Ok(Some(outbox))
    }

    /// Publishes the texts that have been signed, and returns numbers that change with any text, post or mark.
    async fn counts(&self, chain: &Arc<Model>, scope: &Scope<'_>) -> sqlx::Result<Vec<i64>> {
        self.registers.refresh(&self.db).await?;
        self.registers.find_missing(chain);
        let mut counts = Vec::new();
        for group in [scope.shared.clone(), scope.written_in()].concat() {
            self.registers
                .load_settled(&self.db, chain, group.address())
                .await?;
        }
        for group in posts::groups(scope) {
            let query = sqlx::query_as(
                "SELECT count(*), CAST(coalesce(sum(length(text) + length(details)), 0) AS BIGINT), \
                 (SELECT CAST(coalesce(sum(revision), 0) AS BIGINT) FROM payments_made WHERE grp = $1 OR payee = $1) \
                 FROM posts WHERE grp = $1",
            );
            let query = query.bind(group.address());
            let (posts, length, marks): (i64, i64, i64) =
                query.fetch_one(self.db.readers()).await?;
            counts.extend([posts, length, marks]);
            if posts > 0 {
                counts.push(self.edits(group.address()).await?);
            }
        }
        for departure in scope.departures() {
            let venture = departure.local.address();
            self.registers
                .load_settled(&self.db, chain, venture)
                .await?;
            counts.push(revision_of(self.db.readers(), venture).await?);
        }
        counts.push(accounts::version(self.dues.context(chain), scope).await?);
        counts.push(self.dues.version(chain, scope).await?);
        for group in &scope.shared {
            let silences = silence::lasting(group, chain.now.at);
            counts.extend(silences.iter().map(|silence| silence.since.cast_signed()));
            // A term ends without any change to the group.
            let roles = filled_roles(group, chain.now.at);
            counts.push(i64::try_from(roles.len()).unwrap_or_default());
        }
        let profiles = self.registers.profiles();
        counts.push(profiles.values().map(|profile| profile.version).sum());
        Ok(counts)
    }

    /// Returns a hash of a group's polls, answers and meetings, which can change without changing their length.
    async fn edits(&self, group: &str) -> sqlx::Result<i64> {
        let query = sqlx::query_scalar(
            "SELECT details FROM posts WHERE grp = $1 AND kind IN ('poll', 'meeting') ORDER BY id",
        );
        let details: Vec<String> = query.bind(group).fetch_all(self.db.readers()).await?;
        let query = sqlx::query_as(
            "SELECT count(*), CAST(coalesce(sum(answers.at), 0) AS BIGINT), \
             CAST(coalesce(sum(choice * (answers.seat + poll)), 0) AS BIGINT) \
             FROM answers JOIN posts ON id = poll WHERE grp = $1",
        );
        let answers: (i64, i64, i64) = query.bind(group).fetch_one(self.db.readers()).await?;
        let mut hasher = DefaultHasher::new();
        (details, answers).hash(&mut hasher);
        Ok(hasher.finish().cast_signed())
    }
}

fn has_same_groups(earlier: &Model, later: &Model) -> bool {
    let earlier = earlier.groups.values().map(Arc::as_ptr);
    earlier.eq(later.groups.values().map(Arc::as_ptr))
}

/// A database's error has no values, so the host may see it.
fn reason(error: sqlx::Error) -> String {
    format!("the web app's database failed: {error}")
}

#[async_trait]
impl Attachments for Exchange {
    async fn outgoing(
        &self,
        link: &LinkStatus,
        after: Option<&str>,
    ) -> Result<Option<AttachmentPage>, String> {
        let proxy = &link.own().proxy;
        self.copies.refresh(&self.db).await.map_err(reason)?;
        let Some(outbox) = self.outbox(proxy).await.map_err(reason)? else {
            return Ok(None);
        };
        outbox.page(&self.db, link, after).await.map_err(reason)
    }

    async fn cursor(&self, link: &LinkStatus) -> Result<Option<String>, String> {
        self.current_cursor(&link.own().proxy).await.map_err(reason)
    }

    async fn backlog(&self, link: &LinkStatus) -> Result<Backlog, String> {
        let backlog = unread::backlog(&self.db, &link.own().proxy);
        backlog.await.map_err(reason)
    }

    async fn accept(&self, link: &LinkStatus, page: AttachmentPage) -> Result<(), String> {
        let chain = self.chain();
        // The cursor stays, so the page comes again once the group has a proposal to link, and the journal has read it.
        let Some(scope) = Scope::of(&chain, &self.registers.restrictions, &link.own().proxy) else {
            return Ok(());
        };
        receive::page(&self.db, &scope, page)
            .await
            .map_err(reason)?;
        self.registers.refresh(&self.db).await.map_err(reason)?;
        self.copies.refresh(&self.db).await.map_err(reason)
    }
}
