//! Keeps the journal and the read models up to date with a chain.
//!
//! The follower learns every event by reading it back from the store, even those that it appended itself. A second
//! process can therefore append to the same store, and a restart loses nothing.

mod backfill;
mod check;
pub(crate) mod cursor;
pub(crate) mod diff;
mod group;
mod proxies;
mod read_blocks;
mod reconcile;
mod refresh;
mod rollback;
mod snapshot;
mod stored;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::AtomicUsize;

use folkmoot_chain::{ChainError, Client, Node, Status, UnsavedBlocks};
use folkmoot_protocol::reader::GroupReader;
use folkmoot_rules::Outcome;
use tracing::warn;

use self::cursor::Cursor;
use self::group::FollowedGroup;
use self::proxies::Proxies;
pub use self::snapshot::Snapshot;
use crate::error::JournalError;
use crate::event::{Event, Hash, names};
use crate::model::Model;
use crate::model::history::History;
use crate::model::state::Proposal;
use crate::reader::Reader;
use crate::store::{PAGE_SIZE, Store};

/// Caps the backoff for an unreadable group, in rounds.
const MAX_BACKOFF_ROUNDS: u32 = 64;

/// Reads new blocks into the journal, and maintains the read models of a set of groups.
pub struct Follower {
    store: Arc<dyn Store>,
    client: Client,
    concurrency: usize,
    cursor: Cursor,
    /// The blocks by which `cursor` is ahead of the stored one.
    unsaved: UnsavedBlocks,
    /// The position of the last event that was applied.
    position: u64,
    /// That event's hash.
    hash: Hash,
    /// The position of the last snapshot.
    snapshot_position: u64,
    /// Whether the ballots of decided proposals are archived.
    archives: bool,
    /// The heights that the chain was rolled back to, in order.
    rollbacks: Vec<u64>,
    /// The latest unavailable block. It is cleared once a later block has been read.
    last_missing_block: Option<u64>,
    /// Whether the node was below the cursor when it was last asked.
    is_ahead: bool,
    /// The number of consecutive index searches that have failed.
    failed_searches: u32,
    groups: BTreeMap<String, FollowedGroup>,
    proxies: Proxies,
    /// Groups that could not be read.
    failures: BTreeMap<String, ReadFailure>,
    /// Groups that are neither read nor shown.
    excluded: BTreeSet<String>,
    /// Groups whose saved contract version this process has compared with the chain.
    versions_checked: BTreeSet<String>,
    /// The number of groups whose state has been read.
    groups_read: Arc<AtomicUsize>,
}

#[derive(Default)]
struct ReadFailure {
    reason: String,
    attempts: u32,
    /// Rounds until the next try.
    rounds_to_skip: u32,
    /// The chain lost the group's contract in a rollback, so there is nothing to read.
    is_lost: bool,
    /// The contract itself gave an unusable answer, so waiting for the node won't help.
    is_contract_error: bool,
}

impl Follower {
    /// Opens a journal and replays its events. The follower reads up to `concurrency` groups, blocks or proposals at a
    /// time.
    ///
    /// # Errors
    /// The journal can't be read, or belongs to another chain.
    pub async fn open(
        store: Arc<dyn Store>,
        client: Client,
        concurrency: usize,
    ) -> Result<Self, JournalError> {
        let mut follower = Self::empty(store, client, concurrency).await?;
        follower.apply_new_events().await?;
        Ok(follower)
    }

    async fn empty(
        store: Arc<dyn Store>,
        client: Client,
        concurrency: usize,
    ) -> Result<Self, JournalError> {
        let found = client.chain_id().to_owned();
        let cursor = match store.cursor().await? {
            Some(kept) => serde_json::from_slice(kept.as_bytes())?,
            None => Cursor {
                chain: found.clone(),
                marks: Vec::new(),
            },
        };
        if cursor.chain != found {
            return Err(JournalError::OtherChain {
                kept: cursor.chain,
                found,
            });
        }
        Ok(Self {
            store,
            client,
            concurrency: concurrency.max(1),
            cursor,
            unsaved: UnsavedBlocks::default(),
            position: 0,
            hash: Hash::default(),
            snapshot_position: 0,
            archives: false,
            rollbacks: Vec::new(),
            last_missing_block: None,
            is_ahead: false,
            failed_searches: 0,
            groups: BTreeMap::new(),
            proxies: Proxies::default(),
            failures: BTreeMap::new(),
            excluded: BTreeSet::new(),
            versions_checked: BTreeSet::new(),
            groups_read: Arc::default(),
        })
    }

    /// Excludes these groups from the read models. Their events are still recorded, so that their history has no gap if
    /// they are included again.
    #[must_use]
    pub fn without(self, excluded: BTreeSet<String>) -> Self {
        Self { excluded, ..self }
    }

    /// Keeps `groups_read` at the number of groups that have been read, also while catching up.
    #[must_use]
    pub fn counting(self, groups_read: Arc<AtomicUsize>) -> Self {
        Self {
            groups_read,
            ..self
        }
    }

    /// Whether the model has the group, or it has turned out to be a proxy or unreadable.
    pub fn has_read(&self, address: &str) -> bool {
        self.groups
            .get(address)
            .is_some_and(|group| group.state.is_some())
            || self.proxies.is_recognised(address)
            || self
                .failures
                .get(address)
                .is_some_and(|failure| failure.is_contract_error)
    }

    /// Returns a snapshot of the current read models.
    pub fn model(&mut self) -> Model {
        let groups = (self.groups.iter_mut())
            .filter(|(address, _)| !self.excluded.contains(*address))
            .filter_map(|(address, group)| Some((address.clone(), group.shared()?)));
        Model {
            now: self.cursor.now(),
            position: self.position,
            groups: groups.collect(),
            unread: self
                .failures
                .iter()
                .filter(|(_, failure)| !failure.is_lost)
                .map(|(group, failure)| (group.clone(), failure.reason.clone()))
                .collect(),
        }
    }

    /// Reads all new blocks, and refreshes the state that they or the passing of time have changed.
    ///
    /// `groups` are followed from now on, in addition to all that were followed before. A group that can't be read is
    /// listed in [`Model::unread`], and doesn't hold up the others.
    ///
    /// # Errors
    /// The node or the store is unreachable. Nothing is lost: the next call continues from the same point.
    pub async fn catch_up(&mut self, groups: &BTreeSet<String>) -> Result<(), JournalError> {
        self.catch_up_to(groups, None).await
    }

    /// Like [`Follower::catch_up`], but saves a request if the caller has the node's latest status.
    pub async fn catch_up_to(
        &mut self,
        groups: &BTreeSet<String>,
        head: Option<Status>,
    ) -> Result<(), JournalError> {
        self.sync(groups, head).await?;
        self.reconcile(groups).await
    }

    async fn sync(
        &mut self,
        groups: &BTreeSet<String>,
        head: Option<Status>,
    ) -> Result<(), JournalError> {
        self.apply_new_events().await?;
        let head = match head.filter(|head| head.height >= self.cursor.now().height.0) {
            Some(head) => head,
            None => self.client.status().await?,
        };
        self.read_blocks(&head).await?;
        let due = self.due_groups(groups);
        let new = due.iter().filter(|group| !self.is_backfilled(group));
        let new: Vec<String> = new.cloned().collect();
        self.backfill(&new).await?;
        self.refresh(&due).await?;
        Ok(self.proxies.refresh(&self.client, &mut self.groups).await?)
    }

    fn is_backfilled(&self, address: &str) -> bool {
        self.groups
            .get(address)
            .is_some_and(|group| group.is_backfilled)
    }

    /// Returns the groups to read in this round, and counts the round for those that are backing off.
    fn due_groups(&mut self, wanted: &BTreeSet<String>) -> Vec<String> {
        let mut all: BTreeSet<String> = self.groups.keys().chain(wanted).cloned().collect();
        all.retain(|group| !self.excluded.contains(group) && !self.proxies.is_recognised(group));
        for (group, failure) in &mut self.failures {
            if failure.rounds_to_skip > 0 && all.remove(group) {
                failure.rounds_to_skip -= 1;
            }
        }
        all.into_iter().collect()
    }

    /// Makes these groups back off. Fails if the node is the cause, because other groups would fail too.
    async fn record_failures(
        &mut self,
        failed: Vec<(String, ChainError)>,
    ) -> Result<(), JournalError> {
        let mut outcome = Ok(());
        for (group, error) in failed {
            // A relayer follows proxies too.
            if !error.is_retry() && self.proxies.recognise(&self.client, &group).await {
                self.failures.remove(&group);
                continue;
            }
            let is_lost = !error.is_retry() && self.is_lost(&group).await;
            if !is_lost {
                warn!(group, %error, "the journal can't read a group");
            }
            let failure = self.failures.entry(group).or_default();
            failure.is_lost = is_lost;
            failure.is_contract_error = error.is_contract_error();
            failure.reason = error.to_string();
            failure.rounds_to_skip = 2_u32
                .saturating_pow(failure.attempts)
                .min(MAX_BACKOFF_ROUNDS)
                - 1;
            failure.attempts = failure.attempts.saturating_add(1);
            if error.is_retry() {
                outcome = Err(error.into());
            }
        }
        outcome
    }

    async fn is_lost(&self, group: &str) -> bool {
        let was_dropped = |group: &FollowedGroup| group.is_backfilled && group.state.is_none();
        self.groups.get(group).is_some_and(was_dropped)
            && matches!(self.client.contract_info(group).await, Ok(None))
    }

    /// Rebuilds all read models from the events and the contracts.
    ///
    /// # Errors
    /// As [`Follower::catch_up`].
    pub async fn rebuild(&mut self, groups: &BTreeSet<String>) -> Result<(), JournalError> {
        self.apply_new_events().await?;
        self.failures.clear();
        self.append(&[self.journal_event("", names::REBUILD_REQUESTED, self.position, [])])
            .await?;
        self.catch_up(groups).await
    }

    async fn append(&mut self, events: &[Event]) -> Result<(), JournalError> {
        if !events.is_empty() {
            self.store_events(events).await?;
            self.apply_new_events().await?;
        }
        Ok(())
    }

    /// Stores events that no block contains. The stored cursor must cover them, or a rollback might not cancel them.
    async fn store_events(&self, events: &[Event]) -> Result<(), JournalError> {
        if events.is_empty() {
            return Ok(());
        }
        let is_unsaved = self.unsaved.can_wait(self.cursor.now().height.0);
        let cursor = is_unsaved.then(|| serde_json::to_string(&self.cursor));
        let cursor = cursor.transpose()?;
        self.store.append(events, cursor.as_deref()).await.map(drop)
    }

    /// Applies the events that were added to the store since the last call.
    async fn apply_new_events(&mut self) -> Result<(), JournalError> {
        loop {
            let entries = self.store.entries(self.position, PAGE_SIZE).await?;
            for entry in &entries {
                let event = entry.event()?;
                if event.name == names::CHAIN_SET_BACK {
                    let to = event.number("to").unwrap_or_default();
                    self.rollbacks.push(to);
                    self.unsaved = UnsavedBlocks::default();
                    self.proxies.invalidate();
                    // Another process may have detected the rollback and moved the cursor.
                    if let Some(kept) = self.store.cursor().await? {
                        self.cursor = serde_json::from_slice(kept.as_bytes())?;
                    }
                }
                if event.kind() == "group_founded" {
                    // A lost group may be founded again at the same address.
                    self.failures.remove(&event.stream);
                }
                if event.stream.is_empty() {
                    self.groups
                        .values_mut()
                        .for_each(|group| group.apply(entry.position, &event));
                } else {
                    self.followed(&event.stream)
                        .await?
                        .apply(entry.position, &event);
                }
                (self.position, self.hash) = (entry.position, entry.hash);
            }
            if self.archives {
                self.groups.values_mut().for_each(FollowedGroup::archive);
            }
            if entries.len() < PAGE_SIZE as usize {
                return Ok(());
            }
        }
    }

    async fn followed(&mut self, group: &str) -> Result<&mut FollowedGroup, JournalError> {
        if !self.groups.contains_key(group) {
            let new = FollowedGroup::load(self.store.rows(group).await?, self.archives);
            self.groups.insert(group.to_owned(), new);
        }
        Ok(self.groups.entry(group.to_owned()).or_default())
    }

    fn reader<'a>(&'a self, group: &'a str) -> Reader<'a> {
        Reader {
            contract: GroupReader::new(&self.client, group),
            now: self.cursor.now().at,
            concurrency: self.concurrency,
        }
    }

    /// Returns the events that no block contains. A proposal can be decided by a deadline alone, and no event has its
    /// text.
    fn derived_events(&self, group: &str, history: &History, proposal: &Proposal) -> Vec<Event> {
        let (view, now) = (&proposal.view, self.cursor.now());
        let (id, timeline) = (view.proposal, history.timelines.get(&view.proposal));
        let about = || ("proposal", id.to_string());
        let mut events = Vec::new();
        // The contract keeps only the current wording.
        let has_amendments = proposal
            .motion()
            .is_some_and(|motion| !motion.amendments.is_empty());
        if (view.rounds.resolving.is_some() || has_amendments) && !view.origin.is_mirror() {
            let hash = view.content_hash.to_hex();
            if !timeline.is_some_and(|timeline| timeline.contents.contains_key(&hash)) {
                let content = serde_json::to_string(&proposal.content).unwrap_or_default();
                let data = [
                    about(),
                    ("version", view.version.to_string()),
                    ("content_hash", hash.clone()),
                    ("content", content),
                ];
                events.push(self.journal_event(
                    group,
                    names::CONTENT_SEEN,
                    format!("{id}/{hash}"),
                    data,
                ));
            }
        }
        // The contract may be ahead of the blocks that were read. It is read again once they catch up.
        if let Some(receipt) = &proposal.receipt
            && receipt.decided_at <= now.at
            && receipt.height.is_none_or(|height| height <= now.height)
            && !timeline.is_some_and(|timeline| timeline.steps.iter().any(|step| step.decides()))
        {
            let name = match receipt.outcome {
                Outcome::Passed => names::CONSENSUS_REACHED,
                _ => names::PROPOSAL_REJECTED,
            };
            let data = [
                about(),
                ("outcome", receipt.outcome.to_string()),
                ("content_hash", receipt.content_hash.to_hex()),
            ];
            events.push(Event {
                at: receipt.decided_at,
                ..self.journal_event(group, name, id, data)
            });
        }
        events
    }

    /// Builds an event that the journal itself reports. Two processes that observe the same thing produce the same key.
    fn journal_event<const N: usize>(
        &self,
        stream: &str,
        name: &str,
        about: impl std::fmt::Display,
        data: [(&str, String); N],
    ) -> Event {
        let now = self.cursor.now();
        Event {
            key: format!("{}/{name}/{stream}/{about}", self.branch(u64::MAX)),
            stream: stream.to_owned(),
            name: name.to_owned(),
            contract_name: None,
            at: now.at,
            height: now.height.0,
            place: None,
            data: data
                .into_iter()
                .map(|(key, value)| (key.to_owned(), value))
                .collect(),
        }
    }

    /// Returns the prefix for event keys: the chain id, and the number of rollbacks that have discarded this height, if
    /// any.
    fn branch(&self, height: u64) -> String {
        match self.rollbacks.iter().filter(|to| **to < height).count() {
            0 => self.cursor.chain.clone(),
            times => format!("{}~{times}", self.cursor.chain),
        }
    }
}
