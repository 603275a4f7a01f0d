//! Passes the public half of a restore code from the command that prints the code to the relayer, which has no database
//! until it first starts.

use std::path::{Path, PathBuf};

use folkmoot_private_files as private_files;
use folkmoot_services::restore_code::{RestoreCode, RestoreKey};
use secrecy::SecretString;

use crate::BackupError;

/// The file is beside the relayer's configuration.
pub(crate) fn path(config: &Path) -> PathBuf {
    config.with_extension("restore-key.json")
}

/// Makes a restore code for the relayer that uses `config`, and returns it. `now` is in Unix seconds.
///
/// # Errors
/// The code's public half can't be written beside `config`.
pub fn new_restore_code(config: &Path, now: u64) -> Result<SecretString, BackupError> {
    let (code, path) = (RestoreCode::generate(), path(config));
    let json = serde_json::to_vec_pretty(&code.key(now)).map_err(std::io::Error::from);
    json.and_then(|json| private_files::replace(&path, &json))
        .map_err(BackupError::io(&path))?;
    Ok(code.reveal())
}

/// A damaged file counts as none, so the host is asked to save a code.
pub(crate) fn read(config: &Path) -> Option<RestoreKey> {
    serde_json::from_slice(&std::fs::read(path(config)).ok()?).ok()
}
