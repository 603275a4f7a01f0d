//! Keeps root from running a site in the folder of a service's user, and finds the files that root has left there.

use std::fs::Metadata;
use std::path::{Path, PathBuf};

use crate::{CliError, display};

const ROOT: u32 = 0;
/// The most files that a message names.
const MAX_NAMED: usize = 5;

/// Fails if this process is root's, and the folder belongs to another user or would be created for one.
pub fn refuse_root(folder: &Path) -> Result<(), CliError> {
    let folder = std::path::absolute(folder).map_err(CliError::file(folder))?;
    let nearest = folder
        .ancestors()
        .find_map(|path| Some((path, path.metadata().ok()?)));
    let Some((path, metadata)) = nearest else {
        return Ok(());
    };
    let (user, _) = owner(&metadata);
    if !is_root() || user == ROOT {
        return Ok(());
    }
    Err(CliError::refused(format!(
        "{} belongs to user {user}, so root doesn't run a site there. Start the service with `systemctl start folkmoot`, \
         or run this command as that user, with `sudo -u '#{user}'` before it",
        path.display()
    )))
}

/// Replaces the advice in the error of a failed start, if root's files are the likely cause.
pub fn explain_failed_start(folder: &Path, error: CliError) -> CliError {
    let Some(found) = RootFiles::find(folder) else {
        return error;
    };
    let is_cause = |line: &&str| {
        let mut names = found
            .files
            .iter()
            .filter_map(|file| file.file_name()?.to_str());
        line.contains("Permission denied") || names.any(|name| line.contains(name))
    };
    match error.chain().lines().find(is_cause) {
        Some(cause) => CliError::refused(format!(
            "{cause}\nThe site can't start, because {}: {}, and start it again.",
            found.describe(),
            found.remedy()
        )),
        None => error,
    }
}

/// Root's files in another user's folder, which that user can't read or can't write as a site needs to.
pub struct RootFiles {
    folder: PathBuf,
    /// The folder's user and group.
    owner: (u32, u32),
    files: Vec<PathBuf>,
}

impl RootFiles {
    pub fn find(folder: &Path) -> Option<Self> {
        let mut found = Self {
            folder: folder.to_owned(),
            owner: owner(&folder.metadata().ok()?),
            files: Vec::new(),
        };
        if found.owner.0 != ROOT {
            found.search(folder);
        }
        found.files.sort();
        (!found.files.is_empty()).then_some(found)
    }

    /// Follows no links.
    fn search(&mut self, folder: &Path) {
        for entry in std::fs::read_dir(folder).into_iter().flatten().flatten() {
            let Ok(metadata) = entry.metadata() else {
                continue;
            };
            let name = entry.file_name().to_string_lossy().into_owned();
            if metadata.is_symlink() || name == "lost+found" {
                continue;
            }
            let is_written =
                metadata.is_dir() || name.contains(".sqlite") || name.contains(".lock");
            if owner(&metadata).0 == ROOT && !allows(&metadata, self.owner.1, is_written) {
                self.files.push(entry.path());
            } else if metadata.is_dir() {
                self.search(&entry.path());
            }
        }
    }

    pub fn describe(&self) -> String {
        let named = self.files.iter().take(MAX_NAMED);
        let mut names: Vec<_> = named
            .map(|file| display::line(&file.to_string_lossy()))
            .collect();
        if self.files.len() > MAX_NAMED {
            names.push(format!("{} more", self.files.len() - MAX_NAMED));
        }
        format!("only root can use {}", names.join(", "))
    }

    pub fn remedy(&self) -> String {
        let (user, group) = self.owner;
        let folder = display::shell_word(self.folder.display());
        format!("run `chown -R {user}:{group} {folder}` as root")
    }
}

#[cfg(unix)]
fn is_root() -> bool {
    rustix::process::geteuid().is_root()
}

#[cfg(unix)]
fn owner(metadata: &Metadata) -> (u32, u32) {
    use std::os::unix::fs::MetadataExt;
    (metadata.uid(), metadata.gid())
}

/// Whether a user in `group` may read a file that isn't theirs, and write it if `is_written`.
#[cfg(unix)]
fn allows(metadata: &Metadata, group: u32, is_written: bool) -> bool {
    use std::os::unix::fs::MetadataExt;
    let for_others = if is_written { 0o6 } else { 0o4 };
    let needed = if metadata.gid() == group {
        for_others << 3
    } else {
        for_others
    };
    metadata.mode() & needed == needed
}

#[cfg(not(unix))]
const fn is_root() -> bool {
    false
}

/// Only Unix has owners, and a folder of root's needs no checks.
#[cfg(not(unix))]
const fn owner(_: &Metadata) -> (u32, u32) {
    (ROOT, ROOT)
}

#[cfg(not(unix))]
const fn allows(_: &Metadata, _: u32, _: bool) -> bool {
    true
}
