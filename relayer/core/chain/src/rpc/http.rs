//! The HTTP client for requests to nodes and relayers.

use std::io::Read;
use std::time::Duration;

use flate2::read::GzDecoder;
use folkmoot_outbound::tls::http_client;

/// How long an idle connection stays in the pool. CometBFT and the relayer both close one after ten seconds, and a
/// request sent at that moment gets no response.
const IDLE: Duration = Duration::from_secs(5);

/// Far more than any block, but a small response can't exhaust the memory.
const MAX_UNPACKED_BYTES: u64 = 256 << 20;

/// Builds an HTTP client whose requests time out after `timeout`.
///
/// # Errors
/// Fails if the DNS resolver can't be initialised.
pub fn http(timeout: Duration) -> Result<reqwest::Client, reqwest::Error> {
    http_client()
        .user_agent(concat!("folkmoot/", env!("CARGO_PKG_VERSION")))
        // A websocket can only be opened over HTTP/1.1.
        .http1_only()
        .timeout(timeout)
        .pool_idle_timeout(IDLE)
        .build()
}

/// Unpacks a response's body, or returns why it can't.
pub(super) fn gunzip(packed: &[u8]) -> Result<Vec<u8>, String> {
    let mut body = Vec::new();
    let mut decoder = GzDecoder::new(packed).take(MAX_UNPACKED_BYTES);
    if let Err(error) = decoder.read_to_end(&mut body) {
        return Err(format!("its compressed response is damaged: {error}"));
    }
    if decoder.limit() == 0 {
        return Err(format!(
            "its response unpacks to {MAX_UNPACKED_BYTES} bytes or more"
        ));
    }
    Ok(body)
}
