//! Decides whether a site that names a PostgreSQL database has moved there yet.

use folkmoot_chain::clock::{Backoff, Clock};
use folkmoot_journal::Location;
use tracing::warn;

use super::commons::BACKOFF;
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
        && matches!(on_files.journal()?, Location::Sqlite(file) if file.exists())
        && !config.journal()?.has_journal().await?;
    Ok(if is_unmoved { on_files } else { config.clone() })
}

/// Like [`effective_storage`], but waits for PostgreSQL.
pub(super) async fn wait_for(config: &Config, clock: &dyn Clock) -> Result<Config, RelayError> {
    let mut backoff = Backoff::new(BACKOFF.0, BACKOFF.1);
    loop {
        match effective_storage(config).await {
            Err(RelayError::Journal(error)) if error.is_database_unavailable() => {
                warn!(%error, "waiting for PostgreSQL");
                clock.sleep(backoff.step()).await;
            }
            Ok(effective)
                if config.postgres.is_some()
                    && (effective.postgres.is_none() || config.database.exists()) =>
            {
                warn!(
                    "still using the SQLite files: stop this process and run `folkmoot relay move-to-postgres`"
                );
                return Ok(effective);
            }
            decided => return decided,
        }
    }
}
