//! A network's folder: its lock, its layout and `network.json`.

use std::fs::{self, File, TryLockError};
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

use crate::accounts::Account;
use crate::error::Error;
use crate::ports::Ports;

/// The content of a network's `network.json`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Description {
    /// The wasmd version, such as `0.61.14`.
    #[serde(default)]
    pub version: String,
    /// The id that signatures on this chain are bound to.
    pub chain_id: String,
    /// The Bech32 prefix of addresses.
    pub prefix: String,
    /// The denomination for fees and staking.
    pub denom: String,
    /// The minimum fee per unit of gas, in `denom`.
    pub gas_price: String,
    /// Every node is a validator.
    pub nodes: Vec<NodeDescription>,
    /// The funded accounts.
    pub accounts: Vec<Account>,
    /// The validators' accounts, which hold the stake and so control governance.
    pub validators: Vec<Account>,
    /// The mnemonic of all accounts.
    pub mnemonic: String,
}

/// A node's entry in `network.json`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeDescription {
    /// The JSON-RPC URL, such as `http://127.0.0.1:26657`.
    pub rpc: String,
    /// The gRPC address, such as `127.0.0.1:9090`.
    pub grpc: String,
    /// The process id, if the node was started and has not been stopped.
    pub pid: Option<u32>,
    /// The process's start time, in clock ticks since boot. It detects a reused process id.
    pub started: Option<u64>,
    /// The node's home folder.
    pub home: PathBuf,
    /// The path of the log file.
    pub log: PathBuf,
    pub(crate) ports: Ports,
    pub(crate) peer: String,
}

const DESCRIPTION: &str = "network.json";
/// Marks a folder as ours, and is locked while a process starts or stops the network.
const LOCK: &str = "lock";

/// A network's folder, locked against other processes until this value is dropped.
#[derive(Debug)]
pub(crate) struct Folder {
    pub(crate) path: PathBuf,
    lock: File,
}

impl Folder {
    /// Locks the folder, creating it if needed. Fails if it contains unrelated files.
    pub(crate) fn lock(path: &Path) -> Result<Self, Error> {
        let ours = path.join(LOCK);
        if !ours.exists() {
            fs::create_dir_all(path).map_err(Error::file(path))?;
            let mut entries = fs::read_dir(path).map_err(Error::file(path))?;
            if entries.next().is_some() {
                return Err(Error::Foreign(path.to_owned()));
            }
        }
        let path = path.canonicalize().map_err(Error::file(path))?;
        let lock = File::create(&ours).map_err(Error::file(&ours))?;
        match lock.try_lock() {
            Ok(()) => Ok(Self { path, lock }),
            Err(TryLockError::WouldBlock) => Err(Error::Busy(path)),
            Err(TryLockError::Error(error)) => Err(Error::file(ours)(error)),
        }
    }

    /// Locks the folder, but only if it is already a network's folder.
    pub(crate) fn lock_existing(path: &Path) -> Result<Self, Error> {
        if path.join(LOCK).exists() {
            Self::lock(path)
        } else {
            Err(Error::Nothing(path.to_owned()))
        }
    }

    /// Deletes everything but the lock, including the remains of an interrupted start.
    pub(crate) fn empty(&self) -> Result<(), Error> {
        let entries = fs::read_dir(&self.path).map_err(Error::file(&self.path))?;
        for entry in entries {
            let path = entry.map_err(Error::file(&self.path))?.path();
            if path.ends_with(LOCK) {
                continue;
            }
            let removed = if path.is_dir() {
                fs::remove_dir_all(&path)
            } else {
                fs::remove_file(&path)
            };
            removed.map_err(Error::file(path))?;
        }
        Ok(())
    }

    /// The home folder of node `index`.
    pub(crate) fn node(&self, index: usize) -> PathBuf {
        self.path.join(format!("node{index}"))
    }

    /// The log file of node `index`.
    pub(crate) fn log(&self, index: usize) -> PathBuf {
        self.path.join(format!("node{index}.log"))
    }

    /// Writes `network.json` atomically.
    pub(crate) fn save_description(&self, description: &Description) -> Result<(), Error> {
        let path = self.path.join(DESCRIPTION);
        let text = serde_json::to_string_pretty(description)
            .map_err(|error| Error::content(&path, error))?;
        let partial = path.with_extension("partial");
        fs::write(&partial, text).map_err(Error::file(&partial))?;
        fs::rename(&partial, &path).map_err(Error::file(path))
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        // A child process that is just starting has a copy of the file, which would keep the lock.
        drop(self.lock.unlock());
    }
}

/// Reads `network.json`, if it exists.
pub(crate) fn description(home: &Path) -> Result<Option<Description>, Error> {
    let path = home.join(DESCRIPTION);
    if !path.exists() {
        return Ok(None);
    }
    let text = fs::read_to_string(&path).map_err(Error::file(&path))?;
    let description = serde_json::from_str(&text).map_err(|error| Error::content(path, error))?;
    Ok(Some(description))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dropping_the_folder_unlocks_it_while_a_copy_of_its_lock_file_is_open() {
        let home = tempfile::tempdir().unwrap();
        let folder = Folder::lock(home.path()).unwrap();
        let _inherited = folder.lock.try_clone().unwrap();
        drop(folder);
        assert!(Folder::lock(home.path()).is_ok());
    }
}
