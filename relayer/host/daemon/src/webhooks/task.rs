//! The task that queues and sends the events of every group that has a webhook.

use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::Node;
use folkmoot_engine::Handle;
use folkmoot_journal::Model;
use folkmoot_outbound::GuardedClient;
use folkmoot_runtime::Site;
use folkmoot_server::api::FollowedSite;
use folkmoot_services::off_chain::OffChain;
use folkmoot_store::{JobOutcome, WebhookEvent, WebhookRecord, WebhookStore};
use folkmoot_words::Words;
use futures::future::join_all;
use sha2::{Digest, Sha256};
use tokio::sync::watch;
use tracing::warn;

use super::delivery::{Delivery, MAX_AGE, report};
use super::events;
use super::payload::Writer;
use crate::coin_names;
use crate::config::{Config, Secret};

const INTERVAL: Duration = Duration::from_secs(3);
const NOT_PUBLIC: &str = "only its members may read the group, so they get mail instead";

type Failure = Box<dyn std::error::Error + Send + Sync>;

/// The setting `notify` of each group that has one, by the group's address.
pub(crate) type Urls = BTreeMap<String, Secret>;

pub(crate) fn urls_of(config: &Config) -> Urls {
    let groups = config.groups.iter();
    groups
        .filter_map(|group| Some((group.address.clone(), group.notify.clone()?)))
        .collect()
}

/// The parts of the relayer that events are read from and sent through.
pub(crate) struct Sources {
    pub engine: Handle,
    pub model: watch::Receiver<Arc<Model>>,
    pub store: WebhookStore,
    pub client: GuardedClient,
    pub words: Words,
    /// Set if the web app is on.
    pub site: Option<Arc<Site>>,
    pub followed_site: Option<Arc<FollowedSite>>,
}

struct Hook {
    delivery: Delivery,
    /// The keys of the recent events that are in the database, which saves a write for each in every round.
    queued: BTreeSet<String>,
}

pub(crate) struct Webhooks {
    sources: Sources,
    hooks: BTreeMap<String, Hook>,
    has_coin_names: bool,
}

impl Webhooks {
    pub(crate) const fn new(sources: Sources) -> Self {
        Self {
            sources,
            hooks: BTreeMap::new(),
            has_coin_names: false,
        }
    }

    /// Runs until the relayer stops. Without any webhook, it only waits for `urls` to change.
    pub(crate) async fn run(mut self, mut urls: watch::Receiver<Urls>) -> Result<(), Infallible> {
        let engine = self.sources.engine.clone();
        let rounds = async {
            loop {
                let current = urls.borrow_and_update().clone();
                if engine.is_leader()
                    && let Err(error) = Box::pin(self.round(&current)).await
                {
                    warn!(%error, "can't update the webhooks");
                }
                if !current.is_empty() {
                    engine.context().clock.sleep(INTERVAL).await;
                } else if urls.changed().await.is_err() {
                    std::future::pending::<()>().await;
                }
            }
        };
        engine.stop_token().run_until_cancelled(rounds).await;
        Ok(())
    }

    async fn round(&mut self, urls: &Urls) -> Result<(), Failure> {
        let records = self.sources.register(urls).await?;
        self.hooks
            .retain(|group, hook| urls.get(group) == Some(&hook.delivery.url));
        if urls.is_empty() {
            return Ok(());
        }
        if !self.has_coin_names {
            let client = &self.sources.engine.context().client;
            let names = coin_names::read(client, &self.sources.words.denominations).await?;
            self.sources.words.denominations = names.into();
            self.has_coin_names = true;
        }
        for (group, url) in urls {
            self.hooks.entry(group.clone()).or_insert_with(|| Hook {
                delivery: Delivery::new(url.clone()),
                queued: BTreeSet::new(),
            });
        }
        let sources = &self.sources;
        let losses = sources.recent_losses().await?;
        let model = Arc::clone(&sources.model.borrow());
        let mut runs = Vec::new();
        let mut records: BTreeMap<_, _> = records
            .into_iter()
            .map(|record| (record.group.clone(), record))
            .collect();
        for (group, hook) in &mut self.hooks {
            if let Some(record) = records.remove(group) {
                runs.push(sources.serve(hook, record, &model, &losses));
            }
        }
        join_all(runs).await.into_iter().collect()
    }
}

impl Sources {
    /// Makes the stored webhooks match the configured ones, and returns them.
    async fn register(&self, urls: &Urls) -> Result<Vec<WebhookRecord>, Failure> {
        let records = self.store.list().await?;
        let stored: BTreeSet<&String> = records.iter().map(|record| &record.group).collect();
        let configured: BTreeSet<&String> = urls.keys().collect();
        if stored == configured {
            return Ok(records);
        }
        for group in stored.difference(&configured) {
            self.store.remove(group).await?;
        }
        // The node is asked, because the relayer may still be reading old blocks.
        let head = self.engine.context().client.status().await?;
        for group in configured.difference(&stored) {
            self.store.add(group, head.time).await?;
        }
        Ok(self.store.list().await?)
    }

    async fn recent_losses(&self) -> Result<Vec<JobOutcome>, Failure> {
        let context = self.engine.context();
        let since = context.stamp().saturating_sub(MAX_AGE.0);
        let mut repository = context.store.read_latest().await?;
        let losses = repository.jobs().missed_since(since).await?;
        Ok(losses)
    }

    async fn serve(
        &self,
        hook: &mut Hook,
        mut record: WebhookRecord,
        model: &Model,
        losses: &[JobOutcome],
    ) -> Result<(), Failure> {
        let Some(group) = model.group(&record.group) else {
            return Ok(());
        };
        if !self.is_public(group.address()).await? {
            return Ok(report(&self.store, &mut record, Some(NOT_PUBLIC.to_owned())).await?);
        }
        let context = self.engine.context();
        let off_chain = OffChain::new(context.clock.uptime());
        let writer = Writer {
            model,
            off_chain: &off_chain,
            group,
            words: &self.words,
            origin: self.site.as_deref().map(Site::url),
        };
        let now = context.stamp();
        let since = record.since.max(now.saturating_sub(MAX_AGE.0));
        let due = events::between(model, group, losses, since, now);
        let mut new = Vec::new();
        for event in &due {
            if hook.queued.contains(&event.key) {
                continue;
            }
            let mut is_public = true;
            for partner in writer.partners(event.kind) {
                is_public &= self.is_public(partner).await?;
            }
            // Every relayer gives an event the same ID, so a receiver can drop a second relayer's copy.
            let chain = context.client.chain_id();
            let hash = Sha256::digest(format!("{chain}/{}/{}", record.group, event.key));
            new.push(WebhookEvent {
                id: format!("msg_{}", hex::encode(&hash[..16])),
                happened_at: event.at,
                body: writer.json(event, is_public)?,
            });
        }
        if !new.is_empty() {
            self.store.enqueue(&record.group, &new).await?;
        }
        hook.queued = due.into_iter().map(|event| event.key).collect();
        if record.waiting > 0 || !new.is_empty() {
            let delivery = &mut hook.delivery;
            delivery
                .send_waiting(context, &self.client, &self.store, &mut record)
                .await?;
        }
        Ok(())
    }

    /// Whether a stranger may read a group.
    async fn is_public(&self, group: &str) -> Result<bool, Failure> {
        if let Some(site) = &self.followed_site
            && !site
                .is_public(group)
                .await
                .map_err(|error| String::from(error.detail))?
        {
            return Ok(false);
        }
        let site = self.site.as_ref();
        Ok(site.is_none_or(|site| site.public_chain_access().reads(group)))
    }
}
