//! Lets a site start without an item that is lost or damaged. No file is deleted.

use std::path::{Path, PathBuf};

use folkmoot_database::execute;
use serde::Serialize;

use super::databases::{self, Depth};
use super::examination::inspect;
use super::problem::{Fault, Item};
use crate::layout::{PASSPHRASE, SITE_LOCK};
use crate::{BackupError, Keys, Layout, files, keys, stored};

/// What [`rebuild`] did.
#[derive(Debug, Serialize)]
pub struct Rebuilt {
    /// What the site will make again at its next start.
    pub item: Item,
    /// Whether the site continues with the copy that it has, instead.
    pub is_kept: bool,
    /// The new paths of the files that were moved out of the way.
    pub set_aside: Vec<PathBuf>,
    /// The last daily backup, under a name that is never deleted.
    pub kept_backup: Option<PathBuf>,
}

/// Accepts the loss of an item of a stopped site. `now` is in Unix seconds.
///
/// # Errors
/// The site is running, the item is intact, or only a restore can help.
pub async fn rebuild(layout: &Layout, item: Item, now: u64) -> Result<Rebuilt, BackupError> {
    let _lock = files::Lock::take(&layout.home.join(SITE_LOCK))?;
    let mut inspection = inspect(layout, Depth::Full).await;
    let refuse = BackupError::NotRebuilt;
    let Some(chain_id) = inspection.record.chain_id.clone() else {
        let home = layout.home.display();
        return Err(refuse(format!("no site runs its own chain in {home}")));
    };
    let problem = inspection
        .problems
        .iter()
        .find(|problem| problem.item == item);
    let is_in_postgres = databases::is_in_postgres(layout, item);
    let is_kept = match problem.map(|problem| (problem, &problem.fault)) {
        Some((problem, Fault::Unreadable(_) | Fault::NoPostgres)) => {
            return Err(refuse(problem.to_string()));
        }
        // An inspection doesn't see a lost passphrase, or every fault in the journal.
        _ if matches!(item, Item::Journal | Item::Keys) => false,
        None => return Err(refuse(format!("nothing is wrong with the {}", item.name()))),
        Some((_, Fault::Older)) => true,
        Some((_, Fault::Foreign)) if is_in_postgres && item != Item::Relayer => true,
        Some((_, Fault::Missing)) if item != Item::Chain => false,
        Some(_) if item != Item::Chain && !is_in_postgres => false,
        Some((problem, _)) => {
            let place = &problem.place;
            return Err(refuse(format!(
                "only `folkmoot restore` can replace {place}"
            )));
        }
    };
    let kept_backup = match item {
        Item::Journal => None,
        _ => stored::keep_last_daily(layout)?,
    };
    let set_aside = if is_kept {
        Vec::new()
    } else {
        clear(layout, item, now).await?
    };
    let earlier = inspection.record.items.remove(&item);
    if item == Item::Settings && !is_kept {
        let is_chain_closed = earlier.is_some_and(|earlier| earlier.is_chain_closed);
        write_settings(layout, &chain_id, is_chain_closed)?;
    }
    inspection.save(layout).await?;
    Ok(Rebuilt {
        item,
        is_kept,
        set_aside,
        kept_backup,
    })
}

/// Makes room for a new item, and returns the paths that the old files have now.
async fn clear(layout: &Layout, item: Item, now: u64) -> Result<Vec<PathBuf>, BackupError> {
    let path = databases::path(layout, item);
    let mut moved = Vec::new();
    if item == Item::Keys {
        if path.exists()
            && let Keys::Locked { folder } = keys::set_aside(&layout.home, &layout.home)?
        {
            moved.push(folder);
        }
        moved.extend(set_aside(&layout.home.join(PASSPHRASE), now)?);
        return Ok(moved);
    }
    if item == Item::Journal {
        if databases::is_in_postgres(layout, item) {
            drop_journal_tables(layout).await?;
        }
        moved.extend(set_aside(
            &layout.database.with_extension("journal.snapshot"),
            now,
        )?);
    }
    moved.extend(set_aside(&path, now)?);
    Ok(moved)
}

fn write_settings(
    layout: &Layout,
    chain_id: &str,
    is_chain_closed: bool,
) -> Result<(), BackupError> {
    let path = databases::path(layout, Item::Settings);
    let mut text = format!("chain_id = {chain_id:?}\n");
    if is_chain_closed {
        text.push_str("closed_chain = true\n");
    }
    folkmoot_private_files::create(&path, text.as_bytes()).map_err(BackupError::io(&path))
}

/// Renames a file along with SQLite's files beside it, and returns its new path if it existed.
fn set_aside(path: &Path, now: u64) -> Result<Option<PathBuf>, BackupError> {
    let with_suffix = |path: &Path, suffix: &str| {
        let mut name = path.as_os_str().to_owned();
        name.push(suffix);
        PathBuf::from(name)
    };
    let mut number = now;
    let target = loop {
        let target = with_suffix(path, &format!(".set-aside-{number}"));
        if !files::is_taken(&target) {
            break target;
        }
        number += 1;
    };
    for suffix in ["-wal", "-shm", "-journal", ""] {
        let source = with_suffix(path, suffix);
        if files::is_taken(&source) {
            let renamed = std::fs::rename(&source, with_suffix(&target, suffix));
            renamed.map_err(BackupError::io(&source))?;
        }
    }
    Ok(files::is_taken(&target).then_some(target))
}

async fn drop_journal_tables(layout: &Layout) -> Result<(), BackupError> {
    let connected = databases::connect(layout, Item::Journal).await;
    let (Ok((mut db, _)), Some(journal)) = (connected, databases::component(Item::Journal)) else {
        return Err(BackupError::NotRebuilt(
            "PostgreSQL can't be reached".to_owned(),
        ));
    };
    let (tables, migrations) = (journal.tables.join(", "), journal.migrations_table());
    let statements =
        format!("DROP TABLE IF EXISTS {tables}, {migrations}; DROP FUNCTION IF EXISTS events_stay");
    Ok(execute(&mut db, &statements).await?)
}
