//! Moves a home's SQLite databases into PostgreSQL. The embedded chain keeps its file.

use std::path::{Path, PathBuf};

use folkmoot_database::Source;
use folkmoot_journal::Location;
use serde::Serialize;

use crate::component::{COMPONENTS, Component};
use crate::files::{self, Lock, WorkFolder};
use crate::layout::SITE_LOCK;
use crate::manifest::{COMMONS, JOURNAL, Table};
use crate::postgres::{Loaded, file_name};
use crate::{BackupError, Layout, blocking, sqlite};

/// An SQLite database whose rows are now in PostgreSQL.
#[derive(Debug, Serialize)]
pub struct MovedFile {
    /// The file's former path.
    pub file: PathBuf,
    /// Its new path, at which Folkmoot ignores it.
    pub renamed_to: PathBuf,
    /// The number of rows in all its tables.
    pub rows: i64,
}

/// Copies every SQLite database of a stopped site or relayer in one transaction, and then renames the files.
///
/// # Errors
/// `postgres` isn't set, the home is in use, or PostgreSQL already has rows for one of the files. No file is renamed then.
pub async fn move_to_postgres(layout: &Layout) -> Result<Vec<MovedFile>, BackupError> {
    let url = (layout.postgres.as_ref()).ok_or(BackupError::NoDestination)?;
    let _locks = (
        Lock::take(&layout.home.join(SITE_LOCK))?,
        Lock::take(&layout.relayer_lock())?,
    );
    let url = url.reveal()?;
    // Earlier releases switched these two to PostgreSQL without copying them. Their files are then obsolete.
    let has_journal = Location::Postgres(url.clone()).has_journal().await;
    let has_journal = has_journal.map_err(|error| BackupError::Migration(error.into()))?;
    let is_obsolete = |name| has_journal && [JOURNAL, COMMONS].contains(&name);
    let work = WorkFolder::new(&layout.home)?;
    let (mut versions, mut tables, mut moved) = ([None; COMPONENTS.len()], Vec::new(), Vec::new());
    for (component, version) in COMPONENTS.iter().zip(&mut versions) {
        let file = layout.path_of(component.file);
        if is_obsolete(component.file) || !file.try_exists().map_err(BackupError::io(&file))? {
            continue;
        }
        let exported = export(component, &file, work.path()).await?;
        *version = (component.schema)()
            .postgres
            .iter()
            .map(|one| one.version)
            .max();
        moved.push(MovedFile {
            rows: exported.iter().map(|table| table.rows).sum(),
            renamed_to: file.with_added_extension("moved"),
            file,
        });
        tables.extend(exported);
    }
    let loaded = Loaded::begin(&url, versions, &tables, work.path()).await;
    let loaded = loaded.map_err(|error| match error {
        BackupError::TableNotEmpty(table) => BackupError::DestinationInUse(table),
        other => other,
    })?;
    loaded.commit().await?;
    for MovedFile {
        file, renamed_to, ..
    } in &moved
    {
        std::fs::rename(file, renamed_to).map_err(BackupError::io(file))?;
    }
    files::sync_folder(files::parent(&layout.database))?;
    Ok(moved)
}

/// Migrates a file to the current version, and writes its tables to `folder`.
async fn export(
    component: &Component,
    file: &Path,
    folder: &Path,
) -> Result<Vec<Table>, BackupError> {
    let (path, folder, names) = (file.to_owned(), folder.to_owned(), component.tables);
    let (schema, source) = ((component.schema)(), Source::File(path.clone()));
    if let Err(source) = schema.migrate(&source, None).await {
        return Err(BackupError::SqliteMigration { path, source });
    }
    blocking(move || {
        let export = |name: &&str| sqlite::export(&path, name, &folder.join(file_name(name)));
        names.iter().map(export).collect()
    })
    .await
}
