//! A transaction that isn't saved leaves no trace.

use std::sync::Arc;

use folkmoot_store::{BallotState, Group, JobState, PageRequest, Repository, Store, StoreError};

use super::{ballot, job};

async fn write_everything(book: &mut dyn Repository) {
    book.cursor().start("a", 1).await.unwrap();
    book.jobs().plan(job::roll_up("k"), 1).await.unwrap();
    book.ballots().receive(ballot::of("w", 1), 1).await.unwrap();
    let group = Group {
        address: "wasm1a".to_owned(),
        knowledge: "its name".to_owned(),
    };
    book.groups().keep(&group).await.unwrap();
}

async fn nothing_is_there(store: &Arc<dyn Store>) {
    let mut book = store.begin().await.unwrap();
    assert_eq!(book.cursor().next_height("a").await.unwrap(), None);
    assert_eq!(book.jobs().count(JobState::Planned).await.unwrap(), 0);
    assert_eq!(
        book.ballots().count(BallotState::Received).await.unwrap(),
        0
    );
    let groups = book.groups().list(PageRequest::first(1)).await.unwrap();
    assert!(groups.items.is_empty());
    book.cancel().await.unwrap();
}

pub async fn dropped(store: Arc<dyn Store>) {
    let mut book = store.begin().await.unwrap();
    write_everything(book.as_mut()).await;
    drop(book);
    nothing_is_there(&store).await;
    let mut book = store.begin().await.unwrap();
    write_everything(book.as_mut()).await;
    book.cancel().await.unwrap();
    nothing_is_there(&store).await;
}

pub async fn bound(store: Arc<dyn Store>) {
    store.bind("folkmoot-local-1").await.unwrap();
    store.bind("folkmoot-local-1").await.unwrap();
    let error = store.bind("other-1").await.unwrap_err();
    assert!(matches!(error, StoreError::OtherChain { .. }));
    assert_eq!(
        error.to_string(),
        "the database belongs to chain folkmoot-local-1, not to other-1: use another database file"
    );
}
