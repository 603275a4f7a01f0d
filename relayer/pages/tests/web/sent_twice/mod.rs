//! Sends every form and POST route twice at once, and then a third time. Each must have its effect only once.
//!
//! `forms` finds the forms by following links, and `routes` finds the routes in the OpenAPI document.

mod forms;
mod routes;

use std::collections::{BTreeMap, BTreeSet};

use serde_json::json;

use crate::books_steps::Books;
use crate::inventory::contents;

/// The rows of each table of the web app's database.
type Tables = BTreeMap<String, Vec<String>>;

/// Text that no other row contains. Each submission adds its own number.
const MARK: &str = "Quagga";

/// Returns a co-op with a meeting, a thread, a poll, dues, a statement, a payment to make and an entry to confirm.
async fn busy_coop() -> Books {
    let mut books = Books::new().await;
    books.income(100_000, "2025-12-01", None).await;
    for (name, amount) in [("Eve", 1_000), ("Ada", 2_000), ("Ada", 3_000)] {
        let request = json!({ "payee": "me", "amount": amount, "description": "Flour" });
        books.sign(name, "books/payments", request).await;
        books.pass().await;
    }
    let rate = json!({ "amount": 1_000, "every": "month", "first_day": "2026-01-01" });
    books
        .post("Eve", "books/dues", json!({ "rate": rate }))
        .await;
    books
        .import_rows(&["2025-12-30,Council grant,500.00", "2025-12-31,Fee,-2.00"])
        .await;
    books
        .sign(
            "Eve",
            "books/income",
            json!({ "amount": 700, "description": "Stall" }),
        )
        .await;
    let at = books.coop.club.world.now().await + 30 * crate::DAY;
    books
        .post(
            "Eve",
            "meetings",
            json!({ "title": "Assembly", "at": at, "in_room": true }),
        )
        .await;
    books
        .post(
            "Eve",
            "threads",
            json!({ "title": "Awning", "text": "Blue?" }),
        )
        .await;
    let poll = json!({ "question": "Where?", "choices": ["Hall", "Park"], "days": 5 });
    books.post("Eve", "polls", poll).await;
    books
}

async fn tables(books: &Books) -> Tables {
    books.coop.club.settles().await;
    contents(
        &books
            .coop
            .club
            .config
            .database
            .with_extension("pages.sqlite"),
    )
    .await
}

/// Removes the numbers and hashes in which two copies of one row would differ.
fn without_ids(row: &str) -> String {
    row.replace(|letter: char| letter.is_ascii_hexdigit(), "")
}

/// Names the tables that have two alike rows with a submission's text.
fn with_two_copies(tables: &Tables, mark: &str) -> Vec<String> {
    let doubled = tables.iter().filter(|(_, rows)| {
        let mut seen = BTreeSet::new();
        let mut own = rows.iter().filter(|row| row.contains(mark));
        !own.all(|row| seen.insert(without_ids(row)))
    });
    doubled.map(|(table, _)| table.clone()).collect()
}

/// Names the tables whose rows differ. A register's version only tells the caches to read it again.
fn changed(before: &Tables, after: &Tables) -> Vec<String> {
    let different = after.iter().filter(|(table, rows)| match table.as_str() {
        "registers" => without_ids(&before[*table].concat()) != without_ids(&rows.concat()),
        _ => before[*table] != **rows,
    });
    different.map(|(table, _)| table.clone()).collect()
}
