//! Where a site or relayer keeps its files.

use std::path::{Path, PathBuf};

use figment::Figment;
use figment::providers::Env;
use folkmoot_home::{ConfigError, ConfigFile, Home, PREFIX, Secret, postgres_marker};
use serde::Deserialize;

use crate::manifest::{COMMONS, CONFIG, JOURNAL, KEYS, PAGES, RELAYER, SITE};

/// The keystore's passphrase in a site's home, and the name of its systemd credential.
pub(crate) const PASSPHRASE: &str = "passphrase";
pub(crate) const SITE_LOCK: &str = "site.lock";
/// How a site last saw its files.
pub(crate) const RECORD: &str = "last-seen.json";
/// Disk space that a site frees when it must start on a full disk.
pub(crate) const RESERVE: &str = "reserved-space";
pub(crate) const RETIRED: &str = "retired";
/// The version of the program that last started in a home.
pub(crate) const LAST_RELEASE: &str = "last-release";
/// In an unpacked backup, the file by which a relayer remembers that it uses PostgreSQL.
pub(crate) const POSTGRES_MARKER: &str = "in-postgres";
pub(crate) const BACKUPS: &str = "backups";

/// The storage settings of a home. No other setting is read, so a backup needs neither a node nor a valid configuration.
#[derive(Debug, Clone)]
pub struct Layout {
    pub(crate) home: PathBuf,
    pub(crate) config: PathBuf,
    pub(crate) keystore: PathBuf,
    pub(crate) database: PathBuf,
    pub(crate) passphrase_file: Option<PathBuf>,
    pub(crate) postgres: Option<Secret>,
}

#[derive(Default, Deserialize)]
struct Settings {
    keystore: Option<PathBuf>,
    database: Option<PathBuf>,
    passphrase_file: Option<PathBuf>,
    postgres: Option<String>,
}

/// Returns the first block of the network that the site in `folder` has moved to.
///
/// A missing or invalid `site.toml` gives `None`, because a mistake in the settings must not prevent a restore.
pub(crate) fn moved_at_height(folder: &Path) -> Option<u64> {
    #[derive(Deserialize)]
    struct Site {
        moved_at_height: Option<u64>,
    }
    let file = ConfigFile::read(&folder.join(SITE)).ok()?;
    file.settings::<Site>().ok()?.moved_at_height
}

impl Layout {
    /// Reads `config`, or else the home's `relay.toml` if there is one, with the environment taking precedence.
    ///
    /// # Errors
    /// The file can't be read, or is not TOML.
    pub fn read(home: &Home, config: Option<&Path>) -> Result<Self, ConfigError> {
        let path = config.map_or_else(|| home.config(), Path::to_owned);
        let file: Settings = if config.is_some() || path.exists() {
            ConfigFile::read(&path)?.settings()?
        } else {
            Settings::default()
        };
        let env: Settings = Figment::from(Env::prefixed(PREFIX))
            .extract()
            .map_err(|error| ConfigError::Shape(Box::new(error)))?;
        // As for the relayer, paths in the file start at the home, and those in the environment at the working directory.
        let home = home.folder();
        let place = |env: Option<PathBuf>, file: Option<PathBuf>| match env {
            Some(path) => Some(std::path::absolute(&path).unwrap_or(path)),
            None => file.map(|path| home.join(path)),
        };
        Ok(Self {
            home: home.to_owned(),
            config: path,
            keystore: place(env.keystore, file.keystore).unwrap_or_else(|| home.join(KEYS)),
            database: place(env.database, file.database).unwrap_or_else(|| home.join(RELAYER)),
            passphrase_file: place(env.passphrase_file, file.passphrase_file),
            postgres: env.postgres.or(file.postgres).map(Secret),
        })
    }

    /// A site keeps its keys in its home, whatever the setting `keystore` says.
    #[must_use]
    pub fn with_own_keystore(mut self) -> Self {
        self.keystore = self.home.join(KEYS);
        self
    }

    /// Maps a name in the archive to the file or folder that the site uses.
    pub(crate) fn path_of(&self, name: &str) -> PathBuf {
        match name {
            CONFIG => self.config.clone(),
            KEYS => self.keystore.clone(),
            RELAYER => self.database.clone(),
            JOURNAL => self.database.with_extension("journal.sqlite"),
            PAGES => self.database.with_extension("pages.sqlite"),
            COMMONS => self.database.with_extension("commons.sqlite"),
            POSTGRES_MARKER => postgres_marker(&self.database),
            _ => self.home.join(name),
        }
    }

    /// Whether the home's `relay.toml` names the PostgreSQL database that is in use.
    pub(crate) fn is_postgres_saved(&self) -> bool {
        let file = ConfigFile::read(&self.home.join(CONFIG));
        let saved = file.and_then(|file| file.settings::<Settings>());
        saved.is_ok_and(|saved| saved.postgres.map(Secret) == self.postgres)
    }

    /// Returns the free space on the home's disk in bytes, if the system reports it.
    pub fn free_bytes(&self) -> Option<u64> {
        #[cfg(unix)]
        if let Ok(disk) = rustix::fs::statvfs(&self.home) {
            return Some(disk.f_bavail.saturating_mul(disk.f_frsize));
        }
        None
    }

    /// Returns the file that holds disk space for a start on a full disk.
    pub fn reserve_file(&self) -> PathBuf {
        self.home.join(RESERVE)
    }

    /// The file that a running relayer locks.
    pub(crate) fn relayer_lock(&self) -> PathBuf {
        self.database.with_added_extension("lock")
    }
}
