//! The SQLite database that holds blocks and state, in a file or in memory.
//!
//! Writes collect in one open transaction until [`Database::commit`] keeps them together.
//! Contracts read through [`cosmwasm_std::Storage`], which cannot fail, so a failed statement does not
//! return its error. The database remembers it, and the next commit rolls back and reports it.

use std::cell::RefCell;
use std::fs::{File, TryLockError};
use std::io::Read;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use folkmoot_private_files as private_files;
use rusqlite::{Connection, OpenFlags, OptionalExtension};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// Marks a SQLite file as a chain: "Folk" in ASCII.
const APPLICATION_ID: i32 = 0x466f_6c6b;
/// The chain file format. Format 1 is the JSON file of [`super::json_file`].
const FORMAT: i32 = 2;
/// How long to wait for a chain that is still shutting down to release its file.
const LOCK_TIMEOUT: Duration = Duration::from_secs(2);

const SCHEMA: &str = "
    CREATE TABLE meta (key TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID;
    CREATE TABLE state (key BLOB PRIMARY KEY, value BLOB NOT NULL) WITHOUT ROWID;
    CREATE TABLE blocks (height INTEGER PRIMARY KEY, hash BLOB NOT NULL, header BLOB NOT NULL, idle BLOB NOT NULL);
    CREATE INDEX blocks_by_hash ON blocks (hash);
    CREATE TABLE txs (position INTEGER PRIMARY KEY, hash BLOB NOT NULL, bytes BLOB NOT NULL, result BLOB NOT NULL);
    CREATE INDEX txs_by_hash ON txs (hash);
    CREATE TABLE contract_events (topic INTEGER, position INTEGER, PRIMARY KEY (topic, position)) WITHOUT ROWID;
";

/// A chain file cannot be opened, read or written.
#[derive(Debug, thiserror::Error)]
pub enum FileError {
    /// A file operation failed.
    #[error(transparent)]
    Io(#[from] std::io::Error),
    /// SQLite failed, for example because the disk is full.
    #[error(transparent)]
    Sqlite(#[from] rusqlite::Error),
    /// A JSON chain file or an export is malformed.
    #[error(transparent)]
    Json(#[from] serde_json::Error),
    /// Only one chain can write to a file.
    #[error("another chain is running on it")]
    InUse,
    /// The file is not a valid chain file, or belongs to another chain.
    #[error("{0}")]
    Invalid(String),
}

/// What a path holds, judged by its first bytes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum FileKind {
    /// No file, or an empty one.
    Missing,
    Sqlite,
    /// Possibly a JSON chain file.
    Other,
}

impl FileKind {
    /// Do not call this on a database that this process has open: closing the file would drop
    /// SQLite's locks on it.
    pub fn of(path: &Path) -> Result<Self, FileError> {
        match std::fs::metadata(path) {
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(Self::Missing),
            Err(error) => return Err(error.into()),
            Ok(found) if !found.is_file() => {
                return Err(FileError::Invalid("it is not a regular file".to_owned()));
            }
            Ok(_) => {}
        }
        let mut start = Vec::new();
        File::open(path)?.take(16).read_to_end(&mut start)?;
        Ok(match start.as_slice() {
            [] => Self::Missing,
            b"SQLite format 3\0" => Self::Sqlite,
            _ => Self::Other,
        })
    }
}

/// Returns `path` with `suffix` appended to its file name.
pub(crate) fn sibling(path: &Path, suffix: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(suffix);
    name.into()
}

/// Takes the exclusive right to write to a chain file, until the returned file is dropped.
pub fn lock(path: &Path) -> Result<File, FileError> {
    let path = sibling(path, "-lock");
    private_files::create_if_missing(&path)?;
    let file = File::options().append(true).open(path)?;
    let started = Instant::now();
    loop {
        match file.try_lock() {
            Ok(()) => return Ok(file),
            Err(TryLockError::Error(error)) => return Err(error.into()),
            Err(_) if started.elapsed() > LOCK_TIMEOUT => return Err(FileError::InUse),
            Err(_) => std::thread::sleep(Duration::from_millis(10)),
        }
    }
}

#[derive(Debug)]
pub struct Database {
    connection: Connection,
    /// The first failure since the last commit.
    failure: RefCell<Option<rusqlite::Error>>,
}

impl Database {
    pub fn in_memory() -> Result<Self, FileError> {
        Self::writable(Connection::open_in_memory()?)
    }

    /// A database that spills to a temporary file and disappears when dropped.
    pub fn temporary() -> Result<Self, FileError> {
        Self::writable(Connection::open("")?)
    }

    /// Opens or creates a chain file. The caller holds its [`lock`].
    pub fn open(path: &Path) -> Result<Self, FileError> {
        private_files::create_if_missing(path)?;
        let flags = OpenFlags::default().difference(OpenFlags::SQLITE_OPEN_URI);
        let connection = Connection::open_with_flags(path, flags)?;
        // A block changes a few bytes in many pages, and SQLite writes each page whole. An existing file keeps its size.
        connection.execute_batch("PRAGMA page_size = 1024")?;
        Self::writable(connection)
    }

    /// Opens a chain file as it is at this moment, even while its chain keeps running.
    pub fn read_only(path: &Path) -> Result<Self, FileError> {
        let connection = Connection::open_with_flags(path, OpenFlags::SQLITE_OPEN_READ_ONLY)?;
        connection.execute_batch("BEGIN")?;
        check_format(&connection)?;
        // The running chain may not have synced the last commit that this connection sees.
        synced_log(&connection)?;
        Ok(Self::of(connection))
    }

    fn writable(connection: Connection) -> Result<Self, FileError> {
        let tables = "SELECT count(*) FROM sqlite_schema";
        let is_new = connection.query_row(tables, [], |row| row.get::<_, i64>(0))? == 0;
        if !is_new {
            check_format(&connection)?;
        }
        // The page cache is small because SQLite scans all of it after a commit that split a page.
        connection.execute_batch(
            "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA cache_size = -4096;
             PRAGMA wal_autocheckpoint = 4096; PRAGMA journal_size_limit = 16777216;",
        )?;
        if is_new {
            connection.execute_batch(&format!(
                "BEGIN; {SCHEMA} PRAGMA application_id = {APPLICATION_ID}; PRAGMA user_version = {FORMAT}; COMMIT;"
            ))?;
        }
        Ok(Self::of(connection))
    }

    fn of(connection: Connection) -> Self {
        connection.set_prepared_statement_cache_capacity(32);
        Self {
            connection,
            failure: RefCell::default(),
        }
    }

    /// Runs statements that only read. Returns the default value if they fail.
    pub fn read<T: Default>(&self, action: impl FnOnce(&Connection) -> rusqlite::Result<T>) -> T {
        if self.failure.borrow().is_some() {
            return T::default();
        }
        action(&self.connection).unwrap_or_else(|error| {
            self.failure.borrow_mut().get_or_insert(error);
            T::default()
        })
    }

    /// Runs statements in the open transaction.
    pub fn write(&self, action: impl FnOnce(&Connection) -> rusqlite::Result<()>) {
        self.read(|connection| {
            if connection.is_autocommit() {
                connection.execute_batch("BEGIN IMMEDIATE")?;
            }
            action(connection)
        });
    }

    pub(crate) fn has_uncommitted_writes(&self) -> bool {
        !self.connection.is_autocommit()
    }

    /// Commits all writes since the last commit, or none of them. They are then durable, unless [syncs are
    /// deferred](Self::defer_syncs).
    pub fn commit(&self) -> Result<(), FileError> {
        if self.has_uncommitted_writes() {
            self.read(|connection| connection.execute_batch("COMMIT"));
        }
        let outcome = self.check();
        self.roll_back().and(outcome)
    }

    /// Discards all writes since the last commit.
    pub fn roll_back(&self) -> Result<(), FileError> {
        if self.has_uncommitted_writes() {
            self.connection.execute_batch("ROLLBACK")?;
        }
        Ok(())
    }

    /// Stops commits from syncing, and returns the write-ahead log, which the caller must sync in
    /// their place. A database without a file is left as it is.
    pub(crate) fn defer_syncs(&self) -> Result<Option<File>, FileError> {
        // This sync covers a process that was killed after a commit but before syncing it.
        let log = synced_log(&self.connection)?;
        if log.is_some() {
            self.connection
                .execute_batch("PRAGMA synchronous = NORMAL")?;
        }
        Ok(log)
    }

    /// Returns the first failure since the last check or commit.
    pub fn check(&self) -> Result<(), FileError> {
        self.failure
            .take()
            .map_or(Ok(()), |error| Err(error.into()))
    }

    pub fn meta<T: DeserializeOwned>(&self, key: &str) -> Result<Option<T>, FileError> {
        let query = "SELECT value FROM meta WHERE key = ?";
        let text = self.connection.query_row(query, [key], |row| row.get(0));
        let text: Option<String> = text.optional()?;
        Ok(text.map(|text| serde_json::from_str(&text)).transpose()?)
    }

    pub(crate) fn set_meta(&self, key: &str, value: &impl Serialize) -> Result<(), FileError> {
        let text = serde_json::to_string(value)?;
        let insert = "INSERT OR REPLACE INTO meta VALUES (?, ?)";
        self.write(|connection| connection.execute(insert, [key, &text]).map(drop));
        Ok(())
    }
}

/// Opens and syncs the write-ahead log, if there is one. SQLite holds no locks on that file, so it
/// is safe to close.
fn synced_log(connection: &Connection) -> Result<Option<File>, FileError> {
    let Some(path) = connection.path().filter(|path| !path.is_empty()) else {
        return Ok(None);
    };
    let path = sibling(Path::new(path), "-wal");
    // Windows syncs only files that are open for writing.
    match File::options().read(true).write(cfg!(windows)).open(path) {
        Ok(log) => {
            log.sync_data()?;
            Ok(Some(log))
        }
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(error.into()),
    }
}

fn check_format(connection: &Connection) -> Result<(), FileError> {
    let pragma = |name| connection.pragma_query_value(None, name, |row| row.get::<_, i32>(0));
    if pragma("application_id")? != APPLICATION_ID {
        let reason = "it is a SQLite database, but not a chain file";
        return Err(FileError::Invalid(reason.to_owned()));
    }
    match pragma("user_version")? {
        FORMAT => Ok(()),
        other => Err(FileError::Invalid(format!(
            "it has format {other}, and this release reads up to {FORMAT}: upgrade Folkmoot"
        ))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failed_statement_rolls_back_everything_since_the_last_commit() {
        let database = Database::in_memory().unwrap();
        database.set_meta("kept", &1).unwrap();
        database.commit().unwrap();
        database.set_meta("lost", &2).unwrap();
        database.write(|connection| connection.execute_batch("INSERT INTO nowhere VALUES (1)"));
        assert!(database.commit().is_err());
        assert_eq!(database.meta("kept").unwrap(), Some(1));
        assert_eq!(database.meta::<u8>("lost").unwrap(), None);
        database.commit().unwrap();
    }

    #[test]
    fn deferring_syncs_hands_over_the_file_that_commits_go_to() {
        assert!(
            Database::in_memory()
                .unwrap()
                .defer_syncs()
                .unwrap()
                .is_none()
        );
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("chain.sqlite");
        drop(Database::open(&path).unwrap());
        let database = Database::open(&path).unwrap();
        let log = database.defer_syncs().unwrap().unwrap();
        let before = log.metadata().unwrap().len();
        database.set_meta("key", &1).unwrap();
        database.commit().unwrap();
        assert!(log.metadata().unwrap().len() > before);
    }
}
