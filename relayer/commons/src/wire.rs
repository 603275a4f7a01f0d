//! What a server and its clients say to each other, besides events and aggregates.

mod decisions;
mod governance;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::{IntoParams, ToSchema};
use uuid::Uuid;

pub use decisions::{
    AggregateWithDecisions, Decision, DecisionState, GovernanceEvent, GovernanceEvents,
    LoggedGovernanceEvent,
};
pub use governance::{GovernanceRules, NewProposal, NewVote, Results, Signature, Signing, Vote};

use crate::step::check_name;
use crate::{
    Aggregate, BookingRequest, Event, Fact, Kind, Period, Recurrence, Refusal, Rule, Share, Status,
    ensure,
};

/// The size of a page: 50 unless told, and from 1 to 200.
pub fn page_size(limit: Option<u32>) -> usize {
    limit.unwrap_or(50).clamp(1, 200) as usize
}

/// A command as a member sends it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Request {
    /// What it is about; none where it creates something.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub aggregate_id: Option<Uuid>,
    /// Refuse it unless the aggregate still has this version.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_version: Option<u32>,
    /// What is to be recorded.
    #[serde(flatten)]
    pub fact: Fact,
}

impl Request {
    /// About an aggregate, whatever its version.
    pub fn about(id: Uuid, fact: Fact) -> Self {
        Self {
            aggregate_id: Some(id),
            ..fact.into()
        }
    }
}

impl From<Fact> for Request {
    fn from(fact: Fact) -> Self {
        Self {
            aggregate_id: None,
            expected_version: None,
            fact,
        }
    }
}

/// The answer to a command. It is on disk.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Accepted {
    /// Always true: a refusal is a problem.
    pub success: bool,
    /// Of the first event.
    pub event_id: Uuid,
    /// Of its aggregate.
    pub aggregate_id: Uuid,
    /// One, or one for each booking of a series.
    pub events: Vec<Event>,
    /// Whether it waits for decisions.
    pub requires_voting: bool,
    /// The proposal that each cooperative is to open for that.
    pub to_sign: Vec<ToSign>,
}

/// A proposal that adopts a motion.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ToSign {
    /// Who decides.
    pub cooperative: Uuid,
    /// Its group.
    pub group: String,
    /// The message to that group: the `act` of an order, or that of a transaction.
    #[schema(value_type = Object)]
    pub act: Value,
}

/// One booking, or a series that is booked whole or not at all.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Reservation {
    /// The time; of a series, the first.
    pub period: Period,
    /// How it repeats.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub series: Option<Series>,
    /// What for.
    #[serde(default)]
    pub purpose: String,
    /// Who bears the cost; the member's cooperative if this is empty.
    #[serde(default)]
    pub shares: Vec<Share>,
    /// Whether the member meets the resource's requirements.
    #[serde(default)]
    pub meets_requirements: bool,
    /// Only hold the time, for a day.
    #[serde(default)]
    pub hold: bool,
    /// Join the waiting list.
    #[serde(default)]
    pub wait: bool,
    /// The exchange that allows it and pays for it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub exchange_id: Option<Uuid>,
}

/// How a booking repeats.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Series {
    /// Such as `FREQ=WEEKLY;COUNT=10`.
    pub rrule: String,
    /// Where it keeps its time of day.
    pub time_zone: String,
}

impl Reservation {
    /// A plain one.
    pub fn of(period: Period) -> Self {
        Self {
            period,
            series: None,
            purpose: String::new(),
            shares: Vec::new(),
            meets_requirements: false,
            hold: false,
            wait: false,
            exchange_id: None,
        }
    }

    /// A request for each of its dates.
    ///
    /// # Errors
    /// Its series is wrong.
    pub fn requests(&self, resource_id: Uuid, series_id: Uuid) -> Result<Vec<Request>, Refusal> {
        let periods = match &self.series {
            Some(Series { rrule, time_zone }) => {
                Recurrence::of(self.period, time_zone, rrule)?.all()?
            }
            None => vec![self.period],
        };
        let request = |period| BookingRequest {
            resource_id,
            period,
            purpose: self.purpose.clone(),
            shares: self.shares.clone(),
            meets_requirements: self.meets_requirements,
            hold: self.hold,
            exchange_id: self.exchange_id,
            series_id: self.series.as_ref().map(|_| series_id),
        };
        let fact = if self.wait {
            Fact::BookingQueued
        } else {
            Fact::BookingRequested
        };
        Ok(periods
            .into_iter()
            .map(|period| fact(request(period)).into())
            .collect())
    }
}

/// What a member tells of themselves. It stays with their cooperative, and can be erased.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Personal {
    /// No two members have the same.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// What they can do.
    #[serde(default)]
    pub skills: Vec<String>,
}

impl Personal {
    /// Checks it against the limits.
    ///
    /// # Errors
    /// What is wrong, without the value: refusals are kept.
    pub fn check(&self) -> Result<(), Refusal> {
        crate::step::check_input(self)?;
        if let Some(email) = &self.email {
            check_name("email", email)?;
            ensure!(
                email
                    .split_once('@')
                    .is_some_and(|(name, host)| !name.is_empty() && host.contains('.'))
                    && !email.contains(' '),
                Invalid,
                "email is no address such as ana@bakery.coop"
            );
        }
        self.skills
            .iter()
            .try_for_each(|skill| check_name("a skill", skill))
    }
}

/// Which aggregates are listed.
#[derive(Clone, Debug, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub struct AggregateQuery {
    /// Those of this kind.
    pub kind: Kind,
    /// With this status.
    pub status: Option<Status>,
    /// The `next` of the page before.
    pub after: Option<Uuid>,
    /// Of a page: 50 unless told, and never more than 200.
    pub limit: Option<u32>,
}

/// A page of aggregates, oldest first.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Aggregates {
    /// This page.
    pub items: Vec<Aggregate>,
    /// The `after` of the next page, if there is one.
    pub next: Option<Uuid>,
}

impl Aggregates {
    /// The first page of some.
    pub fn page<'a>(mut all: impl Iterator<Item = &'a Aggregate>, limit: Option<u32>) -> Self {
        let items: Vec<_> = all.by_ref().take(page_size(limit)).cloned().collect();
        Self {
            next: all.next().and(items.last()).map(|last| last.head.id),
            items,
        }
    }
}

/// Which events are listed.
#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub struct EventQuery {
    /// Those of this `event_type`.
    #[serde(rename = "type")]
    pub event_type: Option<String>,
    /// Of this aggregate.
    pub aggregate_id: Option<Uuid>,
    /// Behind this position.
    pub after: Option<u64>,
    /// Of a page: 50 unless told, and never more than 200.
    pub limit: Option<u32>,
}

/// An event in one server's log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Logged {
    /// Its number there, from 1.
    pub position: u64,
    /// The log's hash up to it, in hex.
    pub hash: String,
    /// The event.
    pub event: Event,
}

/// A page of events, oldest first.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Events {
    /// This page.
    pub items: Vec<Logged>,
    /// The `after` of the next page, if there is one.
    pub next: Option<u64>,
}

/// Who wants to sign in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Claimant {
    /// An address, or a passkey's public key.
    pub wallet: String,
}

/// What a wallet signs to sign in. It is good once, for five minutes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Challenge {
    /// For `personal_sign`, `signArbitrary` or WebAuthn.
    pub text: String,
}

/// What tokens are given for.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(tag = "grant_type", rename_all = "snake_case")]
pub enum Grant {
    /// A signed challenge.
    Wallet {
        /// The challenge.
        text: String,
        /// What the wallet answered, in any form that `docs/wallets.md` knows.
        signature: Value,
        /// For which cooperative, where the wallet has seats in several.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        cooperative: Option<Uuid>,
        /// An access token of the identity provider, whose account stands for this wallet from now on.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        bind: Option<String>,
    },
    /// A refresh token. A second use of it ends the session.
    RefreshToken {
        /// The token.
        refresh_token: String,
    },
}

/// What somebody who has signed in shows.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct Tokens {
    /// For `Authorization: Bearer`.
    pub access_token: String,
    /// Seconds for which it is good.
    pub expires_in: u64,
    /// Good once, for the next pair.
    pub refresh_token: String,
}

/// A refusal over HTTP (RFC 9457).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Problem {
    /// `/problems/` and the rule.
    #[serde(rename = "type")]
    pub kind: String,
    /// The rule in words.
    pub title: String,
    /// The HTTP status.
    pub status: u16,
    /// The thing, the limit and the value.
    pub detail: String,
}

impl From<Refusal> for Problem {
    fn from(Refusal { rule, detail }: Refusal) -> Self {
        Self {
            kind: format!("/problems/{rule}"),
            title: rule.as_str().replace('-', " "),
            status: rule.status(),
            detail,
        }
    }
}

impl From<Problem> for Refusal {
    fn from(problem: Problem) -> Self {
        let other = match problem.status {
            404 => Rule::Unknown,
            408 | 429 | 500.. => Rule::Unavailable,
            _ => Rule::Invalid,
        };
        problem
            .kind
            .trim_start_matches("/problems/")
            .parse()
            .unwrap_or(other)
            .because(problem.detail)
    }
}
