//! Checks restored keys against the keystore's passphrase.

use std::path::{Path, PathBuf};

use folkmoot_chain::keystore::{
    Keystore, KeystoreError, passphrase_of_environment, passphrase_of_file,
};
use secrecy::{ExposeSecret, SecretString};
use serde::Serialize;

use crate::layout::PASSPHRASE;
use crate::manifest::{KEYS, LOCKED_KEYS};
use crate::{BackupError, Layout, files};

/// In an unpacked copy, the passphrase that goes to the file that the settings name.
pub(crate) const NAMED_PASSPHRASE: &str = "named-passphrase";

/// What a restore did with the backup's keys.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum Keys {
    /// The backup holds no keys.
    None,
    /// The passphrase opens the keys.
    Opened {
        /// Keys that need a different passphrase. They are restored too.
        #[serde(skip_serializing_if = "Vec::is_empty")]
        except: Vec<String>,
    },
    /// A relayer's keys are in place, but no passphrase was available to test them.
    Unchecked,
    /// No passphrase was available, and a site can't ask for one. It will create new keys when it starts.
    Locked {
        /// Where the old keys are kept.
        folder: PathBuf,
    },
}

/// Returns the file from which a site reads its passphrase, or `None` if it reads the environment.
///
/// A file that the settings name is returned even if it is missing. Otherwise, the systemd credential comes before the
/// home's own file.
pub fn passphrase_source(named: Option<&Path>, in_home: &Path) -> Option<PathBuf> {
    if let Some(named) = named {
        return Some(named.to_owned());
    }
    let credentials = std::env::var_os("CREDENTIALS_DIRECTORY");
    let credential = credentials.map(|folder| Path::new(&folder).join(PASSPHRASE));
    let mut usual = credential.into_iter().chain([in_home.to_owned()]);
    usual.find(|file| file.exists())
}

/// Fails if the site would prefer a file with another passphrase to the one that a restore saves in its home.
pub(crate) fn check_overriding_file(
    layout: &Layout,
    right: &SecretString,
) -> Result<(), BackupError> {
    let in_home = layout.home.join(PASSPHRASE);
    let preferred = passphrase_source(layout.passphrase_file.as_deref(), &in_home);
    let Some(file) = preferred.filter(|file| *file != in_home) else {
        return Ok(());
    };
    match passphrase_of_file(&file) {
        Ok(found) if found.expose_secret() == right.expose_secret() => Ok(()),
        _ => Err(BackupError::OtherPassphrase(file)),
    }
}

/// Reads the passphrase that the site or relayer will use.
pub(crate) fn find_passphrase(
    layout: &Layout,
    runs_chain: bool,
) -> Result<Option<SecretString>, BackupError> {
    let in_home = layout.home.join(PASSPHRASE);
    match passphrase_source(layout.passphrase_file.as_deref(), &in_home) {
        Some(file) if file.exists() => Ok(Some(passphrase_of_file(&file)?)),
        Some(file) if runs_chain => Err(BackupError::MissingPassphrase(file)),
        // A relayer's keys stay in place, so its operator can add the file later.
        Some(_) => Ok(None),
        None => Ok(passphrase_of_environment()?),
    }
}

/// Opens the keys of an unpacked off-site copy, and prepares its passphrase for the file in which the server will look.
pub(crate) fn open_with_enclosed_passphrase(
    folder: &Path,
    layout: &Layout,
) -> Result<Keys, BackupError> {
    let enclosed = folder.join(PASSPHRASE);
    let passphrase = passphrase_of_file(&enclosed)?;
    let keys = if folder.join(KEYS).exists() {
        open(&folder.join(KEYS), &passphrase)?
    } else {
        Keys::None
    };
    let in_home = layout.home.join(PASSPHRASE);
    let prepared = match passphrase_source(layout.passphrase_file.as_deref(), &in_home) {
        Some(file) if file.exists() => {
            let found = passphrase_of_file(&file);
            if !found.is_ok_and(|found| found.expose_secret() == passphrase.expose_secret()) {
                return Err(BackupError::PassphraseInTheWay(file));
            }
            files::remove(&enclosed)
        }
        Some(_) => std::fs::rename(&enclosed, folder.join(NAMED_PASSPHRASE)),
        None => Ok(()),
    };
    prepared.map_err(BackupError::io(&enclosed))?;
    Ok(keys)
}

/// Decrypts every key in `folder`. The passphrase is wrong if it opens none of them.
pub(crate) fn open(folder: &Path, passphrase: &SecretString) -> Result<Keys, BackupError> {
    let keystore = Keystore::open(folder, passphrase.clone())?;
    let (mut is_right, mut except) = (false, Vec::new());
    for file in files::names(folder)? {
        let Some(name) = file.strip_suffix(".age") else {
            continue;
        };
        match keystore.export(&name.parse()?) {
            Ok(_) => is_right = true,
            Err(KeystoreError::Passphrase(_)) => except.push(name.to_owned()),
            Err(error) => return Err(error.into()),
        }
    }
    if !is_right {
        return Err(BackupError::WrongPassphrase);
    }
    Ok(Keys::Opened { except })
}

/// Renames the unpacked keystore, keeping any that earlier restores set aside.
pub(crate) fn set_aside(unpacked: &Path, home: &Path) -> Result<Keys, BackupError> {
    let (mut name, mut number) = (LOCKED_KEYS.to_owned(), 1);
    while unpacked.join(&name).exists() {
        number += 1;
        name = format!("{LOCKED_KEYS}.{number}");
    }
    std::fs::rename(unpacked.join(KEYS), unpacked.join(&name))
        .map_err(BackupError::io(unpacked))?;
    Ok(Keys::Locked {
        folder: home.join(name),
    })
}
