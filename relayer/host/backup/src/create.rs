//! Makes a backup while the site or relayer runs.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use serde::Serialize;

use crate::files::{self, WORK_PREFIX, WorkFolder};
use crate::inspection::{Depth, inspect};
use crate::layout::{
    BACKUPS, LAST_RELEASE, PASSPHRASE, POSTGRES_MARKER, RECORD, RESERVE, RETIRED, SITE_LOCK,
    moved_at_height,
};
use crate::manifest::{
    CHAIN, COMMONS, CONFIG, FORMAT, FORMER_CONFIG, JOURNAL, KEYS, LOCAL_FORMAT, LOCKED_KEYS, NAMES,
    PAGES, RELAYER, SITE,
};
use crate::offsite_copy::Extras;
use crate::{
    BackupError, Encryption, Entry, Layout, Manifest, Part, archive, blocking, postgres,
    printed_key, sqlite,
};

/// Each database is copied before those that it refers to, so no copy is ahead of a later one. The chain follows them all.
const DATABASES: [&str; 4] = [PAGES, COMMONS, JOURNAL, RELAYER];
/// Files that belong to one copy of a site.
const THROWAWAY: [&str; 7] = [
    LAST_RELEASE,
    RETIRED,
    RESERVE,
    RECORD,
    SITE_LOCK,
    "running.json",
    "setup-link",
];
/// Part of the name of the journal's snapshot, which the server makes again from the journal.
const JOURNAL_CACHE: &str = ".journal.snapshot";
/// Suffixes of files beside a database. The snapshot includes their contents.
const SIDECARS: [&str; 5] = ["-wal", "-shm", "-journal", "-lock", ".lock"];

/// A backup that is complete and on disk.
#[derive(Debug, Serialize)]
pub struct Backup {
    /// The size of the file.
    pub bytes: u64,
    /// What the file holds.
    #[serde(flatten)]
    pub manifest: Manifest,
    /// Everything else in the home, except locks and other temporary files.
    pub left_out: Vec<LeftOut>,
}

/// A file, folder or table that a restore will not bring back.
#[derive(Debug, PartialEq, Eq, Serialize)]
pub struct LeftOut {
    /// A full path, or the name of a table.
    pub name: String,
    /// Why the backup does not hold it.
    pub reason: Reason,
}

/// Why a backup leaves something out.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Reason {
    /// With the keystore's passphrase in it, a stolen backup would give away the keys.
    Passphrase,
    /// The folder of daily backups.
    Backups,
    /// Folkmoot did not create this file. It could be a secret, such as a TLS key.
    UnknownFile,
    /// Folkmoot did not create this PostgreSQL table.
    UnknownTable,
}

#[derive(Clone)]
pub(crate) enum Purpose {
    Backup,
    /// The site is retired with this backup.
    Move,
    Offsite(Arc<Extras>),
}

/// Writes a backup to `file`, which must not exist. `now` is the current time in Unix seconds.
///
/// Unencrypted copies of the databases are kept in the home while this runs. If its disk is full, they go beside an
/// unencrypted `file`, or in the system's temporary folder.
///
/// # Errors
/// The home has no site or relayer, a database is unreadable or corrupt, or `file` can't be created.
pub async fn backup(
    layout: &Layout,
    file: &Path,
    encryption: &Encryption,
    now: u64,
) -> Result<Backup, BackupError> {
    save(layout, file, encryption, now, Purpose::Backup).await
}

pub(crate) async fn save(
    layout: &Layout,
    file: &Path,
    encryption: &Encryption,
    now: u64,
    purpose: Purpose,
) -> Result<Backup, BackupError> {
    check(layout, file)?;
    if layout.path_of(SITE).exists() {
        let mut problems = inspect(layout, Depth::Quick).await.problems.into_iter();
        let loss = problems.find(|one| one.item.is_irreplaceable() && one.prevents_start());
        if let Some(loss) = loss {
            return Err(BackupError::Unfit(loss.to_string()));
        }
    }
    let home = layout.home.clone();
    match write(layout, file, encryption, now, purpose.clone(), home).await {
        Err(error) if error.is_disk_full() && !file.starts_with(&layout.home) => {
            let elsewhere = match encryption {
                Encryption::None => files::parent(file).to_owned(),
                _ => std::env::temp_dir(),
            };
            write(layout, file, encryption, now, purpose, elsewhere).await
        }
        written => written,
    }
}

/// Makes its work folder in `work_parent`.
async fn write(
    layout: &Layout,
    file: &Path,
    encryption: &Encryption,
    now: u64,
    purpose: Purpose,
    work_parent: PathBuf,
) -> Result<Backup, BackupError> {
    let (own, encryption) = (layout.clone(), encryption.clone());
    let (encryptor, work, mut names) = blocking(move || {
        let (encryptor, work) = (encryption.encryptor()?, WorkFolder::new(&work_parent)?);
        let names = snapshot(&own, work.path(), &DATABASES)?;
        Ok((encryptor, work, names))
    })
    .await?;
    let (mut schema, mut unknown_tables) = (None, Vec::new());
    if let Some(url) = &layout.postgres {
        let has_files = !matches!(&purpose, Purpose::Offsite(extras) if !extras.has_files());
        let (saved, unknown) = postgres::dump(&url.reveal()?, work.path(), has_files).await?;
        names.extend(saved.tables.iter().map(postgres::file_of));
        (schema, unknown_tables) = (Some(saved), unknown);
    }
    let (layout, file) = (layout.clone(), file.to_owned());
    blocking(move || {
        let folder = work.path();
        names.extend(copy_files(&layout, folder)?);
        names.extend(snapshot(&layout, folder, &[CHAIN])?);
        let mut format = LOCAL_FORMAT;
        if let Purpose::Offsite(extras) = &purpose {
            names.extend(extras.apply(folder)?);
            format = FORMAT;
        }
        let manifest = Manifest {
            format,
            created_at: now,
            chain_height: check_copies(&layout, folder, &names)?,
            postgres: schema,
            is_last: matches!(purpose, Purpose::Move),
            files: names
                .iter()
                .map(|name| Entry::measure(folder, name))
                .collect::<Result<_, _>>()?,
        };
        let mut left_out = left_out(&layout, &manifest)?;
        left_out.extend(unknown_tables.into_iter().map(|name| LeftOut {
            name,
            reason: Reason::UnknownTable,
        }));
        let bytes = archive::write(&manifest, folder, &file, encryptor)?;
        // The site reads the backups in its own folder. Anywhere else, a backup stays private to its creator.
        if is_inside(&file, &layout.home)
            && let Err(error) = files::match_owner(&file, &layout.home)
        {
            tracing::warn!(%error, "can't give the backup to the owner of the site's folder");
        }
        Ok(Backup {
            bytes,
            manifest,
            left_out,
        })
    })
    .await
}

fn is_inside(file: &Path, folder: &Path) -> bool {
    match (file.canonicalize(), folder.canonicalize()) {
        (Ok(file), Ok(folder)) => file.starts_with(folder),
        _ => false,
    }
}

fn check(layout: &Layout, file: &Path) -> Result<(), BackupError> {
    let chain = layout.path_of(CHAIN);
    if files::is_taken(file) {
        Err(BackupError::Exists(file.to_owned()))
    } else if chain.exists() {
        Ok(())
    } else if layout.path_of(SITE).exists() && moved_at_height(&layout.home).is_none() {
        Err(BackupError::MissingChain(chain))
    } else if layout.database.exists() || layout.postgres.is_some() {
        Ok(())
    } else {
        Err(BackupError::NothingToSave {
            home: layout.home.clone(),
            database: layout.database.clone(),
        })
    }
}

/// Copies the databases that exist, and returns their names.
fn snapshot(
    layout: &Layout,
    folder: &Path,
    databases: &[&str],
) -> Result<Vec<String>, BackupError> {
    let mut copied = Vec::new();
    for name in databases {
        if exists(&layout.path_of(name))? {
            sqlite::snapshot(&layout.path_of(name), &folder.join(name))?;
            copied.push((*name).to_owned());
        }
    }
    Ok(copied)
}

/// A file that can't be inspected is an error, and is not mistaken for a missing one.
fn exists(path: &Path) -> Result<bool, BackupError> {
    path.try_exists().map_err(BackupError::io(path))
}

/// Copies settings and keys, and returns their names.
fn copy_files(layout: &Layout, folder: &Path) -> Result<Vec<String>, BackupError> {
    let settings = [SITE, CONFIG, FORMER_CONFIG, NAMES];
    let mut sources = Vec::from(settings.map(|name| (name.to_owned(), layout.path_of(name))));
    let locked = files::names(&layout.home)?.into_iter();
    let locked =
        locked.filter(|name| name.starts_with(LOCKED_KEYS) && layout.home.join(name).is_dir());
    for keystore in locked.chain([KEYS.to_owned()]) {
        let path = layout.path_of(&keystore);
        // Only the two files of each key: an operator may keep the passphrase in this folder too.
        for name in files::names(&path)? {
            let key = name
                .strip_suffix(".age")
                .filter(|key| !key.starts_with('.'));
            let both = key
                .into_iter()
                .flat_map(|key| [name.clone(), format!("{key}.json")]);
            sources.extend(both.map(|name| (format!("{keystore}/{name}"), path.join(name))));
        }
    }
    let mut copied = Vec::new();
    for (name, path) in sources {
        if exists(&path)? {
            files::copy(&path, &folder.join(&name))?;
            copied.push(name);
        }
    }
    Ok(copied)
}

/// Checks every copied database, and returns the chain's height.
fn check_copies(
    layout: &Layout,
    folder: &Path,
    names: &[String],
) -> Result<Option<u64>, BackupError> {
    for name in names {
        if Part::of(name).is_some_and(Part::is_sqlite) {
            sqlite::check(&folder.join(name), &layout.path_of(name))?;
        }
    }
    let chain = folder.join(CHAIN);
    chain
        .exists()
        .then(|| sqlite::chain_height(&chain))
        .transpose()
}

fn left_out(layout: &Layout, manifest: &Manifest) -> Result<Vec<LeftOut>, BackupError> {
    let source = |entry: &Entry| match entry.name.split_once('/') {
        Some((folder, file)) => layout.path_of(folder).join(file),
        None => layout.path_of(&entry.name),
    };
    let saved: Vec<PathBuf> = manifest.files.iter().map(source).collect();
    let (mut found, mut folders) = (Vec::new(), vec![layout.home.clone()]);
    if !layout.keystore.starts_with(&layout.home) {
        folders.push(layout.keystore.clone());
    }
    while let Some(folder) = folders.pop() {
        for name in files::names(&folder)? {
            let path = folder.join(&name);
            let database = SIDECARS.iter().find_map(|suffix| name.strip_suffix(suffix));
            let is_temporary = name.starts_with(WORK_PREFIX)
                || name.contains(JOURNAL_CACHE)
                || path == layout.relayer_lock()
                || path == layout.path_of(POSTGRES_MARKER)
                || path == printed_key::path(&layout.config)
                || THROWAWAY.contains(&name.as_str());
            if is_temporary || saved.contains(&folder.join(database.unwrap_or(&name))) {
                continue;
            }
            let reason = if saved.iter().any(|file| file.starts_with(&path)) {
                folders.push(path);
                continue;
            } else if name == PASSPHRASE || layout.passphrase_file.as_ref() == Some(&path) {
                Reason::Passphrase
            } else if path == layout.home.join(BACKUPS) {
                Reason::Backups
            } else {
                Reason::UnknownFile
            };
            let name = path.display().to_string();
            found.push(LeftOut { name, reason });
        }
    }
    Ok(found)
}
