//! Commands and events.

use chrono::{DateTime, TimeDelta, Utc};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::{CostModel, Fact, Money, Proof, Refusal, Resource, State, ValueFlows, ensure};

/// Who does something.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Actor {
    /// For which cooperative.
    pub cooperative: Uuid,
    /// None for that cooperative's server.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub member: Option<Uuid>,
}

impl Actor {
    /// A cooperative's server.
    pub fn server(cooperative: Uuid) -> Self {
        Self {
            cooperative,
            member: None,
        }
    }

    /// The id of the event that comes of an idempotency key. Keys of different actors never meet.
    pub fn event_id(self, key: &str) -> Uuid {
        self.id_of(hashed(key))
    }

    pub(crate) fn id_of(self, key_hash: Uuid) -> Uuid {
        let member = self.member.map(Uuid::into_bytes);
        Uuid::new_v5(
            &self.cooperative,
            &[key_hash.as_bytes(), member.as_slice().as_flattened()].concat(),
        )
    }
}

fn hashed(key: &str) -> Uuid {
    Uuid::new_v5(&Uuid::nil(), key.as_bytes())
}

/// A text signed by a group account (ADR-036).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Seal {
    /// The group.
    pub group: String,
    /// A version of its charter that names the account.
    pub charter_version: u32,
    /// The account.
    pub account: String,
    /// Public key and signature, in base64.
    pub signature: String,
    /// What a command was sealed for. The signature covers it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub caveats: Option<Caveats>,
}

/// What keeps another server from holding a command back until it costs more.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Caveats {
    /// The latest time of its event, by the chain.
    pub until: DateTime<Utc>,
    /// For a booking, the price, deposit and cancellation rule that the booker saw.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cost_model: Option<CostModel>,
}

/// How long a sealed command is good. Two servers' nodes may be some blocks apart.
const SEALED_FOR: TimeDelta = TimeDelta::minutes(10);

/// The wish that a fact be recorded.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Command {
    /// Of the event that it becomes.
    pub event_id: Uuid,
    /// Of the idempotency key. The id follows from it, so that nobody can take an id that another will need.
    pub key_hash: Uuid,
    /// What it is about. What it creates has the event's id.
    pub aggregate_id: Uuid,
    /// The version that the aggregate must still have.
    pub expected_version: Option<u32>,
    /// Who asks.
    pub actor: Actor,
    /// For what.
    pub fact: Fact,
    /// Decisions that were read from the chain. They never come from outside.
    #[serde(skip)]
    pub proofs: Vec<Proof>,
    /// Of [`Command::sealed_text`], by the actor's cooperative, where another server writes the event.
    pub seal: Option<Seal>,
}

impl Command {
    /// A command with an idempotency key, about an aggregate or else creating one.
    pub fn new(actor: Actor, key: &str, about: Option<Uuid>, fact: Fact) -> Self {
        let event_id = actor.event_id(key);
        Self {
            event_id,
            key_hash: hashed(key),
            aggregate_id: about.unwrap_or(event_id),
            expected_version: None,
            actor,
            fact,
            proofs: Vec::new(),
            seal: None,
        }
    }

    /// The cooperative whose server decides it.
    pub fn home(&self, state: &State) -> Uuid {
        let near = match &self.fact {
            _ if self.aggregate_id != self.event_id => self.aggregate_id,
            Fact::BookingRequested(request) | Fact::BookingQueued(request) => request.resource_id,
            Fact::ExchangeProposed(proposal) => proposal.offering_cooperative,
            Fact::InvestmentProposed(proposal) => proposal.recipient,
            _ => self.actor.cooperative,
        };
        state
            .get(near)
            .map_or(self.actor.cooperative, |one| one.head.home)
    }

    /// What must be the same when its key comes again.
    pub fn statement(&self) -> String {
        let said =
            serde_json::to_string(&(self.event_id, self.aggregate_id, self.actor, &self.fact));
        format!("folkmoot command {}", said.unwrap_or_default())
    }

    /// The caveats to seal it with, by what the actor's server knows now.
    pub fn caveats(&self, state: &State, now: DateTime<Utc>) -> Caveats {
        Caveats {
            until: now + SEALED_FOR,
            cost_model: self.booked(state).and_then(|resource| resource.cost_model),
        }
    }

    /// What is signed to seal it with these caveats.
    pub fn text_to_seal(&self, caveats: Option<Caveats>) -> String {
        match caveats {
            Some(caveats) => {
                let said = serde_json::to_string(&caveats).unwrap_or_default();
                format!("{} {said}", self.statement())
            }
            None => self.statement(),
        }
    }

    /// What its seal must be a signature of.
    pub fn sealed_text(&self) -> String {
        self.text_to_seal(self.sealed_for())
    }

    pub(crate) fn check_caveats(&self, state: &State, now: DateTime<Utc>) -> Result<(), Refusal> {
        let Some(Caveats { until, cost_model }) = self.sealed_for() else {
            return Ok(());
        };
        ensure!(
            now <= until,
            Stale,
            "the command was good until {until:?}, it is {now:?}; send it again"
        );
        if let Some(resource) = self.booked(state) {
            ensure!(
                cost_model == resource.cost_model,
                Stale,
                "the terms of {} have changed; look at them, and book again",
                resource.name
            );
        }
        Ok(())
    }

    fn sealed_for(&self) -> Option<Caveats> {
        self.seal.as_ref()?.caveats
    }

    /// The resource that it books.
    fn booked<'s>(&self, state: &'s State) -> Option<&'s Resource> {
        let (Fact::BookingRequested(request) | Fact::BookingQueued(request)) = &self.fact else {
            return None;
        };
        let offered = state.resource(request.resource_id, self.actor.cooperative);
        offered.ok().map(|(_, resource)| resource)
    }
}

/// Something that happened in the commons.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Event {
    /// Its id.
    pub event_id: Uuid,
    /// Of the idempotency key. The id follows from it, so that nobody can take an id that another will need.
    pub key_hash: Uuid,
    /// Its stream.
    pub aggregate_id: Uuid,
    /// Its number in the stream, from 1.
    pub version: u32,
    /// When, by the chain's time.
    pub timestamp: DateTime<Utc>,
    /// What.
    #[serde(flatten)]
    pub fact: Fact,
    /// What ValueFlows calls it.
    pub valueflows: ValueFlows,
    /// Who.
    pub initiator: Actor,
    /// The cooperative whose server wrote it.
    pub home: Uuid,
    /// The cooperatives that it affects.
    pub participants: Vec<Uuid>,
    /// Whether all others may read it too.
    pub public: bool,
    /// The money that it is about.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount: Option<Money>,
    /// The decisions that it rests on.
    pub governance_approval: Vec<Proof>,
    /// By the initiator's cooperative, where another server wrote it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seal: Option<Seal>,
}

impl Event {
    /// The command that it came of.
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

    /// A participant whose decision it lacks.
    pub fn unproven(&self) -> Option<Uuid> {
        self.participants.iter().copied().find(|one| {
            self.governance_approval
                .iter()
                .all(|proof| proof.cooperative != *one)
        })
    }
}
