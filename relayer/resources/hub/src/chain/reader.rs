//! Reads the network and its groups, from the journal's model where possible and otherwise from a node.

use std::sync::Arc;

use chrono::{DateTime, Utc};
use folkmoot_api::msg::{CharterView, LinkState, SeatView};
use folkmoot_chain::{ChainError, Client, Node, Status};
use folkmoot_commons::{Refusal, Rule, Seal, State, ensure};
use folkmoot_detail::detail;
use folkmoot_journal::Model;
use folkmoot_protocol::reader::GroupReader;
use tokio::sync::watch;
use uuid::Uuid;

use super::seal::check_signature;
use crate::time::utc;

fn node_unreachable(error: ChainError) -> Refusal {
    tracing::warn!(%error, "can't query the chain");
    Rule::Unavailable.because(detail!("server-node-gone"))
}

/// Whether a group has accepted this seat and still holds it.
pub(super) fn is_linked(seat: &SeatView) -> bool {
    seat.left_at.is_none() && seat.link == Some(LinkState::Linked)
}

/// A read-only view of the chain, centred on the network's group.
pub(crate) struct ChainReader {
    /// The address of the network's group. Empty if no network is configured.
    pub network: String,
    client: Client,
    model: watch::Receiver<Arc<Model>>,
}

impl ChainReader {
    pub fn new(network: &str, client: Client, model: watch::Receiver<Arc<Model>>) -> Self {
        Self {
            network: network.to_owned(),
            client,
            model,
        }
    }

    pub fn configured(&self) -> Option<&str> {
        Some(self.network.as_str()).filter(|network| !network.is_empty())
    }

    pub fn chain_id(&self) -> &str {
        self.client.chain_id()
    }

    /// Returns the journal's latest view of all followed groups.
    pub fn model(&self) -> Arc<Model> {
        Arc::clone(&self.model.borrow())
    }

    /// Returns a receiver that is notified of each new model.
    pub fn subscribe(&self) -> watch::Receiver<Arc<Model>> {
        self.model.clone()
    }

    /// Returns the latest model, or fails if it doesn't include the network's group yet.
    pub(crate) fn model_with_network(&self) -> Result<Arc<Model>, Refusal> {
        self.now()?;
        let (model, network) = (self.model(), &self.network);
        match model.group(network) {
            Some(_) => Ok(model),
            None if network.is_empty() => Ok(model),
            None => Err(Rule::Unavailable.because(detail!("network-not-read", group = network))),
        }
    }

    /// Returns the latest block time, which all servers use as their common clock.
    pub fn now(&self) -> Result<DateTime<Utc>, Refusal> {
        match self.model.borrow().now.at {
            0 => Err(Rule::Unavailable.because(detail!("server-starting"))),
            at => Ok(utc(at)),
        }
    }

    /// Queries the node for its latest block, which may be ahead of the journal.
    pub(crate) async fn node_status(&self) -> Result<Status, Refusal> {
        self.client.status().await.map_err(node_unreachable)
    }

    /// Returns a reader that queries a group's contract directly.
    pub fn contract<'a>(&'a self, group: &'a str) -> GroupReader<'a> {
        GroupReader::new(&self.client, group)
    }

    /// Awaits a query. Returns `None` if the contract rejects it, as it does for an unknown item.
    pub async fn optional<T>(
        query: impl Future<Output = Result<T, ChainError>>,
    ) -> Result<Option<T>, Refusal> {
        match query.await {
            Ok(answer) => Ok(Some(answer)),
            Err(error @ ChainError::Refused { .. }) if !error.is_retry() => Ok(None),
            Err(error) => Err(node_unreachable(error)),
        }
    }

    /// Whether a joint group has a seat for this group, on a server without a configured network.
    pub fn is_invited(&self, group: &str) -> bool {
        let model = self.model();
        self.configured().is_none()
            && model
                .seats_of(group)
                .any(|(_, seat)| seat.left_at.is_none())
    }

    /// Returns true if a group has accepted a seat in the network and still holds it.
    pub async fn has_joined(&self, group: &str) -> Result<bool, Refusal> {
        if self.configured().is_none() {
            return Ok(self
                .model()
                .seats_of(group)
                .any(|(_, seat)| is_linked(seat)));
        }
        if let Some(network) = self.model().group(&self.network) {
            return Ok(network.state.seats.of(group).is_some_and(is_linked));
        }
        Ok(self
            .network_seat(group)
            .await?
            .as_ref()
            .is_some_and(is_linked))
    }

    /// Queries the chain for a group's seat in the network.
    pub(crate) async fn network_seat(&self, group: &str) -> Result<Option<SeatView>, Refusal> {
        let network = self.contract(&self.network);
        Ok(Self::optional(network.seat_of(group)).await?.flatten())
    }

    /// Returns true if a group is the network's own, or has ever had a seat in it.
    pub(crate) fn is_in_network(&self, group: &str) -> bool {
        let network = &self.network;
        group == network
            || self
                .model()
                .group(network)
                .is_some_and(|network| network.state.seats.last_of(group).is_some())
    }

    /// Returns the registered cooperatives whose groups no longer have a seat in the network.
    pub fn departed(&self, state: &State) -> Vec<Uuid> {
        let model = self.model();
        let network = model.group(&self.network);
        let has_left = |group: &str| match self.configured() {
            Some(_) => network
                .and_then(|network| network.state.seats.last_of(group))
                .is_some_and(|seat| seat.left_at.is_some()),
            None => !model.seats_of(group).any(|(_, seat)| is_linked(seat)),
        };
        state
            .cooperatives()
            .filter(|(_, one)| has_left(&one.registration.group))
            .map(|(id, _)| id)
            .collect()
    }

    /// Checks that a text was signed by an account named in the group's charter: the current one, or else `version`.
    pub(crate) async fn check_seal(
        &self,
        seal: &Seal,
        text: &str,
        version: Option<u32>,
    ) -> Result<(), Refusal> {
        check_signature(seal, text)?;
        let names = |view: &CharterView| view.charter.group_accounts.contains(&seal.account);
        if self
            .model()
            .group(&seal.group)
            .is_some_and(|group| names(&group.state.about.charter))
        {
            return Ok(());
        }
        let charter = Self::optional(self.contract(&seal.group).charter_version(version)).await?;
        ensure!(
            charter.as_ref().is_some_and(names),
            Forbidden,
            "not-a-group-account",
            account = seal.account,
            group = seal.group
        );
        Ok(())
    }

    /// Returns the network's groups that have sealed a text. Fails if any of their seals is invalid, or if there is
    /// none.
    pub(crate) async fn verify_seals(
        &self,
        seals: &[Seal],
        text: &str,
    ) -> Result<Vec<String>, Refusal> {
        let mut groups = Vec::new();
        for seal in seals {
            if !groups.contains(&seal.group) && self.has_joined(&seal.group).await? {
                self.check_seal(seal, text, None).await?;
                groups.push(seal.group.clone());
            }
        }
        ensure!(
            !groups.is_empty(),
            Forbidden,
            "request-unsigned",
            network = self.network
        );
        Ok(groups)
    }
}
