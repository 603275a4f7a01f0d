//! Access to the relayer's database and folders.

use std::path::Path;

use folkmoot_daemon::config::Config;
use folkmoot_store::SqliteStore;

use crate::CliError;

/// Opens the relayer's database. Fails if it is missing, because inspecting a relayer must not create one.
pub async fn open_database(config: &Config) -> Result<SqliteStore, CliError> {
    if !config.database.exists() {
        return Err(CliError::refused(format!(
            "there is no database {}: has the relayer run with this configuration?",
            config.database.display()
        )));
    }
    Ok(SqliteStore::open(&config.database).await?)
}

/// Returns the chain ID from the database, or else from the configuration, without contacting a node.
pub async fn chain_id(config: &Config, store: &SqliteStore) -> Result<String, CliError> {
    let known = store.chain_id().await?.or_else(|| config.chain_id.clone());
    known.ok_or_else(|| {
        CliError::refused("the relayer has not run yet, and the configuration names no chain_id")
    })
}

/// Creates a folder that only its owner can access, unless it already exists.
pub fn create_private_folder(folder: &Path) -> Result<(), CliError> {
    let mut builder = std::fs::DirBuilder::new();
    builder.recursive(true);
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder.create(folder).map_err(CliError::file(folder))
}
