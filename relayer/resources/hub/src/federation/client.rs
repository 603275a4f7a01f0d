//! Forwards commands to peers and follows their feeds.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use folkmoot_chain::clock::Clock;
use folkmoot_commons::{Command, Event, Refusal, Rule, Seal, ensure};
use folkmoot_detail::detail;
use prometheus_client::metrics::gauge::Gauge;
use serde_json::json;
use tokio::sync::Mutex;
use tracing::warn;

use super::importer::Importer;
use super::protocol::{Feed, FeedEntry, FeedRequest};
use super::transport::Peers;
use crate::chain::{ChainReader, GroupAccounts};
use crate::event_store::{COMMONS_LOG, Checkpoint, EventStore, Tip};
use crate::hash::digest;
use crate::metrics::{Labelled, Metrics};

/// The most pages to read from one feed before the other feeds get a turn.
const MAX_PAGES: usize = 100;
/// How long a feed may wait for an aggregate from a third server before we raise a dispute.
const MAX_STALL_SECS: u64 = 3_600;

/// For each stalled server, the position at which its feed waits for another feed, and the time since when.
type Stalls = BTreeMap<String, (u64, u64)>;

pub(crate) struct FederationClient {
    peers: Peers,
    importer: Importer,
    /// Held while a page is imported, so that imports don't interleave.
    stalls: Mutex<Stalls>,
    peer_up: Labelled<Gauge>,
    chain: Arc<ChainReader>,
    accounts: Arc<GroupAccounts>,
    store: Arc<EventStore>,
    clock: Arc<dyn Clock>,
}

impl FederationClient {
    pub fn new(
        peers: Peers,
        importer: Importer,
        metrics: &Metrics,
        chain: &Arc<ChainReader>,
        accounts: &Arc<GroupAccounts>,
        store: &Arc<EventStore>,
        clock: &Arc<dyn Clock>,
    ) -> Self {
        Self {
            peers,
            importer,
            stalls: Mutex::default(),
            peer_up: metrics.peer_up.clone(),
            chain: Arc::clone(chain),
            accounts: Arc::clone(accounts),
            store: Arc::clone(store),
            clock: Arc::clone(clock),
        }
    }

    /// Sends commands to their home server, and reads the resulting events from its feed.
    pub async fn forward(
        &self,
        server: &str,
        mut commands: Vec<Command>,
    ) -> Result<Vec<Event>, Refusal> {
        let now = self.chain.now()?;
        for command in &mut commands {
            let group = self.store.group_of(command.actor.cooperative)?;
            let caveats = Some(
                self.store
                    .try_read(|state| Ok(command.caveats(state, now)))?,
            );
            let seal = self
                .accounts
                .seal(&group, &command.text_to_seal(caveats))
                .await?;
            command.seal = Some(Seal { caveats, ..seal });
        }
        let response = self
            .peers
            .post::<serde::de::IgnoredAny>(server, "commands", &commands)
            .await;
        if response
            .as_ref()
            .is_err_and(|refusal| refusal.rule == Rule::Stale)
        {
            // Pull now, so that a retry sees the newer version. If this fails, the next sync fetches it.
            drop(self.pull(server).await);
        }
        response?;
        // Don't trust the response. Only events verified from the feed count.
        let unconfirmed = || Rule::Unavailable.because(detail!("command-not-in-feed", server));
        self.pull(server).await.map_err(|_| unconfirmed())?;
        let ids: Vec<_> = commands.iter().map(|command| command.event_id).collect();
        let known = self.store.log().find(&ids).await?;
        ids.iter()
            .map(|id| {
                Ok(known
                    .iter()
                    .find(|entry| entry.id == id.to_string())
                    .ok_or_else(unconfirmed)?
                    .event()?)
            })
            .collect()
    }

    /// Reads every peer's feed to its end, skipping unreachable peers.
    pub async fn sync(&self) -> Result<(), Refusal> {
        let mut servers: BTreeSet<_> = self.peers.configured.iter().cloned().collect();
        self.store.read(|state| {
            let departed = self.chain.departed(state);
            let others = state
                .cooperatives()
                .filter(|(id, _)| !self.accounts.serves(state, *id));
            for (id, one) in others {
                let server = one.registration.arrangements.server.clone();
                if departed.contains(&id) {
                    self.peer_up.remove(&[("server", server)])
                } else {
                    servers.insert(server)
                };
            }
        });
        servers.remove(&self.peers.origin);
        let pulled =
            futures::future::join_all(servers.iter().map(|server| self.pull(server))).await;
        for (server, pulled) in servers.into_iter().zip(pulled) {
            let label = [("server", server.clone())];
            let was_down = self.peer_up.get(&label).is_some_and(|up| up.get() == 0);
            self.peer_up
                .get_or_create(&label)
                .set(pulled.is_ok().into());
            if let (Err(error), false) = (pulled, was_down) {
                warn!(server, %error, "can't import the server's feed; will retry");
            }
        }
        Ok(())
    }

    async fn seals(&self, text: &str) -> Vec<Seal> {
        self.accounts.seal_all(&self.store.groups(), text).await
    }

    /// Reads and imports the new pages of one peer's feed.
    #[tracing::instrument(name = "feed", skip(self))]
    async fn pull(&self, server: &str) -> Result<(), Refusal> {
        // The peer withholds different events from different groups, so each set of groups has its own bookmark.
        let signers = sealing_groups(&self.seals("folkmoot trial").await);
        let bookmark = format!("feed {server} {}", digest(&json!(signers).to_string()));
        for _ in 0..MAX_PAGES {
            let last: Option<Checkpoint> = self.store.database().bookmark(&bookmark).await?;
            let mut request = FeedRequest {
                server: server.to_owned(),
                after: last.as_ref().map_or(0, |last| last.position),
                at: self.clock.now(),
                seals: Vec::new(),
            };
            request.seals = self.seals(&request.statement()).await;
            ensure!(
                sealing_groups(&request.seals) == signers,
                Unavailable,
                "signing-groups-changed"
            );
            let Feed {
                entries,
                checkpoint,
            } = self.peers.post(server, "feed", &request).await?;
            ensure!(
                checkpoint.server == server && checkpoint.log == COMMONS_LOG,
                Forbidden,
                "checkpoint-other-log",
                network = server
            );
            let groups = self
                .chain
                .verify_seals(&checkpoint.seals, &checkpoint.statement())
                .await?;
            let mut stalls = self.stalls.lock().await;
            // The feed may repeat events that another process of this server has just written.
            self.store.catch_up().await?;
            if !self
                .check_continuity(last, &entries, &checkpoint, &groups)
                .await?
            {
                // Restart the feed, so that no event is missed and each one that differs is reported.
                self.store
                    .database()
                    .set_bookmark(&bookmark, None::<Checkpoint>)
                    .await?;
                continue;
            }
            if entries.is_empty() {
                break;
            }
            for entry in entries {
                if let FeedEntry::Event(body) = entry
                    && let Err(refusal) = self.importer.import(server, &groups, body).await
                {
                    if refusal.rule == Rule::Unknown {
                        self.record_stall(&mut stalls, &request, &groups).await?;
                    }
                    return Err(refusal);
                }
            }
            self.store
                .database()
                .set_bookmark(&bookmark, checkpoint)
                .await?;
        }
        Ok(())
    }

    /// Records that a feed refers to an unknown aggregate. An invented id looks like one that hasn't arrived yet, so a
    /// long wait raises a dispute. The dispute doesn't quote the event, which may be honest and private.
    async fn record_stall(
        &self,
        stalls: &mut Stalls,
        FeedRequest {
            server, after, at, ..
        }: &FeedRequest,
        groups: &[String],
    ) -> Result<(), Refusal> {
        let earlier = stalls.get(server).filter(|(position, _)| position == after);
        let since = earlier.map_or(*at, |(_, since)| *since);
        stalls.insert(server.clone(), (*after, since));
        if at.saturating_sub(since) < MAX_STALL_SECS {
            return Ok(());
        }
        let reason = format!("{server} names what no server has told for an hour");
        let evidence = format!("The feed of {server} waits behind position {after}");
        self.importer
            .dispute_peer(groups, &reason, vec![evidence])
            .await
    }

    /// Checks that a page of a feed continues from the last checkpoint. Returns false if the feed must be read again
    /// from its start.
    async fn check_continuity(
        &self,
        last: Option<Checkpoint>,
        entries: &[FeedEntry],
        next: &Checkpoint,
        groups: &[String],
    ) -> Result<bool, Refusal> {
        let from = last
            .clone()
            .map(|Checkpoint { position, hash, .. }| Tip { position, hash });
        let tip = entries
            .iter()
            .fold(from.unwrap_or_default(), |tip, entry| match entry {
                FeedEntry::Event(body) => tip.next(&digest(body)),
                FeedEntry::Withheld(digest) => tip.next(digest),
            });
        if (tip.position, &tip.hash) == (next.position, &next.hash) {
            // If a new group has signed, its earlier events were skipped as copies and must be read again.
            return Ok(last.is_none_or(|last| {
                sealing_groups(&next.seals).is_subset(&sealing_groups(&last.seals))
            }));
        }
        let reason = format!("The log of {} is not the one that it signed", next.server);
        self.importer
            .dispute_peer(
                groups,
                &reason,
                vec![json!(last).to_string(), json!(next).to_string()],
            )
            .await?;
        if last.is_none() {
            return Err(Rule::Forbidden.because(reason));
        }
        Ok(false)
    }
}

fn sealing_groups(seals: &[Seal]) -> BTreeSet<String> {
    seals.iter().map(|seal| seal.group.clone()).collect()
}
