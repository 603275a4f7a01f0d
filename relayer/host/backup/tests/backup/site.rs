//! The test fixture: a site's home folder, with helpers to back it up, restore it and inspect the result.

use std::fs;
use std::path::{Path, PathBuf};

use folkmoot_backup::{Backup, BackupError, Encryption, Layout, RestoreOptions, Restored};
use folkmoot_chain::keystore::{KeyKind, Keystore};
use folkmoot_home::Home;
use folkmoot_hub::Location;
use rusqlite::Connection;
use tempfile::TempDir;

/// 2026-01-01T00:00:00Z.
pub const NOW: u64 = 1_767_225_600;
pub const PASSPHRASE: &str = "correct horse battery";

pub struct Site {
    root: TempDir,
    /// Stays open, so that its blocks are only in the write-ahead log.
    pub chain: Connection,
}

impl Site {
    pub async fn new() -> Self {
        let root = TempDir::new().unwrap();
        let home = root.path().join("home");
        let keys = Keystore::open(&home.join("keys"), PASSPHRASE.into()).unwrap();
        for name in ["operator", "relayer"] {
            let keys = keys.clone().with_work_factor(2);
            keys.create(&name.parse().unwrap(), KeyKind::Cosmos)
                .unwrap();
        }
        for (name, text) in [
            ("site.toml", "chain_id = \"a-1\""),
            ("names.json", "{}"),
            ("passphrase", PASSPHRASE),
            ("running.json", "{}"),
            ("folkmoot.journal.snapshot", "{}"),
        ] {
            fs::write(home.join(name), text).unwrap();
        }
        folkmoot_store::SqlStore::open(&home.join("folkmoot.sqlite"))
            .await
            .unwrap();
        Location::Sqlite(home.join("folkmoot.journal.sqlite"))
            .open()
            .await
            .unwrap();
        let commons = home.join("folkmoot.commons.sqlite");
        folkmoot_hub::migrate(&Location::Sqlite(commons), None)
            .await
            .unwrap();
        folkmoot_runtime::record_restore(&home.join("folkmoot.pages.sqlite"), 1..2, true)
            .await
            .unwrap();
        let chain = Connection::open(home.join("chain.sqlite")).unwrap();
        let blocks = "PRAGMA journal_mode = WAL; PRAGMA user_version = 7; CREATE TABLE blocks (height INTEGER PRIMARY KEY); \
                      INSERT INTO blocks VALUES (1), (2), (9); CREATE TABLE txs (position INTEGER PRIMARY KEY); \
                      CREATE TABLE state (key); CREATE TABLE contract_events (topic); CREATE TABLE meta (key, value); \
                      INSERT INTO meta VALUES ('identity', '{\"chain_id\":\"a-1\"}')";
        chain.execute_batch(blocks).unwrap();
        Self { root, chain }
    }

    /// Returns a path in the temporary folder. The site itself is in `home`.
    pub fn at(&self, name: &str) -> PathBuf {
        self.root.path().join(name)
    }

    pub fn layout(&self, home: &str) -> Layout {
        Layout::read(&Home::find(Some(&self.at(home))).unwrap(), None).unwrap()
    }

    pub async fn backup(&self, file: &str) -> Result<Backup, BackupError> {
        self.backup_with(file, &Encryption::None).await
    }

    pub async fn backup_with(
        &self,
        file: &str,
        encryption: &Encryption,
    ) -> Result<Backup, BackupError> {
        folkmoot_backup::backup(&self.layout("home"), &self.at(file), encryption, NOW).await
    }

    pub async fn restore(
        &self,
        file: &str,
        home: &str,
        options: RestoreOptions,
    ) -> Result<Restored, BackupError> {
        let home = Home::find(Some(&self.at(home))).unwrap();
        folkmoot_backup::restore(&self.at(file), &home, options, NOW + 60).await
    }

    /// Returns the error's text, and checks that the home has not changed.
    pub async fn refuses(&self, file: &str, home: &str, options: RestoreOptions) -> String {
        let before = names(&self.at(home));
        let error = self.restore(file, home, options).await.unwrap_err();
        assert_eq!(names(&self.at(home)), before, "{error}");
        error.to_string()
    }

    pub fn execute(&self, database: &str, sql: &str) {
        Connection::open(self.at(database))
            .unwrap()
            .execute_batch(sql)
            .unwrap();
    }

    pub fn number(&self, database: &str, sql: &str) -> i64 {
        let db = Connection::open(self.at(database)).unwrap();
        db.query_row(sql, [], |row| row.get(0)).unwrap()
    }
}

pub fn with_passphrase(passphrase: &str) -> RestoreOptions {
    RestoreOptions {
        passphrase: Some(passphrase.into()),
        ..RestoreOptions::default()
    }
}

pub fn names(folder: &Path) -> Vec<String> {
    let entries = fs::read_dir(folder).into_iter().flatten();
    let mut names: Vec<_> = entries
        .map(|entry| entry.unwrap().file_name().into_string().unwrap())
        .collect();
    names.sort();
    names
}

#[track_caller]
pub fn has(text: &str, part: &str) {
    assert!(text.contains(part), "no {part:?} in {text:?}");
}
