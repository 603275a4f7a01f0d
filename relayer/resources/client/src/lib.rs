//! A client for the commons REST API (`schema/icn/openapi.json`).
//!
//! A failed call returns the server's [`Refusal`]. An unreachable server gives [`Rule::Unavailable`], after which it is
//! safe to send the same command with the same idempotency key.

use folkmoot_commons::wire::{
    Accepted, AggregateQuery, AggregateWithDecisions, Aggregates, Challenge, Claimant, EventQuery,
    Events, GovernanceEvents, Grant, NewProposal, NewVote, Personal, Problem, Request, Reservation,
    Results, Signing, Tokens,
};
use folkmoot_commons::{Aggregate, Caller, Found, Period, Refusal, Report, Rule, Search, Uuid};
use reqwest::{Method, RequestBuilder};
use secrecy::{ExposeSecret, SecretString};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// A connection to one server on behalf of one caller.
#[derive(Clone, Debug)]
pub struct Client {
    http: reqwest::Client,
    origin: String,
    token: SecretString,
}

impl Client {
    /// Creates a signed-out client for an origin such as `https://commons.example.coop`.
    pub fn new(http: reqwest::Client, origin: &str) -> Self {
        Self {
            http,
            origin: origin.trim_end_matches('/').to_owned(),
            token: SecretString::default(),
        }
    }

    /// Returns a client that sends this access token.
    #[must_use]
    pub fn with_token(self, token: &str) -> Self {
        Self {
            token: token.into(),
            ..self
        }
    }

    /// Requests the text that a wallet signs to sign in.
    ///
    /// Fails unless the text is a sign-in to this server, because a malicious server could otherwise get a ballot
    /// signed.
    pub async fn challenge(&self, wallet: &str) -> Result<String, Refusal> {
        let Challenge { text } = self
            .post(
                "auth/challenge",
                "",
                &Claimant {
                    wallet: wallet.to_owned(),
                },
            )
            .await?;
        let host = self.origin.split('/').nth(2).unwrap_or_default();
        let is_for =
            |host: &str| text.starts_with(&format!("{host} wants you to sign in with your "));
        folkmoot_commons::ensure!(
            is_for(host) || is_for(&host.replace("127.0.0.1:", "localhost:")),
            Invalid,
            "other-sign-in-message",
            server = self.origin,
            text = format!("{:?}", text.lines().next().unwrap_or_default())
        );
        Ok(text)
    }

    /// Exchanges a signed challenge or a refresh token for new tokens.
    pub async fn token(&self, grant: &Grant) -> Result<Tokens, Refusal> {
        self.post("auth/token", "", grant).await
    }

    /// Returns the caller's cooperative and roles.
    pub async fn me(&self) -> Result<Caller, Refusal> {
        self.get("me", &()).await
    }

    /// Records a fact under an idempotency key.
    pub async fn submit(
        &self,
        key: &str,
        request: impl Into<Request>,
    ) -> Result<Accepted, Refusal> {
        self.post("events", key, &request.into()).await
    }

    /// Registers the caller as a member, or changes their profile.
    pub async fn enrol(&self, key: &str, personal: &Personal) -> Result<Accepted, Refusal> {
        self.post("members", key, personal).await
    }

    /// Returns a member's email address and skills.
    pub async fn personal(&self, member: Uuid) -> Result<Personal, Refusal> {
        self.get(&format!("members/{member}/profile"), &()).await
    }

    /// Permanently erases a member's email address and skills.
    pub async fn erase(&self, member: Uuid) -> Result<(), Refusal> {
        self.send(self.request(Method::DELETE, &format!("members/{member}/profile")))
            .await
    }

    /// Books a resource, once or as a series.
    pub async fn reserve(
        &self,
        key: &str,
        resource: Uuid,
        reservation: &Reservation,
    ) -> Result<Accepted, Refusal> {
        self.post(&format!("resources/{resource}/request"), key, reservation)
            .await
    }

    /// Searches the network's resources.
    pub async fn search(&self, search: &Search) -> Result<Found, Refusal> {
        self.get("resources/search", search).await
    }

    /// Returns the periods within `time` in which a resource is free.
    pub async fn availability(&self, resource: Uuid, time: Period) -> Result<Vec<Period>, Refusal> {
        self.get(&format!("resources/{resource}/availability"), &time)
            .await
    }

    /// Returns an aggregate's current state.
    pub async fn aggregate(&self, id: Uuid) -> Result<Aggregate, Refusal> {
        self.get(&format!("aggregates/{id}"), &()).await
    }

    /// Returns an aggregate, and how each cooperative has decided on its current motion.
    pub async fn aggregate_with_decisions(
        &self,
        id: Uuid,
    ) -> Result<AggregateWithDecisions, Refusal> {
        self.get(&format!("aggregates/{id}"), &()).await
    }

    /// Returns a page of events about the network's proposals.
    pub async fn governance_events(&self, query: &EventQuery) -> Result<GovernanceEvents, Refusal> {
        self.get("governance/events", query).await
    }

    /// Returns a page of the aggregates of one kind.
    pub async fn aggregates(&self, query: &AggregateQuery) -> Result<Aggregates, Refusal> {
        self.get("aggregates", query).await
    }

    /// Returns a page of the events that the caller may read.
    pub async fn events(&self, query: &EventQuery) -> Result<Events, Refusal> {
        self.get("events", query).await
    }

    /// Returns the totals of the events that the caller may read.
    pub async fn report(&self) -> Result<Report, Refusal> {
        self.get("report", &()).await
    }

    /// Requests the text to sign for a proposal, or submits the proposal if `new` has a signature.
    pub async fn propose(&self, new: &NewProposal) -> Result<Signing, Refusal> {
        self.post("proposals", "", new).await
    }

    /// Requests the text to sign for a ballot, or casts the ballot if `new` has a signature.
    pub async fn vote(&self, proposal: Uuid, new: &NewVote) -> Result<Signing, Refusal> {
        self.post(&format!("proposals/{proposal}/vote"), "", new)
            .await
    }

    /// Returns a page of the caller's group's proposals, after a proposal number.
    pub async fn proposals(&self, after: u64) -> Result<Vec<Results>, Refusal> {
        self.get("proposals", &[("after", after)]).await
    }

    /// Returns a proposal's status, rule and votes.
    pub async fn results(&self, proposal: Uuid) -> Result<Results, Refusal> {
        self.get(&format!("proposals/{proposal}/results"), &())
            .await
    }

    /// Builds a request to any path below `/api/v1/`, with the caller's token.
    pub fn request(&self, method: Method, path: &str) -> RequestBuilder {
        self.http
            .request(method, format!("{}/api/v1/{path}", self.origin))
            .bearer_auth(self.token.expose_secret())
    }

    async fn get<T: DeserializeOwned>(
        &self,
        path: &str,
        query: &impl Serialize,
    ) -> Result<T, Refusal> {
        self.send(self.request(Method::GET, path).query(query))
            .await
    }

    async fn post<T: DeserializeOwned>(
        &self,
        path: &str,
        key: &str,
        body: &impl Serialize,
    ) -> Result<T, Refusal> {
        self.send(
            self.request(Method::POST, path)
                .header("idempotency-key", key)
                .json(body),
        )
        .await
    }

    async fn send<T: DeserializeOwned>(&self, request: RequestBuilder) -> Result<T, Refusal> {
        let unreachable = |cause: &dyn std::fmt::Display| {
            Rule::Unavailable.because(format!(
                "can't reach the shared resources server at {}: {cause}",
                self.origin
            ))
        };
        let response = request
            .send()
            .await
            .map_err(|error| unreachable(&error.without_url()))?;
        let (status, body) = (
            response.status(),
            response
                .bytes()
                .await
                .map_err(|error| unreachable(&error))?,
        );
        if !status.is_success() {
            return Err(serde_json::from_slice::<Problem>(&body)
                .map_or_else(|_| unreachable(&status), Refusal::from));
        }
        serde_json::from_slice(if body.is_empty() { b"null" } else { &body })
            .map_err(|error| unreachable(&error))
    }
}
