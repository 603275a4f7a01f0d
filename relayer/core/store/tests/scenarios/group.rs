//! The cache of groups.

use std::sync::Arc;

use folkmoot_store::{Group, PageRequest, Store};

fn group(number: u32, knowledge: &str) -> Group {
    Group {
        address: format!("wasm1g{number}"),
        knowledge: knowledge.to_owned(),
    }
}

pub async fn lifecycle(store: Arc<dyn Store>) {
    let mut book = store.begin().await.unwrap();
    for number in 0..5 {
        book.groups().keep(&group(number, "old")).await.unwrap();
    }
    book.groups().keep(&group(1, "new")).await.unwrap();
    book.groups().forget("wasm1g3").await.unwrap();
    book.groups().forget("wasm1nobody").await.unwrap();
    book.save().await.unwrap();

    let mut book = store.begin().await.unwrap();
    let first = PageRequest::first(3);
    let page = book.groups().list(first).await.unwrap();
    let next = book
        .groups()
        .list(first.after(page.next.unwrap()))
        .await
        .unwrap();
    assert_eq!(next.next, None);
    let all = [page.items, next.items].concat();
    let expected = [(0, "old"), (1, "new"), (2, "old"), (4, "old")];
    assert_eq!(all, expected.map(|(number, text)| group(number, text)));

    for (chunk, seats) in [(1, "old"), (0, "first"), (1, "second")] {
        for address in ["wasm1g0", "wasm1g1", "wasm1g2"] {
            let mut groups = book.groups();
            groups.keep_seats(address, chunk, seats).await.unwrap();
        }
    }
    book.groups().forget("wasm1g0").await.unwrap();
    let seats = book.groups().seats("wasm1g0").await.unwrap();
    assert_eq!(seats, ["first", "second"]);
    book.groups().forget_unused_seats().await.unwrap();
    book.groups().forget_seats("wasm1g1").await.unwrap();
    for (address, chunks) in [("wasm1g0", 0), ("wasm1g1", 0), ("wasm1g2", 2)] {
        assert_eq!(book.groups().seats(address).await.unwrap().len(), chunks);
    }

    book.groups().forget_all().await.unwrap();
    assert!(book.groups().seats("wasm1g2").await.unwrap().is_empty());
    assert!(book.groups().list(first).await.unwrap().items.is_empty());
    book.cancel().await.unwrap();
}
