//! The set of links that the relayer serves, and their tasks.

#![expect(
    missing_docs,
    reason = "an item has a comment only where its name and type say too little"
)]

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::Ordering;
use std::sync::{Arc, PoisonError, RwLock};
use std::time::Duration;

use folkmoot_api::msg::{LinkSide, LinkState};
use folkmoot_chain::ChainError;
use folkmoot_chain::clock::{Clock, SystemClock, wait_for};
use folkmoot_outbound::GuardedClient;
use folkmoot_protocol::intake::Problem;
use folkmoot_protocol::links::proxy::msg::LinkView;
use folkmoot_protocol::links::proxy::terms::opposite;
use folkmoot_protocol::links::{Envelope, LinkError};
use folkmoot_store::{ChangeDetector, LinkRecord, LinkStore};
use tokio::sync::Notify;
use tokio::task::JoinSet;
use tracing::{info, warn};

use super::creation::ProxyCode;
use super::error::{UNKNOWN_LINK, local, one_line, refusal};
use super::link::Link;
use super::proxy::ProxyReader;
use super::shared::Shared;
use super::signals::{BlockNews, LinkSignals};
use super::sites::Sites;
use crate::handle::Handle;
use crate::site::SiteHooks;

/// How often to read what a command or another process has stored, or to retry a search for links. This is real time.
const RELOAD_INTERVAL: Duration = Duration::from_secs(2);

/// The settings of the [`Transport`].
pub struct TransportSettings {
    /// Where other sites reach this one, or an empty text.
    pub own_url: String,
    pub enabled: bool,
    /// URLs or host names.
    pub blocked: Vec<String>,
    pub client: GuardedClient,
    /// The uncompressed code of new proxies.
    pub wasm: &'static [u8],
}

/// Serves the relayer's links. Clones share them.
#[derive(Clone)]
pub struct Transport {
    pub(super) shared: Arc<Shared>,
    pub(super) code: Arc<ProxyCode>,
    /// By the address of their proxies.
    links: Arc<RwLock<BTreeMap<String, Arc<Link>>>>,
    added: Arc<Notify>,
    signals: LinkSignals,
}

impl Transport {
    pub(crate) fn new(
        engine: Handle,
        store: LinkStore,
        signals: LinkSignals,
        settings: TransportSettings,
        site: Option<Arc<dyn SiteHooks>>,
    ) -> Self {
        Self {
            shared: Arc::new(Shared {
                engine,
                store,
                client: settings.client,
                sites: Sites::new(settings.enabled, &settings.blocked),
                own_url: settings.own_url,
                site,
            }),
            code: Arc::new(ProxyCode::new(settings.wasm)),
            links: Arc::default(),
            added: Arc::default(),
            signals,
        }
    }

    /// Loads the stored links, and waits for a node or database that is down.
    pub async fn load(&self) {
        let clock = self.shared.context().clock.as_ref();
        // Every error counts as transient, so there is none to handle.
        drop(wait_for("the links", clock, |_| true, || self.reload()).await);
    }

    /// Serves the links until the engine stops.
    pub async fn serve_all(self) -> Result<(), String> {
        let stop = self.shared.engine.stop_token();
        let ended = stop.run_until_cancelled(self.run()).await;
        ended.map_or(Ok(()), Err)
    }

    /// Answers `POST /api/v1/links/{id}/sync`.
    pub async fn answer(&self, id: &str, body: &[u8]) -> Result<Envelope, Problem> {
        self.with_id(id)?.answer(body).await
    }

    /// Answers `POST /api/v1/links/{id}/revoke`.
    pub async fn answer_revocation(&self, id: &str, body: &[u8]) -> Result<(), Problem> {
        self.with_id(id)?.answer_revocation(body).await
    }

    fn with_id(&self, id: &str) -> Result<Arc<Link>, Problem> {
        let link = self.all().into_iter().find(|link| link.id.to_hex() == id);
        link.ok_or_else(|| {
            let detail = format!("this site has no link {}", one_line(id));
            refusal(UNKNOWN_LINK, 404, detail)
        })
    }

    pub(super) fn all(&self) -> Vec<Arc<Link>> {
        let links = self.links.read().unwrap_or_else(PoisonError::into_inner);
        links.values().cloned().collect()
    }

    pub(super) fn link(&self, proxy: &str) -> Result<Arc<Link>, LinkError> {
        let links = self.links.read().unwrap_or_else(PoisonError::into_inner);
        links.get(proxy).cloned().ok_or_else(|| LinkError::Unknown {
            link: proxy.to_owned(),
        })
    }

    /// Returns only if a link's task panics, with the reason.
    async fn run(&self) -> String {
        let mut blocks = self.signals.blocks.subscribe();
        let mut proxies = self.signals.proxies.subscribe();
        proxies.mark_changed();
        // The engine may have read blocks since the links were loaded.
        self.notify(None);
        let mut tasks = JoinSet::new();
        let mut running = BTreeSet::new();
        let mut reload = SystemClock.next_poll(RELOAD_INTERVAL);
        let mut database = self.shared.store.change_detector();
        let is_shared = self.shared.engine.is_shared();
        let mut has_failed = false;
        let mut rollback = None;
        loop {
            for link in self.all() {
                if running.insert(link.own().proxy.clone()) {
                    tasks.spawn(async move {
                        tokio::join!(link.keep_up(), link.keep_calling(), link.keep_polling());
                    });
                }
            }
            tokio::select! {
                () = self.added.notified() => continue,
                news = blocks.recv() => {
                    self.notify(news.as_deref().ok());
                    continue;
                }
                Some(Err(error)) = tasks.join_next() => return error.to_string(),
                Ok(()) = proxies.changed() => {}
                () = &mut reload => {
                    reload = SystemClock.next_poll(RELOAD_INTERVAL);
                    let latest = self.shared.context().pulse.rollback();
                    if std::mem::replace(&mut rollback, latest.clone()) != latest {
                        self.notify(None);
                    }
                    let is_current = !is_shared
                        && !has_failed
                        && (!self.needs_reload(&mut database) || self.reload_sites().await.is_ok());
                    if is_current {
                        continue;
                    }
                }
            }
            let followed = proxies.borrow_and_update().clone();
            let found = self.find_links(followed, is_shared).await;
            if let Err(error) = &found
                && !has_failed
            {
                warn!(%error, "can't look for new links; will retry");
            }
            has_failed = found.is_err();
        }
    }

    /// A link that has lost its partner needs the stored address even if that hasn't changed.
    fn needs_reload(&self, database: &mut ChangeDetector) -> bool {
        let is_lost = |link: &Arc<Link>| link.with(|state| !state.reaches_partner);
        database.may_have_changed() || self.all().iter().any(is_lost)
    }

    /// `None` stands for blocks that were missed or undone.
    fn notify(&self, news: Option<&BlockNews>) {
        let is_touched = |address: &String| {
            news.is_none_or(|news| news.is_partial || news.contracts.contains(address))
        };
        let time = news.map_or(0, |news| news.time);
        for link in self.all() {
            let own = link.own();
            let is_due = time >= link.upkeep_at.load(Ordering::Relaxed);
            if news.is_none() {
                link.with(|state| state.written_at = 0);
            }
            if is_touched(&own.proxy) {
                link.touch(news.map_or(u64::MAX, |news| news.height));
            }
            if is_due || is_touched(&own.proxy) || is_touched(&own.group) {
                link.upkeep_due.notify_one();
            }
        }
    }

    /// Adds the links of groups that came from another relayer, or whose record was lost.
    async fn find_links(
        &self,
        followed: BTreeSet<String>,
        is_shared: bool,
    ) -> Result<(), LinkError> {
        if is_shared {
            self.reload().await?;
        } else {
            self.reload_sites().await?;
        }
        let client = &self.shared.context().client;
        for address in followed {
            if self.link(&address).is_ok() {
                continue;
            }
            let view = ProxyReader::new(client, &address).find().await;
            if let Some(view) = view.map_err(local)?
                && view.terms.party(view.side).proxy == address
                && self.has_agreed(&view).await.map_err(local)?
            {
                // A restore may be what lost the record, so the link counts as older than any restore.
                self.serve(view, 0).await?;
            }
        }
        Ok(())
    }

    /// Anybody can create a proxy that names a group and its accounts, so the group must have linked with it.
    async fn has_agreed(&self, view: &LinkView) -> Result<bool, ChainError> {
        let context = self.shared.context();
        let own = view.terms.party(view.side);
        if context.accounts.own(&own.group).is_none() {
            return Ok(false);
        }
        let group = context.contract(&own.group);
        let is_linked =
            |address: &str, state: LinkState| address == own.proxy && state == LinkState::Linked;
        let links = match view.side {
            LinkSide::Above => {
                let seat = group.seat_of(&own.proxy).await?;
                return Ok(seat.is_some_and(|seat| seat.link == Some(LinkState::Linked)));
            }
            LinkSide::Below => {
                let uplinks = group.uplinks().await?;
                return Ok(uplinks
                    .iter()
                    .any(|link| is_linked(&link.group, link.state)));
            }
            LinkSide::House => group.reviewed().await?,
            LinkSide::Reviewed => group.houses().await?,
        };
        Ok(links.iter().any(|link| is_linked(&link.group, link.state)))
    }

    /// Stores a link, and starts its task.
    pub(super) async fn serve(
        &self,
        view: LinkView,
        known_restore: u64,
    ) -> Result<Arc<Link>, LinkError> {
        let record = LinkRecord {
            proxy: view.terms.party(view.side).proxy.clone(),
            partner_url: view.terms.party(opposite(view.side)).url.clone(),
            served_since: self.shared.context().clock.now(),
            known_restore,
            ..LinkRecord::default()
        };
        self.shared.store.add(&record).await.map_err(local)?;
        self.add(view, record).await
    }

    async fn add(&self, view: LinkView, record: LinkRecord) -> Result<Arc<Link>, LinkError> {
        let proxy = record.proxy.clone();
        let link = Arc::new(Link::new(Arc::clone(&self.shared), view, record));
        link.read_chain().await?;
        let mut links = self.links.write().unwrap_or_else(PoisonError::into_inner);
        let link = links.entry(proxy).or_insert_with_key(|proxy| {
            info!(link = proxy, "serving a link with another site");
            link
        });
        self.added.notify_one();
        Ok(Arc::clone(link))
    }

    /// Applies the host's stored rules, and wakes every link if they have changed.
    pub(super) async fn reload_sites(&self) -> Result<(), LinkError> {
        let blocked = self.shared.store.blocked_sites().await.map_err(local)?;
        if self.shared.sites.set_stored(blocked) {
            for link in self.all() {
                link.call_due.notify_one();
                link.wake();
            }
        }
        self.reload_addresses().await
    }

    /// Applies the addresses that the host has given for partners that this site can't reach.
    async fn reload_addresses(&self) -> Result<(), LinkError> {
        let mut lost = self.all();
        lost.retain(|link| link.with(|state| !state.reaches_partner));
        if lost.is_empty() {
            return Ok(());
        }
        for record in self.shared.store.list().await.map_err(local)? {
            if let Some(link) = lost.iter().find(|link| link.own().proxy == record.proxy) {
                link.move_partner(&record.partner_url);
            }
        }
        Ok(())
    }

    async fn reload(&self) -> Result<(), LinkError> {
        self.reload_sites().await?;
        let client = &self.shared.context().client;
        for record in self.shared.store.list().await.map_err(local)? {
            if let Ok(link) = self.link(&record.proxy) {
                link.with(|state| {
                    // This process may have started the epoch since the list was read.
                    let known_restore = record.known_restore.max(state.record.known_restore);
                    state.record = LinkRecord {
                        known_restore,
                        ..record
                    };
                });
                continue;
            }
            // A rollback can undo a proxy.
            let view = ProxyReader::new(client, &record.proxy).find().await;
            if let Some(view) = view.map_err(local)?
                && !self
                    .shared
                    .engine
                    .is_dropped(&view.terms.party(view.side).group)
            {
                self.add(view, record).await?;
            }
        }
        Ok(())
    }
}
