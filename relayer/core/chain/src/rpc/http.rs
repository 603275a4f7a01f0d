//! The HTTP client for requests to nodes and relayers.

use std::sync::{Arc, LazyLock};
use std::time::Duration;

use tokio_rustls::rustls::{self, ClientConfig, RootCertStore};
use tracing::warn;

/// How long an idle connection stays in the pool. CometBFT and the relayer both close one after ten seconds, and a
/// request sent at that moment gets no response.
const IDLE: Duration = Duration::from_secs(5);

/// Shared by all clients, because reading the system's certificates takes longer than a request to a local node.
static TLS: LazyLock<Result<ClientConfig, rustls::Error>> = LazyLock::new(|| {
    let mut roots = RootCertStore::empty();
    let loaded = rustls_native_certs::load_native_certs();
    roots.add_parsable_certificates(loaded.certs);
    if let Some(error) = loaded.errors.first().filter(|_| roots.is_empty()) {
        warn!(%error, "can't read the system's certificates, so HTTPS won't work");
    }
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let mut config = ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()?
        .with_root_certificates(roots)
        .with_no_client_auth();
    config.alpn_protocols = vec![b"http/1.1".to_vec()];
    Ok(config)
});

/// Builds an HTTP client whose requests time out after `timeout`.
///
/// # Errors
/// Fails if TLS or the DNS resolver can't be initialised.
pub fn http(timeout: Duration) -> Result<reqwest::Client, reqwest::Error> {
    let mut builder = reqwest::Client::builder()
        .user_agent(concat!("folkmoot/", env!("CARGO_PKG_VERSION")))
        // A websocket can only be opened over HTTP/1.1.
        .http1_only()
        .timeout(timeout)
        .pool_idle_timeout(IDLE);
    // Without a configuration, reqwest sets up TLS itself, and reports why that fails.
    if let Ok(tls) = &*TLS {
        builder = builder.use_preconfigured_tls(tls.clone());
    }
    builder.build()
}
