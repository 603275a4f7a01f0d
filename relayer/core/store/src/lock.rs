//! A lock file that allows only one relayer per database, and names the process that holds it.

use std::fs::{File, OpenOptions, TryLockError};
use std::io::{Read, Write};
use std::path::{Path, PathBuf};

use folkmoot_private_files as private_files;

use crate::StoreError;

/// The most bytes to read of the holder's description.
const MAX_HOLDER: u64 = 200;

/// An exclusive lock on a database. It is released on drop, or when the process ends for any reason.
#[derive(Debug)]
pub struct Lock {
    file: File,
}

impl Lock {
    /// Takes the lock without waiting. `holder` describes this process to any other that tries to take it.
    ///
    /// # Errors
    /// Fails if another process holds the lock, or the lock file can't be opened.
    pub fn take(database: &Path, holder: &str) -> Result<Self, StoreError> {
        let path = lock_path(database);
        let failed = |source| StoreError::Lock {
            path: path.clone(),
            source,
        };
        private_files::create_if_missing(&path).map_err(failed)?;
        let mut file = OpenOptions::new()
            .read(true)
            .write(true)
            .create(true)
            .truncate(false)
            .open(&path)
            .map_err(failed)?;
        match file.try_lock() {
            Ok(()) => {}
            Err(TryLockError::WouldBlock) => {
                let mut holder = String::new();
                // A process that has just taken the lock may not have written its description yet.
                let _ = file.take(MAX_HOLDER).read_to_string(&mut holder);
                return Err(StoreError::InUse {
                    path: database.to_owned(),
                    holder: if holder.is_empty() {
                        "another process".to_owned()
                    } else {
                        holder
                    },
                });
            }
            Err(TryLockError::Error(source)) => return Err(failed(source)),
        }
        // The lock works without a description, so a full disk needn't stop the relayer.
        let _ = file
            .set_len(0)
            .and_then(|()| file.write_all(holder.as_bytes()));
        Ok(Self { file })
    }
}

impl Drop for Lock {
    fn drop(&mut self) {
        // Closing the file isn't enough. A child process that is just starting has a copy of it, which keeps the lock.
        let _ = self.file.unlock();
    }
}

fn lock_path(database: &Path) -> PathBuf {
    let mut name = database.as_os_str().to_owned();
    name.push(".lock");
    name.into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_database_lock_is_exclusive_and_names_its_holder() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("book.sqlite");
        let lock = Lock::take(&path, "process 7, which listens at 127.0.0.1:8080").unwrap();
        let error = Lock::take(&path, "process 8").unwrap_err().to_string();
        assert!(
            error.contains("book.sqlite") && error.contains("process 7, which listens"),
            "{error}"
        );
        drop(lock);
        let lock = Lock::take(&path, "process 8").unwrap();
        let error = Lock::take(&path, "process 9").unwrap_err().to_string();
        assert!(
            error.contains("process 8") && !error.contains("8080"),
            "{error}"
        );
        drop(lock);
    }

    #[test]
    fn dropping_the_lock_releases_it_while_a_copy_of_its_file_is_open() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("relay.db");
        let lock = Lock::take(&path, "process 7").unwrap();
        let _inherited = lock.file.try_clone().unwrap();
        drop(lock);
        assert!(Lock::take(&path, "process 8").is_ok());
    }
}
