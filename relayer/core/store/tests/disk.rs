//! The store on a disk that fills up and is then freed.
#![cfg(target_os = "linux")]

use faults::Disk;
use folkmoot_store::{NewBallot, ReceiptId, SqlStore, Store, StoreError};
use serde_json::json;

async fn keep(store: &SqlStore, number: u64) -> Result<(), StoreError> {
    let mut book = store.begin().await?;
    let ballot = NewBallot {
        receipt: ReceiptId::of(&number.to_be_bytes(), "wallet"),
        group: "wasm1cell".to_owned(),
        proposal: 1,
        seat: Some(number),
        wallet: "wallet".to_owned(),
        payload: json!({ "reason": "x".repeat(1_000) }),
    };
    book.ballots().receive(ballot, 1).await?;
    book.save().await
}

#[tokio::test]
async fn a_full_disk_refuses_writes_until_space_is_freed() {
    let folder = tempfile::tempdir().unwrap();
    let Some(disk) = Disk::at(folder.path(), "1m") else {
        eprintln!("skipped: no disk can be mounted here");
        return;
    };
    let store = SqlStore::open(&folder.path().join("book.sqlite"))
        .await
        .unwrap();
    keep(&store, 0).await.unwrap();
    store.probe().await.unwrap();
    disk.fill().unwrap();
    let error = store.check_room().unwrap_err().to_string();
    assert!(error.contains("book.sqlite is full"), "{error}");
    // A few writes may still fit into space that the write-ahead log already has.
    let mut kept = 1;
    while keep(&store, kept).await.is_ok() {
        kept += 1;
        assert!(kept < 1_000, "the disk is never full");
    }
    let error = store.probe().await.unwrap_err().to_string();
    assert!(error.contains("full"), "{error}");
    let mut book = store.read().await.unwrap();
    let waiting = book.ballots().waiting(0, 9).await.unwrap();
    assert_eq!(waiting[0].ballots, kept, "what was kept can be read");
    book.cancel().await.unwrap();

    disk.free().unwrap();
    for number in kept..kept + 200 {
        keep(&store, number).await.unwrap();
        store.probe().await.unwrap();
    }
}
