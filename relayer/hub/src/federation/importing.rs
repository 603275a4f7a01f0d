//! Reading other servers' feeds. Nothing is believed: hashes, seals, rules and proofs are all checked, and what does not
//! hold becomes a dispute that keeps both versions.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_chain::Node;
use folkmoot_commons::{Event, Fact, Refusal, Rule, Seal, ensure, replay};
use serde_json::json;
use tracing::warn;
use uuid::Uuid;

use super::{Feed, FeedEntry, FeedRequest};
use crate::book::Item;
use crate::chain::node_gone;
use crate::checkpoint::COMMONS;
use crate::log::{Entry, Tip, digest};
use crate::{Checkpoint, Hub};

/// Parts of one feed that are read before the others have their turn.
const PARTS: usize = 100;
/// Bytes of an event.
const MAX_EVENT: usize = 1 << 20;
/// Seconds by which an event may be ahead of this server's node.
const AHEAD: u64 = 600;
/// Seconds for which an event may name what no third server has told yet.
const AWAITED: u64 = 3_600;

/// By server: the position behind which its feed last had to wait for another's, and since when.
pub(crate) type Stalls = BTreeMap<String, (u64, u64)>;

impl Hub {
    /// Reads every other server's feed to its end. One that is gone is passed over.
    pub(crate) async fn federate(&self) -> Result<(), Refusal> {
        let mut servers = BTreeSet::from_iter(self.settings.peers.iter().cloned());
        self.read(|state| {
            let departed = self.departed(state);
            let others = state
                .cooperatives()
                .filter(|(id, _)| !self.serves(state, *id));
            for (id, one) in others {
                let server = one.registration.arrangements.server.clone();
                match departed.contains(&id) {
                    true => self.metrics.peer_up.remove(&[("server", server)]),
                    false => servers.insert(server),
                };
            }
        });
        servers.remove(&self.settings.origin);
        let pulled =
            futures::future::join_all(servers.iter().map(|server| self.pull(server))).await;
        for (server, pulled) in servers.into_iter().zip(pulled) {
            let label = [("server", server.clone())];
            let was_down = self
                .metrics
                .peer_up
                .get(&label)
                .is_some_and(|up| up.get() == 0);
            self.metrics
                .peer_up
                .get_or_create(&label)
                .set(pulled.is_ok().into());
            if let (Err(error), false) = (pulled, was_down) {
                warn!(server, %error, "its feed waits");
            }
        }
        Ok(())
    }

    #[tracing::instrument(name = "feed", skip(self))]
    pub(super) async fn pull(&self, server: &str) -> Result<(), Refusal> {
        // what is withheld depends on who asks
        let askers = groups_of(&self.seals("folkmoot trial").await);
        let bookmark = format!("feed {server} {}", digest(&json!(askers).to_string()));
        for _ in 0..PARTS {
            let last: Option<Checkpoint> = self.database.bookmark(&bookmark).await?;
            let mut request = FeedRequest {
                server: server.to_owned(),
                after: last.as_ref().map_or(0, |last| last.position),
                at: self.clock.now(),
                seals: Vec::new(),
            };
            request.seals = self.seals(&request.statement()).await;
            ensure!(
                groups_of(&request.seals) == askers,
                Unavailable,
                "the groups that this server signs for have changed"
            );
            let Feed {
                entries,
                checkpoint,
            } = self.call(server, "feed", &request).await?;
            ensure!(
                checkpoint.server == server && checkpoint.log == COMMONS,
                Forbidden,
                "the checkpoint is of another log than that of {server}"
            );
            let groups = self
                .sealers(&checkpoint.seals, &checkpoint.statement())
                .await?;
            let mut stalls = self.importing.lock().await;
            // the feed may repeat what another process of this server has written just now
            self.book.catch_up().await?;
            if !self.follows(last, &entries, &checkpoint, &groups).await? {
                // from its start, so that nothing is missed and each event that differs is named
                self.database
                    .set_bookmark(&bookmark, None::<Checkpoint>)
                    .await?;
                continue;
            }
            if entries.is_empty() {
                break;
            }
            for entry in entries {
                if let FeedEntry::Event(body) = entry
                    && let Err(refusal) = self.take(server, &groups, body).await
                {
                    if refusal.rule == Rule::Unknown {
                        self.stall(&mut stalls, &request, &groups).await?;
                    }
                    return Err(refusal);
                }
            }
            self.database.set_bookmark(&bookmark, checkpoint).await?;
        }
        Ok(())
    }

    /// Notes that a feed names something unknown. An id that was made up looks like one that is on its way for ever, so a long
    /// wait is a dispute. That does not quote the event, which may be honest, and private.
    async fn stall(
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
        if at.saturating_sub(since) < AWAITED {
            return Ok(());
        }
        let reason = format!("{server} names what no server has told for an hour");
        let evidence = format!("The feed of {server} waits behind position {after}");
        self.accuse(groups, &reason, vec![evidence]).await
    }

    /// Whether a part of a feed goes on from the last checkpoint.
    async fn follows(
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
                FeedEntry::Event(body) => tip.then(&digest(body)),
                FeedEntry::Withheld(digest) => tip.then(digest),
            });
        if (tip.position, &tip.hash) == (next.position, &next.hash) {
            // the events of a group that had not signed were passed over as copies
            return Ok(
                last.is_none_or(|last| groups_of(&next.seals).is_subset(&groups_of(&last.seals)))
            );
        }
        let reason = format!("The log of {} is not the one that it signed", next.server);
        self.accuse(
            groups,
            &reason,
            vec![json!(last).to_string(), json!(next).to_string()],
        )
        .await?;
        ensure!(last.is_some(), Forbidden, "{reason}");
        Ok(false)
    }

    /// Raises a dispute with the cooperatives of a server, about no dealing.
    async fn accuse(
        &self,
        groups: &[String],
        reason: &str,
        evidence: Vec<String>,
    ) -> Result<(), Refusal> {
        let theirs = self.cooperatives_of(groups);
        let about = theirs.first().copied().unwrap_or_default();
        self.raise(about, reason, theirs, evidence).await
    }

    /// An error means that it can't be judged yet.
    async fn take(&self, server: &str, groups: &[String], body: String) -> Result<(), Refusal> {
        let event = match read(&body) {
            Ok(event) => event,
            Err(refusal) => {
                // the feed waits all the same: a newer version of this server may read it
                let reason = format!("{server} tells an event that can't be read");
                self.accuse(groups, &reason, vec![excerpt(body)]).await?;
                return Err(refusal);
            }
        };
        let ours = self
            .database
            .version(event.aggregate_id, event.version)
            .await?;
        let writer = match &event.fact {
            Fact::CooperativeProposed(registration) => registration.group.clone(),
            _ => self.group_of(event.home).unwrap_or_default(),
        };
        let fault = match &ours {
            Some(ours) if ours.event()? == event => return Ok(()),
            Some(_) => "this log has another".to_owned(),
            None if self.relayer.signer(&writer).is_some() => {
                "its home server does not have it".to_owned()
            }
            // only a copy: its home server will tell it
            None if !groups.contains(&writer) => return Ok(()),
            None => match self.admit(groups, &event).await {
                Ok(()) => return Ok(()),
                Err(refusal) if self.may_mend(&event, &refusal) => return Err(refusal),
                Err(_) if self.was_taken_meanwhile(&event).await? => return Ok(()),
                Err(refusal) => refusal.detail,
            },
        };
        let reason = format!(
            "{server} tells {} as event {}: {fault}",
            event.fact.name(),
            event.version
        );
        let known = self.read(|state| state.get(event.aggregate_id).map(|one| one.head.clone()));
        let affected = known.map_or(event.participants, |head| head.participants);
        if !affected.iter().any(|id| {
            self.group_of(*id)
                .is_ok_and(|group| groups.contains(&group))
        }) {
            // an outsider's word must neither hold a dealing nor draw out what this log has
            let reason = format!("{server} tells of what is none of its business");
            return self.accuse(groups, &reason, vec![excerpt(body)]).await;
        }
        let evidence = [Some(body), ours.map(|entry| entry.body)]
            .into_iter()
            .flatten()
            .map(excerpt)
            .collect();
        self.raise(event.aggregate_id, &reason, affected, evidence)
            .await
    }

    /// By another process of this server. The rules refuse an event that the state has already.
    async fn was_taken_meanwhile(&self, event: &Event) -> Result<bool, Refusal> {
        self.book.catch_up().await?;
        let ours = self.database.known(&[event.event_id]).await?.pop();
        Ok(ours.as_ref().map(Entry::event).transpose()?.as_ref() == Some(event))
    }

    /// Whether a refusal may be for want of something that is still on its way: from the node, or from a third server.
    fn may_mend(&self, event: &Event, refusal: &Refusal) -> bool {
        let named = match &event.fact {
            Fact::Annulled(annulment) => vec![annulment.dispute],
            _ => [&event.participants[..], &[event.initiator.cooperative]].concat(),
        };
        self.read(|state| {
            let is_awaited = |id: &Uuid| {
                state.get(*id).is_none_or(|one| {
                    one.head.home != event.home && !self.serves(state, one.head.home)
                }) && (state.cooperative(*id).is_ok()
                    || state
                        .disputes(*id)
                        .all(|one| one.head.initiator.member.is_some()))
            };
            refusal.rule == Rule::Unavailable
                || refusal.rule == Rule::Unknown && named.iter().any(is_awaited)
        })
    }

    /// What is ahead of this server's node is waited for, unless no wait can make it true: then a lie would hold up the feed.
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
        let read = self.model().now;
        if at <= read.at + AHEAD && height <= read.height.0 {
            return Ok(());
        }
        let node = self.client.status().await.map_err(node_gone)?;
        let early = at.saturating_sub(node.time.max(self.clock.now()));
        ensure!(
            early <= AHEAD,
            Invalid,
            "its time is {early} s in the future"
        );
        ensure!(
            height <= node.height || node.time <= at + AHEAD,
            Unproven,
            "the chain had no block {height} at its time"
        );
        ensure!(
            height <= node.height && at <= node.time + AHEAD,
            Unavailable,
            "event {id} is ahead of the node, which is at block {}",
            node.height
        );
        Ok(())
    }

    async fn admit(&self, groups: &[String], event: &Event) -> Result<(), Refusal> {
        self.check_time(event).await?;
        let before = self.read(|state| {
            replay(state, event).map(|_| state.get(event.aggregate_id).map(|one| one.head.clone()))
        })?;
        // what another server's member says counts only under that server's seal
        if let Ok(group) = self.group_of(event.initiator.cooperative)
            && (event.seal.is_some() || !groups.contains(&group))
        {
            let seal = event
                .seal
                .as_ref()
                .filter(|seal| seal.group == group)
                .ok_or_else(|| {
                    Rule::Forbidden.because("its initiator's cooperative has not sealed it")
                })?;
            // in the name of its own members it takes no seal of an account that their group has dismissed
            let version = self
                .relayer
                .signer(&group)
                .is_none()
                .then_some(seal.charter_version);
            self.check_seal(seal, &event.command().sealed_text(), version)
                .await?;
        }
        // the rules take new proofs only for a motion; all others were checked when they were new
        if let Some(motion) = before.and_then(|head| head.motion) {
            for proof in event
                .governance_approval
                .iter()
                .filter(|proof| proof.document == motion.document)
            {
                ensure!(
                    self.holds(proof, Some(&motion)).await?,
                    Unproven,
                    "the chain does not bear out decision {} of group {}",
                    proof.proposal,
                    proof.group
                );
            }
        }
        self.book
            .write(vec![Item::Copy(event.clone())])
            .await
            .map(drop)
    }
}

fn read(body: &str) -> Result<Event, Refusal> {
    ensure!(
        body.len() <= MAX_EVENT,
        Invalid,
        "an event has {} bytes, at most {MAX_EVENT} are allowed",
        body.len()
    );
    serde_json::from_str(body).map_err(|error| {
        Rule::Invalid.because(format!(
            "an event can't be read, and may be of a newer version: {error}"
        ))
    })
}

/// Whole for all that the rules allow, and so short that the dispute can itself be read from a feed.
fn excerpt(mut body: String) -> String {
    body.truncate(body.floor_char_boundary(MAX_EVENT / 8));
    body.replace('\0', "\u{fffd}")
}

fn groups_of(seals: &[Seal]) -> BTreeSet<String> {
    seals.iter().map(|seal| seal.group.clone()).collect()
}
