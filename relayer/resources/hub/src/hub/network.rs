//! The state of the network, and the endpoints for peers.

use chrono::{DateTime, Utc};
use folkmoot_commons::{Caller, Command, Event, Refusal, State};
use uuid::Uuid;

use super::Hub;
use crate::chain::{Audience, Tenure};
use crate::event_store::Checkpoint;
use crate::federation::{Feed, FeedRequest};

impl Hub {
    /// Returns the latest block time, which all servers use as their common clock.
    ///
    /// # Errors
    /// No block has been read yet.
    pub fn now(&self) -> Result<DateTime<Utc>, Refusal> {
        self.chain.now()
    }

    /// Checks that the network's group has been read, and each member group that this server signs for.
    ///
    /// # Errors
    /// Names the first group that is missing.
    pub fn check_ready(&self) -> Result<(), Refusal> {
        self.accounts.check_ready()
    }

    /// Returns once [`Hub::check_ready`] passes, or the journal has stopped.
    pub async fn ready(&self) {
        self.accounts.ready().await;
    }

    /// Returns true if this server writes for the cooperative.
    pub fn serves(&self, state: &State, cooperative: Uuid) -> bool {
        self.accounts.serves(state, cooperative)
    }

    /// Returns the network's groups that this server signs for and in which the wallet controls a seat by itself.
    pub fn groups_of(&self, wallet: &str) -> Vec<String> {
        self.accounts.groups_of(wallet, Tenure::Current)
    }

    /// Like [`Hub::groups_of`], including the groups that have left.
    pub fn groups_ever_of(&self, wallet: &str) -> Vec<String> {
        self.accounts.groups_of(wallet, Tenure::CurrentOrFormer)
    }

    /// Returns the filter for aggregates that were found through [`Hub::read`].
    pub fn audience(&self, caller: &Caller) -> Audience {
        self.store.audience(caller)
    }

    /// Returns the cooperatives with which the caller can start something new, including their own.
    pub fn partners(&self, caller: &Caller) -> Vec<Uuid> {
        self.store.read(|state| {
            let hidden = self.chain.audience(state, caller).hidden;
            let departed = self.chain.departed(state);
            let all = state.cooperatives().map(|(id, _)| id);
            all.filter(|id| !hidden.contains(id) && !departed.contains(id))
                .collect()
        })
    }

    /// Returns the cooperative that a group is registered as.
    pub fn cooperative_of(&self, group: &str) -> Option<Uuid> {
        self.store.cooperative_of(group)
    }

    /// Returns the latest checkpoint of each log.
    ///
    /// Anyone who keeps a copy can later prove that the logs weren't rewritten.
    ///
    /// # Errors
    /// The database is unreachable.
    pub async fn checkpoints(&self) -> Result<Vec<Checkpoint>, Refusal> {
        self.checkpoints.latest().await
    }

    /// Returns the next page of the log for a peer, with digests in place of the events that it may not read.
    ///
    /// # Errors
    /// The request is stale, is for another server, or is not sealed by a group of the network.
    pub async fn feed(&self, request: &FeedRequest) -> Result<Feed, Refusal> {
        self.federation_server.feed(request).await
    }

    /// Decides commands that a peer has forwarded for its members.
    ///
    /// # Errors
    /// A command is not sealed by its actor's cooperative, belongs to another server, or breaks a rule.
    pub async fn take_forwarded(&self, commands: Vec<Command>) -> Result<Vec<Event>, Refusal> {
        self.federation_server.accept_forwarded(commands).await
    }
}
