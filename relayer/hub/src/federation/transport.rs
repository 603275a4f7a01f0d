//! HTTP requests to peers.

use std::net::IpAddr;

use folkmoot_commons::wire::Problem;
use folkmoot_commons::{Refusal, Rule, ensure};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::protocol::MAX_RESPONSE_BYTES;
use crate::settings::Settings;

/// Returns true if a URL points to this machine, where plain HTTP is acceptable.
pub fn is_loopback(url: &str) -> bool {
    let is_own = |host: &str| {
        // A connection to the unspecified address reaches this machine too.
        let address = host.trim_matches(['[', ']']).parse::<IpAddr>();
        let address = address.map(|address| address.to_canonical());
        host.trim_end_matches('.') == "localhost"
            || address.is_ok_and(|address| address.is_loopback() || address.is_unspecified())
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
            "the server {server} must use HTTPS and be on another machine"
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
                "the response from the server {server} exceeds the limit of {MAX_RESPONSE_BYTES} bytes"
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

#[cfg(test)]
mod tests {
    use super::is_loopback;

    #[test]
    fn this_machine_is_recognised_in_any_spelling() {
        let hosts = [
            "localhost.",
            "127.1",
            "0.0.0.0",
            "[::]",
            "[::ffff:127.0.0.1]",
        ];
        for host in hosts {
            assert!(is_loopback(&format!("https://{host}:8443")), "{host}");
        }
        assert!(!is_loopback("https://localhost.example.org"));
    }
}
