//! However a transaction ends, the next one starts clean.
#![expect(clippy::unwrap_used, reason = "a test ends at the first surprise")]

use std::path::Path;
use std::time::Duration;

use folkmoot_database::internal::ChangeDetector;
use folkmoot_database::{Database, Schema, Source, execute, is_transient};
use sqlx::migrate::Migrator;

async fn open(path: &Path) -> Result<Database, sqlx::Error> {
    let schema = Schema {
        sqlite: Migrator::DEFAULT,
        postgres: Migrator::DEFAULT,
        pragmas: "PRAGMA busy_timeout = 0; CREATE TABLE IF NOT EXISTS notes (text TEXT)",
        lock_table: "notes",
    };
    Database::open(Source::File(path.to_owned()), &schema).await
}

async fn notes(database: &Database) -> i64 {
    let count = sqlx::query_scalar("SELECT count(*) FROM notes");
    count.fetch_one(database.writer()).await.unwrap()
}

async fn cached_notes(database: &Database, key: &str) -> i64 {
    let count = sqlx::query_scalar::<_, i64>("SELECT count(*) FROM notes");
    let read = Box::pin(count.fetch_one(database.readers()));
    database.cached(key.to_owned(), read).await.unwrap()
}

#[tokio::test]
async fn a_poll_queries_twice_after_a_write_and_otherwise_rarely() {
    let folder = tempfile::tempdir().unwrap();
    let database = open(&folder.path().join("db")).await.unwrap();
    let mut detector = ChangeDetector::new(database.source().clone());
    for _ in 0..2 {
        let calls = 0..=2 * ChangeDetector::FALLBACK_CALLS;
        let queries: Vec<_> = calls.filter(|_| detector.may_have_changed()).collect();
        assert_eq!(queries, [0, 1, 15, 30]);
        // The file grows, so the test doesn't depend on the resolution of its modification time.
        let insert = sqlx::query("INSERT INTO notes VALUES (zeroblob(10000))");
        insert.execute(database.writer()).await.unwrap();
    }

    let mut without_file = ChangeDetector::new(Source::Memory);
    assert!((0..5).all(|_| without_file.may_have_changed()));
}

#[tokio::test]
async fn a_cached_read_is_repeated_only_after_a_write_of_this_process() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("db");
    let database = open(&path).await.unwrap();
    let other_process = open(&path).await.unwrap();
    let with_cache = database.with_read_cache();
    let insert = || sqlx::query("INSERT INTO notes VALUES ('a')");
    assert_eq!(cached_notes(&database, "notes").await, 0);
    assert_eq!(cached_notes(&with_cache, "notes").await, 0);

    insert().execute(other_process.writer()).await.unwrap();
    assert_eq!(cached_notes(&with_cache, "notes").await, 0);
    assert_eq!(cached_notes(&with_cache, "another key").await, 1);
    assert_eq!(cached_notes(&database, "notes").await, 1);

    insert().execute(database.writer()).await.unwrap();
    assert_eq!(cached_notes(&with_cache, "notes").await, 2);

    let mut transaction = database.begin_write().await.unwrap();
    insert().execute(transaction.connection()).await.unwrap();
    transaction.commit().await.unwrap();
    assert_eq!(cached_notes(&with_cache, "notes").await, 3);
}

#[tokio::test]
async fn dropping_a_transaction_rolls_it_back() {
    let folder = tempfile::tempdir().unwrap();
    let database = open(&folder.path().join("a ?#%ü name.db")).await.unwrap();
    for (commits, expected) in [(false, 0), (true, 1)] {
        let mut transaction = database.begin_write().await.unwrap();
        let insert = "INSERT INTO notes VALUES ('a')";
        execute(transaction.connection(), insert).await.unwrap();
        if commits {
            transaction.commit().await.unwrap();
        } else {
            drop(transaction);
        }
        assert_eq!(notes(&database).await, expected);
    }
    assert_eq!(std::fs::read_dir(folder.path()).unwrap().count(), 1);
}

#[tokio::test]
async fn a_locked_database_is_a_transient_error() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("db");
    let (one, other) = (open(&path).await.unwrap(), open(&path).await.unwrap());
    let writing = one.begin_write().await.unwrap();
    for _ in 0..3 {
        assert!(is_transient(&other.begin_write().await.err().unwrap()));
    }
    writing.roll_back().await.unwrap();
    other.begin_write().await.unwrap().commit().await.unwrap();
}

#[tokio::test]
async fn an_unusable_file_fails_at_once_with_its_cause() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("text"), "text ".repeat(200)).unwrap();
    for (name, cause) in [("text", "not a database"), ("missing/db", "No such file")] {
        let error = open(&folder.path().join(name)).await.unwrap_err();
        assert!(error.to_string().contains(cause), "{error}");
        assert!(!is_transient(&error), "{error}");
    }
}

#[tokio::test]
async fn a_writer_keeps_its_place_in_a_long_queue() {
    let folder = tempfile::tempdir().unwrap();
    let database = open(&folder.path().join("db")).await.unwrap();
    let first = database.begin_write().await.unwrap();
    let mut second = Box::pin(database.begin_write());
    tokio::time::pause();
    let waited = tokio::time::timeout(Duration::from_secs(15), &mut second).await;
    assert!(waited.is_err(), "the second writer gave up");
    tokio::time::resume();
    first.commit().await.unwrap();
    second.await.unwrap().commit().await.unwrap();
}
