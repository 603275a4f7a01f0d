//! Sets aside what a relayer stored about a development chain that has since been started again.

use std::path::{Path, PathBuf};

use folkmoot_daemon::config::Config;
use folkmoot_store::{Lock, StoreError};

use crate::CliError;
use crate::chain::session::Session;
use crate::output::print_stderr;

/// The extensions of the files that the relayer keeps beside its database.
const COMPANIONS: [&str; 4] = [
    "journal.sqlite",
    "journal.snapshot",
    "pages.sqlite",
    "commons.sqlite",
];

/// Renames the relayer's data if the chain has none of its groups. A new development chain gives the groups the same
/// addresses again, so the relayer would mistake it for a rollback, and submit the earlier chain's votes.
pub async fn set_aside_data(config: &Config, session: &Session) -> Result<(), CliError> {
    let database = &config.database;
    let companions = COMPANIONS.map(|extension| database.with_extension(extension));
    let mut files: Vec<_> = companions.iter().chain([database]).collect();
    files.retain(|file| file.exists());
    if session.dry_run || config.groups.is_empty() || files.is_empty() {
        return Ok(());
    }
    for group in &config.groups {
        let found = session.client.contract_info(&group.address).await?;
        if found.is_some() {
            return Ok(());
        }
    }
    let _lock = Lock::take(database, "folkmoot deploy").map_err(|error| match error {
        StoreError::InUse { holder, .. } => CliError::refused(format!(
            "it is still running for an earlier chain: stop it ({holder}), and deploy again"
        )),
        error => CliError::other("its database can't be locked", error),
    })?;
    for file in files {
        rename(file, &file.with_added_extension("old"))?;
    }
    print_stderr(&format!(
        "note: the relayer's data is from an earlier chain, and has been renamed to {} and similar names",
        database.with_added_extension("old").display()
    ));
    Ok(())
}

/// Renames a file, with its log if it is a SQLite database, replacing any at `to`.
fn rename(from: &Path, to: &Path) -> Result<(), CliError> {
    for suffix in ["-wal", "-shm", ""] {
        let [from, to] = [from, to].map(|path| {
            let mut name = path.as_os_str().to_owned();
            name.push(suffix);
            PathBuf::from(name)
        });
        if from.exists() {
            std::fs::rename(&from, &to).map_err(CliError::file(&from))?;
        } else if to.exists() {
            std::fs::remove_file(&to).map_err(CliError::file(&to))?;
        }
    }
    Ok(())
}
