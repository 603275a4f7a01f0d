//! The HTTP client for requests to nodes and relayers.

use std::time::Duration;

/// How long an idle connection stays in the pool. CometBFT and the relayer both close one after ten seconds, and a
/// request sent at that moment gets no response.
const IDLE: Duration = Duration::from_secs(5);

/// Builds an HTTP client whose requests time out after `timeout`.
///
/// # Errors
/// Fails if TLS or the DNS resolver can't be initialised.
pub fn http(timeout: Duration) -> Result<reqwest::Client, reqwest::Error> {
    reqwest::Client::builder()
        .user_agent(concat!("folkmoot/", env!("CARGO_PKG_VERSION")))
        // A websocket can only be opened over HTTP/1.1.
        .http1_only()
        .timeout(timeout)
        .pool_idle_timeout(IDLE)
        .build()
}
