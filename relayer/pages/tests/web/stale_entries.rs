//! An entry that was prepared before its twin was confirmed is refused when it is submitted.

use std::sync::atomic::{AtomicU64, Ordering};

use serde_json::{Value, json};

use super::books_api::submit;
use super::books_steps::Books;
use super::remote_steps::save_page;
use super::{Browser, key_of};

const GRANT: &str = "2025-12-30,Council grant,500.00";
const RECORDED: &str = "/problems/entry-recorded";

/// Makes each order distinct, as a page does.
static NUMBER: AtomicU64 = AtomicU64::new(1_000_000);

/// Signs an action as the browser's member, without submitting it.
async fn signed(books: &Books, member: &Browser, act: &Value) -> Value {
    let key = key_of(member.name());
    let request =
        json!({ "wallet": key, "act": act , "number": NUMBER.fetch_add(1, Ordering::Relaxed) });
    let (_, mut form) = member
        .api_post(&books.coop.api("order-form"), &request)
        .await;
    let signature = member.sign_as(member.name(), form["text"].as_str().unwrap());
    form["order"]["signatures"] = json!([{ "wallet": key, "signature": signature }]);
    form["order"].take()
}

impl Books {
    /// Submits Eve's prepared action, and returns the type of the problem.
    async fn problem_with(&self, prepared: &Value) -> Value {
        let eve = &self.coop.eve;
        let order = signed(self, eve, &prepared["act"]).await;
        let (_, mut response) = eve.api_post(&self.coop.api("orders"), &order).await;
        self.coop.club.settles().await;
        response["type"].take()
    }

    /// Prepares an entry twice. Once one copy is confirmed, neither can be submitted.
    async fn enter_once(&self, route: &str, body: Value) {
        let first = self.post("Eve", route, body.clone()).await;
        let second = self.post("Eve", route, body).await;
        assert_ne!(first["act"], second["act"]);
        submit(&self.coop.club, &self.coop.eve, "Eve", &first).await;
        assert_eq!(self.problem_with(&second).await, RECORDED, "{route}");
        self.confirm().await;
        for prepared in [first, second] {
            assert_eq!(self.problem_with(&prepared).await, RECORDED, "{route}");
        }
    }
}

#[tokio::test]
async fn a_second_signing_page_records_nothing() {
    let books = Books::new().await;
    books.import_rows(&[GRANT]).await;
    let mut tabs = [0, 1].map(|_| books.coop.eve.copy_for(&books.coop.club.relay));
    for (number, tab) in tabs.iter_mut().enumerate() {
        tab.open(&books.coop.at(&format!("statement?tab={number}")))
            .await;
        tab.send("record-missing", &[])
            .await
            .shows(200, "<pre lang");
    }
    assert_ne!(tabs[0].path, tabs[1].path);
    books.coop.club.while_polling(tabs[0].sign()).await;
    books.confirm().await;
    tabs[1]
        .sign()
        .await
        .shows(409, "the books already have this");
    save_page(&tabs[1], "entry-recorded");
    assert_eq!(books.get("Bo", "books").await["to_confirm"], json!([]));
    assert_eq!(books.balance().await, "50000");
}

#[tokio::test]
async fn a_row_a_reversal_and_a_return_count_once() {
    let mut books = Books::new().await;
    books.income(100_000, "2025-12-01", None).await;
    books.import_rows(&[GRANT]).await;
    books.enter_once("books/statement/record", json!({})).await;
    assert_eq!(books.balance().await, "150000");

    let grant = books.get("Eve", "books/reversible").await["items"][0]["id"].take();
    books
        .enter_once("books/reverse", json!({ "id": grant }))
        .await;
    assert_eq!(books.balance().await, "100000");
    // A reversed row is missing again.
    books.enter_once("books/statement/record", json!({})).await;

    let request = json!({ "payee": "me", "amount": 4_000, "description": "Flour" });
    books.sign("Ada", "books/payments", request).await;
    books.pass().await;
    let payment = books.get("Eve", "books").await["to_pay"][0]["id"].take();
    books
        .post("Ada", "books/cancel", json!({ "id": payment }))
        .await;
    books
        .enter_once("books/return", json!({ "id": payment }))
        .await;
    assert_eq!(books.balance().await, "150000");
}

#[tokio::test]
async fn two_identical_transfers_are_both_recorded() {
    let books = Books::new().await;
    let statement = books.import_rows(&[GRANT, GRANT]).await;
    for row in statement["rows"].as_array().unwrap() {
        books
            .enter("books/statement/record", json!({ "rows": [row["id"]] }))
            .await;
    }
    assert_eq!(books.balance().await, "100000");
}

#[tokio::test]
async fn of_two_entries_for_a_row_that_arrive_at_once_only_one_is_accepted() {
    let books = Books::new().await;
    books.import_rows(&[GRANT]).await;
    let eve = &books.coop.eve;
    let mut orders = Vec::new();
    for _ in 0..2 {
        let prepared = books.post("Eve", "books/statement/record", json!({})).await;
        orders.push(signed(&books, eve, &prepared["act"]).await);
    }
    let path = books.coop.api("orders");
    let both = async {
        tokio::join!(
            eve.api_post(&path, &orders[0]),
            eve.api_post(&path, &orders[1])
        )
    };
    let (first, second) = books.coop.club.while_polling(both).await;
    let mut statuses = [first.0, second.0];
    statuses.sort_unstable();
    assert_eq!(statuses, [202, 409], "{first:?} {second:?}");
    let waiting = books.get("Bo", "books").await["to_confirm"].take();
    assert_eq!(waiting.as_array().unwrap().len(), 1);

    let (accepted, order) = if first.0 == 202 {
        (first, &orders[0])
    } else {
        (second, &orders[1])
    };
    assert_eq!(
        eve.api_post(&path, order).await.1["receipt"],
        accepted.1["receipt"]
    );
}

#[tokio::test]
async fn a_similar_entry_or_payment_is_accepted_with_a_warning() {
    const CHECK: &str = "the same one";
    let mut books = Books::new().await;
    books.income(100_000, "2025-12-30", None).await;
    let income = json!({ "amount": 100_000, "description": "takings", "date": "2025-12-31" });
    let prepared = books.sign("Eve", "books/income", income).await;
    assert!(
        prepared["warnings"].to_string().contains(CHECK),
        "{prepared}"
    );
    let entry = books.get("Bo", "books").await["to_confirm"][0].take();
    assert!(entry["details"].to_string().contains(CHECK), "{entry}");
    books.confirm().await;

    for (name, amount, is_repeated) in [
        ("Roof Ltd", 40_000, false),
        ("roof ltd.", 40_000, true),
        ("Roof Ltd", 39_900, false),
    ] {
        let payee = json!({ "supplier": { "name": name } });
        let request = json!({ "payee": payee, "amount": amount, "description": "Roof" });
        books.sign("Ada", "books/payments", request).await;
        let page = books
            .coop
            .at(&format!("proposals/{}", books.coop.view().await.proposals));
        let vote = books.members[1].open(&page).await;
        assert_eq!(vote.html.contains(CHECK), is_repeated, "{}", vote.main());
        if is_repeated {
            save_page(vote, "repeated-payment-vote");
        }
        books.pass().await;
    }
    let to_pay = books.get("Eve", "books").await["to_pay"].take();
    let warned = to_pay.as_array().unwrap().iter();
    let warned: Vec<_> = warned
        .map(|payment| payment["warning"].is_string())
        .collect();
    assert_eq!(warned, [false, true, false], "{to_pay}");
    let page = books.coop.at("books");
    save_page(
        books.coop.eve.open(&page).await.shows(200, CHECK),
        "repeated-payment-to-pay",
    );
}
