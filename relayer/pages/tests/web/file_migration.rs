//! The files of release 0.1.1 reach the file store whole, although the process is killed or the disk fills.
#![cfg(unix)]

use std::fs;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use faults::Disk;
use folkmoot_database::{Database, Source};
use folkmoot_services::database::schema;
use folkmoot_services::migrations::convert_database;
use sha2::{Digest, Sha256};

/// Names a database, and makes [`CHILD_TEST`] only migrate it.
const CHILD_DATABASE: &str = "MIGRATED_DATABASE";
const CHILD_TEST: &str = "file_migration::a_killed_migration_continues";
const RECEIPTS: i64 = 60;
const FILE_BYTES: usize = 128_000;

/// A database of release 0.1.1, by its path or URL.
struct Old(String);

fn content(number: i64) -> Vec<u8> {
    let mut bytes = Vec::new();
    let mut block = Sha256::digest(number.to_le_bytes());
    while bytes.len() < FILE_BYTES {
        bytes.extend_from_slice(&block);
        block = Sha256::digest(block);
    }
    bytes
}

impl Old {
    fn source(&self) -> Source {
        if self.0.starts_with("postgres") {
            Source::Postgres(self.0.clone().into())
        } else {
            Source::File(self.0.clone().into())
        }
    }

    /// Stores a document as file 0, and then the receipts.
    async fn create(location: String) -> Self {
        let old = Self(location);
        let source = old.source();
        schema()
            .migrate(&source, Some(source.dialect().pick(22, 15)))
            .await
            .unwrap();
        let post = "INSERT INTO posts (id, grp, thread, seat, wallet, at, text, details, kind) \
                    VALUES (7, 'g', 'documents', 1, 'key', 1, 'rules.pdf', '{}', 'file')";
        let mut db = source.connect(post).await.unwrap();
        let document = sqlx::query("INSERT INTO files VALUES (7, $1)").bind(content(0));
        document.execute(&mut db).await.unwrap();
        for number in 1..=RECEIPTS {
            let insert = sqlx::query(
                "INSERT INTO private_texts (grp, hash, kind, salt, body, seat, at) VALUES ('g', $1, 'file', '', $2, 0, 1)",
            );
            let insert = insert
                .bind(number.to_string())
                .bind(cosmwasm_std::to_base64(content(number)));
            insert.execute(&mut db).await.unwrap();
        }
        sqlx::Connection::close(db).await.unwrap();
        old
    }

    fn start_migration(&self) -> Child {
        let mut command = Command::new(std::env::current_exe().unwrap());
        command
            .args(["--exact", CHILD_TEST])
            .env(CHILD_DATABASE, &self.0);
        command.stdout(Stdio::null()).spawn().unwrap()
    }

    async fn number(&self, query: &'static str) -> i64 {
        let mut db = self.source().connect("").await.unwrap();
        let number = sqlx::query_scalar(query).fetch_one(&mut db).await.unwrap();
        sqlx::Connection::close(db).await.unwrap();
        number
    }

    async fn remaining(&self) -> i64 {
        self.number("SELECT count(*) FROM private_texts WHERE octet_length(body) > 0")
            .await
    }

    async fn finish_and_check(&self) {
        assert!(self.start_migration().wait().unwrap().success());
        assert_eq!(self.remaining().await, 0);
        let mut db = self.source().connect("").await.unwrap();
        let query = sqlx::query_as(
            "SELECT coalesce(receipt, '0'), content FROM files LEFT JOIN file_index ON id = file",
        );
        let files: Vec<(String, Vec<u8>)> = query.fetch_all(&mut db).await.unwrap();
        assert_eq!(files.len() as i64, RECEIPTS + 1);
        for (number, stored) in files {
            assert!(stored == content(number.parse().unwrap()), "file {number}");
        }
        let bytes = (RECEIPTS + 1) * FILE_BYTES as i64;
        assert_eq!(self.number("SELECT bytes FROM file_usage").await, bytes);
        let size = self.source().dialect().pick(
            "SELECT page_count * page_size FROM pragma_page_count, pragma_page_size",
            "SELECT pg_table_size('files') + pg_table_size('private_texts')",
        );
        let size = self.number(size).await;
        assert!(
            size < bytes * 6 / 5,
            "{size} bytes for {bytes} bytes of files"
        );
    }

    /// Migrates with more and more room, so that the disk fills at different steps. `recover` runs once it has room again.
    async fn migrate_on_full_disk(&self, disk: &Disk, folder: &Path, recover: impl Fn()) {
        let mut remaining = Vec::new();
        for room in [0, 100_000, 2_000_000, 6_000_000] {
            let reserved = folder.join("reserved");
            fs::write(&reserved, vec![1; room]).unwrap();
            disk.fill().unwrap();
            fs::remove_file(reserved).unwrap();
            self.start_migration().wait().unwrap();
            disk.free().unwrap();
            recover();
            remaining.push(self.remaining().await);
        }
        assert!(
            remaining.iter().any(|count| (1..RECEIPTS).contains(count)),
            "{remaining:?}"
        );
        self.finish_and_check().await;
    }
}

fn file_in(folder: &Path) -> String {
    folder.join("pages.sqlite").display().to_string()
}

#[tokio::test]
async fn a_killed_migration_continues() {
    if let Ok(location) = std::env::var(CHILD_DATABASE) {
        let db = Database::open(Old(location).source(), &schema())
            .await
            .unwrap();
        return convert_database(&db).await.unwrap();
    }
    let folder = tempfile::tempdir().unwrap();
    let postgres = faults::new_postgres_database().await;
    let old = Old::create(postgres.unwrap_or_else(|| file_in(folder.path()))).await;
    for goal in [RECEIPTS - 1, RECEIPTS / 2, 0] {
        let mut child = old.start_migration();
        while old.remaining().await > goal && child.try_wait().unwrap().is_none() {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
        child.kill().unwrap();
        let status = child.wait().unwrap();
        println!("{status}, with {} receipts to go", old.remaining().await);
    }
    old.finish_and_check().await;
}

#[tokio::test]
async fn a_full_disk_loses_nothing_in_sqlite() {
    let folder = tempfile::tempdir().unwrap();
    let Some(disk) = Disk::at(folder.path(), "32m") else {
        return eprintln!("skipped: this system doesn't allow mounting a disk");
    };
    let old = Old::create(file_in(folder.path())).await;
    old.migrate_on_full_disk(&disk, folder.path(), || {}).await;
}

/// A PostgreSQL server with its data in a folder. Dropping it stops the server.
struct Server<'a>(&'a Path);

impl Server<'_> {
    fn run(&self, action: &str) {
        let mut script = Command::new(concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/../../scripts/services"
        ));
        assert!(
            script
                .arg(action)
                .arg(self.0)
                .arg("postgres")
                .status()
                .unwrap()
                .success()
        );
    }
}

impl Drop for Server<'_> {
    fn drop(&mut self) {
        self.run("down");
    }
}

#[tokio::test]
#[ignore = "starts PostgreSQL: run scripts/commons-tests"]
async fn a_full_disk_loses_nothing_in_postgres() {
    let folder = tempfile::tempdir().unwrap();
    let Some(disk) = Disk::at(folder.path(), "160m") else {
        return eprintln!("skipped: this system doesn't allow mounting a disk");
    };
    let server = Server(folder.path());
    server.run("up");
    let variables = fs::read_to_string(folder.path().join("env")).unwrap();
    let url = super::between(&variables, "TEST_POSTGRES=", "\n");
    let old = Old::create(url.to_owned()).await;
    // PostgreSQL stops when it can't write its log.
    let restart = || {
        server.run("down");
        server.run("up");
    };
    old.migrate_on_full_disk(&disk, folder.path(), restart)
        .await;
}
