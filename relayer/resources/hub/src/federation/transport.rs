//! HTTP requests to peers.

use folkmoot_commons::wire::Problem;
use folkmoot_commons::{Refusal, Rule};
use folkmoot_outbound::{Error, GuardedClient, Limits, Policy};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::protocol::MAX_RESPONSE_BYTES;
use crate::settings::Settings;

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
            Rule::Unavailable.because(format!("the server {server} can't be reached just now ({error}); try again with the same key"))
        };
        let refusal = |error: Error| {
            match error {
            _ if error.is_refusal() => Rule::Invalid.because(format!(
                "the server {server} must use HTTPS and be on the public internet"
            )),
            Error::TooLarge { .. } => Rule::Unavailable.because(format!(
                "the response from the server {server} exceeds the limit of {MAX_RESPONSE_BYTES} bytes"
            )),
            Error::Unreachable { reason, .. } => unreachable(&reason),
            other => unreachable(&other),
        }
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
        Err(serde_json::from_slice::<Problem>(&response.body)
            .map_or_else(|_| unreachable(&response.status), Refusal::from))
    }
}
