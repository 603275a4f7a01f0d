//! The settings for the commons, PostgreSQL and TLS.

use std::net::SocketAddr;
use std::path::PathBuf;

use folkmoot_chain::keystore::KeyName;
use folkmoot_gateway::topics::Address;
use folkmoot_home::{ConfigError, Secret, invalid, read_named_file};
use folkmoot_hub::is_loopback;
use secrecy::ExposeSecret;

use super::unchecked::UncheckedConfig;
use super::values::{check_address, check_key, check_listen};

/// The settings of the commons server.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Commons {
    /// The group in which each cooperative has a seat.
    pub network: String,
    /// The origins of the network's other servers.
    pub federation: Vec<String>,
    /// Wallets with the role `network_admin`.
    pub admins: Vec<String>,
    /// Wallets with the role `auditor`.
    pub auditors: Vec<String>,
    /// The OpenID Connect provider whose tokens are accepted.
    pub provider: Option<Provider>,
    /// The address to serve gRPC on.
    pub grpc_listen: Option<SocketAddr>,
    /// The URL of the message broker to publish events to.
    pub broker: Option<Secret>,
    /// Keys that used to sign for this relayer's groups, each with its account number.
    pub former_keys: Vec<(KeyName, Option<u32>)>,
}

/// An OpenID Connect provider, with the client's secret still unread.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Provider {
    /// The `iss` claim of its tokens.
    pub issuer: String,
    /// The `aud` claim of its tokens for this server.
    pub audience: String,
    /// One client for all cooperatives.
    pub client_id: Option<String>,
    /// May name a file that exists only while the service runs.
    pub client_secret: Option<Secret>,
    /// `None` accepts the provider's tokens for ten minutes.
    pub max_token_age_s: Option<u64>,
}

impl Provider {
    /// Reads the client's secret.
    pub(crate) fn reveal(self) -> Result<folkmoot_hub::Provider, ConfigError> {
        let client_secret = self.client_secret.as_ref().map(Secret::reveal);
        Ok(folkmoot_hub::Provider {
            issuer: self.issuer,
            audience: self.audience,
            client_id: self.client_id,
            client_secret: client_secret.transpose()?,
            max_token_age_s: self.max_token_age_s,
        })
    }
}

/// The PEM files for TLS.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Tls {
    /// The certificate chain and private key for the public address and gRPC.
    pub identity: Option<[PathBuf; 2]>,
    /// Certificate authorities to trust in addition to the system's.
    pub authorities: Option<PathBuf>,
}

/// Parses the setting `broker`.
pub(crate) fn broker_address(url: &Secret) -> Result<Address, ConfigError> {
    let address = url.reveal()?.expose_secret().parse();
    address.map_err(|expected: &str| invalid("broker", "unreadable", expected))
}

/// A certificate chain and its private key.
pub(crate) type Pem = (Vec<u8>, Vec<u8>);

impl Tls {
    pub(super) fn of(config: &UncheckedConfig) -> Result<Self, ConfigError> {
        let identity = match (config.tls_certificate.clone(), config.tls_key.clone()) {
            (None, Some(_)) => {
                return Err(invalid(
                    "tls_certificate",
                    "missing",
                    "a value, because tls_key is set",
                ));
            }
            (Some(_), None) => {
                return Err(invalid(
                    "tls_key",
                    "missing",
                    "a value, because tls_certificate is set",
                ));
            }
            (certificate, key) => certificate.zip(key).map(Into::into),
        };
        Ok(Self {
            identity,
            authorities: config.tls_authorities.clone(),
        })
    }

    /// Returns the URL scheme of the public address.
    pub(crate) fn scheme(&self) -> &'static str {
        match self.identity {
            Some(_) => "https",
            None => "http",
        }
    }

    pub(crate) fn read_identity(&self) -> Result<Option<Pem>, ConfigError> {
        self.identity
            .as_ref()
            .map(|[certificate, key]| {
                Ok((
                    read_named_file(certificate)?.into(),
                    read_named_file(key)?.into(),
                ))
            })
            .transpose()
    }

    pub(crate) fn read_authorities(&self) -> Result<Vec<u8>, ConfigError> {
        Ok(self
            .authorities
            .as_deref()
            .map(read_named_file)
            .transpose()?
            .unwrap_or_default()
            .into())
    }
}

impl Commons {
    /// Returns `None` if no network is configured.
    pub(super) fn of(config: &UncheckedConfig) -> Result<Option<Self>, ConfigError> {
        check_client(config)?;
        let Some(network) = config.commons.clone() else {
            let is_meant = config.grpc_listen.is_some()
                || config.broker.is_some()
                || config.oidc_issuer.is_some()
                || !config.federation.is_empty();
            return if is_meant {
                Err(invalid(
                    "commons",
                    "missing",
                    "a value, because grpc_listen, broker, oidc_issuer or federation is set",
                ))
            } else {
                Ok(None)
            };
        };
        check_address("commons", &network, &config.prefix)?;
        let secure = |key: &str, url: &String| {
            if url.starts_with("https://") || is_loopback(url) {
                Ok(url.trim_end_matches('/').to_owned())
            } else {
                Err(invalid(key, url, "an address that starts with https://"))
            }
        };
        let issuer = config
            .oidc_issuer
            .as_ref()
            .map(|url| secure("oidc_issuer", url))
            .transpose()?;
        let broker = config.broker.clone().map(Secret);
        // The file may exist only once the service has started.
        if let Some(url) = broker.as_ref().filter(|url| !url.0.starts_with("file:")) {
            broker_address(url)?;
        }
        Ok(Some(Self {
            network,
            federation: config
                .federation
                .iter()
                .map(|url| secure("federation", url))
                .collect::<Result<_, _>>()?,
            admins: check_wallets("network_admins", &config.network_admins)?,
            auditors: check_wallets("auditors", &config.auditors)?,
            provider: issuer.map(|issuer| Provider {
                issuer,
                audience: config.oidc_audience.clone(),
                client_id: config.oidc_client_id.clone(),
                client_secret: config.oidc_client_secret.clone().map(Secret),
                max_token_age_s: config.oidc_max_token_age_s,
            }),
            grpc_listen: config
                .grpc_listen
                .as_ref()
                .map(|text| check_listen("grpc_listen", text))
                .transpose()?,
            broker,
            former_keys: config
                .former_keys
                .iter()
                .map(|text| check_former(text))
                .collect::<Result<_, _>>()?,
        }))
    }
}

fn check_client(config: &UncheckedConfig) -> Result<(), ConfigError> {
    if config.oidc_client_secret.is_some() && config.oidc_client_id.is_none() {
        let expected = "a value, because oidc_client_secret is set";
        return Err(invalid("oidc_client_id", "missing", expected));
    }
    match config.oidc_max_token_age_s {
        Some(age) if !(60..=86_400).contains(&age) => {
            Err(invalid("oidc_max_token_age_s", age, "60 to 86400"))
        }
        _ => Ok(()),
    }
}

fn check_wallets(key: &str, wallets: &[String]) -> Result<Vec<String>, ConfigError> {
    let check = |text: &String| {
        let wallet =
            folkmoot_wallets::wallet_of(text).map_err(|_| invalid(key, text, "a wallet"))?;
        Ok(wallet.key().to_owned())
    };
    wallets.iter().map(check).collect()
}

fn check_former(text: &str) -> Result<(KeyName, Option<u32>), ConfigError> {
    let (name, account) = text.split_once('/').unzip();
    let account = account.map(str::parse).transpose().map_err(|_| {
        let expected = "the name of a key, or NAME/NUMBER for one of its accounts";
        invalid("former_keys", text, expected)
    })?;
    Ok((check_key("former_keys", name.unwrap_or(text))?, account))
}
