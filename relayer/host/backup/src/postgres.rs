//! Copies Folkmoot's tables out of and into PostgreSQL as the database's owner, without `pg_dump`.
//!
//! A backup holds rows only. A restore gets the schema, roles and grants from the migrations.

use std::fs::File;
use std::io::{Read, Write};
use std::ops::Range;
use std::path::Path;

use folkmoot_database::{Source, postgres_options};
use folkmoot_services::hosting::ATTACHED_FILES;
use futures::TryStreamExt;
use secrecy::SecretString;
use sqlx::{AssertSqlSafe, Connection, PgConnection};

use crate::component::{COMPONENTS, Component};
use crate::fingerprint::IGNORED_COLUMNS;
use crate::manifest::{POSTGRES, Table};
use crate::{BackupError, Postgres, files};

/// Row-level security applies to the owner too, and hides every row unless the scope is set.
const SESSION: &str = "SET folkmoot.scope = 'server'; SET statement_timeout = 0; \
                       SET idle_in_transaction_session_timeout = 0; SET datestyle = 'ISO'";

/// Tables that `folkmoot doctor` fills in a database that is otherwise empty.
const REPLACEABLE: [&str; 2] = ["chain", "probe"];

pub(crate) fn file_name(table: &str) -> String {
    format!("{POSTGRES}/{table}.tsv")
}

pub(crate) fn file_of(table: &Table) -> String {
    if table.is_binary {
        format!("{POSTGRES}/{}.bin", table.name)
    } else {
        file_name(&table.name)
    }
}

const fn format_of(table: &Table) -> &'static str {
    if table.is_binary { "binary" } else { "text" }
}

async fn connect(url: &SecretString) -> Result<PgConnection, BackupError> {
    Source::Postgres(url.clone()).check_pooling().await?;
    let mut db = PgConnection::connect_with(&postgres_options(url)?).await?;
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

/// Returns a component's last migration, and removes its table of migrations from `found`.
async fn version(
    db: &mut PgConnection,
    found: &mut Vec<String>,
    component: &Component,
) -> Result<Option<i64>, BackupError> {
    let migrations = component.migrations_table();
    if found.extract_if(.., |name| *name == migrations).count() == 0 {
        return Ok(None);
    }
    let sql = AssertSqlSafe(format!("SELECT max(version) FROM {migrations}"));
    Ok(sqlx::query_scalar(sql).fetch_one(db).await?)
}

/// Returns a hash of each query's result, whatever the order of its rows. A table that doesn't exist yet has none.
pub(crate) async fn hash_rows(
    url: &SecretString,
    queries: &[String],
) -> Result<String, BackupError> {
    const UNDEFINED_TABLE: &str = "42P01";
    let mut db = connect(url).await?;
    let ignored = IGNORED_COLUMNS.join(",");
    let mut hashes = String::new();
    for query in queries {
        let sum = AssertSqlSafe(format!(
            "SELECT coalesce(sum(hashtextextended((to_jsonb(found) - '{{{ignored}}}'::text[])::text, 0)), 0)::text || ' ' \
             FROM ({query}) AS found"
        ));
        match sqlx::query_scalar::<_, String>(sum)
            .fetch_one(&mut db)
            .await
        {
            Err(sqlx::Error::Database(error))
                if error.code().is_some_and(|code| code == UNDEFINED_TABLE) => {}
            hash => hashes.push_str(&hash?),
        }
    }
    db.close().await?;
    Ok(hashes)
}

/// Writes Folkmoot's tables to `folder`, all as of one moment. Also returns the names of any other tables.
pub(crate) async fn dump(
    url: &SecretString,
    folder: &Path,
    has_files: bool,
) -> Result<(Postgres, Vec<String>), BackupError> {
    let mut db = connect(url).await?;
    execute(
        &mut db,
        "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY".to_owned(),
    )
    .await?;
    let mut found = table_names(&mut db).await?;
    let (mut versions, mut tables) = ([None; COMPONENTS.len()], Vec::new());
    for (component, last) in COMPONENTS.iter().zip(&mut versions) {
        *last = version(&mut db, &mut found, component).await?;
        // Without the component's migrations, a table such as `orders` belongs to somebody else.
        for name in component.tables.iter().filter(|_| last.is_some()) {
            if found.extract_if(.., |table| table == name).count() > 0 {
                tables.push(dump_table(&mut db, name, folder, has_files).await?);
            }
        }
    }
    db.close().await?;
    let [
        journal_version,
        commons_version,
        relayer_version,
        pages_version,
    ] = versions;
    let saved = Postgres {
        journal_version,
        commons_version,
        relayer_version,
        pages_version,
        tables,
    };
    Ok((saved, found))
}

async fn dump_table(
    db: &mut PgConnection,
    name: &str,
    folder: &Path,
    has_files: bool,
) -> Result<Table, BackupError> {
    let columns = sqlx::query_scalar(
        "SELECT attname::text FROM pg_attribute WHERE attrelid = $1::text::regclass AND attnum > 0 AND NOT attisdropped \
         ORDER BY attnum",
    );
    let mut table = Table {
        name: name.to_owned(),
        columns: columns.bind(name).fetch_all(&mut *db).await?,
        rows: count(db, name).await?,
        // The text format has bytes in hexadecimal, which compression only partly undoes.
        is_binary: name == "files",
    };
    let path = folder.join(file_of(&table));
    let mut file = std::io::BufWriter::new(files::create(&path)?);
    let columns = column_list(&table.columns);
    let mut source = format!("{} ({columns})", quoted(name));
    if name == "files" && !has_files {
        let kept = format!("FROM files WHERE file NOT IN ({ATTACHED_FILES})");
        let count = sqlx::query_scalar(AssertSqlSafe(format!("SELECT count(*) {kept}")));
        table.rows = count.fetch_one(&mut *db).await?;
        source = format!("(SELECT {columns} {kept})");
    }
    let sql = format!("COPY {source} TO STDOUT (FORMAT {})", format_of(&table));
    let mut chunks = db.copy_out_raw(&sql).await?;
    while let Some(chunk) = chunks.try_next().await? {
        file.write_all(&chunk).map_err(BackupError::io(&path))?;
    }
    file.flush().map_err(BackupError::io(&path))?;
    Ok(table)
}

/// Rows that were loaded in an open transaction, which is rolled back if this is dropped.
pub(crate) struct Loaded(PgConnection);

impl Loaded {
    /// Creates the tables of the components that have a version, and loads them from `folder`. They must be empty.
    ///
    /// The next start migrates the rows from those versions.
    pub(crate) async fn begin(
        url: &SecretString,
        versions: [Option<i64>; COMPONENTS.len()],
        tables: &[Table],
        folder: &Path,
    ) -> Result<Self, BackupError> {
        let mut db = connect(url).await?;
        let components = COMPONENTS.iter().zip(versions);
        let components: Vec<_> = components
            .filter(|(_, version)| version.is_some())
            .collect();
        let is_ours = |name: &str| components.iter().any(|(one, _)| one.tables.contains(&name));
        for name in table_names(&mut db).await? {
            if is_ours(&name)
                && !REPLACEABLE.contains(&name.as_str())
                && count(&mut db, &name).await? > 0
            {
                return Err(BackupError::TableNotEmpty(name));
            }
        }
        for (component, version) in &components {
            let (schema, source) = ((component.schema)(), Source::Postgres(url.clone()));
            let migrated = schema.migrate(&source, *version).await;
            migrated.map_err(|error| BackupError::Migration(error.into()))?;
        }
        execute(&mut db, "BEGIN".to_owned()).await?;
        for table in tables {
            if !is_ours(&table.name) {
                return Err(BackupError::damaged(format!(
                    "{:?} is not a table of Folkmoot",
                    table.name
                )));
            }
            if REPLACEABLE.contains(&table.name.as_str()) {
                execute(&mut db, format!("DELETE FROM {}", table.name)).await?;
            }
            load_table(&mut db, table, &folder.join(file_of(table))).await?;
        }
        Ok(Self(db))
    }

    /// Ends the commons' sessions, and returns the number of links to an identity provider that it removed.
    pub(crate) async fn revoke_credentials(
        &mut self,
        saved: &Postgres,
    ) -> Result<u64, BackupError> {
        let mut unlinked_accounts = 0;
        for Table { name, .. } in &saved.tables {
            let delete = format!("DELETE FROM {name}");
            match name.as_str() {
                "identities" => unlinked_accounts = execute(&mut self.0, delete).await?,
                "sessions" | "public_keys" => execute(&mut self.0, delete).await.map(drop)?,
                _ => {}
            }
        }
        Ok(unlinked_accounts)
    }

    /// Like [`folkmoot_runtime::record_restore`].
    pub(crate) async fn record_restore(
        &mut self,
        lost: Range<u64>,
        has_chain: bool,
        has_code: bool,
    ) -> Result<u64, BackupError> {
        let links = count(&mut self.0, "calendars").await?;
        execute(
            &mut self.0,
            folkmoot_services::restores::statements(lost, has_chain),
        )
        .await?;
        let tables = table_names(&mut self.0).await?;
        if tables.iter().any(|name| name == "api_tokens") {
            execute(&mut self.0, "DELETE FROM api_tokens".to_owned()).await?;
        }
        if tables.iter().any(|name| name == "site_host") {
            let revoke = folkmoot_services::restores::REVOKE_HOST;
            execute(&mut self.0, revoke.to_owned()).await?;
        }
        if tables.iter().any(|name| name == "offsite_copies") {
            let note = folkmoot_services::restores::note_restore_code(has_code);
            execute(&mut self.0, note.to_owned()).await?;
        }
        Ok(links.cast_unsigned())
    }

    pub(crate) async fn commit(mut self) -> Result<(), BackupError> {
        execute(&mut self.0, "COMMIT".to_owned()).await.map(drop)
    }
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
        .copy_in_raw(&format!(
            "COPY restored ({columns}) FROM STDIN (FORMAT {})",
            format_of(table)
        ))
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
    if table.columns.iter().any(|column| column == "id") {
        let sequence = sqlx::query_scalar("SELECT pg_get_serial_sequence($1, 'id')").bind(&name);
        let sequence: Option<String> = sequence.fetch_one(&mut *db).await?;
        if let Some(sequence) = sequence {
            let advance =
                AssertSqlSafe(format!("SELECT setval($1::regclass, max(id)) FROM {name}"));
            sqlx::query(advance)
                .bind(sequence)
                .execute(&mut *db)
                .await?;
        }
    }
    match count(db, &table.name).await? {
        rows if rows == table.rows => Ok(()),
        rows => Err(BackupError::damaged(format!(
            "table {name} has {rows} rows, and should have {}",
            table.rows
        ))),
    }
}
