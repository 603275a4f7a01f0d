//! Parses a message broker's URL.

use std::str::FromStr;

use percent_encoding::percent_decode_str;
use secrecy::SecretString;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Nats,
    Kafka(Mechanism),
}

/// The SASL mechanism for Kafka.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Mechanism {
    Plain,
    ScramSha256,
    ScramSha512,
}

/// A broker's URL: `SCHEME://[USER:PASSWORD@]HOST:PORT,…`, with the user and password percent-encoded.
///
/// The scheme is `nats` or `kafka`, or with TLS, `tls` (NATS) or `kafka+tls`. Kafka authenticates with SCRAM-SHA-512
/// unless the URL ends in `?sasl=scram-sha-256` or `?sasl=plain`.
#[derive(Clone, Debug)]
pub struct Address {
    pub(super) kind: Kind,
    pub(super) uses_tls: bool,
    pub(super) servers: Vec<String>,
    /// Public for the tests.
    pub login: Option<(String, SecretString)>,
}

impl FromStr for Address {
    /// Describes what was expected. It never quotes the URL, which may contain a password.
    type Err = &'static str;

    fn from_str(url: &str) -> Result<Self, Self::Err> {
        let (scheme, rest) = url.split_once("://").unwrap_or_default();
        let (login, rest) = rest.rsplit_once('@').unwrap_or(("", rest));
        let (servers, query) = rest.split_once('?').unwrap_or((rest, ""));
        let kind = match (scheme, query) {
            ("nats" | "tls", "") => Kind::Nats,
            ("nats" | "tls", _) => return Err("no options after the NATS servers"),
            ("kafka" | "kafka+tls", "" | "sasl=scram-sha-512") => {
                Kind::Kafka(Mechanism::ScramSha512)
            }
            ("kafka" | "kafka+tls", "sasl=scram-sha-256") => Kind::Kafka(Mechanism::ScramSha256),
            ("kafka+tls", "sasl=plain") => Kind::Kafka(Mechanism::Plain),
            ("kafka", "sasl=plain") => {
                return Err("kafka+tls:// with sasl=plain, which sends the password as it is");
            }
            ("kafka" | "kafka+tls", _) => {
                return Err("sasl=scram-sha-512, sasl=scram-sha-256 or sasl=plain after the ?");
            }
            _ => return Err("it to start with nats://, tls://, kafka:// or kafka+tls://"),
        };
        let servers = servers.trim_end_matches('/').split(',');
        let servers: Vec<String> = servers.map(str::to_owned).collect();
        if servers.iter().any(String::is_empty) {
            return Err("its servers as HOST:PORT, with commas between them");
        }
        let decoded = |text| percent_decode_str(text).decode_utf8_lossy().into_owned();
        let login = match login.split_once(':') {
            Some((user, password)) => Some((decoded(user), decoded(password).into())),
            None if login.is_empty() => None,
            None => return Err("USER:PASSWORD before the @"),
        };
        Ok(Self {
            kind,
            uses_tls: scheme.ends_with("tls"),
            servers,
            login,
        })
    }
}
