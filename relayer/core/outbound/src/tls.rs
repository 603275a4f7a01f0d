//! The TLS set-up of every client, including those for nodes and relayers.

use std::sync::{Arc, LazyLock};

use reqwest::ClientBuilder;
pub use tokio_rustls::rustls::RootCertStore;
use tokio_rustls::rustls::crypto::CryptoProvider;
use tokio_rustls::rustls::pki_types::CertificateDer;
use tokio_rustls::rustls::pki_types::pem::{self, PemObject};
use tokio_rustls::rustls::{self, ClientConfig};
use tracing::warn;

/// Read once, because that takes longer than a request to a local node.
static SYSTEM_ROOTS: LazyLock<Arc<RootCertStore>> = LazyLock::new(|| {
    let loaded = rustls_native_certs::load_native_certs();
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(loaded.certs);
    if let Some(error) = loaded.errors.first().filter(|_| roots.is_empty()) {
        warn!(%error, "can't read the system's certificates, so HTTPS won't work");
    }
    Arc::new(roots)
});

/// Why a file of certificate authorities can't be used.
#[derive(Debug, thiserror::Error)]
pub enum AuthorityError {
    /// The file isn't valid PEM.
    #[error(transparent)]
    Pem(#[from] pem::Error),
    /// A block of the file isn't a valid certificate.
    #[error(transparent)]
    Certificate(#[from] rustls::Error),
}

/// Returns the system's certificate authorities, and those in the PEM text `authorities`, which may be empty.
///
/// # Errors
/// `authorities` has a damaged certificate.
pub fn system_roots_and(authorities: &[u8]) -> Result<Arc<RootCertStore>, AuthorityError> {
    let mut roots = Arc::clone(&SYSTEM_ROOTS);
    for certificate in CertificateDer::pem_slice_iter(authorities) {
        Arc::make_mut(&mut roots).add(certificate?)?;
    }
    Ok(roots)
}

/// Returns the cryptography for TLS clients and servers.
#[expect(
    deprecated,
    reason = "ring has no post-quantum key exchange, but the clients for PostgreSQL, mail and brokers are built on it"
)]
pub fn provider() -> Arc<CryptoProvider> {
    Arc::new(rustls::crypto::ring::default_provider())
}

/// Configures a client that trusts only these authorities.
pub fn client_config(roots: Arc<RootCertStore>) -> ClientConfig {
    ClientConfig::builder_with_provider(provider())
        .with_safe_default_protocol_versions()
        .expect("ring supports TLS 1.2 and 1.3")
        .with_root_certificates(roots)
        .with_no_client_auth()
}

/// Starts an HTTP client that trusts the system's certificate authorities.
pub fn http_client() -> ClientBuilder {
    http_client_trusting(Arc::clone(&SYSTEM_ROOTS))
}

/// Starts an HTTP client that trusts only these authorities.
#[expect(
    clippy::disallowed_methods,
    reason = "this is the replacement that the lint recommends"
)]
pub fn http_client_trusting(roots: Arc<RootCertStore>) -> ClientBuilder {
    let mut config = client_config(roots);
    config.alpn_protocols = vec![b"http/1.1".to_vec()];
    reqwest::Client::builder().tls_backend_preconfigured(config)
}
