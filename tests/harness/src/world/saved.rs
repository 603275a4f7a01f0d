//! Copies of a world and of its files. They are kept in memory, so a copy in a `static` leaves nothing on disk.

use std::fs;
use std::path::Path;
use std::time::Duration;

use folkmoot_chain::clock::Clock;
use folkmoot_localnet::Config as ChainConfig;

use super::World;

const SQLITE_HEADER: &[u8] = b"SQLite format 3\0";
/// The endings of the files that belong to an open database.
const TRANSIENT: [&str; 4] = ["-wal", "-shm", "-journal", ".lock"];

/// The names and contents of some files of one folder.
#[derive(Default)]
pub struct SavedFiles(Vec<(String, Vec<u8>)>);

impl SavedFiles {
    /// Reads the files whose names start with `prefix`.
    pub fn read(folder: &Path, prefix: &str) -> Self {
        let mut files = Vec::new();
        for entry in fs::read_dir(folder).unwrap() {
            let name = entry.unwrap().file_name().into_string().unwrap();
            let is_transient = TRANSIENT.iter().any(|ending| name.ends_with(ending));
            if name.starts_with(prefix) && !is_transient {
                let content = content_of(&folder.join(&name));
                files.push((name, content));
            }
        }
        Self(files)
    }

    /// Writes the files, with `prefix` added to each name.
    pub fn write(&self, folder: &Path, prefix: &str) {
        for (name, content) in &self.0 {
            fs::write(folder.join(format!("{prefix}{name}")), content).unwrap();
        }
    }
}

/// Has SQLite copy a database. After a relayer has stopped, its connections may still be closing, and its log may remain.
fn content_of(file: &Path) -> Vec<u8> {
    let content = fs::read(file).unwrap();
    if !content.starts_with(SQLITE_HEADER) {
        return content;
    }
    let folder = tempfile::tempdir().unwrap();
    let copy = folder.path().join("copy");
    let db = rusqlite::Connection::open(file).unwrap();
    db.busy_timeout(Duration::from_secs(60)).unwrap();
    db.execute("VACUUM INTO ?1", [copy.to_str().unwrap()])
        .unwrap();
    fs::read(copy).unwrap()
}

/// A chain with its relayers' files, from which any number of independent worlds can start.
pub struct SavedWorld {
    files: SavedFiles,
    chain_config: ChainConfig,
    names: Vec<String>,
    /// The relayers' time, in Unix seconds.
    clock: u64,
}

impl World {
    /// Stops the chain, and saves the world's folder. Stop its relayers first.
    pub async fn save(self) -> SavedWorld {
        self.chain.shutdown().await.unwrap();
        SavedWorld {
            files: SavedFiles::read(self.folder.path(), ""),
            chain_config: ChainConfig {
                port: 0,
                ..self.chain_config
            },
            names: self.writers.into_keys().collect(),
            clock: self.clock.now(),
        }
    }
}

impl SavedWorld {
    /// Starts a copy, in a new folder and on a new port.
    pub async fn start(&self) -> World {
        let folder = tempfile::tempdir().unwrap();
        self.files.write(folder.path(), "");
        let names: Vec<_> = self.names.iter().map(String::as_str).collect();
        World::in_folder(folder, &names, self.chain_config.clone(), self.clock).await
    }
}
