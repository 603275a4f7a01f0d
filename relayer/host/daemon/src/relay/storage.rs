//! Decides whether a relayer's data is in PostgreSQL or in files.

use folkmoot_chain::clock::{self, Clock};
use folkmoot_home::{POSTGRES_MARKER_TEXT, postgres_marker};
use folkmoot_private_files as private_files;
use tracing::warn;

use super::error::RelayError;
use crate::config::{Config, ConfigError};

/// Returns the configuration to find the databases with. It has no `postgres` while the journal is in a file and not in
/// PostgreSQL, so that an existing site keeps all its files until they are moved.
///
/// # Errors
/// The file with PostgreSQL's URL can't be read, PostgreSQL is unreachable, or `postgres` is no longer set.
pub async fn effective_storage(config: &Config) -> Result<Config, RelayError> {
    let marker = postgres_marker(&config.database);
    // New, empty files would hide the data even after the setting is back.
    if config.postgres.is_none() && marker.exists() {
        return Err(RelayError::Config(ConfigError::Value {
            key: "postgres".to_owned(),
            value: "missing".to_owned(),
            expected: format!(
                "the URL of the database that has this relayer's data; to use SQLite files instead, delete {}",
                marker.display()
            ),
        }));
    }
    let on_files = Config {
        postgres: None,
        ..config.clone()
    };
    let is_unmoved = config.postgres.is_some()
        && on_files.journal()?.has_journal().await?
        && !config.journal()?.has_journal().await?;
    Ok(if is_unmoved { on_files } else { config.clone() })
}

/// Like [`effective_storage`], but waits for PostgreSQL.
pub(super) async fn wait_for(config: &Config, clock: &dyn Clock) -> Result<Config, RelayError> {
    let is_transient = |error: &RelayError| matches!(error, RelayError::Journal(error) if error.is_database_unavailable());
    let effective = clock::wait_for("PostgreSQL", clock, is_transient, || {
        effective_storage(config)
    })
    .await?;
    if config.postgres.is_some() && (effective.postgres.is_none() || config.database.exists()) {
        warn!(
            "still using the SQLite files: stop this process and run `folkmoot relay move-to-postgres`"
        );
    }
    Ok(effective)
}

/// Records that the relayer has opened its PostgreSQL database, if it has one. `config` must be the effective one.
pub(super) fn remember(config: &Config) {
    let marker = postgres_marker(&config.database);
    if config.postgres.is_some()
        && !marker.exists()
        && let Err(error) = private_files::create(&marker, POSTGRES_MARKER_TEXT.as_bytes())
    {
        warn!(%error, file = %marker.display(), "can't record that the data is in PostgreSQL");
    }
}
