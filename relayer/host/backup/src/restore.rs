//! Restores a backup: unpacks and checks all of it in a work folder, and only then moves it into place.

use std::io::{ErrorKind, Write};
use std::path::{Path, PathBuf};

use folkmoot_home::{Home, POSTGRES_MARKER_TEXT};
use folkmoot_services::backups::AttachedFile;
use folkmoot_services::restores::note_restore_code;
use secrecy::{ExposeSecret, SecretString};
use serde::Serialize;

use crate::files::{self, Lock, WORK_PREFIX, WorkFolder};
use crate::inspection::{Depth, inspect};
use crate::layout::{
    BACKUPS, LAST_RELEASE, PASSPHRASE, POSTGRES_MARKER, RECORD, RESERVE, SITE_LOCK, moved_at_height,
};
use crate::manifest::{CHAIN, COMMONS, CONFIG, KEYS, PAGES, POSTGRES, SITE};
use crate::{
    BackupError, Decryption, Keys, Layout, Manifest, Part, archive, blocking, keys, offsite_copy,
    planned_move, postgres, printed_key, sqlite,
};

/// The secrets and settings for a restore. The default suits an unencrypted backup.
#[derive(Debug, Clone, Default)]
pub struct RestoreOptions {
    /// Opens an encrypted backup.
    pub decryption: Decryption,
    /// The keystore's passphrase. If it opens the keys, it is saved as the home's `passphrase` file.
    pub passphrase: Option<SecretString>,
    /// An existing configuration that decides where files go, instead of the one in the backup.
    pub config: Option<PathBuf>,
    /// Whether this completes a planned move, which revokes nothing and announces no loss.
    pub is_move: bool,
}

/// The outcome of a restore.
#[derive(Debug, Serialize)]
pub struct Restored {
    /// What the backup held.
    #[serde(flatten)]
    pub manifest: Manifest,
    /// The end of the lost period, in Unix seconds.
    pub restored_at: u64,
    /// Whether the keys can be used.
    pub keys: Keys,
    /// Members' private calendar links that no longer work.
    pub revoked_calendars: u64,
    /// Accounts at an identity provider that members have to link again.
    pub unlinked_accounts: u64,
    /// Whether the home runs its own chain, so that votes and payments since the backup are lost. False for a relayer, and
    /// for a site that has moved to a network.
    pub chain_rolled_back: bool,
    /// Whether the rows went into a PostgreSQL database that the restored `relay.toml` doesn't name.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub needs_postgres_setting: bool,
    /// The attached files that a mailed copy had no room for.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub missing_files: Vec<AttachedFile>,
}

/// A checked backup in a work folder inside the home.
struct Unpacked {
    work: WorkFolder,
    manifest: Manifest,
    layout: Layout,
    keys: Keys,
    runs_chain: bool,
    missing_files: Vec<AttachedFile>,
    _locks: Vec<Lock>,
}

/// Restores `file` into a home that is missing or empty. `now` is the current time in Unix seconds.
///
/// Stored credentials are revoked, because a member may have revoked them after the backup. The web app then shows members
/// which period was lost.
///
/// # Errors
/// The home is in use or not empty, a secret is wrong, or the backup fails a check. Nothing is restored then.
pub async fn restore(
    file: &Path,
    home: &Home,
    options: RestoreOptions,
    now: u64,
) -> Result<Restored, BackupError> {
    let is_move = options.is_move;
    let source = file.to_owned();
    let home = home.clone();
    let unpacked = blocking(move || unpack(&source, &home, &options)).await?;
    let (folder, manifest) = (unpacked.work.path(), &unpacked.manifest);
    if is_move {
        planned_move::check(file, manifest, &unpacked.keys, now)?;
    }
    let (mut revoked_calendars, mut unlinked_accounts, mut loaded) = (0, 0, None);
    let (runs_chain, has_code) = (unpacked.runs_chain, manifest.has(Part::Passphrase));
    if manifest.has(Part::Pages) && !is_move {
        let (pages, lost) = (folder.join(PAGES), manifest.created_at..now);
        revoked_calendars = folkmoot_runtime::record_restore(&pages, lost, runs_chain).await?;
        sqlite::execute(&pages, note_restore_code(has_code))?;
    }
    if manifest.has(Part::Commons) && !is_move {
        unlinked_accounts += sqlite::revoke_credentials(&folder.join(COMMONS))? as u64;
    }
    let moves = plan_moves(folder, &unpacked.layout)?;
    if let Some(saved) = &manifest.postgres {
        let url = unpacked
            .layout
            .postgres
            .as_ref()
            .ok_or(BackupError::NoPostgres)?;
        let mut rows =
            postgres::Loaded::begin(&url.reveal()?, saved.versions(), &saved.tables, folder)
                .await?;
        if !is_move {
            unlinked_accounts += rows.revoke_credentials(saved).await?;
        }
        if saved.pages_version.is_some() && !is_move {
            let lost = manifest.created_at..now;
            revoked_calendars += rows.record_restore(lost, runs_chain, has_code).await?;
        }
        loaded = Some(rows);
    }
    let home = unpacked.layout.home.clone();
    forget_last_seen(&home)?;
    let mut placed = blocking(move || Placed::all(&moves, &home)).await?;
    if let Some(rows) = loaded {
        rows.commit().await?;
    }
    placed.0.clear();
    if is_move {
        planned_move::note_restored(file);
    }
    let is_in_postgres = manifest.postgres.is_some();
    if is_in_postgres && unpacked.runs_chain {
        remember_database(&unpacked.layout).await;
    }
    Ok(Restored {
        needs_postgres_setting: is_in_postgres && !unpacked.layout.is_postgres_saved(),
        missing_files: unpacked.missing_files,
        manifest: unpacked.manifest,
        restored_at: now,
        keys: unpacked.keys,
        revoked_calendars,
        unlinked_accounts,
        chain_rolled_back: unpacked.runs_chain && !is_move,
    })
}

/// The restored files are older than the site last saw them.
fn forget_last_seen(home: &Path) -> Result<(), BackupError> {
    let record = home.join(RECORD);
    if files::is_taken(&record) {
        files::remove(&record).map_err(BackupError::io(&record))?;
    }
    Ok(())
}

/// Records the restored PostgreSQL database, so that the site refuses to start on the one that it used before.
async fn remember_database(layout: &Layout) {
    if let Err(error) = inspect(layout, Depth::Quick).await.save(layout).await {
        tracing::warn!(%error, "can't record which database was restored");
    }
}

fn unpack(file: &Path, home: &Home, options: &RestoreOptions) -> Result<Unpacked, BackupError> {
    std::fs::metadata(file).map_err(BackupError::io(file))?;
    files::create_folder(home.folder())?;
    let mut locks = vec![Lock::take(&home.folder().join(SITE_LOCK))?];
    let present = Layout::read(home, options.config.as_deref())?;
    if present.relayer_lock().exists() {
        Lock::take(&present.relayer_lock())?;
    }
    check_empty(&present, file, options.config.is_some())?;
    let work = WorkFolder::new(home.folder())?;
    let manifest = archive::read(file, &options.decryption, work.path())?;
    check_databases(&manifest, work.path())?;
    let saved_config = Some(work.path().join(CONFIG)).filter(|config| config.exists());
    let layout = Layout::read(home, options.config.as_deref().or(saved_config.as_deref()))?;
    // No relayer can start in a folder that does not exist yet.
    if files::parent(&layout.database).exists() {
        locks.push(Lock::take(&layout.relayer_lock())?);
    }
    // A site that has moved keeps its chain file, but its votes and payments are on the network.
    let runs_chain = manifest.has(Part::Chain) && moved_at_height(work.path()).is_none();
    let passphrase = options.passphrase.as_ref();
    let keys = if manifest.has(Part::Passphrase) {
        keys::open_with_enclosed_passphrase(work.path(), &layout)?
    } else {
        check_keys(&manifest, work.path(), &layout, passphrase, runs_chain)?
    };
    if !runs_chain {
        add_postgres_marker(&manifest, work.path(), &layout)?;
    }
    Ok(Unpacked {
        missing_files: offsite_copy::take_left_out_files(work.path())?,
        work,
        manifest,
        layout,
        keys,
        runs_chain,
        _locks: locks,
    })
}

/// Keeps a restored relayer from starting with empty SQLite files. A site has its own record of where each database is.
fn add_postgres_marker(
    manifest: &Manifest,
    folder: &Path,
    layout: &Layout,
) -> Result<(), BackupError> {
    let versions = manifest.postgres.iter().flat_map(crate::Postgres::versions);
    if versions.flatten().next().is_none() || layout.path_of(POSTGRES_MARKER).exists() {
        return Ok(());
    }
    let path = folder.join(POSTGRES_MARKER);
    folkmoot_private_files::create(&path, POSTGRES_MARKER_TEXT.as_bytes())
        .map_err(BackupError::io(&path))
}

/// A home may keep its passphrase, its backups, stale locks and the files that this command was given.
fn check_empty(layout: &Layout, backup: &Path, has_own_config: bool) -> Result<(), BackupError> {
    let given = [
        Some(backup),
        has_own_config.then_some(&*layout.config),
        layout.passphrase_file.as_deref(),
    ];
    let given: Vec<_> = given
        .into_iter()
        .flatten()
        .filter_map(|path| path.canonicalize().ok())
        .collect();
    let may_stay = |name: &String| {
        let path = layout.home.join(name);
        [
            PASSPHRASE,
            BACKUPS,
            LAST_RELEASE,
            RECORD,
            RESERVE,
            SITE_LOCK,
            "lost+found",
        ]
        .contains(&name.as_str())
            || name.starts_with(WORK_PREFIX)
            || path == layout.relayer_lock()
            || path == printed_key::path(&layout.config)
            || path.canonicalize().is_ok_and(|path| given.contains(&path))
    };
    match files::names(&layout.home)?
        .into_iter()
        .find(|name| !may_stay(name))
    {
        Some(name) => Err(BackupError::NotEmpty {
            home: layout.home.clone(),
            name,
        }),
        None => Ok(()),
    }
}

fn check_databases(manifest: &Manifest, folder: &Path) -> Result<(), BackupError> {
    for entry in &manifest.files {
        if Part::of(&entry.name).is_some_and(Part::is_sqlite) {
            sqlite::check(&folder.join(&entry.name), Path::new(&entry.name))?;
        }
    }
    let height = manifest
        .has(Part::Chain)
        .then(|| sqlite::chain_height(&folder.join(CHAIN)));
    if height.transpose()? != manifest.chain_height {
        return Err(BackupError::damaged(
            "the chain does not have the height that the manifest states",
        ));
    }
    Ok(())
}

fn check_keys(
    manifest: &Manifest,
    folder: &Path,
    layout: &Layout,
    given: Option<&SecretString>,
    runs_chain: bool,
) -> Result<Keys, BackupError> {
    if !manifest.has(Part::Keys) {
        return Ok(Keys::None);
    }
    let Some(passphrase) = given else {
        return match keys::find_passphrase(layout, runs_chain)? {
            Some(passphrase) => keys::open(&folder.join(KEYS), &passphrase),
            None if runs_chain => keys::set_aside(folder, &layout.home),
            None => Ok(Keys::Unchecked),
        };
    };
    let opened = keys::open(&folder.join(KEYS), passphrase)?;
    keys::check_overriding_file(layout, passphrase)?;
    let kept = folkmoot_chain::keystore::passphrase_of_file(&layout.home.join(PASSPHRASE));
    // A different passphrase in the home is a secret too: `plan_moves` refuses to replace it.
    if !kept.is_ok_and(|kept| kept.expose_secret() == passphrase.expose_secret()) {
        let path = folder.join(PASSPHRASE);
        let mut file = files::create(&path)?;
        let written =
            writeln!(file, "{}", passphrase.expose_secret()).and_then(|()| file.sync_all());
        written.map_err(BackupError::io(&path))?;
    }
    Ok(opened)
}

/// Pairs each unpacked file or folder with its destination, which must be free.
fn plan_moves(folder: &Path, layout: &Layout) -> Result<Vec<(PathBuf, PathBuf)>, BackupError> {
    let mut names = files::names(folder)?;
    names.retain(|name| !name.starts_with('.') && name != POSTGRES);
    // Last, so that a restore that is killed does not leave what looks like a complete site.
    names.sort_by_key(|name| name == SITE);
    let mut moves = Vec::new();
    for name in names {
        let target = match name.as_str() {
            CONFIG => layout.home.join(CONFIG),
            keys::NAMED_PASSPHRASE => layout.passphrase_file.clone().unwrap_or_default(),
            name => layout.path_of(name),
        };
        if name == CONFIG && files::is_taken(&target) {
            // The caller named this configuration, and it takes precedence.
            continue;
        }
        // SQLite would apply a leftover log to the restored database.
        for suffix in ["", "-wal", "-journal"] {
            let mut path = target.clone().into_os_string();
            path.push(suffix);
            if files::is_taken(path.as_ref()) {
                return Err(BackupError::Exists(path.into()));
            }
        }
        moves.push((folder.join(name), target));
    }
    Ok(moves)
}

/// Creates the folder that `path` goes into, owned like the home.
fn create_parent(path: &Path, home: &Path) -> Result<(), BackupError> {
    let Some(outermost) = path
        .ancestors()
        .skip(1)
        .take_while(|folder| !folder.exists())
        .last()
    else {
        return Ok(());
    };
    files::create_folder(files::parent(path))?;
    files::match_owner(outermost, home)
}

/// Files that were moved into place. They are removed again on drop, unless the list is cleared.
struct Placed(Vec<PathBuf>);

impl Placed {
    fn all(moves: &[(PathBuf, PathBuf)], home: &Path) -> Result<Self, BackupError> {
        let mut placed = Self(Vec::new());
        for (from, to) in moves {
            create_parent(to, home)?;
            match std::fs::rename(from, to) {
                Err(error) if error.kind() == ErrorKind::CrossesDevices => {
                    let work = WorkFolder::new(files::parent(to))?;
                    let copy = work.path().join("copy");
                    files::copy(from, &copy)?;
                    std::fs::rename(&copy, to)
                }
                renamed => renamed,
            }
            .map_err(BackupError::io(to))?;
            placed.0.push(to.clone());
            files::match_owner(to, home)?;
            if to.is_dir() {
                files::sync_folder(to)?;
            }
            files::sync_folder(files::parent(to))?;
        }
        Ok(placed)
    }
}

impl Drop for Placed {
    fn drop(&mut self) {
        for path in &self.0 {
            if let Err(error) = files::remove(path) {
                tracing::warn!(path = %path.display(), %error, "a file of the failed restore can't be removed");
            }
        }
    }
}
