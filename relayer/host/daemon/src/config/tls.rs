//! HTTPS without a proxy.

use std::sync::Arc;

use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::ServerConfig;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};

use super::{ConfigError, Tls};

/// Returns `None` if no certificate is configured.
pub(super) fn acceptor(tls: &Tls) -> Result<Option<TlsAcceptor>, ConfigError> {
    let Some((certificates, key)) = tls.read_identity()? else {
        return Ok(None);
    };
    let unusable = |key: &str, expected: &str| ConfigError::Value {
        key: key.to_owned(),
        value: "unusable".to_owned(),
        expected: expected.to_owned(),
    };
    let chain = CertificateDer::pem_slice_iter(&certificates)
        .collect::<Result<_, _>>()
        .map_err(|_| unusable("tls_certificate", "certificates as PEM"))?;
    let key = PrivateKeyDer::from_pem_slice(&key)
        .map_err(|_| unusable("tls_key", "a private key as PEM"))?;
    let config = ServerConfig::builder_with_provider(folkmoot_outbound::tls::provider())
        .with_safe_default_protocol_versions()
        .and_then(|builder| builder.with_no_client_auth().with_single_cert(chain, key));
    Ok(Some(
        Arc::new(config.map_err(|error| {
            unusable(
                "tls_certificate",
                &format!("a certificate that matches tls_key ({error})"),
            )
        })?)
        .into(),
    ))
}
