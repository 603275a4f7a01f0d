//! Errors of backup and restore. None of them contains a secret.

use std::io;
use std::path::{Path, PathBuf};

use folkmoot_chain::keystore::KeystoreError;
use folkmoot_home::ConfigError;

/// Why a backup or a restore failed. No backup file and no restored file is left behind.
#[derive(Debug, thiserror::Error)]
#[expect(missing_docs, reason = "each message documents its variant")]
pub enum BackupError {
    #[error("{path}: {source}")]
    Io { path: PathBuf, source: io::Error },
    #[error(transparent)]
    Config(#[from] ConfigError),
    #[error(
        "there is no site or relayer in {home} (no database {database}): name its folder with --home"
    )]
    NothingToSave { home: PathBuf, database: PathBuf },
    #[error("{0} is missing, so a backup of this site could not be restored")]
    MissingChain(PathBuf),
    #[error("{0} already exists and is never overwritten")]
    Exists(PathBuf),
    #[error("a site or relayer is running (it holds {0}): stop it first")]
    InUse(PathBuf),
    #[error(
        "{home} is not empty (it contains {name}): restore into a new folder, or move its files away first"
    )]
    NotEmpty { home: PathBuf, name: String },
    #[error(
        "{0} was not made by `folkmoot backup`, or was unpacked and packed again: use the original file"
    )]
    NotABackup(PathBuf),
    #[error("the backup is damaged or incomplete: {0}")]
    Damaged(String),
    #[error(
        "the backup has format {found}, and this release reads formats up to {limit}: install a newer release"
    )]
    NewerFormat { found: u32, limit: u32 },
    #[error(
        "the backup is encrypted: name its passphrase with --backup-passphrase-file, or its age key with --identity"
    )]
    Encrypted,
    #[error("the passphrase or age key does not decrypt this backup")]
    WrongBackupKey,
    #[error(
        "the restore code that ends in {0} doesn't open this copy. A copy needs the code that was in use when it was made, even if that code has been replaced since. The copy's file name and its email have the end of that code"
    )]
    WrongRestoreCode(String),
    #[error("a recipient is not an age public key, which starts with age1: {0}")]
    Recipient(&'static str),
    #[error("the backup can't be encrypted: {0}")]
    Encrypt(#[from] age::EncryptError),
    #[error(
        "the keystore's passphrase does not open the keys in this backup: give the right one, or restore without any if it is lost"
    )]
    WrongPassphrase,
    #[error(transparent)]
    Keystore(#[from] KeystoreError),
    #[error("database {path}: {source}")]
    Sqlite {
        path: PathBuf,
        source: rusqlite::Error,
    },
    #[error("database {path} is corrupt: {finding}")]
    Corrupt { path: PathBuf, finding: String },
    #[error(transparent)]
    Pages(#[from] folkmoot_runtime::DatabaseError),
    #[error("PostgreSQL: {0}")]
    Postgres(#[from] sqlx::Error),
    #[error("PostgreSQL's tables can't be created: {0}")]
    Migration(Box<dyn std::error::Error + Send + Sync>),
    #[error(
        "row-level security could hide rows of table {0}: its policies are not the ones that Folkmoot created"
    )]
    HiddenRows(String),
    #[error(
        "PostgreSQL's table {0} is not empty: use a new database, which FOLKMOOT_POSTGRES can name"
    )]
    TableNotEmpty(String),
    #[error(
        "the backup holds PostgreSQL tables: set FOLKMOOT_POSTGRES to the URL of an empty database"
    )]
    NoPostgres,
    #[error(
        "set `postgres` in relay.toml, or FOLKMOOT_POSTGRES, to the URL of the database to move to"
    )]
    NoDestination,
    #[error(
        "PostgreSQL's table {0} already has rows: if this site has been using that database, take the SQLite files out of its home; otherwise move to an empty database"
    )]
    DestinationInUse(String),
    #[error("database {path}: {source}")]
    SqliteMigration { path: PathBuf, source: sqlx::Error },
    #[error("the site's files are not fit to be backed up. {0}")]
    Unfit(String),
    #[error(
        "a backup needs {needed} MB in {home}, and only {free} MB are free: free some space, or run `folkmoot backup` with a file on another disk"
    )]
    NoRoom {
        home: PathBuf,
        needed: u64,
        free: u64,
    },
    #[error("a database is unavailable: {0}")]
    Unavailable(String),
    #[error(
        "this release has to migrate the data, and the backup before that failed: {0}. If you have made a backup yourself, start the server once with 0 daily backups"
    )]
    BeforeMigration(Box<Self>),
    #[error("{0}")]
    NotRebuilt(String),
    #[error("{0}")]
    Move(String),
    #[error(
        "the site will read its passphrase from {0}, which doesn't have the one that opens these keys: copy the right passphrase to that file"
    )]
    OtherPassphrase(PathBuf),
    #[error(
        "the site will read its passphrase from {0}, which doesn't exist: copy the passphrase to that file. If the passphrase is lost, unset FOLKMOOT_PASSPHRASE_FILE, put a relay.toml without `passphrase_file` in the home folder, and name it with --config"
    )]
    MissingPassphrase(PathBuf),
    #[error(
        "{0} has another passphrase than this copy's keys need: move that file away, and the restore writes the right one"
    )]
    PassphraseInTheWay(PathBuf),
    #[error("the work was interrupted: {0}")]
    Interrupted(#[from] tokio::task::JoinError),
}

impl BackupError {
    /// Whether waiting may help.
    pub const fn is_transient(&self) -> bool {
        matches!(self, Self::Unavailable(_))
    }

    pub(crate) fn io(path: &Path) -> impl Fn(io::Error) -> Self + Copy + '_ {
        move |source| Self::Io {
            path: path.to_owned(),
            source,
        }
    }

    pub(crate) fn is_disk_full(&self) -> bool {
        match self {
            Self::Io { source, .. } => matches!(
                source.kind(),
                io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded
            ),
            Self::Sqlite { source, .. } => {
                source.sqlite_error_code() == Some(rusqlite::ErrorCode::DiskFull)
            }
            _ => false,
        }
    }

    pub(crate) fn damaged(reason: impl ToString) -> Self {
        Self::Damaged(reason.to_string())
    }
}
