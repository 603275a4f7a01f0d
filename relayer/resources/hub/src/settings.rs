//! The server's configuration.

use std::sync::Arc;

use folkmoot_chain::Signer;
use folkmoot_journal::Location;
use secrecy::SecretString;

/// The configuration of a commons server.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The address of the network's group, in which each cooperative has a seat. If it is empty, each cooperative
    /// shares with its partners in any joint group, and only the web app may use the hub.
    pub network: String,
    /// The server's public scheme, host and port.
    pub origin: String,
    /// The chain's Bech32 address prefix.
    pub prefix: String,
    /// The database that stores the commons.
    pub database: Location,
    /// The database that stores the chain's events.
    pub journal: Location,
    /// The origins of the network's other servers.
    pub peers: Vec<String>,
    /// Wallets with the role `network_admin`.
    pub admins: Vec<String>,
    /// Wallets with the role `auditor`.
    pub auditors: Vec<String>,
    /// An OpenID Connect provider whose tokens are accepted in addition to the server's own.
    pub provider: Option<Provider>,
    /// PEM certificates to trust in addition to the system's.
    pub authorities: Vec<u8>,
    /// Accounts that used to sign for the server's groups. Members' keys may still be encrypted with them.
    pub former_accounts: Vec<Arc<dyn Signer>>,
}

/// An OpenID Connect provider, such as a Keycloak realm.
#[derive(Clone, Debug)]
pub struct Provider {
    /// The `iss` claim of its tokens.
    pub issuer: String,
    /// The `aud` claim of its tokens for this server.
    pub audience: String,
    /// One client for all cooperatives. Without it, each has a public client named after its domain.
    pub client_id: Option<String>,
    /// Sent to the token endpoint, if the client is confidential.
    pub client_secret: Option<SecretString>,
    /// How long after it was issued a token is accepted, in seconds. The default is 600.
    pub max_token_age_s: Option<u64>,
}
