//! The record of fees paid.

use std::sync::Arc;

use folkmoot_store::{Payment, Spent, Store};

const DAY: u64 = 86_400;

fn payment(hash: &str, kind: &str, amount: u128) -> Payment {
    Payment {
        hash: hash.to_owned(),
        place: 0,
        group: "wasm1cell".to_owned(),
        kind: kind.to_owned(),
        payer: "wasm1payer".to_owned(),
        amount,
        timeout_height: 60,
    }
}

pub async fn lifecycle(store: Arc<dyn Store>) {
    /// Too large for an `i64`.
    const LARGE: u128 = 20_000_000_000_000_000_000;
    let mut book = store.begin().await.unwrap();
    let (one, two) = (payment("A", "roll_up", LARGE), payment("B", "execute", 4));
    // This payment shares a transaction with the second.
    let three = Payment {
        place: 2,
        ..payment("B", "execute", 3)
    };
    for payment in [&one, &two, &three] {
        book.payments().signed(payment, DAY).await.unwrap();
    }
    assert_eq!(book.payments().on_day("wasm1cell", DAY).await.unwrap(), 0);
    assert_eq!(book.payments().paid("A", DAY + 9).await.unwrap(), [one]);
    assert_eq!(book.payments().paid("A", DAY + 9).await.unwrap(), []);
    let parts = book.payments().paid("B", 2 * DAY).await.unwrap();
    assert_eq!(parts, [two, three]);
    book.save().await.unwrap();

    let mut book = store.begin().await.unwrap();
    for (time, expected) in [(0, 0), (2 * DAY - 1, LARGE), (2 * DAY, 7), (3 * DAY, 0)] {
        let found = book.payments().on_day("wasm1cell", time).await.unwrap();
        assert_eq!(found, expected, "{time}");
    }
    let spent = |kind: &str, amount| Spent {
        group: "wasm1cell".to_owned(),
        kind: kind.to_owned(),
        amount,
    };
    let totals = book.payments().totals().await.unwrap();
    assert_eq!(totals, [spent("execute", 7), spent("roll_up", LARGE)]);
    book.cancel().await.unwrap();
}
