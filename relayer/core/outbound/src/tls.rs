//! The TLS set-up of every client, including those for nodes and relayers.

use std::sync::Arc;

use tokio_rustls::rustls::crypto::CryptoProvider;
use tokio_rustls::rustls::{self, ClientConfig, RootCertStore};

/// Reads the system's certificate authorities, which takes a while.
///
/// # Errors
/// Returns the reason if reading failed, and left no authority at all.
pub fn system_roots() -> Result<RootCertStore, String> {
    let loaded = rustls_native_certs::load_native_certs();
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(loaded.certs);
    match loaded.errors.first() {
        Some(error) if roots.is_empty() => Err(error.to_string()),
        _ => Ok(roots),
    }
}

/// Returns the cryptography for TLS clients and servers.
#[expect(
    deprecated,
    reason = "ring has no post-quantum key exchange, but reqwest 0.12 has no other provider built in"
)]
pub fn provider() -> Arc<CryptoProvider> {
    Arc::new(rustls::crypto::ring::default_provider())
}

/// Configures a client that trusts only these authorities.
///
/// # Errors
/// The cryptography provider supports no safe version of TLS.
pub fn client_config(roots: Arc<RootCertStore>) -> Result<ClientConfig, rustls::Error> {
    Ok(ClientConfig::builder_with_provider(provider())
        .with_safe_default_protocol_versions()?
        .with_root_certificates(roots)
        .with_no_client_auth())
}
