//! Copies the journal and the commons out of and into PostgreSQL as the database's owner, without `pg_dump`.
//!
//! A backup holds rows only. A restore gets the schema, roles and grants from the migrations.

use std::fs::File;
use std::io::{Read, Write};
use std::path::Path;

use folkmoot_hub::Location;
use futures::TryStreamExt;
use secrecy::{ExposeSecret, SecretString};
use sqlx::{AssertSqlSafe, Connection, PgConnection};

use crate::manifest::{POSTGRES, Table};
use crate::{BackupError, Postgres, files};

/// Each table comes after those that it refers to.
const TABLES: [&str; 17] = [
    "events",
    "cursor",
    "read_models",
    "log",
    "snapshots",
    "bookmarks",
    "member_keys",
    IDENTITIES,
    "sessions",
    "public_keys",
    "refusals",
    "cooperatives",
    "members",
    "economic_events",
    "proposals",
    "votes",
    "shared_resources",
];
const IDENTITIES: &str = "identities";
const JOURNAL_MIGRATIONS: &str = "_sqlx_migrations";
const COMMONS_MIGRATIONS: &str = "commons_migrations";
/// Row-level security applies to the owner too, and hides every row unless the scope is set.
const SESSION: &str = "SET folkmoot.scope = 'server'; SET statement_timeout = 0; \
                       SET idle_in_transaction_session_timeout = 0; SET datestyle = 'ISO'";

pub(crate) fn file_name(table: &str) -> String {
    format!("{POSTGRES}/{table}.tsv")
}

async fn connect(url: &SecretString) -> Result<PgConnection, BackupError> {
    Location::Postgres(url.clone()).check_pooling().await?;
    let mut db = PgConnection::connect(url.expose_secret()).await?;
    execute(&mut db, SESSION.to_owned()).await?;
    Ok(db)
}

async fn execute(db: &mut PgConnection, sql: String) -> Result<u64, BackupError> {
    let done = sqlx::Executor::execute(db, sqlx::raw_sql(AssertSqlSafe(sql))).await?;
    Ok(done.rows_affected())
}

fn quoted(name: &str) -> String {
    format!("\"{}\"", name.replace('"', "\"\""))
}

fn column_list(columns: &[String]) -> String {
    let quoted: Vec<_> = columns.iter().map(|name| quoted(name)).collect();
    quoted.join(", ")
}

/// The tables that an unqualified name can refer to.
async fn table_names(db: &mut PgConnection) -> Result<Vec<String>, BackupError> {
    let sql = "SELECT tablename::text FROM pg_tables WHERE schemaname = ANY (current_schemas(false)) ORDER BY 1";
    Ok(sqlx::query_scalar(sql).fetch_all(db).await?)
}

/// Counts all rows, or fails if row-level security could hide any.
async fn count(db: &mut PgConnection, table: &str) -> Result<i64, BackupError> {
    let is_filtered = sqlx::query_scalar("SELECT row_security_active($1::text)").bind(table);
    if is_filtered.fetch_one(&mut *db).await? {
        let shows_all = sqlx::query_scalar::<_, Option<bool>>(
            "SELECT is_in_scope('') AND count(*) > 0 AND bool_and(polpermissive AND polcmd = '*' AND polroles = '{0}' \
             AND pg_get_expr(polqual, polrelid) = 'is_in_scope(readers)') FROM pg_policy WHERE polrelid = $1::text::regclass",
        );
        if shows_all.bind(table).fetch_one(&mut *db).await? != Some(true) {
            return Err(BackupError::HiddenRows(table.to_owned()));
        }
    }
    let sql = AssertSqlSafe(format!("SELECT count(*) FROM {}", quoted(table)));
    Ok(sqlx::query_scalar(sql).fetch_one(db).await?)
}

async fn version(
    db: &mut PgConnection,
    found: &[String],
    migrations: &str,
) -> Result<Option<i64>, BackupError> {
    if !found.iter().any(|name| name == migrations) {
        return Ok(None);
    }
    let sql = AssertSqlSafe(format!("SELECT max(version) FROM {migrations}"));
    Ok(sqlx::query_scalar(sql).fetch_one(db).await?)
}

/// Writes Folkmoot's tables to `folder`, all as of one moment. Also returns the names of any other tables.
pub(crate) async fn dump(
    url: &SecretString,
    folder: &Path,
) -> Result<(Postgres, Vec<String>), BackupError> {
    let mut db = connect(url).await?;
    execute(
        &mut db,
        "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY".to_owned(),
    )
    .await?;
    let mut found = table_names(&mut db).await?;
    let mut saved = Postgres {
        journal_version: version(&mut db, &found, JOURNAL_MIGRATIONS).await?,
        commons_version: version(&mut db, &found, COMMONS_MIGRATIONS).await?,
        tables: Vec::new(),
    };
    for name in TABLES {
        if found.iter().any(|table| table == name) {
            saved.tables.push(dump_table(&mut db, name, folder).await?);
        }
    }
    db.close().await?;
    found.retain(|name| {
        !TABLES.contains(&&**name) && name != JOURNAL_MIGRATIONS && name != COMMONS_MIGRATIONS
    });
    Ok((saved, found))
}

async fn dump_table(
    db: &mut PgConnection,
    name: &str,
    folder: &Path,
) -> Result<Table, BackupError> {
    let columns = sqlx::query_scalar(
        "SELECT attname::text FROM pg_attribute WHERE attrelid = $1::text::regclass AND attnum > 0 AND NOT attisdropped \
         ORDER BY attnum",
    );
    let table = Table {
        name: name.to_owned(),
        columns: columns.bind(name).fetch_all(&mut *db).await?,
        rows: count(db, name).await?,
    };
    let path = folder.join(file_name(name));
    let mut file = std::io::BufWriter::new(files::create(&path)?);
    let sql = format!(
        "COPY {} ({}) TO STDOUT",
        quoted(name),
        column_list(&table.columns)
    );
    let mut chunks = db.copy_out_raw(&sql).await?;
    while let Some(chunk) = chunks.try_next().await? {
        file.write_all(&chunk).map_err(BackupError::io(&path))?;
    }
    file.flush().map_err(BackupError::io(&path))?;
    Ok(table)
}

/// Restored rows in an open transaction, which is rolled back if this is dropped.
pub(crate) struct Loaded {
    db: PgConnection,
    /// Links to accounts at an identity provider that were removed.
    pub(crate) unlinked_accounts: u64,
}

impl Loaded {
    pub(crate) async fn commit(mut self) -> Result<(), BackupError> {
        execute(&mut self.db, "COMMIT".to_owned()).await.map(drop)
    }
}

/// Creates the schema in a database that has no rows of Folkmoot, loads the tables from `folder`, and deletes the
/// credentials among them.
pub(crate) async fn load(
    url: &SecretString,
    saved: &Postgres,
    folder: &Path,
) -> Result<Loaded, BackupError> {
    let mut db = connect(url).await?;
    for name in table_names(&mut db).await? {
        if TABLES.contains(&name.as_str()) && count(&mut db, &name).await? > 0 {
            return Err(BackupError::TableNotEmpty(name));
        }
    }
    migrate(url, saved).await?;
    execute(&mut db, "BEGIN".to_owned()).await?;
    let mut unlinked_accounts = 0;
    for table in &saved.tables {
        if !TABLES.contains(&table.name.as_str()) {
            return Err(BackupError::damaged(format!(
                "{:?} is not a table of Folkmoot",
                table.name
            )));
        }
        load_table(&mut db, table, &folder.join(file_name(&table.name))).await?;
        let delete = format!("DELETE FROM {}", table.name);
        match table.name.as_str() {
            IDENTITIES => unlinked_accounts = execute(&mut db, delete).await?,
            "sessions" | "public_keys" => execute(&mut db, delete).await.map(drop)?,
            _ => {}
        }
    }
    Ok(Loaded {
        db,
        unlinked_accounts,
    })
}

/// The commons get the backup's version of their schema. The next start migrates the rows from there.
async fn migrate(url: &SecretString, saved: &Postgres) -> Result<(), BackupError> {
    let location = Location::Postgres(url.clone());
    if saved.journal_version.is_some() {
        location
            .open()
            .await
            .map_err(|error| BackupError::Migration(error.into()))?;
    }
    if saved.commons_version.is_some() {
        let migrated = folkmoot_hub::migrate(&location, saved.commons_version).await;
        migrated.map_err(|error| BackupError::Migration(error.into()))?;
    }
    Ok(())
}

async fn load_table(db: &mut PgConnection, table: &Table, path: &Path) -> Result<(), BackupError> {
    let (name, columns) = (quoted(&table.name), column_list(&table.columns));
    // COPY FROM refuses a table with row-level security, and INSERT does not.
    execute(
        db,
        format!("CREATE TEMPORARY TABLE restored (LIKE {name} INCLUDING DEFAULTS)"),
    )
    .await?;
    let mut file = File::open(path).map_err(BackupError::io(path))?;
    let mut copy = db
        .copy_in_raw(&format!("COPY restored ({columns}) FROM STDIN"))
        .await?;
    let mut buffer = vec![0; 1 << 16];
    while let read @ 1.. = file.read(&mut buffer).map_err(BackupError::io(path))? {
        copy.send(&buffer[..read]).await?;
    }
    copy.finish().await?;
    execute(
        db,
        format!("INSERT INTO {name} SELECT * FROM restored; DROP TABLE restored"),
    )
    .await?;
    match count(db, &table.name).await? {
        rows if rows == table.rows => Ok(()),
        rows => Err(BackupError::damaged(format!(
            "table {name} has {rows} rows, and should have {}",
            table.rows
        ))),
    }
}
