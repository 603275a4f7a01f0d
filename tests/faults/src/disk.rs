//! A disk that can be filled.

use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::Command;

/// A small tmpfs mount, which is unmounted on drop.
#[derive(Debug)]
pub struct Disk {
    folder: PathBuf,
}

impl Disk {
    /// Mounts a disk of `size`, such as `1m`, on an existing folder. Returns `None` if the system doesn't allow
    /// mounting, in which case the test must report that it was skipped.
    #[must_use]
    pub fn at(folder: &Path, size: &str) -> Option<Self> {
        let mounted = Command::new("mount")
            .args(["-t", "tmpfs", "-o", &format!("size={size}"), "tmpfs"])
            .arg(folder)
            .output();
        let folder = folder.to_owned();
        let is_mounted = mounted.is_ok_and(|output| output.status.success());
        is_mounted.then_some(Self { folder })
    }

    /// Fills all the free space with one file.
    ///
    /// # Errors
    /// Fails if the file can't be created.
    pub fn fill(&self) -> std::io::Result<()> {
        let mut file = std::fs::File::create(self.filling())?;
        while file.write_all(&[7; 512]).is_ok() {}
        Ok(())
    }

    /// Frees the space that [`Disk::fill`] took.
    ///
    /// # Errors
    /// Fails if the disk wasn't filled.
    pub fn free(&self) -> std::io::Result<()> {
        std::fs::remove_file(self.filling())
    }

    fn filling(&self) -> PathBuf {
        self.folder.join("filling")
    }
}

impl Drop for Disk {
    fn drop(&mut self) {
        // Unmount lazily, so that files that are still open keep working.
        let _ = Command::new("umount").arg("-l").arg(&self.folder).output();
    }
}
