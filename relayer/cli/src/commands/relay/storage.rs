//! Access to the relayer's database.

use folkmoot_daemon::config::Config;
use folkmoot_store::SqlStore;

use crate::CliError;

/// Opens the relayer's database. Fails if it is missing, because inspecting a relayer must not create one.
pub async fn open_database(config: &Config) -> Result<SqlStore, CliError> {
    existing_database(config).await?.ok_or_else(|| {
        CliError::refused(format!(
            "there is no database {}: has the relayer run with this configuration?",
            config.database.display()
        ))
    })
}

/// Opens the relayer's database, unless it is a file that doesn't exist yet.
pub async fn existing_database(config: &Config) -> Result<Option<SqlStore>, CliError> {
    Ok(SqlStore::existing(config.relayer_database()?).await?)
}

/// Returns the chain ID from the database, or else from the configuration, without contacting a node.
pub async fn chain_id(config: &Config, store: &SqlStore) -> Result<String, CliError> {
    let known = store.chain_id().await?.or_else(|| config.chain_id.clone());
    known.ok_or_else(|| {
        CliError::refused("the relayer has not run yet, and the configuration names no chain_id")
    })
}
