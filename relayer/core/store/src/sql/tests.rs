//! Transactions that fail to commit, concurrent readers, and migrations.

use std::borrow::Cow;

use sqlx::migrate::Migrator;

use super::*;

async fn store(folder: &Path) -> SqlStore {
    SqlStore::open(&folder.join("book.sqlite")).await.unwrap()
}

/// Makes the next COMMIT fail, as a full disk would, by violating a deferred constraint.
async fn spoil(store: &SqlStore) {
    for rule in [
        "CREATE TABLE parent (id INTEGER PRIMARY KEY)",
        "CREATE TABLE child (parent INTEGER REFERENCES parent DEFERRABLE INITIALLY DEFERRED)",
        "CREATE TRIGGER spoilt AFTER INSERT ON cursors BEGIN INSERT INTO child VALUES (7); END",
    ] {
        sqlx::query(rule)
            .execute(store.database.writer())
            .await
            .unwrap();
    }
}

#[tokio::test]
async fn only_a_light_transaction_skips_the_sync_whatever_came_before_it() {
    const NORMAL: i64 = 1;
    const FULL: i64 = 2;
    let folder = tempfile::tempdir().unwrap();
    let store = store(folder.path()).await;
    let clone = store.clone();
    for expected in [FULL, FULL, NORMAL, NORMAL, FULL, NORMAL, FULL] {
        let transaction = match expected {
            FULL => store.begin().await,
            _ => clone.begin_light().await,
        };
        transaction.unwrap().save().await.unwrap();
        let setting = sqlx::query_scalar::<_, i64>("PRAGMA synchronous");
        let setting = setting.fetch_one(store.database.writer()).await.unwrap();
        assert_eq!(setting, expected);
    }

    store.begin_light().await.unwrap().save().await.unwrap();
    store.links().set_blocked("a.example", true).await.unwrap();
    let setting = sqlx::query_scalar::<_, i64>("PRAGMA synchronous");
    let setting = setting.fetch_one(store.database.writer()).await.unwrap();
    assert_eq!(setting, FULL, "the guard against replays must be synced");
}

#[tokio::test]
async fn a_commit_that_fails_leaves_no_transaction_behind() {
    let folder = tempfile::tempdir().unwrap();
    let store = store(folder.path()).await;
    spoil(&store).await;
    for _ in 0..3 {
        let mut transaction = store.begin().await.unwrap();
        assert!(transaction.cursor().start("one", 5).await.unwrap());
        let error = transaction.save().await.unwrap_err().to_string();
        assert!(error.contains("FOREIGN KEY"), "{error}");
    }
    sqlx::query("DROP TRIGGER spoilt")
        .execute(store.database.writer())
        .await
        .unwrap();
    let mut transaction = store.begin().await.unwrap();
    assert!(transaction.cursor().start("one", 5).await.unwrap());
    transaction.save().await.unwrap();
    let mut transaction = store.read().await.unwrap();
    assert_eq!(
        transaction.cursor().next_height("one").await.unwrap(),
        Some(5)
    );
}

#[tokio::test]
async fn readers_are_read_only_and_do_not_wait_for_writers() {
    let folder = tempfile::tempdir().unwrap();
    let store = store(folder.path()).await;
    let mut writing = store.begin().await.unwrap();
    writing.cursor().start("one", 5).await.unwrap();
    let mut reading = store.read().await.unwrap();
    assert_eq!(reading.cursor().next_height("one").await.unwrap(), None);
    writing.save().await.unwrap();
    assert!(reading.cursor().start("two", 5).await.is_err());
    reading.cancel().await.unwrap();
}

#[tokio::test]
async fn an_older_database_is_migrated_without_data_loss() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("book.sqlite");
    let all = schema().sqlite;
    for version in 1..all.migrations.len() {
        let first = all.migrations.iter().take(version).cloned().collect();
        let before = Migrator {
            migrations: Cow::Owned(first),
            ..Migrator::DEFAULT
        };
        let old = Source::File(path.clone()).pool(1, "").unwrap();
        before.run(&old).await.unwrap();
        for row in [
            "INSERT INTO cursors (chain_id, next_height) VALUES ('one', 7)",
            "INSERT INTO ballots (receipt, group_address, proposal, wallet, payload, state, received_at, updated_at) \
             VALUES (printf('%064d', 1), 'wasm1g', 3, '0x1', '{}', 'received', 1, 1)",
        ] {
            sqlx::query(row).execute(&old).await.unwrap();
        }
        old.close().await;

        let store = store(folder.path()).await;
        let mut transaction = store.read().await.unwrap();
        assert_eq!(
            transaction.cursor().next_height("one").await.unwrap(),
            Some(7)
        );
        let waiting = transaction
            .ballots()
            .waiting_for("wasm1g", 3, 9)
            .await
            .unwrap();
        assert_eq!(waiting.len(), 1, "moved on from version {version}");
        transaction.cancel().await.unwrap();
        store.close().await;
        std::fs::remove_file(&path).unwrap();
    }
}
