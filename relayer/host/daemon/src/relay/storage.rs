//! Decides whether a site that names a PostgreSQL database has moved there yet.

use folkmoot_chain::clock::{self, Clock};
use tracing::warn;

use super::error::RelayError;
use crate::config::Config;

/// Returns the configuration to find the databases with. It has no `postgres` while the journal is in a file and not in
/// PostgreSQL, so that an existing site keeps all its files until they are moved.
///
/// # Errors
/// The file with PostgreSQL's URL can't be read, or PostgreSQL is unreachable.
pub async fn effective_storage(config: &Config) -> Result<Config, RelayError> {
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
