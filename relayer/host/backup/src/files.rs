//! Private files and folders, work folders, and locks.

#![expect(
    missing_docs,
    reason = "an item has a comment only where its name and type say too little"
)]

use std::fs::{self, File, TryLockError};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use folkmoot_private_files as private_files;
pub(crate) use folkmoot_private_files::parent;
use tempfile::TempDir;

use crate::BackupError;

/// How the name of every [`WorkFolder`] starts.
pub(crate) const WORK_PREFIX: &str = ".folkmoot-work-";
const WORK_LOCK: &str = ".lock";

/// Creates a folder and its parents with mode 0700, unless they exist.
pub(crate) fn create_folder(path: &Path) -> Result<(), BackupError> {
    private_files::create_folder(path).map_err(BackupError::io(path))
}

/// Creates a new file with mode 0600, and its folder if necessary.
pub(crate) fn create(path: &Path) -> Result<File, BackupError> {
    create_folder(parent(path))?;
    private_files::open_new(path).map_err(BackupError::io(path))
}

/// Copies a file, or a folder of files, to a new private one on disk.
pub(crate) fn copy(from: &Path, to: &Path) -> Result<(), BackupError> {
    if from.is_dir() {
        create_folder(to)?;
        for name in names(from)? {
            copy(&from.join(&name), &to.join(&name))?;
        }
        return Ok(());
    }
    let mut source = File::open(from).map_err(BackupError::io(from))?;
    let mut target = create(to)?;
    let copied = io::copy(&mut source, &mut target).and_then(|_| target.sync_all());
    copied.map_err(BackupError::io(to))
}

/// Removes a file, or a folder with its contents.
pub(crate) fn remove(path: &Path) -> io::Result<()> {
    if path.is_dir() {
        fs::remove_dir_all(path)
    } else {
        fs::remove_file(path)
    }
}

/// Like [`Path::exists`], but true for a broken link too.
pub(crate) fn is_taken(path: &Path) -> bool {
    path.symlink_metadata().is_ok()
}

/// The sorted names in a folder. A missing folder is empty.
pub(crate) fn names(folder: &Path) -> Result<Vec<String>, BackupError> {
    let entries = match fs::read_dir(folder) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries.map_err(BackupError::io(folder))?,
    };
    let names = entries.map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned()));
    let mut names = names
        .collect::<io::Result<Vec<_>>>()
        .map_err(BackupError::io(folder))?;
    names.sort_unstable();
    Ok(names)
}

/// Makes the names in a folder survive a power failure.
pub(crate) fn sync_folder(folder: &Path) -> Result<(), BackupError> {
    private_files::sync_folder(folder).map_err(BackupError::io(folder))
}

/// Gives a file or folder to the owner of `model`, so that root can write files for a service's user.
///
/// # Errors
/// Either path can't be read, or the file system refuses the change.
#[cfg_attr(not(unix), expect(unused_variables, reason = "only Unix has owners"))]
pub(crate) fn match_owner(path: &Path, model: &Path) -> Result<(), BackupError> {
    #[cfg(unix)]
    {
        use std::os::unix::fs::MetadataExt;
        let owner = fs::metadata(model).map_err(BackupError::io(model))?;
        // The service's user could make a symbolic link to one of root's files, so none is followed.
        let present = fs::symlink_metadata(path).map_err(BackupError::io(path))?;
        if present.uid() == owner.uid() {
            return Ok(());
        }
        match std::os::unix::fs::lchown(path, Some(owner.uid()), Some(owner.gid())) {
            // Only root can give files away. Any other user keeps them.
            Err(error) if error.kind() == io::ErrorKind::PermissionDenied => return Ok(()),
            changed => changed.map_err(BackupError::io(path))?,
        }
        if present.is_dir() {
            for name in names(path)? {
                match_owner(&path.join(name), model)?;
            }
        }
    }
    Ok(())
}

/// A private temporary folder. If its process is killed, the next work folder in the same parent removes it.
pub(crate) struct WorkFolder {
    folder: TempDir,
    _lock: File,
}

impl WorkFolder {
    pub(crate) fn new(parent: &Path) -> Result<Self, BackupError> {
        create_folder(parent)?;
        for name in names(parent)? {
            let other = parent.join(&name);
            if name.starts_with(WORK_PREFIX)
                && is_abandoned(&other)
                && let Err(error) = fs::remove_dir_all(&other)
            {
                tracing::warn!(folder = %other.display(), %error, "an abandoned work folder can't be removed");
            }
        }
        let mut builder = tempfile::Builder::new();
        #[cfg(unix)]
        builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
        let folder = builder
            .prefix(WORK_PREFIX)
            .tempdir_in(parent)
            .map_err(BackupError::io(parent))?;
        let mut lock = create(&folder.path().join(WORK_LOCK))?;
        // Written after locking: a folder with an empty lock file is still being set up.
        let locked = lock.lock().and_then(|()| lock.write_all(b"\n"));
        locked.map_err(BackupError::io(parent))?;
        Ok(Self {
            folder,
            _lock: lock,
        })
    }

    pub(crate) fn path(&self) -> &Path {
        self.folder.path()
    }
}

fn is_abandoned(folder: &Path) -> bool {
    File::open(folder.join(WORK_LOCK)).is_ok_and(|lock| {
        lock.metadata().is_ok_and(|lock| lock.len() > 0) && lock.try_lock().is_ok()
    })
}

/// Holds the lock of a site or relayer, so that neither can start.
pub struct Lock {
    /// Set if the lock file did not exist before. It is removed again on drop.
    created: Option<PathBuf>,
    pub file: File,
}

impl Lock {
    pub fn take(path: &Path) -> Result<Self, BackupError> {
        let created = (!is_taken(path)).then(|| path.to_owned());
        private_files::create_if_missing(path).map_err(BackupError::io(path))?;
        let file = File::options()
            .write(true)
            .open(path)
            .map_err(BackupError::io(path))?;
        match file.try_lock() {
            Ok(()) => Ok(Self { created, file }),
            Err(TryLockError::WouldBlock) => Err(BackupError::InUse(path.to_owned())),
            Err(TryLockError::Error(error)) => Err(BackupError::io(path)(error)),
        }
    }
}

impl Drop for Lock {
    fn drop(&mut self) {
        if let Some(path) = &self.created {
            drop(fs::remove_file(path));
        }
        // A child process that is just starting has a copy of the file, which would keep the lock.
        drop(self.file.unlock());
    }
}
