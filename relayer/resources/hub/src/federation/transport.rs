//! HTTP requests to peers.

use folkmoot_commons::wire::Problem;
use folkmoot_commons::{Refusal, Rule};
use folkmoot_detail::{Detail, detail};
use folkmoot_outbound::{Error, GuardedClient, Limits, Policy};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::protocol::MAX_RESPONSE_BYTES;
use crate::settings::Settings;

const DETAIL_PARTS: &str = "detail_parts";

/// Returns true if a URL points to this machine, where plain HTTP is acceptable.
pub fn is_loopback(url: &str) -> bool {
    folkmoot_outbound::is_loopback(url)
}

/// This server's configured peers, and the HTTP client that reaches any peer.
pub(crate) struct Peers {
    /// This server's own origin.
    pub(super) origin: String,
    /// The peers named in the settings. Others are discovered from the cooperatives' registrations.
    pub(super) configured: Vec<String>,
    http: GuardedClient,
}

impl Peers {
    pub fn new(settings: &Settings) -> Self {
        let policy = Policy::of_site(&settings.origin)
            .allowing(&settings.peers)
            .trusting(&settings.authorities);
        let limits = Limits {
            bytes: MAX_RESPONSE_BYTES,
            ..Limits::default()
        };
        Self {
            origin: settings.origin.clone(),
            configured: settings.peers.clone(),
            http: GuardedClient::new(policy).with_limits(limits),
        }
    }

    /// Posts to one of a peer's federation endpoints.
    pub async fn post<T: DeserializeOwned>(
        &self,
        server: &str,
        endpoint: &str,
        body: &impl Serialize,
    ) -> Result<T, Refusal> {
        let unreachable = |error: &dyn std::fmt::Display| {
            Rule::Unavailable.because(detail!("server-unreachable", server, error))
        };
        let refusal = |error: Error| match error {
            _ if error.is_refusal() => Rule::Invalid.because(detail!("server-not-public", server)),
            Error::TooLarge { .. } => Rule::Unavailable.because(detail!(
                "response-too-large",
                server,
                max_answer = MAX_RESPONSE_BYTES
            )),
            Error::Unreachable { reason, .. } => unreachable(&reason),
            other => unreachable(&other),
        };

        let url = format!("{server}/api/v1/federation/{endpoint}");
        let body = serde_json::to_vec(body).map_err(|error| unreachable(&error))?;
        let mut response = self.http.post(&url, &[], body.clone()).await;
        // The peer may have just closed a connection that was kept for reuse. Every endpoint is idempotent.
        if matches!(response, Err(Error::Unreachable { .. })) {
            response = self.http.post(&url, &[], body).await;
        }
        let response = response.map_err(refusal)?;
        if response.status.is_success() {
            return serde_json::from_slice(&response.body).map_err(|error| unreachable(&error));
        }
        Err(read_refusal(&response.body).unwrap_or_else(|| unreachable(&response.status)))
    }
}

/// Returns the body of an error response to a peer. It has the detail's key and values, which the peer translates for its
/// member.
pub fn refusal_for_peer(refusal: &Refusal) -> Value {
    let mut body = json!(Problem::from(refusal.clone()));
    body[DETAIL_PARTS] = refusal.detail.to_parts();
    body
}

fn read_refusal(body: &[u8]) -> Option<Refusal> {
    let problem: Problem = serde_json::from_slice(body).ok()?;
    let fields: Value = serde_json::from_slice(body).ok()?;
    let detail = Detail::from_parts(&problem.detail, &fields[DETAIL_PARTS]);
    Some(Rule::of_problem(&problem.kind, problem.status).because(detail))
}
