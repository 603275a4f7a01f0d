//! The record of fees paid.

use std::sync::Arc;

use folkmoot_store::{Backlog, BallotState, NewOrder, Payment, ReceiptId, Spent, Store};
use serde_json::json;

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
    let signed = book.payments().signed_in("B", "wasm1cell").await.unwrap();
    assert_eq!(signed["execute"], 7);
    let paid = book.payments().on_day("wasm1cell", DAY).await.unwrap();
    assert!(paid.is_empty());
    assert_eq!(book.payments().paid("A", DAY + 9).await.unwrap(), [one]);
    assert_eq!(book.payments().paid("A", DAY + 9).await.unwrap(), []);
    let parts = book.payments().paid("B", 2 * DAY).await.unwrap();
    assert_eq!(parts, [two, three]);
    book.save().await.unwrap();

    let mut book = store.begin().await.unwrap();
    for (time, expected) in [(0, 0), (2 * DAY - 1, LARGE), (2 * DAY, 7), (3 * DAY, 0)] {
        let found = book.payments().on_day("wasm1cell", time).await.unwrap();
        assert_eq!(found.values().sum::<u128>(), expected, "{time}");
    }
    for (amount, now, expected) in [(2, DAY, 2), (3, DAY + 1, 5), (4, 2 * DAY, 4)] {
        let mut payments = book.payments();
        payments.count("wasm1cell", "a", amount, now).await.unwrap();
        let counters = payments.counters("wasm1cell", now).await.unwrap();
        assert_eq!(counters, [("a".to_owned(), expected)].into());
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

pub async fn backlog(store: Arc<dyn Store>) {
    let payloads = [
        json!({"secret_vote": {}}),
        json!({"text": "\"secret_vote\":"}),
        json!({}),
    ];
    let mut book = store.begin().await.unwrap();
    let receipt = |seat: u64| ReceiptId::of(&seat.to_be_bytes(), "wallet");
    for (seat, payload) in (0..).zip(payloads) {
        let order = NewOrder {
            receipt: receipt(seat),
            group: "wasm1cell".to_owned(),
            seat,
            wallet: "wallet".to_owned(),
            payload,
            expires: 9,
        };
        book.orders().receive(order, 1).await.unwrap();
    }
    let mut orders = book.orders();
    let last = receipt(2);
    let refusing = orders.settle(&last, BallotState::Refused, "too late", 2);
    refusing.await.unwrap();
    let expected = Backlog {
        group: "wasm1cell".to_owned(),
        orders: 2,
        length: 18 + 27,
        secret_length: 18,
    };
    assert_eq!(orders.backlog().await.unwrap(), [expected]);
    for (text, count) in [("late", 1), ("early", 0)] {
        let refused = orders.refused_with("wasm1cell", text).await.unwrap();
        assert_eq!(refused.len(), count, "{text}");
    }
}
