//! A REST request that a script sends again, after other changes or a restart.

use serde_json::{Value, json};

use super::DAY;
use super::books_steps::Books;

const CORRECTIONS: &str = "books/corrections";

/// A correction of capital waits for a second member.
fn arrears() -> Value {
    let change = json!({ "add": [{ "account": 2, "amount": 5_000, "fund": "capital" }] });
    json!({ "change": change, "reason": "Last year's capital" })
}

async fn with_dues() -> Books {
    let books = Books::new().await;
    let rate = json!({ "amount": 1_000, "every": "year", "first_day": "2026-01-01" });
    books
        .post("Eve", "books/dues", json!({ "rate": rate }))
        .await;
    books
}

async fn waiting(books: &Books) -> Vec<Value> {
    let mut page = books.get("Bo", CORRECTIONS).await;
    serde_json::from_value(page["items"].take()).unwrap()
}

async fn confirm(books: &Books) {
    let answer = json!({ "id": waiting(books).await[0]["id"], "confirm": true });
    books.post("Bo", "books/corrections/answer", answer).await;
}

async fn post_with_key(books: &Books, route: &str, body: &Value, key: &str) -> u16 {
    let club = &books.coop.club;
    let url = format!("{}{}", club.relay.api_url(), books.coop.api(route));
    let session = &books.coop.eve.cookies["folkmoot-session"];
    let request = club.world.http.post(url).bearer_auth(session).json(body);
    let response = request.header("idempotency-key", key).send().await.unwrap();
    response.status().as_u16()
}

#[tokio::test]
async fn a_correction_that_is_retried_after_another_change_counts_once() {
    let mut books = with_dues().await;
    books.post("Eve", CORRECTIONS, arrears()).await;
    books
        .post("Eve", "books/financial-year", json!({ "first_month": 4 }))
        .await;
    confirm(&books).await;
    books
        .refused("Eve", CORRECTIONS, arrears(), "already-done")
        .await;

    assert!(waiting(&books).await.is_empty());
    // The same correction can be meant twice, with a key of its own or on another day.
    assert_eq!(
        post_with_key(&books, CORRECTIONS, &arrears(), "second").await,
        200
    );
    assert_eq!(waiting(&books).await.len(), 1);

    books.coop.club = books.coop.club.restarted().await;
    books.coop.eve.via(&books.coop.club.relay);
    books
        .refused("Eve", CORRECTIONS, arrears(), "already-done")
        .await;
    books
        .coop
        .club
        .waits(std::time::Duration::from_secs(DAY + 1))
        .await;
    books.post("Eve", CORRECTIONS, arrears()).await;
}

#[tokio::test]
async fn a_key_makes_any_addition_count_once_and_a_refusal_does_not_use_it_up() {
    let books = with_dues().await;
    let token = json!({ "name": "Bookkeeper" });
    assert_eq!(post_with_key(&books, "tokens", &token, "one").await, 200);
    books
        .post("Eve", "books/financial-year", json!({ "first_month": 4 }))
        .await;
    assert_eq!(post_with_key(&books, "tokens", &token, "one").await, 409);

    let unknown =
        json!({ "change": { "add": [{ "account": 99, "amount": 1 }] }, "reason": "Nobody" });
    let first = post_with_key(&books, CORRECTIONS, &unknown, "two").await;
    assert!(first >= 400 && first != 409, "{first}");
    assert_eq!(
        post_with_key(&books, CORRECTIONS, &unknown, "two").await,
        first
    );
}
