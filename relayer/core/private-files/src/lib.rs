//! Files and folders that only their owner can read, and that a crash leaves whole or absent.
//!
//! Anything that root creates here belongs to the owner of its folder, so that a service's user can still open it.

use std::fs::{DirBuilder, File, OpenOptions};
use std::io::{self, Write};
use std::path::Path;

use tempfile::NamedTempFile;

/// Creates a folder and its parents with mode 0700, unless they exist.
pub fn create_folder(folder: &Path) -> io::Result<()> {
    let mut builder = DirBuilder::new();
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    let is_missing = |path: &&Path| !path.as_os_str().is_empty() && !path.is_dir();
    let missing: Vec<&Path> = folder.ancestors().take_while(is_missing).collect();
    for path in missing.into_iter().rev() {
        match builder.create(path) {
            Ok(()) => inherit_owner(path, None)?,
            // Another process has just created it.
            Err(_) if path.is_dir() => {}
            Err(error) => return Err(error),
        }
    }
    Ok(())
}

/// Creates an empty file with mode 0600, and opens it for writing. Fails if there is one.
pub fn open_new(path: &Path) -> io::Result<File> {
    let file = write_options().create_new(true).open(path)?;
    inherit_owner(path, Some(&file))?;
    Ok(file)
}

/// Creates an empty database or lock file with mode 0600.
///
/// An existing file isn't opened, because closing it would release SQLite's locks on it.
pub fn create_if_missing(path: &Path) -> io::Result<()> {
    match open_new(path) {
        Err(_) if path.exists() => Ok(()),
        // The link's target can be in any folder, so it keeps its creator as its owner.
        Err(_) if path.is_symlink() => write_options().create(true).open(path).map(drop),
        created => created.map(drop),
    }
}

/// Writes a new file with mode 0600. Fails with [`io::ErrorKind::AlreadyExists`] if there is one.
pub fn create(path: &Path, content: &[u8]) -> io::Result<()> {
    write_beside(path, content)?.persist_noclobber(path)?;
    sync_folder(parent(path))
}

/// Writes a file with mode 0600, replacing any existing one in a single step.
pub fn replace(path: &Path, content: &[u8]) -> io::Result<()> {
    write_beside(path, content)?.persist(path)?;
    sync_folder(parent(path))
}

/// Makes the names in a folder survive a power failure.
pub fn sync_folder(folder: &Path) -> io::Result<()> {
    if cfg!(unix) {
        File::open(folder)?.sync_all()?;
    }
    Ok(())
}

/// Like [`Path::parent`], but gives `.` for a bare file name.
pub fn parent(path: &Path) -> &Path {
    let parent = path.parent().filter(|one| !one.as_os_str().is_empty());
    parent.unwrap_or(Path::new("."))
}

fn write_beside(path: &Path, content: &[u8]) -> io::Result<NamedTempFile> {
    let mut file = NamedTempFile::with_prefix_in(".new-", parent(path))?;
    inherit_owner(path, Some(file.as_file()))?;
    file.write_all(content)?;
    file.as_file().sync_all()?;
    Ok(file)
}

fn write_options() -> OpenOptions {
    let mut options = File::options();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    options.write(true);
    options
}

/// Gives a new file, or else the new folder at `path`, to the owner of the parent folder if root created it.
///
/// That owner could replace `path` with a link to one of root's files, so no link is followed.
#[cfg_attr(not(unix), expect(unused_variables, reason = "only Unix has owners"))]
fn inherit_owner(path: &Path, file: Option<&File>) -> io::Result<()> {
    #[cfg(unix)]
    {
        use std::os::unix::fs::{MetadataExt, fchown, lchown};
        const ROOT: u32 = 0;
        /// Marks a folder such as `/tmp`, in which each user's files are their own.
        const STICKY: u32 = 0o1000;

        let folder = parent(path).metadata()?;
        let created = file.map_or_else(|| path.symlink_metadata(), File::metadata)?;
        if created.uid() != ROOT || folder.uid() == ROOT || folder.mode() & STICKY != 0 {
            return Ok(());
        }
        let user = Some(folder.uid());
        let group = Some(folder.gid());
        let changed = match file {
            Some(file) => fchown(file, user, group),
            None => lchown(path, user, group),
        };
        // Some containers and file systems don't let even root change an owner.
        if let Err(error) = changed {
            tracing::warn!(path = %path.display(), %error, "can't give a file to the owner of its folder");
        }
    }
    Ok(())
}
