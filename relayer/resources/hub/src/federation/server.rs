//! Serves this server's feed, and accepts commands forwarded by peers.

use std::sync::Arc;

use folkmoot_chain::clock::Clock;
use folkmoot_commons::{Command, Event, Refusal, ensure};

use super::protocol::{Feed, FeedEntry, FeedRequest, MAX_RESPONSE_BYTES};
use crate::audit::AuditLog;
use crate::chain::{ChainReader, GroupAccounts};
use crate::database::DatabaseError;
use crate::event_store::{COMMONS_LOG, Checkpoints, EventStore, check_batch_size};
use crate::hash::digest;

/// The most seconds by which two servers' clocks may differ.
const MAX_SKEW: u64 = 300;

/// The fields of an event that say who may read it. Serving a feed needs no others.
#[derive(serde::Deserialize)]
struct Audience {
    public: bool,
    participants: Vec<uuid::Uuid>,
}

pub(crate) struct FederationServer {
    origin: String,
    chain: Arc<ChainReader>,
    accounts: Arc<GroupAccounts>,
    store: Arc<EventStore>,
    checkpoints: Arc<Checkpoints>,
    audit: Arc<AuditLog>,
    clock: Arc<dyn Clock>,
}

impl FederationServer {
    pub fn new(
        origin: &str,
        chain: &Arc<ChainReader>,
        accounts: &Arc<GroupAccounts>,
        store: &Arc<EventStore>,
        checkpoints: &Arc<Checkpoints>,
        audit: &Arc<AuditLog>,
        clock: &Arc<dyn Clock>,
    ) -> Self {
        Self {
            origin: origin.to_owned(),
            chain: Arc::clone(chain),
            accounts: Arc::clone(accounts),
            store: Arc::clone(store),
            checkpoints: Arc::clone(checkpoints),
            audit: Arc::clone(audit),
            clock: Arc::clone(clock),
        }
    }

    /// Returns the next page of the log for a peer, with digests in place of the events that it may not read.
    pub async fn feed(&self, request: &FeedRequest) -> Result<Feed, Refusal> {
        let (origin, skew) = (&self.origin, request.at.abs_diff(self.clock.now()));
        ensure!(
            request.server == *origin,
            Forbidden,
            "request-for-other-server",
            server = request.server,
            origin
        );
        ensure!(
            skew <= MAX_SKEW,
            Forbidden,
            "request-time-differs",
            skew,
            max_skew = MAX_SKEW
        );
        let groups = self
            .chain
            .verify_seals(&request.seals, &request.statement())
            .await?;
        let (mut tip, page) = (
            self.store.log().tip_at(request.after).await?,
            self.store.log().page(request.after).await?,
        );
        let (readers, mut entries, mut bytes) =
            (self.store.cooperatives_of(&groups), Vec::new(), 0);
        let outsiders = self.store.read(|state| self.chain.outsiders(state))?;
        for entry in page {
            let event: Audience =
                serde_json::from_slice(entry.body.as_bytes()).map_err(DatabaseError::from)?;
            (tip, bytes) = (entry.tip(), bytes + entry.body.len());
            let is_public =
                event.public && !event.participants.iter().any(|id| outsiders.contains(id));
            entries.push(
                if is_public || event.participants.iter().any(|id| readers.contains(id)) {
                    FeedEntry::Event(entry.body)
                } else {
                    FeedEntry::Withheld(digest(&entry.body))
                },
            );
            if bytes > MAX_RESPONSE_BYTES / 8 {
                break;
            }
        }
        Ok(Feed {
            entries,
            checkpoint: self.checkpoints.sign(COMMONS_LOG, tip).await,
        })
    }

    /// Decides commands that a peer has forwarded for its members.
    pub(crate) async fn accept_forwarded(
        &self,
        commands: Vec<Command>,
    ) -> Result<Vec<Event>, Refusal> {
        check_batch_size(commands.len())?;
        for command in &commands {
            let (id, groups) = (
                command.event_id,
                self.chain
                    .verify_seals(command.seal.as_slice(), &command.sealed_text())
                    .await?,
            );
            let is_a_member = command.actor.member.is_some()
                && self.store.cooperatives_of(&groups) == [command.actor.cooperative];
            ensure!(is_a_member, Forbidden, "command-not-from-member", id);
            ensure!(
                self.store
                    .try_read(|state| self.accounts.home_server(state, command))?
                    .is_none(),
                Unknown,
                "command-for-other-server",
                id
            );
        }
        let first = commands.first().and_then(|one| {
            Some((
                one.seal.clone()?.account,
                one.actor.cooperative,
                one.fact.name(),
            ))
        });
        let written = self.store.append(commands).await;
        if let (Err(refusal), Some((account, cooperative, name))) = (&written, first) {
            self.audit
                .buffer(&account, cooperative, &format!("forward {name}"), refusal)
                .await;
        }
        written
    }
}
