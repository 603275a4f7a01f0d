//! Publishes events to a message broker.
//!
//! The logs act as the outbox. A bookmark advances only after the broker's acknowledgement, so each event is delivered
//! at least once, with its id and in its stream's order.

mod address;
mod broker;

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use folkmoot_commons::wire::LoggedGovernanceEvent;
use folkmoot_commons::{Event, Refusal, Rule, ValueFlows};
use folkmoot_hub::Hub;
use futures::StreamExt;
use futures::future::BoxFuture;
use futures::stream::FuturesOrdered;
use serde_json::json;
use tokio::sync::Mutex;
use tokio::time::timeout;

pub use address::Address;
use broker::{Broker, BrokerError, Message, TIMEOUT};

/// The name and description of every topic.
pub const TOPICS: [(&str, &str); 6] = [
    (
        "icn.events.economic.proposed",
        "Intents: offers and requests that are not yet binding.",
    ),
    (
        "icn.events.economic.approved",
        "Commitments: agreements, and their cancellation or annulment.",
    ),
    (
        "icn.events.economic.executed",
        "Economic events: completed actions and payments.",
    ),
    ("icn.events.economic.disputed", "Disputes and corrections."),
    (
        "icn.events.governance.proposals",
        "proposal_created, consensus_reached and proposal_rejected.",
    ),
    ("icn.events.governance.votes", "vote_cast."),
];

/// The most messages that wait for their acknowledgements together.
const MAX_IN_FLIGHT: usize = 32;
/// The most messages between two moves of a bookmark, and so the most that a crash repeats.
const MAX_UNSAVED: usize = 256;
const COMMONS_BOOKMARK: &str = "topics of the commons";
const JOURNAL_BOOKMARK: &str = "topics of the journal";

/// Publishes the commons log and the governance events to a broker.
pub struct Publisher {
    hub: Arc<Hub>,
    address: Address,
    connection: Mutex<Option<Broker>>,
}

impl Publisher {
    /// Creates a publisher. It connects only when there is something to publish.
    pub fn new(hub: Arc<Hub>, address: Address) -> Self {
        Self {
            hub,
            address,
            connection: Mutex::default(),
        }
    }

    /// Publishes new events twice a second. Never returns.
    pub async fn run(&self) {
        self.hub
            .every("publishing", Duration::from_millis(500), || {
                self.publish_once_started()
            })
            .await;
    }

    /// Waiting for the first block is part of every start, and deserves no warning.
    fn publish_once_started(&self) -> BoxFuture<'_, Result<(), Refusal>> {
        // Boxed, because the future is nested too deeply for the crates that spawn it.
        match self.hub.now() {
            Ok(_) => Box::pin(self.publish()),
            Err(_) => Box::pin(self.measure_lag()),
        }
    }

    /// Publishes all new events.
    ///
    /// # Errors
    /// The broker or the database is unreachable, or the journal has not read the network's group yet. Acknowledged
    /// events are not sent again.
    pub async fn publish(&self) -> Result<(), Refusal> {
        let mut connection = self.connection.lock().await;
        loop {
            self.measure_lag().await?;
            let has_economic = self.publish_economic(&mut connection).await?;
            let has_governance = self.publish_governance(&mut connection).await;
            // A journal that is behind must not hold up the other log, so its error counts only at the end.
            if !has_economic && !has_governance? {
                return Ok(());
            }
        }
    }

    async fn measure_lag(&self) -> Result<(), Refusal> {
        let hub = &self.hub;
        let economic = hub
            .position()
            .saturating_sub(hub.bookmark(COMMONS_BOOKMARK).await?);
        let governance = hub
            .journal_position()
            .saturating_sub(hub.bookmark(JOURNAL_BOOKMARK).await?);
        // The lag is unknown until the groups have been read, and zero would claim that nothing is waiting.
        let lag = (economic + governance).max(hub.check_ready().is_err().into());
        hub.metrics.topic_lag.set(lag.cast_signed());
        Ok(())
    }

    /// Publishes a page of the commons' log. Returns false if nothing was new.
    async fn publish_economic(&self, connection: &mut Option<Broker>) -> Result<bool, Refusal> {
        let after = self.hub.bookmark(COMMONS_BOOKMARK).await?;
        let (entries, mut messages) = (self.hub.log_after(after).await?, Vec::new());
        for entry in &entries {
            messages.extend(economic(entry.position, &entry.event()?));
        }
        let Some(last) = entries.last() else {
            return Ok(false);
        };
        self.deliver(connection, COMMONS_BOOKMARK, &messages, last.position)
            .await?;
        Ok(true)
    }

    /// Publishes a page of the journal. Returns false if nothing was new.
    async fn publish_governance(&self, connection: &mut Option<Broker>) -> Result<bool, Refusal> {
        let after = self.hub.bookmark(JOURNAL_BOOKMARK).await?;
        let (events, end) = self.hub.governance_after(after).await?;
        if end == after {
            return Ok(false);
        }
        let messages: Vec<_> = events.into_iter().map(governance).collect();
        self.deliver(connection, JOURNAL_BOOKMARK, &messages, end)
            .await?;
        Ok(true)
    }

    /// Sends the messages of a page that ends at position `end`. The bookmark follows the acknowledgements, even after a failure.
    #[tracing::instrument(name = "publish", skip_all, fields(messages = messages.len()))]
    async fn deliver(
        &self,
        connection: &mut Option<Broker>,
        bookmark: &str,
        messages: &[Message],
        end: u64,
    ) -> Result<(), Refusal> {
        for chunk in messages.chunks(MAX_UNSAVED) {
            let mut acknowledged = 0;
            let sent = self.send(connection, chunk, &mut acknowledged).await;
            if let Some(last) = chunk[..acknowledged].last() {
                self.hub.set_bookmark(bookmark, last.position).await?;
                self.measure_lag().await?;
            }
            sent.map_err(|error| Rule::Unavailable.because(format!("the broker: {error}")))?;
        }
        if messages.last().is_none_or(|last| last.position < end) {
            self.hub.set_bookmark(bookmark, end).await?;
        }
        Ok(())
    }

    /// Counts the messages that were acknowledged without a gap. After a failure, the next call connects again.
    async fn send(
        &self,
        connection: &mut Option<Broker>,
        messages: &[Message],
        acknowledged: &mut usize,
    ) -> Result<(), BrokerError> {
        let broker = match connection.take() {
            Some(broker) => broker,
            None => {
                let (topics, authorities) =
                    (TOPICS.map(|(name, _)| name), &self.hub.settings.authorities);
                timeout(
                    TIMEOUT,
                    Broker::connect(&self.address, authorities, &topics),
                )
                .await??
            }
        };
        while *acknowledged < messages.len() {
            let mut in_flight = FuturesOrdered::new();
            for message in independent(&messages[*acknowledged..]) {
                in_flight.push_back(timeout(TIMEOUT, broker.send(message)));
            }
            while let Some(result) = in_flight.next().await {
                result??;
                *acknowledged += 1;
            }
        }
        *connection = Some(broker);
        Ok(())
    }
}

/// The first messages that may be in flight together. No two have the same topic and stream, so none can overtake an
/// earlier one of its stream that fails.
fn independent(messages: &[Message]) -> &[Message] {
    let mut seen = BTreeSet::new();
    let first = messages.iter().take(MAX_IN_FLIGHT);
    &messages[..first
        .take_while(|one| seen.insert((one.topic, one.stream)))
        .count()]
}

fn economic(position: u64, event: &Event) -> Option<Message> {
    let [proposed, approved, executed, disputed, ..] = TOPICS;
    let (topic, _) = match event.valueflows {
        ValueFlows::Intent => proposed,
        ValueFlows::Commitment => approved,
        ValueFlows::Event => executed,
        ValueFlows::Claim => disputed,
        ValueFlows::Agent | ValueFlows::Resource => return None,
    };
    let mut payload = json!(event);
    // The topics' schema calls this field `event_data`, while the REST API calls it `data`.
    payload["event_data"] = payload.as_object_mut()?.remove("data")?;
    Some(Message {
        position,
        topic,
        id: event.event_id,
        stream: event.aggregate_id,
        payload: payload.to_string(),
    })
}

fn governance(
    LoggedGovernanceEvent {
        position, event, ..
    }: LoggedGovernanceEvent,
) -> Message {
    let [.., (proposals, _), (votes, _)] = TOPICS;
    let mut payload = json!(event);
    let data = payload.as_object_mut().and_then(|all| all.remove("data"));
    payload["event_data"] = data.unwrap_or_default();
    Message {
        position,
        topic: if event.event_type == "vote_cast" {
            votes
        } else {
            proposals
        },
        id: event.event_id,
        stream: event.aggregate_id,
        payload: payload.to_string(),
    }
}
