//! Verifies and imports events from peers.
//!
//! Peers aren't trusted. An event that fails a check of its seal, rules or proofs becomes a dispute that keeps both versions.

use std::sync::Arc;

use folkmoot_chain::clock::Clock;
use folkmoot_commons::{Event, Fact, Refusal, Rule, ensure, replay};
use folkmoot_detail::detail;
use uuid::Uuid;

use crate::chain::{ChainReader, GroupAccounts};
use crate::disputes::Disputes;
use crate::event_store::{Entry, EventStore};
use crate::governance::Proofs;

/// The largest event to accept from a peer.
const MAX_EVENT_BYTES: usize = 1 << 20;
/// How far an event's time may be ahead of this server's node.
const MAX_LEAD_SECS: u64 = 600;

/// Decides whether each event of a peer's feed is imported, retried or disputed.
pub(crate) struct Importer {
    disputes: Disputes,
    chain: Arc<ChainReader>,
    accounts: Arc<GroupAccounts>,
    store: Arc<EventStore>,
    proofs: Arc<Proofs>,
    clock: Arc<dyn Clock>,
}

impl Importer {
    pub fn new(
        chain: &Arc<ChainReader>,
        accounts: &Arc<GroupAccounts>,
        store: &Arc<EventStore>,
        proofs: &Arc<Proofs>,
        clock: &Arc<dyn Clock>,
    ) -> Self {
        Self {
            disputes: Disputes::new(accounts, store),
            chain: Arc::clone(chain),
            accounts: Arc::clone(accounts),
            store: Arc::clone(store),
            proofs: Arc::clone(proofs),
            clock: Arc::clone(clock),
        }
    }

    /// Imports an event, or raises a dispute about it. An error means that it can't be judged yet.
    pub async fn import(
        &self,
        server: &str,
        groups: &[String],
        body: String,
    ) -> Result<(), Refusal> {
        let event = match parse_event(&body) {
            Ok(event) => event,
            Err(refusal) => {
                // The feed stalls here anyway, because a newer release may be able to read the event.
                let reason = format!("{server} tells an event that can't be read");
                self.dispute_peer(groups, &reason, vec![excerpt(body)])
                    .await?;
                return Err(refusal);
            }
        };
        let ours = self
            .store
            .log()
            .version(event.aggregate_id, event.version)
            .await?;
        let writer = match &event.fact {
            Fact::CooperativeProposed(registration) => registration.group.clone(),
            _ => self.store.group_of(event.home).unwrap_or_default(),
        };
        let fault = match &ours {
            Some(ours) if ours.event()? == event => return Ok(()),
            Some(_) => "this log has another".to_owned(),
            None if self.accounts.signer(&writer).is_some() => {
                "its home server does not have it".to_owned()
            }
            // This is only a copy. The event will arrive in its home server's feed.
            None if !groups.contains(&writer) => return Ok(()),
            None => match self.verify_and_append(groups, &event).await {
                Ok(()) => return Ok(()),
                Err(refusal) if self.is_retryable(&event, &refusal) => return Err(refusal),
                Err(_) if self.was_imported_meanwhile(&event).await? => return Ok(()),
                Err(refusal) => refusal.to_string(),
            },
        };
        let reason = format!(
            "{server} tells {} as event {}: {fault}",
            event.fact.name(),
            event.version
        );
        let known = self
            .store
            .try_read(|state| Ok(state.get(event.aggregate_id).map(|one| one.head.clone())))?;
        let affected = known.map_or(event.participants, |head| head.participants);
        if !affected.iter().any(|id| {
            self.store
                .group_of(*id)
                .is_ok_and(|group| groups.contains(&group))
        }) {
            // An outsider must not be able to block an agreement, or to make us reveal our version of the event.
            let reason = format!("{server} tells of what is none of its business");
            return self
                .dispute_peer(groups, &reason, vec![excerpt(body)])
                .await;
        }
        let evidence = [Some(body), ours.map(|entry| entry.body)]
            .into_iter()
            .flatten()
            .map(excerpt)
            .collect();
        self.disputes
            .raise(event.aggregate_id, &reason, affected, evidence)
            .await
    }

    /// Raises a dispute against a peer's cooperatives that isn't about any one agreement.
    pub(crate) async fn dispute_peer(
        &self,
        groups: &[String],
        reason: &str,
        evidence: Vec<String>,
    ) -> Result<(), Refusal> {
        let theirs = self.store.cooperatives_of(groups);
        let about = theirs.first().copied().unwrap_or_default();
        self.disputes.raise(about, reason, theirs, evidence).await
    }

    /// Returns true if another process of this server has imported the event, which makes the rules refuse it here.
    async fn was_imported_meanwhile(&self, event: &Event) -> Result<bool, Refusal> {
        self.store.catch_up().await?;
        let ours = self.store.log().find(&[event.event_id]).await?.pop();
        Ok(ours.as_ref().map(Entry::event).transpose()?.as_ref() == Some(event))
    }

    /// Returns true if a refusal may be caused by data that is still on its way from the node or a third server.
    fn is_retryable(&self, event: &Event, refusal: &Refusal) -> bool {
        let named = match &event.fact {
            Fact::Annulled(annulment) => vec![annulment.dispute],
            _ => [&event.participants[..], &[event.initiator.cooperative]].concat(),
        };
        self.store.read(|state| {
            let is_awaited = |id: &Uuid| {
                state.get(*id).is_none_or(|one| {
                    one.head.home != event.home && !self.accounts.serves(state, one.head.home)
                }) && (state.cooperative(*id).is_ok()
                    || state
                        .disputes(*id)
                        .all(|one| one.head.initiator.member.is_some()))
            };
            refusal.rule == Rule::Unavailable
                || refusal.rule == Rule::Unknown && named.iter().any(is_awaited)
        })
    }

    /// Checks an event's time and block height. An event ahead of our node is retried, unless it can never become
    /// valid. Retrying that would let a lie stall the feed.
    async fn check_time(&self, event: &Event) -> Result<(), Refusal> {
        let (id, at) = (
            event.event_id,
            event.timestamp.timestamp().max(0).cast_unsigned(),
        );
        let height = event
            .governance_approval
            .iter()
            .map(|proof| proof.height)
            .max()
            .unwrap_or(0);
        let read = self.chain.model().now;
        if at <= read.at + MAX_LEAD_SECS && height <= read.height.0 {
            return Ok(());
        }
        let node = self.chain.node_status().await?;
        let early = at.saturating_sub(node.time.max(self.clock.now()));
        ensure!(
            early <= MAX_LEAD_SECS,
            Invalid,
            "event-in-future",
            seconds = early
        );
        ensure!(
            height <= node.height || node.time <= at + MAX_LEAD_SECS,
            Unproven,
            "event-block-missing",
            height
        );
        ensure!(
            height <= node.height && at <= node.time + MAX_LEAD_SECS,
            Unavailable,
            "event-ahead-of-node",
            event = id,
            height = node.height
        );
        Ok(())
    }

    async fn verify_and_append(&self, groups: &[String], event: &Event) -> Result<(), Refusal> {
        self.check_time(event).await?;
        let before = self.store.try_read(|state| {
            replay(state, event).map(|_| state.get(event.aggregate_id).map(|one| one.head.clone()))
        })?;
        // An action by another server's member needs that server's seal.
        if let Ok(group) = self.store.group_of(event.initiator.cooperative)
            && (event.seal.is_some() || !groups.contains(&group))
        {
            let seal = event
                .seal
                .as_ref()
                .filter(|seal| seal.group == group)
                .ok_or_else(|| Rule::Forbidden.because(detail!("event-not-sealed")))?;
            // For our own members, accept only accounts in the current charter, and not dismissed ones.
            let version = self
                .accounts
                .signer(&group)
                .is_none()
                .then_some(seal.charter_version);
            self.chain
                .check_seal(seal, &event.command().sealed_text(), version)
                .await?;
        }
        // The rules accept new proofs only for the pending motion. Older proofs were checked when they arrived.
        if let Some(motion) = before.and_then(|head| head.motion) {
            for proof in event
                .governance_approval
                .iter()
                .filter(|proof| proof.document == motion.document)
            {
                ensure!(
                    self.proofs.verify(proof, Some(&motion)).await?,
                    Unproven,
                    "decision-not-on-chain",
                    proposal = proof.proposal,
                    group = proof.group
                );
            }
        }
        self.store.append_replica(event.clone()).await
    }
}

fn parse_event(body: &str) -> Result<Event, Refusal> {
    ensure!(
        body.len() <= MAX_EVENT_BYTES,
        Invalid,
        "event-too-large",
        bytes = body.len(),
        limit = MAX_EVENT_BYTES
    );
    serde_json::from_slice(body.as_bytes())
        .map_err(|error| Rule::Invalid.because(detail!("event-unreadable", error)))
}

/// Truncates an event for use as evidence. Any valid event fits, and the dispute stays small enough for a feed.
fn excerpt(mut body: String) -> String {
    body.truncate(body.floor_char_boundary(MAX_EVENT_BYTES / 8));
    body.replace('\0', "\u{fffd}")
}
