//! The files in a site's home folder.

use std::fs::{File, TryLockError};
use std::path::{Path, PathBuf};
use std::time::Duration;

use folkmoot_daemon::config::Home;
use folkmoot_private_files as private_files;
use serde::{Deserialize, Serialize};

use crate::SiteError;

/// Commands that look for a running site hold its lock for a moment, so a start tries repeatedly.
const LOCK_TRIES: u32 = 50;
const LOCK_PAUSE: Duration = Duration::from_millis(10);

/// A home folder that holds a site, or is about to.
#[derive(Debug, Clone)]
pub struct SiteHome(Home);

/// How other commands on this machine reach a running site.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Running {
    /// The address that members open.
    pub url: String,
    /// The web app and REST API, as reached from this machine.
    pub api: String,
    /// Health checks and metrics.
    pub admin: String,
    /// The chain's RPC on loopback, which has no rate limit. It includes a password.
    pub node: String,
    /// The account that submits votes for the site's groups.
    pub relayer_account: String,
}

impl SiteHome {
    /// The folder need not exist yet.
    pub fn new(home: Home) -> Self {
        Self(home)
    }

    /// The same folder as the relayer and the other commands know it.
    pub fn home(&self) -> &Home {
        &self.0
    }

    /// Whether a site was ever started here.
    pub fn is_site(&self) -> bool {
        self.settings_file().exists()
    }

    /// The file that [`Settings`](crate::Settings) are kept in.
    pub fn settings_file(&self) -> PathBuf {
        self.path("site.toml")
    }

    /// The chain's database.
    pub fn chain_file(&self) -> PathBuf {
        self.path("chain.sqlite")
    }

    /// The keystore's passphrase, unless the host supplies it in another way. Only off-site copies include it.
    pub fn passphrase_file(&self) -> PathBuf {
        self.path("passphrase")
    }

    /// Holds the [`SetupLink`](crate::SetupLink) until somebody has used it.
    pub fn setup_link_file(&self) -> PathBuf {
        self.path("setup-link")
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.0.folder().join(name)
    }

    /// Returns the site that runs in this folder right now.
    pub fn running(&self) -> Option<Running> {
        let lock = File::open(self.path("site.lock")).ok()?;
        let Err(TryLockError::WouldBlock) = lock.try_lock_shared() else {
            return None;
        };
        serde_json::from_slice(&std::fs::read(self.path("running.json")).ok()?).ok()
    }

    pub(crate) fn announce(&self, running: &Running) -> Result<(), SiteError> {
        let path = self.path("running.json");
        let json = serde_json::to_vec_pretty(running).map_err(SiteError::file(&path))?;
        write_private(&path, &json)
    }

    /// Creates the folder, and keeps other sites out of it until the returned file is dropped.
    pub async fn lock(&self) -> Result<File, SiteError> {
        let folder = self.0.folder();
        private_files::create_folder(folder).map_err(SiteError::file(folder))?;
        let path = self.path("site.lock");
        private_files::create_if_missing(&path).map_err(SiteError::file(&path))?;
        let file = File::options().create(true).append(true).open(&path);
        let file = file.map_err(SiteError::file(&path))?;
        for _ in 0..LOCK_TRIES {
            match file.try_lock() {
                Ok(()) => {
                    remove_if_present(&self.path("running.json"))?;
                    return Ok(file);
                }
                Err(TryLockError::WouldBlock) => tokio::time::sleep(LOCK_PAUSE).await,
                Err(error) => return Err(SiteError::file(&path)(error)),
            }
        }
        Err(SiteError::AlreadyRunning(folder.to_owned()))
    }
}

/// Replaces a file in one step with one that is on disk and readable by its owner alone. A file that already has the
/// content is left as it is, so that a site can start on a full disk.
pub(crate) fn write_private(path: &Path, content: &[u8]) -> Result<(), SiteError> {
    if std::fs::read(path).is_ok_and(|present| present == content) {
        return Ok(());
    }
    private_files::replace(path, content).map_err(SiteError::file(path))
}

pub(crate) fn remove_if_present(path: &Path) -> Result<(), SiteError> {
    match std::fs::remove_file(path) {
        Err(error) if error.kind() != std::io::ErrorKind::NotFound => {
            Err(SiteError::file(path)(error))
        }
        _ => Ok(()),
    }
}
