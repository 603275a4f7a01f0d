//! Requires verified TLS to a PostgreSQL server on another machine.
//!
//! The driver's default accepts any certificate, and signs in without TLS if the server declines it.

use std::net::IpAddr;

use sqlx::any::AnyConnectOptions;
use sqlx::postgres::PgConnectOptions;

/// Parses a URL, and adds `sslmode=verify-full` unless the server is local or the host has chosen a mode.
pub(crate) fn options(url: &str) -> Result<AnyConnectOptions, sqlx::Error> {
    let mut options: AnyConnectOptions = url.parse()?;
    let setting = |names: &[&str], variable: &str| {
        let pairs = options.database_url.query_pairs();
        let given = pairs
            .filter(|(name, _)| names.iter().any(|known| name == known))
            .last();
        given
            .map(|(_, value)| value.into_owned())
            .or_else(|| std::env::var(variable).ok())
    };
    let has_mode = setting(&["sslmode", "ssl-mode"], "PGSSLMODE").is_some();
    let parsed = PgConnectOptions::try_from(&options)?;
    // `hostaddr` says where to connect, whatever the host's name.
    let address = setting(&["hostaddr"], "PGHOSTADDR");
    let is_local = parsed.get_socket().is_some()
        || is_local_host(address.as_deref().unwrap_or(parsed.get_host()));
    if !has_mode && !is_local {
        options
            .database_url
            .query_pairs_mut()
            .append_pair("sslmode", "verify-full");
    }
    Ok(options)
}

/// Whether this is loopback, or the folder of a Unix socket.
fn is_local_host(host: &str) -> bool {
    let address = host.trim_matches(['[', ']']).parse::<IpAddr>();
    host.starts_with('/')
        || host.eq_ignore_ascii_case("localhost")
        || address.is_ok_and(|address| address.is_loopback())
}

/// Adds the remedies to a failure to set up TLS, and marks it as one that waiting can't fix.
pub(crate) fn explain(error: sqlx::Error) -> sqlx::Error {
    let cause = match &error {
        sqlx::Error::Tls(cause) => cause.to_string(),
        // rustls reports a rejected certificate like this.
        sqlx::Error::Io(cause) if cause.kind() == std::io::ErrorKind::InvalidData => {
            cause.to_string()
        }
        _ => return error,
    };
    let message = format!(
        "PostgreSQL offers no TLS connection that can be verified ({cause}); add sslrootcert=FILE to the URL in \
         `postgres` for your own certificate authority, or sslmode=disable to send the password and all data unencrypted"
    );
    sqlx::Error::Configuration(message.into())
}
