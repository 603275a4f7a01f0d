//! Commands, and the events that they produce.

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::{CostModel, Fact, Money, Proof, ValueFlows};

/// The author of a command: a member, or a cooperative's server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Actor {
    /// The cooperative that the actor acts for.
    pub cooperative: Uuid,
    /// Absent when the actor is the cooperative's server.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub member: Option<Uuid>,
}

impl Actor {
    /// Returns the actor that represents a cooperative's server.
    pub fn server(cooperative: Uuid) -> Self {
        Self {
            cooperative,
            member: None,
        }
    }

    /// Derives an event id from an idempotency key. Keys of different actors never collide.
    pub fn event_id(self, key: &str) -> Uuid {
        self.id_of(hash_key(key))
    }

    pub(crate) fn id_of(self, key_hash: Uuid) -> Uuid {
        let member = self.member.map(Uuid::into_bytes);
        Uuid::new_v5(
            &self.cooperative,
            &[key_hash.as_bytes(), member.as_slice().as_flattened()].concat(),
        )
    }
}

fn hash_key(key: &str) -> Uuid {
    Uuid::new_v5(&Uuid::nil(), key.as_bytes())
}

/// A signature by a group account (ADR-036).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Seal {
    /// The address of the group.
    pub group: String,
    /// A version of the group's charter that names the account.
    pub charter_version: u32,
    /// The address of the signing account.
    pub account: String,
    /// Public key and signature, in base64.
    pub signature: String,
    /// The conditions under which a command was signed. The signature covers them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub caveats: Option<Caveats>,
}

/// Conditions that stop another server from delaying a command until it costs more.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Caveats {
    /// The latest chain time at which the command can be executed.
    pub until: DateTime<Utc>,
    /// For a booking, the price, deposit and cancellation rule that the booker saw.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cost_model: Option<CostModel>,
}

/// A request to record a fact.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Command {
    /// The id of the resulting event.
    pub event_id: Uuid,
    /// The hash of the idempotency key. The event id is derived from it, so nobody can take an id that another actor
    /// will need.
    pub key_hash: Uuid,
    /// The target aggregate. Equal to `event_id` if the command creates one.
    pub aggregate_id: Uuid,
    /// If set, the command is refused unless the aggregate still has this version.
    pub expected_version: Option<u32>,
    /// The author of the command.
    pub actor: Actor,
    /// The fact to record.
    pub fact: Fact,
    /// Decisions that the server read from the chain. They are never accepted from a client.
    #[serde(skip)]
    pub proofs: Vec<Proof>,
    /// The signature of [`Command::sealed_text`] by the actor's cooperative. Needed if another server writes the event.
    pub seal: Option<Seal>,
}

impl Command {
    /// Creates a command with an idempotency key. If `about` is `None`, the command creates an aggregate.
    pub fn new(actor: Actor, key: &str, about: Option<Uuid>, fact: Fact) -> Self {
        let event_id = actor.event_id(key);
        Self {
            event_id,
            key_hash: hash_key(key),
            aggregate_id: about.unwrap_or(event_id),
            expected_version: None,
            actor,
            fact,
            proofs: Vec::new(),
            seal: None,
        }
    }

    /// Returns the canonical text of the command. It must be the same when an idempotency key is used again.
    pub fn statement(&self) -> String {
        let json =
            serde_json::to_string(&(self.event_id, self.aggregate_id, self.actor, &self.fact));
        format!("folkmoot command {}", json.unwrap_or_default())
    }

    /// Returns the text to sign for the command with these caveats.
    pub fn text_to_seal(&self, caveats: Option<Caveats>) -> String {
        match caveats {
            Some(caveats) => {
                let json = serde_json::to_string(&caveats).unwrap_or_default();
                format!("{} {json}", self.statement())
            }
            None => self.statement(),
        }
    }

    /// Returns the text that the command's seal must be a signature of.
    pub fn sealed_text(&self) -> String {
        self.text_to_seal(self.signed_caveats())
    }

    pub(crate) fn signed_caveats(&self) -> Option<Caveats> {
        self.seal.as_ref()?.caveats
    }
}

/// An entry in an aggregate's stream.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Event {
    /// Unique across all servers.
    pub event_id: Uuid,
    /// The hash of the idempotency key. The event id is derived from it, so nobody can take an id that another actor
    /// will need.
    pub key_hash: Uuid,
    /// The aggregate whose stream the event belongs to.
    pub aggregate_id: Uuid,
    /// Its number in the stream, counted from 1.
    pub version: u32,
    /// The chain time at which it was recorded.
    pub timestamp: DateTime<Utc>,
    /// The type and data of the event.
    #[serde(flatten)]
    pub fact: Fact,
    /// Its class in the ValueFlows vocabulary.
    pub valueflows: ValueFlows,
    /// The author of the command.
    pub initiator: Actor,
    /// The cooperative whose server wrote it.
    pub home: Uuid,
    /// The cooperatives that it affects.
    pub participants: Vec<Uuid>,
    /// Whether all other cooperatives may read it too.
    pub public: bool,
    /// The price, payment or other sum involved.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount: Option<Money>,
    /// The on-chain decisions that authorize it.
    pub governance_approval: Vec<Proof>,
    /// The signature of the initiator's cooperative, if another cooperative's server wrote the event.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seal: Option<Seal>,
}

impl Event {
    /// Reconstructs the command that produced the event.
    pub fn command(&self) -> Command {
        Command {
            event_id: self.event_id,
            key_hash: self.key_hash,
            aggregate_id: self.aggregate_id,
            expected_version: Some(self.version.saturating_sub(1)),
            actor: self.initiator,
            fact: self.fact.clone(),
            proofs: self.governance_approval.clone(),
            seal: self.seal.clone(),
        }
    }

    /// Returns a participant for which the event has no proof of a decision.
    pub fn unproven(&self) -> Option<Uuid> {
        self.participants.iter().copied().find(|one| {
            self.governance_approval
                .iter()
                .all(|proof| proof.cooperative != *one)
        })
    }
}
