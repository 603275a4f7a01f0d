//! HTTP requests to peers.

use folkmoot_commons::wire::Problem;
use folkmoot_commons::{Refusal, Rule, ensure};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::protocol::MAX_RESPONSE_BYTES;
use crate::settings::Settings;

/// Returns true if a URL points to this machine, where plain HTTP is acceptable.
pub fn is_loopback(url: &str) -> bool {
    let is_own = |host: &str| {
        host == "localhost"
            || host
                .trim_matches(['[', ']'])
                .parse::<std::net::IpAddr>()
                .is_ok_and(|address| address.is_loopback())
    };
    reqwest::Url::parse(url).is_ok_and(|url| url.host_str().is_some_and(is_own))
}

/// This server's configured peers, and the HTTP client that reaches any peer.
pub(crate) struct Peers {
    /// This server's own origin.
    pub(super) origin: String,
    /// The peers named in the settings. Others are discovered from the cooperatives' registrations.
    pub(super) configured: Vec<String>,
    http: reqwest::Client,
}

impl Peers {
    pub fn new(settings: &Settings, http: &reqwest::Client) -> Self {
        Self {
            origin: settings.origin.clone(),
            configured: settings.peers.clone(),
            http: http.clone(),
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
        // A cooperative must not point us at this machine, unless the peer is configured or this server is itself
        // local.
        let allows_loopback =
            is_loopback(&self.origin) || self.configured.iter().any(|peer| peer == server);
        ensure!(
            if is_loopback(server) {
                allows_loopback
            } else {
                server.starts_with("https://")
            },
            Invalid,
            "the server {server} is not reached by HTTPS on another machine"
        );
        let mut response = self
            .http
            .post(format!("{server}/api/v1/federation/{endpoint}"))
            .json(body)
            .send()
            .await
            .map_err(|error| unreachable(&error.without_url()))?;
        let mut bytes = Vec::new();
        while let Some(chunk) = response
            .chunk()
            .await
            .map_err(|error| unreachable(&error))?
        {
            bytes.extend_from_slice(&chunk);
            ensure!(
                bytes.len() <= MAX_RESPONSE_BYTES,
                Unavailable,
                "the server {server} answers with more than {MAX_RESPONSE_BYTES} bytes"
            );
        }
        match response.status() {
            status if status.is_success() => {
                serde_json::from_slice(&bytes).map_err(|error| unreachable(&error))
            }
            status => Err(serde_json::from_slice::<Problem>(&bytes)
                .map_or_else(|_| unreachable(&status), Refusal::from)),
        }
    }
}
