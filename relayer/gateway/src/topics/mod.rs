//! The topics of the ICN. The logs are the outbox: a bookmark moves once the broker has acknowledged, so each event is
//! delivered at least once, with its id, and in its stream's order.

mod address;
mod broker;

use std::sync::Arc;
use std::time::Duration;

use chrono::{DateTime, Utc};
use folkmoot_commons::{Event, Refusal, Rule, ValueFlows};
use folkmoot_hub::Hub;
use serde_json::{Value, json};
use tokio::sync::Mutex;
use uuid::Uuid;

pub use address::Address;
use broker::{Broker, Message};

/// All topics, each with what is on it.
pub const TOPICS: [(&str, &str); 6] = [
    (
        "icn.events.economic.proposed",
        "Intents: what is wished for, and binds nobody.",
    ),
    (
        "icn.events.economic.approved",
        "Commitments: what was agreed, and its cancellation or annulment.",
    ),
    (
        "icn.events.economic.executed",
        "Economic events: what was done or paid.",
    ),
    ("icn.events.economic.disputed", "Disputes and corrections."),
    (
        "icn.events.governance.proposals",
        "proposal_created, consensus_reached and proposal_rejected.",
    ),
    ("icn.events.governance.votes", "vote_cast."),
];

/// How long a broker may take for a page.
const PATIENCE: Duration = Duration::from_secs(30);
const BOOKMARKS: [&str; 2] = ["topics of the commons", "topics of the journal"];

/// Carries events to a broker.
pub struct Publisher {
    hub: Arc<Hub>,
    address: Address,
    connection: Mutex<Option<Broker>>,
}

impl Publisher {
    /// It connects once there is something to publish.
    pub fn new(hub: Arc<Hub>, address: Address) -> Self {
        Self {
            hub,
            address,
            connection: Mutex::default(),
        }
    }

    /// Publishes for ever.
    pub async fn run(&self) {
        self.hub
            .every("publishing", Duration::from_millis(500), || self.publish())
            .await;
    }

    /// Publishes all that is new.
    ///
    /// # Errors
    /// The broker or the database is gone.
    pub async fn publish(&self) -> Result<(), Refusal> {
        let (hub, mut connection) = (&self.hub, self.connection.lock().await);
        loop {
            let from = [
                hub.bookmark(BOOKMARKS[0]).await?,
                hub.bookmark(BOOKMARKS[1]).await?,
            ];
            let lag = hub.position().saturating_sub(from[0])
                + hub.journal_position().saturating_sub(from[1]);
            hub.metrics.topic_lag.set(lag.cast_signed());
            let (messages, to) = self.next(from).await?;
            if to == from {
                return Ok(());
            }
            // after a failure the connection is made anew
            let sending = async {
                let broker = match connection.take() {
                    Some(broker) => broker,
                    None => {
                        let topics = TOPICS.map(|(name, _)| name);
                        Broker::connect(&self.address, &hub.settings.authorities, &topics).await?
                    }
                };
                broker.send(messages).await.map(|()| broker)
            };
            let sent = tokio::time::timeout(PATIENCE, sending)
                .await
                .unwrap_or_else(|late| Err(late.into()));
            *connection = Some(
                sent.map_err(|error| Rule::Unavailable.because(format!("the broker: {error}")))?,
            );
            for (name, position) in BOOKMARKS.into_iter().zip(to) {
                hub.set_bookmark(name, position).await?;
            }
        }
    }

    /// A page of each log, and where they end.
    async fn next(
        &self,
        [mut commons, mut journal]: [u64; 2],
    ) -> Result<(Vec<Message>, [u64; 2]), Refusal> {
        let mut messages = Vec::new();
        for entry in self.hub.log_after(commons).await? {
            messages.extend(economic(&entry.event()?));
            commons = entry.position;
        }
        for entry in self
            .hub
            .journal
            .entries(journal, 1_000)
            .await
            .map_err(|error| Rule::Unavailable.because(error))?
        {
            let event = entry
                .event()
                .map_err(|error| Rule::Unavailable.because(error))?;
            messages
                .extend(governance(&event).filter(|_| self.hub.is_of_the_network(&event.stream)));
            journal = entry.position;
        }
        Ok((messages, [commons, journal]))
    }
}

fn economic(event: &Event) -> Option<Message> {
    let [proposed, approved, executed, disputed, ..] = TOPICS;
    let (topic, _) = match event.valueflows {
        ValueFlows::Intent => proposed,
        ValueFlows::Commitment => approved,
        ValueFlows::Event => executed,
        ValueFlows::Claim => disputed,
        ValueFlows::Agent | ValueFlows::Resource => return None,
    };
    let mut payload = json!(event);
    // appendix B has another name for it than appendix A
    payload["event_data"] = payload.as_object_mut()?.remove("data")?;
    Some(Message {
        topic,
        id: event.event_id,
        stream: event.aggregate_id,
        payload: payload.to_string(),
    })
}

fn governance(event: &folkmoot_journal::Event) -> Option<Message> {
    use folkmoot_journal::names::{
        CONSENSUS_REACHED, PROPOSAL_CREATED, PROPOSAL_REJECTED, VOTE_CAST,
    };
    let [.., proposals, votes] = TOPICS;
    let (topic, _) = match event.name.as_str() {
        PROPOSAL_CREATED | CONSENSUS_REACHED | PROPOSAL_REJECTED => proposals,
        VOTE_CAST => votes,
        _ => return None,
    };
    let (id, stream) = (
        Uuid::new_v5(&Uuid::NAMESPACE_URL, event.key.as_bytes()),
        folkmoot_hub::proposal_id(&event.stream, event.proposal()?.0),
    );
    let payload: Value = json!({
        "event_id": id,
        "event_type": event.name,
        "aggregate_id": stream,
        "timestamp": DateTime::<Utc>::from_timestamp(event.at.cast_signed(), 0),
        "event_data": event.data,
        "group": event.stream,
    });
    Some(Message {
        topic,
        id,
        stream,
        payload: payload.to_string(),
    })
}
