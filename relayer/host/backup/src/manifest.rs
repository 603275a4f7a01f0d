//! The list of a backup's contents. Its JSON and the entries' names are a stored format.

use std::fs::File;
use std::path::Path;

use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::BackupError;
use crate::layout::PASSPHRASE;

/// Raise it when an older release would restore a backup incorrectly.
pub(crate) const FORMAT: u32 = 2;
/// Only an off-site copy needs the later format, so earlier releases can still restore every other backup.
pub(crate) const LOCAL_FORMAT: u32 = 1;
pub(crate) const MANIFEST: &str = "manifest.json";

pub(crate) const SITE: &str = "site.toml";
pub(crate) const CONFIG: &str = "relay.toml";
/// The `relay.toml` that a site had before it moved to a network.
pub(crate) const FORMER_CONFIG: &str = "relay.before-move.toml";
pub(crate) const NAMES: &str = "names.json";
pub(crate) const CHAIN: &str = "chain.sqlite";
pub(crate) const RELAYER: &str = "folkmoot.sqlite";
pub(crate) const JOURNAL: &str = "folkmoot.journal.sqlite";
pub(crate) const PAGES: &str = "folkmoot.pages.sqlite";
pub(crate) const COMMONS: &str = "folkmoot.commons.sqlite";
pub(crate) const KEYS: &str = "keys";
/// Also the prefix of further such folders: `keys.locked.2`.
pub(crate) const LOCKED_KEYS: &str = "keys.locked";
pub(crate) const LEFT_OUT_FILES: &str = "left-out-files.json";
pub(crate) const POSTGRES: &str = "postgres";

/// The first entry of every backup.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Manifest {
    /// The version of the archive's layout.
    pub format: u32,
    /// When the backup started, in Unix seconds. Everything stored before then is included.
    pub created_at: u64,
    /// The last stored block of a site's chain. Empty blocks may have followed it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub chain_height: Option<u64>,
    /// Present if any data was in PostgreSQL.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub postgres: Option<Postgres>,
    /// Whether the site was retired with this backup, so that nothing has happened there since.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_last: bool,
    /// In the order of the archive.
    pub files: Vec<Entry>,
}

/// One file in a backup.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// Its path in a home with default settings, wherever the original was.
    pub name: String,
    /// Its size before compression.
    pub bytes: u64,
    /// In hexadecimal.
    pub sha256: String,
}

/// The schema that the tables under `postgres/` were copied from.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Postgres {
    pub(crate) journal_version: Option<i64>,
    pub(crate) commons_version: Option<i64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) relayer_version: Option<i64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) pages_version: Option<i64>,
    pub(crate) tables: Vec<Table>,
}

impl Postgres {
    /// Returns each component's last migration, or `None` if it has no tables.
    pub(crate) fn versions(&self) -> [Option<i64>; 4] {
        [
            self.journal_version,
            self.commons_version,
            self.relayer_version,
            self.pages_version,
        ]
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Table {
    pub(crate) name: String,
    pub(crate) columns: Vec<String>,
    pub(crate) rows: i64,
    /// Whether its file has the binary format of `COPY`, instead of the text format.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_binary: bool,
}

/// The kinds of files that a backup can hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Part {
    /// A site's blocks and state. A site that has moved to a network keeps them as history.
    Chain,
    /// Receipts, ballots that wait to be submitted, and duties.
    Relayer,
    /// The groups' events.
    Journal,
    /// Private registers, books, comments, files, polls, drafts and mail subscriptions.
    Pages,
    /// Shared resources.
    Commons,
    /// A table of the journal or the commons, in a format of `COPY`.
    Postgres,
    /// A file of the keystore, still encrypted.
    Keys,
    /// A file of a keystore whose passphrase was lost in an earlier restore.
    LockedKeys,
    /// Configuration and the address book.
    Settings,
    /// The keystore's passphrase, which only an off-site copy has.
    Passphrase,
    /// The list of attached files that an off-site copy lacks.
    LeftOutFiles,
}

impl Part {
    /// Returns `None` for any name that a backup can't contain, such as a path that leaves the home.
    pub fn of(name: &str) -> Option<Self> {
        let is_plain =
            |name: &str| !name.is_empty() && !name.starts_with('.') && !name.contains(['/', '\\']);
        Some(match name.split_once('/') {
            None => match name {
                CHAIN => Self::Chain,
                RELAYER => Self::Relayer,
                JOURNAL => Self::Journal,
                PAGES => Self::Pages,
                COMMONS => Self::Commons,
                SITE | CONFIG | FORMER_CONFIG | NAMES => Self::Settings,
                PASSPHRASE => Self::Passphrase,
                LEFT_OUT_FILES => Self::LeftOutFiles,
                _ => return None,
            },
            Some((folder, file)) if !is_plain(folder) || !is_plain(file) => return None,
            Some((KEYS, _)) => Self::Keys,
            Some((POSTGRES, _)) => Self::Postgres,
            Some((folder, _)) if folder.starts_with(LOCKED_KEYS) => Self::LockedKeys,
            Some(_) => return None,
        })
    }

    pub(crate) fn is_sqlite(self) -> bool {
        matches!(
            self,
            Self::Chain | Self::Relayer | Self::Journal | Self::Pages | Self::Commons
        )
    }
}

impl Entry {
    /// Computes the size and checksum of `folder/name`.
    pub(crate) fn measure(folder: &Path, name: &str) -> Result<Self, BackupError> {
        let (path, mut hash) = (folder.join(name), Sha256::new());
        let bytes = File::open(&path).and_then(|mut file| std::io::copy(&mut file, &mut hash));
        Ok(Self {
            name: name.to_owned(),
            bytes: bytes.map_err(BackupError::io(&path))?,
            sha256: hex::encode(hash.finalize()),
        })
    }
}

impl Manifest {
    /// Whether the backup holds any file of this kind.
    pub fn has(&self, part: Part) -> bool {
        self.names(part).next().is_some()
    }

    /// The names of the files of one kind.
    pub fn names(&self, part: Part) -> impl Iterator<Item = &str> {
        let names = self.files.iter().map(|entry| entry.name.as_str());
        names.filter(move |name| Part::of(name) == Some(part))
    }

    pub(crate) fn parse(json: &[u8]) -> Result<Self, BackupError> {
        /// Read first, because a newer format may change every other field.
        #[derive(Deserialize)]
        struct Version {
            format: u32,
        }
        let unreadable = |error| BackupError::damaged(format!("{MANIFEST}: {error}"));
        let Version { format } = serde_json::from_slice(json).map_err(unreadable)?;
        if format > FORMAT {
            return Err(BackupError::NewerFormat {
                found: format,
                limit: FORMAT,
            });
        }
        let manifest: Self = serde_json::from_slice(json).map_err(unreadable)?;
        let is_unknown = |entry: &&Entry| match Part::of(&entry.name) {
            Some(Part::Passphrase | Part::LeftOutFiles) => format == LOCAL_FORMAT,
            part => part.is_none(),
        };
        match manifest.files.iter().find(is_unknown) {
            Some(entry) => Err(BackupError::damaged(format!(
                "{:?} is not a file of a home folder",
                entry.name
            ))),
            None => Ok(manifest),
        }
    }
}
