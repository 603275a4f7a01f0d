//! Sends every form and POST route twice at once, and then a third time. Each must have its effect only once.
//!
//! `forms` finds the forms by following links, and `routes` finds the routes in the OpenAPI document. `stories`
//! and `rare_forms` take each form that moves money or changes a membership to its success.

mod forms;
mod rare_forms;
mod routes;
mod stories;

use std::collections::{BTreeMap, BTreeSet};

use serde_json::json;

use crate::Browser;
use crate::books_steps::Books;
use crate::coop::Coop;
use crate::inventory::contents;

/// The rows of each table of the web app's database.
type Tables = BTreeMap<String, Vec<String>>;

/// Text that no other row contains. Each submission adds its own number.
const MARK: &str = "Quagga";

/// Walt and Zoe never sign in.
const LIST: &str = "Name;Email;Office\nEvelyn Oakes;evelyn@example.org;secretary, treasurer\n\
    Ada Quill;ada@example.org;\nBo Marsh;bo@example.org;chair\nCy Núñez;cy@example.org;\nWalt Jensen;;\nZoe Last;;";

/// Returns a co-op with members who have no seat, an applicant, and a meeting that has begun.
async fn coop_in_session() -> Books {
    let mut coop = Coop::create("members", LIST).await;
    let links = coop.mail_invitations(1, &[], 3).await;
    let mut members = [
        coop.join(&links[0], "Ada").await,
        coop.join(&links[1], "Bo").await,
        coop.join(&links[2], "Cy").await,
    ];
    coop.club.confirm_officers(&coop.group, &mut members).await;
    let books = Books { coop, members };

    let switch = json!({ "is_on": true });
    let link = books.post("Eve", "join-requests/switch-link", switch).await;
    let (_, token) = link["link"].as_str().unwrap().rsplit_once('/').unwrap();
    let mut ivy = Browser::of(&books.coop.club.relay, "Ivy").await;
    let application = [("name", "Ivy Lane"), ("email", "ivy@example.org")];
    ivy.open(&format!("/ask-to-join/{token}")).await;
    ivy.send("ask-to-join", &application).await;

    let start = books.coop.club.world.now().await + crate::DAY;
    let meeting = json!({ "title": "Assembly", "at": start, "in_room": true });
    let meeting = books.post("Eve", "meetings", meeting).await;
    let election = json!({ "election": { "role": "chair", "places": 1 } });
    let question = json!({ "title": "Chair", "matter": election });
    let questions = format!("meetings/{}/questions", meeting["id"]);
    books.post("Eve", &questions, question).await;
    books.coop.club.waits_until(start).await;
    books
}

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
