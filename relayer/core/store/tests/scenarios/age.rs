//! Pruning deletes old, finished records, and nothing else.

use std::sync::Arc;

use folkmoot_store::{JobState, Store};

use super::{ballot, job};

pub async fn forgotten(store: Arc<dyn Store>) {
    let mut book = store.begin().await.unwrap();
    for (key, at) in [("old", 10), ("older", 5), ("young", 20), ("undone", 1)] {
        book.jobs().plan(job::roll_up(key), at).await.unwrap();
        if key != "undone" {
            book.jobs().finish(key, at).await.unwrap();
        }
    }
    let ballots = [("old", 10), ("older", 5), ("young", 20), ("waiting", 1)];
    for (wallet, at) in ballots {
        let ballot = ballot::of(wallet, 1);
        let receipt = ballot.receipt.clone();
        book.ballots().receive(ballot, at).await.unwrap();
        match wallet {
            "waiting" => {}
            "old" => book.ballots().refused(&receipt, "late", at).await.unwrap(),
            _ => book.ballots().carried(&receipt, "cast", at).await.unwrap(),
        }
    }
    assert_eq!(book.jobs().forget(20, 1).await.unwrap(), 1);
    assert_eq!(book.jobs().forget(20, 9).await.unwrap(), 1);
    assert_eq!(book.jobs().forget(20, 9).await.unwrap(), 0);
    assert_eq!(book.ballots().forget(20, 9).await.unwrap(), 2);
    for (key, left) in [
        ("old", false),
        ("older", false),
        ("young", true),
        ("undone", true),
    ] {
        let found = book.jobs().lookup(key).await.unwrap();
        assert_eq!(found.is_some(), left, "{key}");
    }
    for (wallet, left) in [
        ("old", false),
        ("older", false),
        ("young", true),
        ("waiting", true),
    ] {
        let receipt = ballot::of(wallet, 1).receipt;
        let found = book.ballots().lookup(&receipt).await.unwrap();
        assert_eq!(found.is_some(), left, "{wallet}");
    }
    assert_eq!(book.jobs().count(JobState::Planned).await.unwrap(), 1);
    book.save().await.unwrap();
}
