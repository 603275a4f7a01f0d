//! Examines one database, in SQLite or PostgreSQL, through a connection of its own.

use std::path::PathBuf;

use folkmoot_database::{Source, execute};
use serde_json::Value;
use sqlx::{AnyConnection, AssertSqlSafe, Connection};

use super::problem::{Fault, Item};
use super::record::Seen;
use crate::component::{COMPONENTS, Component};
use crate::manifest::{CHAIN, COMMONS, JOURNAL, KEYS, PAGES, RELAYER, SITE};
use crate::{BackupError, Layout};

/// The largest file that is read whole before a site starts, in bytes.
const MAX_BYTES_AT_START: u64 = 64_000_000;
const CHAIN_TABLES: [&str; 5] = ["meta", "state", "blocks", "txs", "contract_events"];
/// Row-level security hides the commons' rows without this.
const POSTGRES_SETUP: &str = "SET folkmoot.scope = 'server'; SET statement_timeout = '10s'";

/// How much of each SQLite file to read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Depth {
    /// The first row of each table, and all of a file that has shrunk or was damaged before.
    Quick,
    /// Also all of a file that is small enough not to delay a start.
    Start,
    /// Every page.
    Full,
}

/// Why a database couldn't be examined.
pub(super) enum Failure {
    Fault(Fault),
    /// PostgreSQL is down, or a file is locked.
    Transient(String),
}

impl From<sqlx::Error> for Failure {
    fn from(error: sqlx::Error) -> Self {
        let cause = error.as_database_error();
        let detail = cause.map_or_else(|| error.to_string(), |cause| cause.message().to_owned());
        if folkmoot_database::is_transient(&error) {
            return Self::Transient(detail);
        }
        Self::Fault(match code(&error).as_str() {
            // SQLite's codes for a corrupt file, and PostgreSQL's.
            "11" | "26" | "267" | "523" | "779" | "XX001" | "XX002" | "58P01" => {
                Fault::Damaged(detail)
            }
            // PostgreSQL has no database of that name.
            "3D000" => Fault::Missing,
            _ if is_absent(&error) => Fault::Damaged(detail),
            _ => Fault::Unreadable(detail),
        })
    }
}

fn code(error: &sqlx::Error) -> String {
    let code = error.as_database_error().and_then(|cause| cause.code());
    code.unwrap_or_default().into_owned()
}

/// Whether a statement named a table or column that doesn't exist.
fn is_absent(error: &sqlx::Error) -> bool {
    matches!(code(error).as_str(), "1" | "42P01" | "42703")
}

const fn file_name(item: Item) -> &'static str {
    match item {
        Item::Chain => CHAIN,
        Item::Pages => PAGES,
        Item::Commons => COMMONS,
        Item::Settings => SITE,
        Item::Keys => KEYS,
        Item::Relayer => RELAYER,
        Item::Journal => JOURNAL,
    }
}

pub(super) fn path(layout: &Layout, item: Item) -> PathBuf {
    layout.path_of(file_name(item))
}

pub(super) fn component(item: Item) -> Option<Component> {
    let mut components = COMPONENTS.into_iter();
    components.find(|component| component.file == file_name(item))
}

/// A file that exists is used even if `postgres` is set.
pub(super) fn is_in_postgres(layout: &Layout, item: Item) -> bool {
    layout.postgres.is_some() && component(item).is_some() && !path(layout, item).exists()
}

/// Returns the totals that show how far a database has come, as names and queries.
const fn counters(item: Item) -> &'static [(&'static str, &'static str)] {
    match item {
        Item::Chain => &[("transactions", "SELECT max(position) + 1 FROM txs")],
        Item::Pages => &[
            ("registers", "SELECT sum(version) FROM registers"),
            ("posts", "SELECT max(id) FROM posts"),
            ("payments", "SELECT count(*) FROM payments_made"),
            // Release 0.1.2 counted these rows as payments, and a total must never fall.
            ("payments", "SELECT count(*) FROM account_lines"),
            ("restores", "SELECT count(*) FROM restores"),
        ],
        Item::Commons => &[("events", "SELECT max(position) FROM log")],
        Item::Relayer => &[(
            "receipts",
            "SELECT sum(seq) FROM sqlite_sequence WHERE name IN ('ballots', 'orders')",
        )],
        // An older journal catches up with the chain.
        Item::Journal | Item::Settings | Item::Keys => &[],
    }
}

/// Connects without creating a file. Also returns the file's size.
pub(super) async fn connect(layout: &Layout, item: Item) -> Result<(AnyConnection, u64), Failure> {
    let unreadable = |detail: String| Failure::Fault(Fault::Unreadable(detail));
    if let Some(url) = layout
        .postgres
        .as_ref()
        .filter(|_| is_in_postgres(layout, item))
    {
        let url = url
            .reveal()
            .map_err(|error| unreadable(error.to_string()))?;
        return Ok((Source::Postgres(url).connect(POSTGRES_SETUP).await?, 0));
    }
    let file = path(layout, item);
    let bytes = match std::fs::metadata(&file) {
        Ok(found) => found.len(),
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => 0,
        Err(error) => return Err(unreadable(error.to_string())),
    };
    // SQLite would take an empty file for a new database, and delete its write-ahead log.
    if bytes == 0 {
        return Err(Failure::Fault(Fault::Missing));
    }
    Ok((Source::File(file).connect("").await?, bytes))
}

pub(super) async fn examine(
    layout: &Layout,
    item: Item,
    earlier: Option<&Seen>,
    depth: Depth,
) -> Result<Seen, Failure> {
    let (mut db, bytes) = connect(layout, item).await?;
    let is_in_postgres = bytes == 0;
    let reads_all = match depth {
        _ if is_in_postgres => false,
        _ if earlier.is_some_and(|earlier| earlier.is_suspect || bytes < earlier.bytes) => true,
        Depth::Quick => false,
        Depth::Start => bytes <= MAX_BYTES_AT_START,
        Depth::Full => true,
    };
    let seen = Seen {
        bytes,
        is_in_postgres,
        ..Seen::default()
    };
    let seen = read(&mut db, item, seen, reads_all).await;
    drop(db.close().await);
    seen
}

async fn read(
    db: &mut AnyConnection,
    item: Item,
    mut seen: Seen,
    reads_all: bool,
) -> Result<Seen, Failure> {
    if reads_all {
        let finding = text(db, "PRAGMA quick_check(1)").await?.unwrap_or_default();
        if finding != "ok" {
            let detail = finding.lines().last().unwrap_or_default();
            return Err(Failure::Fault(Fault::Damaged(detail.to_owned())));
        }
    }
    let tables = match component(item) {
        Some(component) => read_migrations(db, &component, &mut seen).await?,
        None => CHAIN_TABLES.as_slice(),
    };
    // An index would answer without reading the table.
    let directly = if seen.is_in_postgres {
        ""
    } else {
        "NOT INDEXED"
    };
    for table in tables {
        execute(db, &format!("SELECT 1 FROM {table} {directly} LIMIT 1")).await?;
    }
    for (name, query) in counters(item) {
        if item == Item::Relayer && seen.is_in_postgres {
            continue;
        }
        if let Some(total) = number(db, query).await? {
            *seen.counters.entry((*name).to_owned()).or_default() += total;
        }
    }
    seen.chain_id = chain_id(db, item).await?;
    Ok(seen)
}

/// Takes the database's fingerprint, and returns the tables that it must have.
async fn read_migrations(
    db: &mut AnyConnection,
    component: &Component,
    seen: &mut Seen,
) -> Result<&'static [&'static str], Failure> {
    let schema = (component.schema)();
    let migrator = if seen.is_in_postgres {
        schema.postgres
    } else {
        schema.sqlite
    };
    let latest = migrator.iter().map(|migration| migration.version).max();
    let table = migrator.table_name.into_owned();
    let version = number(db, &format!("SELECT max(version) FROM {table}")).await?;
    if version.unwrap_or_default() == 0 {
        return Err(Failure::Fault(Fault::Missing));
    }
    if [PAGES, COMMONS].contains(&component.file) {
        // The nanoseconds that the first migration took are as good as random, and every release has recorded them.
        let first = format!("SELECT execution_time FROM {table} ORDER BY version LIMIT 1");
        seen.fingerprint = number(db, &first).await?.filter(|nanos| *nanos > 0);
    }
    // The database of another release has other tables.
    Ok(if version == latest {
        component.tables
    } else {
        &[]
    })
}

/// Returns whether this release has migrations that a database lacks, or `None` if there is no such database. Whoever
/// opens a damaged database reports that.
pub(crate) async fn migration_state(
    layout: &Layout,
    item: Item,
) -> Result<Option<bool>, BackupError> {
    let Some(component) = component(item) else {
        return Ok(None);
    };
    let (mut db, bytes) = match connect(layout, item).await {
        Ok(connected) => connected,
        Err(Failure::Transient(detail)) => return Err(BackupError::Unavailable(detail)),
        Err(Failure::Fault(_)) => return Ok(None),
    };
    let schema = (component.schema)();
    let migrator = if bytes == 0 {
        schema.postgres
    } else {
        schema.sqlite
    };
    let latest = migrator.iter().map(|migration| migration.version).max();
    let query = format!("SELECT max(version) FROM {}", migrator.table_name);
    let version = number(&mut db, &query).await;
    drop(db.close().await);
    let version = version.ok().flatten().filter(|version| *version > 0);
    Ok(version.map(|version| Some(version) < latest))
}

async fn chain_id(db: &mut AnyConnection, item: Item) -> Result<Option<String>, Failure> {
    let (query, field) = match item {
        Item::Chain => ("SELECT value FROM meta WHERE key = 'identity'", "chain_id"),
        Item::Journal => ("SELECT body FROM cursor", "chain"),
        Item::Relayer => return Ok(text(db, "SELECT chain_id FROM chain").await?),
        _ => return Ok(None),
    };
    let json = text(db, query).await?.unwrap_or_default();
    let json: Value = serde_json::from_slice(json.as_bytes()).unwrap_or_default();
    match json[field].as_str() {
        None if item == Item::Chain => Err(Failure::Fault(Fault::Missing)),
        id => Ok(id.map(str::to_owned)),
    }
}

async fn text(db: &mut AnyConnection, query: &'static str) -> Result<Option<String>, sqlx::Error> {
    sqlx::query_scalar(query).fetch_optional(db).await
}

/// Returns 0 for no rows, and `None` if the table doesn't exist.
async fn number(db: &mut AnyConnection, query: &str) -> Result<Option<i64>, sqlx::Error> {
    let query = AssertSqlSafe(format!("SELECT CAST(coalesce(({query}), 0) AS BIGINT)"));
    match sqlx::query_scalar::<_, i64>(query).fetch_one(db).await {
        Err(error) if is_absent(&error) => Ok(None),
        found => found.map(Some),
    }
}

/// Returns the texts in a query's first column, or `None` if the query fails.
pub(super) async fn column(
    layout: &Layout,
    item: Item,
    query: &'static str,
) -> Option<Vec<String>> {
    let (mut db, _) = connect(layout, item).await.ok()?;
    let rows = sqlx::query_scalar::<_, String>(query)
        .fetch_all(&mut db)
        .await;
    drop(db.close().await);
    rows.ok()
}
