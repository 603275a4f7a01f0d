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

fn credential() -> Option<PathBuf> {
    let folder = std::env::var_os("CREDENTIALS_DIRECTORY")?;
    Some(Path::new(&folder).join(PASSPHRASE)).filter(|file| file.exists())
}

/// Fails if the site would prefer a file with another passphrase to the one that a restore saves in its home.
pub(crate) fn check_overriding_file(
    layout: &Layout,
    right: &SecretString,
) -> Result<(), BackupError> {
    let preferred = layout.passphrase_file.clone().or_else(credential);
    let Some(file) = preferred.filter(|file| *file != layout.home.join(PASSPHRASE)) else {
        return Ok(());
    };
    match passphrase_of_file(&file) {
        Ok(found) if found.expose_secret() == right.expose_secret() => Ok(()),
        _ => Err(BackupError::OtherPassphrase(file)),
    }
}

/// Looks for the passphrase wherever the site or relayer would.
pub(crate) fn find_passphrase(layout: &Layout) -> Result<Option<SecretString>, BackupError> {
    let files = [
        layout.passphrase_file.clone(),
        credential(),
        Some(layout.home.join(PASSPHRASE)),
    ];
    Ok(
        match files.into_iter().flatten().find(|file| file.exists()) {
            Some(file) => Some(passphrase_of_file(&file)?),
            None => passphrase_of_environment()?,
        },
    )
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
    match is_right {
        true => Ok(Keys::Opened { except }),
        false => Err(BackupError::WrongPassphrase),
    }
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
