//! Finds the newest backup whose chain isn't ahead.

use std::path::{Path, PathBuf};

use clap::Args;
use folkmoot_backup::Decryption;
use folkmoot_chain::keystore::passphrase_of_file;
use folkmoot_localnet::ChainFile;
use folkmoot_site::SiteHome;
use serde::Serialize;

use crate::CliError;
use crate::display::instant;

#[derive(Args, Debug)]
pub struct BackupArgs {
    /// The backup to consider [default: the newest usable one in the site's backups folder]
    #[arg(long, value_name = "FILE")]
    backup: Option<PathBuf>,
    /// Decrypt the backup with the passphrase in the first line of this file
    #[arg(long, value_name = "FILE", conflicts_with = "identity")]
    backup_passphrase_file: Option<PathBuf>,
    /// Decrypt the backup with the age private key in this file
    #[arg(long, value_name = "FILE")]
    identity: Option<PathBuf>,
}

/// A backup that is complete, and from before the jump.
#[derive(Serialize)]
pub struct Usable {
    pub file: PathBuf,
    /// The height of its last block.
    pub height: u64,
    /// The time of that block, in Unix seconds.
    pub time: u64,
}

impl BackupArgs {
    /// Returns a backup of this chain with no block after `latest_nanos`. Fails only if the named backup isn't one.
    pub fn choose(
        &self,
        home: &SiteHome,
        chain_id: &str,
        latest_nanos: u64,
    ) -> Result<Option<Usable>, CliError> {
        let decryption = match (&self.backup_passphrase_file, &self.identity) {
            (Some(file), _) => Decryption::Passphrase(passphrase_of_file(file)?),
            (None, Some(file)) => Decryption::IdentityFile(file.clone()),
            (None, None) => Decryption::None,
        };
        let folder = home.home().folder();
        let examine = |file: &Path| examine(file, &decryption, folder, chain_id, latest_nanos);
        if let Some(file) = &self.backup {
            return examine(file).map(Some);
        }
        // A wrong clock also affects the files' names and dates, so only their content counts.
        let files = std::fs::read_dir(folder.join("backups"))
            .into_iter()
            .flatten();
        let usable = files.filter_map(|entry| examine(&entry.ok()?.path()).ok());
        Ok(usable.max_by_key(|backup| backup.height))
    }
}

fn examine(
    file: &Path,
    decryption: &Decryption,
    home: &Path,
    chain_id: &str,
    latest_nanos: u64,
) -> Result<Usable, CliError> {
    let name = file.display();
    // The backup holds private data, so it is unpacked inside the private home folder.
    let work = tempfile::tempdir_in(home).map_err(CliError::file(home))?;
    folkmoot_backup::unpack(file, decryption, work.path())
        .map_err(|error| CliError::other(format!("{name} can't be used"), error))?;
    let chain = ChainFile::open(&work.path().join("chain.sqlite"));
    let Some(chain) = chain.ok().filter(|chain| chain.chain_id() == chain_id) else {
        return Err(CliError::refused(format!(
            "{name} isn't a backup of this site's chain, {chain_id}"
        )));
    };
    let time = chain.time_nanos() / 1_000_000_000;
    if chain.time_nanos() > latest_nanos {
        return Err(CliError::refused(format!(
            "{name} was made after the jump, and reaches {}: name an earlier backup",
            instant(time)
        )));
    }
    Ok(Usable {
        file: std::path::absolute(file).map_err(CliError::file(file))?,
        height: chain.height(),
        time,
    })
}
