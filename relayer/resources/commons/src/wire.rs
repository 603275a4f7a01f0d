//! The request and response types of the API, apart from events and aggregates.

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

use crate::limits::{check_input, check_name};
use crate::{
    Aggregate, BookingRequest, Event, Fact, Kind, Period, Recurrence, Refusal, Rule, Share, Status,
    ensure,
};

/// Returns the page size for a `limit` parameter: 50 by default, clamped to between 1 and 200.
pub fn page_size(limit: Option<u32>) -> usize {
    limit.unwrap_or(50).clamp(1, 200) as usize
}

/// A command as a member sends it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Request {
    /// The target aggregate. Omit it for a command that creates one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub aggregate_id: Option<Uuid>,
    /// If set, the command is refused unless the aggregate still has this version.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_version: Option<u32>,
    /// The fact to record.
    #[serde(flatten)]
    pub fact: Fact,
}

impl Request {
    /// Creates a request for an existing aggregate, without a version check.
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

/// The response to a command whose events are durably stored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Accepted {
    /// Always true. A refused command returns a problem document.
    pub success: bool,
    /// The id of the first event.
    pub event_id: Uuid,
    /// The aggregate of the first event.
    pub aggregate_id: Uuid,
    /// One event, or one for each booking of a series.
    pub events: Vec<Event>,
    /// Whether the aggregate is now waiting for a vote.
    pub requires_voting: bool,
    /// The proposal that each cooperative must open for that vote.
    pub to_sign: Vec<ToSign>,
}

/// A proposal that adopts a motion.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ToSign {
    /// The cooperative that must decide.
    pub cooperative: Uuid,
    /// The address of its group.
    pub group: String,
    /// The message to send to the group, as the `act` of a signed order or in a transaction.
    #[schema(value_type = Object)]
    pub act: Value,
}

/// A request for one booking, or for a series that is booked either completely or not at all.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Reservation {
    /// The period to book. For a series, the first occurrence.
    pub period: Period,
    /// Makes the booking recur.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub series: Option<Series>,
    /// What the resource will be used for.
    #[serde(default)]
    pub purpose: String,
    /// The cooperatives that share the cost. If empty, the member's cooperative pays.
    #[serde(default)]
    pub shares: Vec<Share>,
    /// Whether the member meets the resource's requirements.
    #[serde(default)]
    pub meets_requirements: bool,
    /// Only hold the period, for up to a day.
    #[serde(default)]
    pub hold: bool,
    /// Join the waiting list.
    #[serde(default)]
    pub wait: bool,
    /// The exchange that allows the booking and pays for it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub exchange_id: Option<Uuid>,
}

/// How a booking repeats.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Series {
    /// An RFC 5545 rule, such as `FREQ=WEEKLY;COUNT=10`.
    pub rrule: String,
    /// The IANA time zone in which every occurrence has the same time of day.
    pub time_zone: String,
}

impl Reservation {
    /// Creates a single booking with default options.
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

    /// Returns one request for each occurrence.
    ///
    /// # Errors
    /// The series is invalid.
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

/// A member's personal data. It stays on their cooperative's server, and can be erased.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Personal {
    /// Must be unique among members.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// One line for each skill.
    #[serde(default)]
    pub skills: Vec<String>,
}

impl Personal {
    /// Validates the email address and the skills.
    ///
    /// # Errors
    /// A field is invalid. The error doesn't quote the value, because refusals are stored.
    pub fn check(&self) -> Result<(), Refusal> {
        check_input(self)?;
        if let Some(email) = &self.email {
            check_name("email", email)?;
            ensure!(
                email
                    .split_once('@')
                    .is_some_and(|(name, host)| !name.is_empty() && host.contains('.'))
                    && !email.contains(' '),
                Invalid,
                "email-invalid"
            );
        }
        self.skills
            .iter()
            .try_for_each(|skill| check_name("a skill", skill))
    }
}

/// The filters for listing aggregates.
#[derive(Clone, Debug, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub struct AggregateQuery {
    /// Only aggregates of this kind.
    pub kind: Kind,
    /// Only aggregates with this status.
    pub status: Option<Status>,
    /// The `next` value of the previous page.
    pub after: Option<Uuid>,
    /// The page size: 50 by default, and at most 200.
    pub limit: Option<u32>,
}

/// A page of aggregates, oldest first.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Aggregates {
    /// The aggregates on this page.
    pub items: Vec<Aggregate>,
    /// The `after` value for the next page, if there is one.
    pub next: Option<Uuid>,
}

impl Aggregates {
    /// Takes one page from the start of an iterator.
    pub fn page<'a>(mut all: impl Iterator<Item = &'a Aggregate>, limit: Option<u32>) -> Self {
        let items: Vec<_> = all.by_ref().take(page_size(limit)).cloned().collect();
        Self {
            next: all.next().and(items.last()).map(|last| last.head.id),
            items,
        }
    }
}

/// The filters for listing events.
#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub struct EventQuery {
    /// Only events with this `event_type`.
    #[serde(rename = "type")]
    pub event_type: Option<String>,
    /// Only events of this aggregate.
    pub aggregate_id: Option<Uuid>,
    /// Only events after this position.
    pub after: Option<u64>,
    /// The page size: 50 by default, and at most 200.
    pub limit: Option<u32>,
}

/// An event in one server's log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Logged {
    /// Its number in the log, counted from 1.
    pub position: u64,
    /// The hash of the log up to and including this event, in hex.
    pub hash: String,
    /// The same on every server that has it.
    pub event: Event,
}

/// A page of events, oldest first.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Events {
    /// The events on this page.
    pub items: Vec<Logged>,
    /// The `after` value for the next page, if there is one.
    pub next: Option<u64>,
}

/// The wallet that wants to sign in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Claimant {
    /// An address, or a passkey's public key.
    pub wallet: String,
}

/// The text that a wallet signs to sign in. It can be used once, within five minutes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Challenge {
    /// For `personal_sign`, `signArbitrary` or WebAuthn.
    pub text: String,
}

/// The credential that is exchanged for tokens.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(tag = "grant_type", rename_all = "snake_case")]
pub enum Grant {
    /// A signed challenge.
    Wallet {
        /// The text of the challenge.
        text: String,
        /// The wallet's signature, in any format that `docs/integrating/signing.md` describes.
        signature: Value,
        /// The cooperative to act for, if the wallet has seats in several.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        cooperative: Option<Uuid>,
        /// An access token from the identity provider. Its account is linked to this wallet from now on.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        bind: Option<String>,
    },
    /// A refresh token. Using it a second time ends the session.
    RefreshToken {
        /// From the latest token response.
        refresh_token: String,
    },
}

/// The credentials of a session.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct Tokens {
    /// For `Authorization: Bearer`.
    pub access_token: String,
    /// The lifetime of the access token, in seconds.
    pub expires_in: u64,
    /// Can be exchanged once for a new pair of tokens.
    pub refresh_token: String,
}

/// An error response over HTTP (RFC 9457).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Problem {
    /// `/problems/` followed by the name of the rule.
    #[serde(rename = "type")]
    pub kind: String,
    /// The name of the rule, in words.
    pub title: String,
    /// The HTTP status.
    pub status: u16,
    /// An explanation that names the item, the limit and the value.
    pub detail: String,
}

impl From<Refusal> for Problem {
    fn from(Refusal { rule, detail }: Refusal) -> Self {
        Self {
            kind: format!("/problems/{rule}"),
            title: rule.as_str().replace('-', " "),
            status: rule.status(),
            detail: detail.into(),
        }
    }
}

impl From<Problem> for Refusal {
    fn from(problem: Problem) -> Self {
        Rule::of_problem(&problem.kind, problem.status).because(problem.detail)
    }
}
