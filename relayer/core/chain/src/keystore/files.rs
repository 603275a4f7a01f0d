//! File operations for the keystore.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use super::{KeyName, KeystoreError};
use folkmoot_private_files as private_files;

/// The extension of an encrypted key file.
pub(super) const SECRET: &str = "age";

fn io_error(path: &Path) -> impl FnOnce(io::Error) -> KeystoreError + use<> {
    let path = path.to_owned();
    |source| KeystoreError::Io { path, source }
}

/// Creates the folder with owner-only permissions, unless it exists.
pub(super) fn create_folder(folder: &Path) -> Result<(), KeystoreError> {
    private_files::create_folder(folder).map_err(io_error(folder))
}

/// Writes a new file, and fails if it already exists.
pub(super) fn create(path: &Path, bytes: &[u8]) -> Result<(), KeystoreError> {
    private_files::create(path, bytes).map_err(|error| match error.kind() {
        io::ErrorKind::AlreadyExists => KeystoreError::Taken(path.to_owned()),
        _ => io_error(path)(error),
    })
}

/// Writes a file, replacing any existing one.
pub(super) fn replace(path: &Path, bytes: &[u8]) -> Result<(), KeystoreError> {
    private_files::replace(path, bytes).map_err(io_error(path))
}

pub(super) fn remove(path: &Path) -> Result<(), KeystoreError> {
    fs::remove_file(path)
        .and_then(|()| private_files::sync_folder(private_files::parent(path)))
        .map_err(io_error(path))
}

/// Reads a file. Returns `None` if it doesn't exist.
pub(super) fn read(path: &Path) -> Result<Option<Vec<u8>>, KeystoreError> {
    match fs::read(path) {
        Ok(bytes) => Ok(Some(bytes)),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(io_error(path)(error)),
    }
}

/// Returns the sorted names of the keys in a folder. A missing folder has no keys.
pub(super) fn names(folder: &Path) -> Result<Vec<KeyName>, KeystoreError> {
    let entries = match fs::read_dir(folder) {
        Ok(entries) => entries,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        Err(error) => return Err(io_error(folder)(error)),
    };
    let mut names = Vec::new();
    for entry in entries {
        let path: PathBuf = entry.map_err(io_error(folder))?.path();
        let stem = path.file_stem().and_then(|stem| stem.to_str());
        if let (Some(stem), true) = (
            stem,
            path.extension().is_some_and(|ending| ending == SECRET),
        ) {
            names.push(stem.parse()?);
        }
    }
    names.sort_unstable();
    Ok(names)
}
