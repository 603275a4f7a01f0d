//! Consistent copies of SQLite databases that are in use.
//!
//! Only SQLite may open a live database: closing any other handle to the file would release this process's locks on it.

use std::io::{BufWriter, Write};
use std::path::Path;
use std::time::Duration;

use folkmoot_services::hosting::ATTACHED_FILES;
use rusqlite::types::ValueRef;
use rusqlite::{Connection, OpenFlags};
use sha2::{Digest, Sha256};

use crate::fingerprint::IGNORED_COLUMNS;
use crate::manifest::Table;
use crate::{BackupError, files};

/// How long a writer may keep the database locked.
const BUSY_TIMEOUT: Duration = Duration::from_secs(30);

fn open(path: &Path, flags: OpenFlags) -> rusqlite::Result<Connection> {
    let connect = |setup: &str| -> rusqlite::Result<Connection> {
        let db = Connection::open_with_flags(path, flags)?;
        db.busy_timeout(BUSY_TIMEOUT)?;
        db.execute_batch(setup)?;
        db.query_row("SELECT count(*) FROM sqlite_schema", [], |_| Ok(()))?;
        Ok(db)
    };
    match connect("") {
        // A full disk has no room for the index of the write-ahead log. A sole connection can keep that in memory.
        Err(rusqlite::Error::SqliteFailure(error, _))
            if error.extended_code == rusqlite::ffi::SQLITE_IOERR_SHMSIZE =>
        {
            connect("PRAGMA locking_mode = EXCLUSIVE")
        }
        connected => connected,
    }
}

fn with<T>(
    path: &Path,
    flags: OpenFlags,
    work: impl FnOnce(&Connection) -> rusqlite::Result<T>,
) -> Result<T, BackupError> {
    let done = open(path, flags).and_then(|db| work(&db));
    done.map_err(|source| BackupError::Sqlite {
        path: path.to_owned(),
        source,
    })
}

/// Copies a database as of one moment, without its deleted rows.
pub(crate) fn snapshot(from: &Path, to: &Path) -> Result<(), BackupError> {
    // SQLite accepts an empty file, and keeps its mode.
    files::create(to)?;
    let target = to.as_os_str().as_encoded_bytes();
    // Read-write where permitted, so that SQLite can roll back a transaction that a crash interrupted.
    with(from, OpenFlags::SQLITE_OPEN_READ_WRITE, |db| {
        db.execute("VACUUM INTO CAST(?1 AS TEXT)", [target])
            .map(drop)
    })
}

/// Runs SQLite's integrity check on a copy. Errors name `original`.
pub(crate) fn check(copy: &Path, original: &Path) -> Result<(), BackupError> {
    let finding: String = with(copy, OpenFlags::SQLITE_OPEN_READ_ONLY, |db| {
        db.query_row("PRAGMA integrity_check(1)", [], |row| row.get(0))
    })?;
    match finding.as_str() {
        "ok" => Ok(()),
        _ => Err(BackupError::Corrupt {
            path: original.to_owned(),
            finding,
        }),
    }
}

pub(crate) fn chain_height(chain: &Path) -> Result<u64, BackupError> {
    let height: Option<i64> = with(chain, OpenFlags::SQLITE_OPEN_READ_ONLY, |db| {
        db.query_row("SELECT MAX(height) FROM blocks", [], |row| row.get(0))
    })?;
    Ok(height.unwrap_or_default().cast_unsigned())
}

/// Ends all sessions, and removes the links between members and their accounts at an identity provider. Returns the number
/// of links.
pub(crate) fn revoke_credentials(commons: &Path) -> Result<usize, BackupError> {
    with(commons, OpenFlags::SQLITE_OPEN_READ_WRITE, |db| {
        db.execute_batch("PRAGMA secure_delete = ON")?;
        // A backup from an earlier release has no sessions.
        let has_sessions = "SELECT count(*) > 0 FROM sqlite_schema WHERE name = 'sessions'";
        if db.query_row(has_sessions, [], |row| row.get::<_, bool>(0))? {
            db.execute_batch("DELETE FROM sessions; DELETE FROM public_keys")?;
        }
        db.execute("DELETE FROM identities", [])
    })
}

/// Runs statements on a copy.
pub(crate) fn execute(copy: &Path, sql: &str) -> Result<(), BackupError> {
    with(copy, OpenFlags::SQLITE_OPEN_READ_WRITE, |db| {
        db.execute_batch(sql)
    })
}

/// Deletes the files' contents from a copy of the web app's database, and shrinks it.
pub(crate) fn delete_attached_files(copy: &Path) -> Result<(), BackupError> {
    let sql = format!(
        "PRAGMA journal_mode = OFF; DELETE FROM files WHERE file IN ({ATTACHED_FILES}); VACUUM"
    );
    execute(copy, &sql)
}

/// Returns a hash of the queries' results.
pub(crate) fn hash_rows(database: &Path, queries: &[String]) -> Result<Vec<u8>, BackupError> {
    with(database, OpenFlags::SQLITE_OPEN_READ_WRITE, |db| {
        let mut hash = Sha256::new();
        for query in queries {
            let mut select = db.prepare(query)?;
            let names = select.column_names().enumerate();
            let columns = names.filter(|(_, name)| !IGNORED_COLUMNS.contains(name));
            let columns: Vec<usize> = columns.map(|(column, _)| column).collect();
            hash.update(query);
            let mut rows = select.query([])?;
            while let Some(row) = rows.next()? {
                for column in &columns {
                    hash.update(copy_text(row.get_ref(*column)?) + "\t");
                }
            }
        }
        Ok(hash.finalize().to_vec())
    })
}

/// Writes a table to the file `to`, in the text format of PostgreSQL's `COPY`.
pub(crate) fn export(database: &Path, name: &str, to: &Path) -> Result<Table, BackupError> {
    let mut file = BufWriter::new(files::create(to)?);
    let mut written = Ok(());
    let table = with(database, OpenFlags::SQLITE_OPEN_READ_WRITE, |db| {
        let mut select = db.prepare(&format!("SELECT * FROM {name}"))?;
        let columns: Vec<String> = select.column_names().map(Into::into).collect();
        let (mut cursor, mut rows) = (select.query([])?, 0);
        while written.is_ok()
            && let Some(row) = cursor.next()?
        {
            let cells = (0..columns.len()).map(|nth| row.get_ref(nth).map(copy_text));
            written = writeln!(file, "{}", cells.collect::<Result<Vec<_>, _>>()?.join("\t"));
            rows += 1;
        }
        let name = name.to_owned();
        Ok(Table {
            name,
            columns,
            rows,
            is_binary: false,
        })
    })?;
    (written.and_then(|()| file.flush())).map_err(BackupError::io(to))?;
    Ok(table)
}

fn copy_text(cell: ValueRef<'_>) -> String {
    match cell {
        ValueRef::Null => r"\N".to_owned(),
        ValueRef::Integer(number) => number.to_string(),
        ValueRef::Real(number) => number.to_string(),
        ValueRef::Blob(bytes) => format!(r"\\x{}", hex::encode(bytes)),
        ValueRef::Text(text) => String::from_utf8_lossy(text)
            .replace('\\', r"\\")
            .replace('\t', r"\t")
            .replace('\n', r"\n")
            .replace('\r', r"\r")
            // PostgreSQL can't store this character.
            .replace('\0', "\u{fffd}"),
    }
}
