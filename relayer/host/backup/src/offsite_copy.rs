//! Makes a backup that can leave the server: it is encrypted to the restore code, and needs no other secret.

use std::fs::File;
use std::io::Write;
use std::path::Path;

use folkmoot_services::backups::{AttachedFile, Contents, OffsiteCopy};
use folkmoot_services::restore_code::RestoreKey;
use secrecy::{ExposeSecret, SecretString};

use crate::create::{Purpose, save};
use crate::files::{self, WorkFolder};
use crate::layout::PASSPHRASE;
use crate::manifest::{LEFT_OUT_FILES, PAGES};
use crate::{BackupError, Encryption, Layout, daily, fingerprint, sqlite, stored};

/// The ways in which a copy's contents differ from a backup's.
pub(crate) struct Extras {
    passphrase: SecretString,
    contents: Contents,
}

pub(crate) async fn make(
    layout: &Layout,
    key: &RestoreKey,
    passphrase: SecretString,
    contents: Contents,
    now: u64,
) -> Result<OffsiteCopy, BackupError> {
    daily::check_room(layout)?;
    let fingerprint = fingerprint::of(layout).await?;
    let extras = Extras {
        passphrase,
        contents,
    };
    let name = stored::copy_name(now, &key.ending, extras.has_files());
    let work = WorkFolder::new(&layout.home)?;
    let path = work.path().join(&name);
    let encryption = Encryption::RestoreKey(key.clone());
    let purpose = Purpose::Offsite(extras.into());
    let saved = save(layout, &path, &encryption, now, purpose).await?;
    Ok(OffsiteCopy {
        name,
        file: File::open(&path).map_err(BackupError::io(&path))?,
        bytes: saved.bytes,
        key: key.clone(),
        fingerprint,
    })
}

impl Extras {
    pub(crate) const fn has_files(&self) -> bool {
        matches!(self.contents, Contents::Complete)
    }

    /// Changes the copied files in `folder`, and returns the names of those that it adds.
    pub(crate) fn apply(&self, folder: &Path) -> Result<Vec<String>, BackupError> {
        let path = folder.join(PASSPHRASE);
        let written = writeln!(files::create(&path)?, "{}", self.passphrase.expose_secret());
        written.map_err(BackupError::io(&path))?;
        let mut names = vec![PASSPHRASE.to_owned()];
        if let Contents::WithoutFiles(left_out) = &self.contents {
            if folder.join(PAGES).exists() {
                sqlite::delete_attached_files(&folder.join(PAGES))?;
            }
            let path = folder.join(LEFT_OUT_FILES);
            let json = serde_json::to_vec(left_out).map_err(std::io::Error::from);
            let mut list = files::create(&path)?;
            json.and_then(|json| list.write_all(&json))
                .map_err(BackupError::io(&path))?;
            names.push(LEFT_OUT_FILES.to_owned());
        }
        Ok(names)
    }
}

/// Reads the list of files that an unpacked copy lacks, and deletes it.
pub(crate) fn take_left_out_files(folder: &Path) -> Result<Vec<AttachedFile>, BackupError> {
    let path = folder.join(LEFT_OUT_FILES);
    if !path.exists() {
        return Ok(Vec::new());
    }
    let json = std::fs::read(&path).map_err(BackupError::io(&path))?;
    files::remove(&path).map_err(BackupError::io(&path))?;
    serde_json::from_slice(&json)
        .map_err(|error| BackupError::damaged(format!("{LEFT_OUT_FILES}: {error}")))
}
