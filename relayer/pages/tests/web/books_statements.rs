//! Bank statements: the reader's questions, and how rows are matched with the books.

use harness::browser::upload;
use harness::venture::books::today;
use serde_json::{Value, json};

use super::between;
use super::books_steps::{Books, column};

const IMPORT: [(&str, &str); 1] = [("form", "import-statement")];

#[track_caller]
fn assert_states(statement: &Value, states: &[&str]) {
    assert_eq!(
        column(&statement["rows"], "state"),
        json!(states),
        "{statement}"
    );
}

fn id(statement: &Value, row: usize) -> &str {
    statement["rows"][row]["id"].as_str().unwrap()
}

async fn change(books: &Books, row: &str, change: Value) -> Value {
    books
        .post(
            "Eve",
            "books/statement/rows",
            json!({ "id": row, "change": change }),
        )
        .await
}

#[tokio::test]
async fn a_doubtful_file_is_asked_about_and_the_answers_are_remembered() {
    let mut books = Books::new().await;
    let [page, statement] = ["books", "statement"].map(|page| books.coop.at(page));
    let eve = &mut books.coop.eve;
    upload(
        eve.open(&page).await,
        &IMPORT,
        "Date,Text,Amount,Branch\n03/04/2025,Rent,-5.00,North",
    )
    .await
    .shows(200, "Which day is “03/04/2025”?")
    .shows(200, "4 March 2025")
    .lacks("form-record");
    eve.open(&page)
        .await
        .shows(200, "The statement needs your answer");
    eve.open(&statement).await;
    eve.send("answer-reader", &[("answer", "month-first")])
        .await
        .shows(200, "4 March 2025 to 4 March 2025")
        .shows(200, "−€5");
    let roles = [
        ("role-0", "date"),
        ("role-1", "ignored"),
        ("role-2", "amount"),
        ("role-3", "description"),
    ];
    eve.send("correct-reading", &roles)
        .await
        .shows(200, "<strong>North</strong>");

    let next = books
        .import("Date,Text,Amount,Branch\n05/06/2025,Rent,-5.00,South")
        .await;
    assert_eq!(next["question"], Value::Null);
    assert_eq!(
        [&next["rows"][0]["date"], &next["rows"][0]["description"]],
        ["2025-05-06", "South"]
    );
    let problem = books
        .refused(
            "Eve",
            "books/statement/reading",
            json!({ "roles": ["date"] }),
            "refused",
        )
        .await;
    assert!(problem.contains("has 4 columns, but 1"), "{problem}");
    let kronor = "Date,Description,Amount,Currency\n2025-01-14,Grant,5000.00,SEK";
    upload(&mut books.coop.eve, &IMPORT, kronor)
        .await
        .shows(422, "amounts in SEK")
        .shows(422, "South");
}

#[tokio::test]
async fn amounts_without_signs_are_recorded_only_after_the_treasurer_confirms_them() {
    let mut books = Books::new().await;
    let unsigned = "Date,Text,Amount\n2025-01-14,Ada Quill dues,30.00";
    let statement = books.import(unsigned).await;
    assert_eq!(statement["rows"][0]["amount"], 3_000);
    let record = "books/statement/record";
    books
        .refused("Eve", record, json!({}), "statement-unconfirmed")
        .await;
    let page = books.coop.at("statement");
    let eve = books.coop.eve.open(&page).await;
    eve.shows(200, "Did that money come in or go out?")
        .lacks("Record this income")
        .send("answer-reader", &[("answer", "positive-is-in")])
        .await
        .shows(200, "Record this income");
    let next = books.import(&unsigned.replace("-01-", "-02-")).await;
    assert_ne!(next["question"], Value::Null);
    let answer = json!({ "answer": "positive-is-in" });
    books.post("Eve", "books/statement/reading", answer).await;
    books.post("Eve", record, json!({})).await;

    // The confirmation doesn't cover a card statement that happens to have the same headings.
    let card = "Date,Text,Amount\n2025-03-14,PAYMENT - THANK YOU,-45.00\n2025-03-15,Van,120.10";
    assert_states(&books.import(card).await, &[]);

    let gap =
        "Date,Text,Amount,Balance\n2025-04-01,Van,-10,90\n2025-04-02,Ida,5,95\n2025-04-09,Al,7,300";
    let statement = books.import(gap).await;
    assert_states(&statement, &["new"; 3]);
    let eve = books.coop.eve.open(&page).await;
    let row = between(&eve.html, "<strong>Al</strong>", "</li>");
    assert!(row.contains("The balance jumps at line 4"), "{row}");
    assert_eq!(eve.html.matches("The balance jumps").count(), 1);
}

#[tokio::test]
async fn each_row_without_a_sign_can_get_a_direction_and_no_answer_covers_another_file() {
    let mut books = Books::new().await;
    let reading = "books/statement/reading";
    let mixed = "Date,Description,Amount\n2025-01-21,Market stall takings,900.00\n\
        2025-01-22,Cafe Luna invoice 12,350.50\n2025-01-23,Bank fee,4.50";
    books.import(mixed).await;
    let page = books.coop.at("statement");
    let eve = books.coop.eve.open(&page).await;
    eve.shows(200, "all 3 rows, which add up to €1,255")
        .send("answer-reader", &[("answer", "mixed")])
        .await
        .shows(200, "In which rows did money go out?")
        .send("answer-directions", &[("shown", "2 3 4"), ("row-4", "on")])
        .await
        .shows(200, "−€4.50");
    let again = books.import(mixed).await;
    assert_eq!(
        column(&again["rows"], "amount"),
        json!([90_000, 35_050, -450])
    );

    let reopened = books
        .post("Eve", reading, json!({ "signs": "mixed" }))
        .await;
    let ticks = column(&reopened["question"]["rows"], "is_money_out");
    assert_eq!(ticks, json!([false, false, true]));
    let unknown = json!({ "money_out": ["9"] });
    books.refused("Eve", reading, unknown, "no-such-row").await;
    books
        .post("Eve", reading, json!({ "money_out": ["3"] }))
        .await;

    let answers = [
        json!({ "answer": "positive-is-in" }),
        json!({ "answer": "positive-is-out" }),
        json!({ "signs": "positive-is-in" }),
        json!({ "answer": "positive-is-out" }),
    ];
    for (month, answer) in (2..).zip(answers) {
        let file = format!(
            "Date,Description,Amount\n2025-0{month}-28,Flour,120.00\n2025-0{month}-28,Power,80.00"
        );
        let asked = books.import(&file).await;
        assert_ne!(asked["question"], Value::Null, "month {month}");
        let answered = books.post("Eve", reading, answer).await;
        assert_eq!(answered["question"], Value::Null, "month {month}");
    }
}

#[tokio::test]
async fn rows_are_matched_ticked_and_given_a_payer_one_by_one() {
    let mut books = Books::new().await;
    books.income(3_000, "2025-03-10", None).await;
    books.income(3_000, "2025-03-05", None).await;
    for days in [["06", "12"], ["09", "14"]] {
        let [first, second] = days.map(|day| format!("2025-03-{day},Cash paid in,30.00"));
        assert_states(
            &books
                .import_rows(&["2025-03-01,Stall,1.00", &first, &second])
                .await,
            &["new", "matched", "matched"],
        );
    }

    books.income(2_500, "2025-05-10", Some(2)).await;
    books.income(2_500, "2025-05-10", Some(3)).await;
    let may = books
        .import_rows(&[
            "2025-05-12,Cash paid in,50.00",
            "2025-05-13,Grant,400.00",
            "2025-05-13,C N,20.00",
            "2025-05-13,Not ours,9.00",
            "2025-05-13,Rent,-1.00",
        ])
        .await;
    assert_states(&may, &["question", "new", "new", "new", "new"]);
    let entries = column(&may["rows"][0]["entries"], "id");
    let too_few = json!({ "id": id(&may, 0), "change": { "matches": [entries[0]] } });
    let problem = books
        .refused("Eve", "books/statement/rows", too_few, "refused")
        .await;
    assert!(
        problem.contains("add up to €25, but the row is €50"),
        "{problem}"
    );

    let page = books.coop.at("statement");
    let eve = &mut books.coop.eve;
    eve.open(&format!("{page}/{}", id(&may, 2)))
        .await
        .send("row-payer", &[("payer", "4")])
        .await;
    eve.shows(200, "dues from Cy Núñez")
        .shows(200, "€25 · Ada Quill");
    let shown = [1, 2, 3].map(|row| id(&may, row)).join(" ");
    let ticked = [1, 2].map(|row| format!("row-{}", id(&may, row)));
    let fields = [
        ("shown", shown.as_str()),
        (ticked[0].as_str(), "on"),
        (ticked[1].as_str(), "on"),
    ];
    eve.send("record-missing", &fields)
        .await
        .shows(200, "€420")
        .shows(200, "€20 · Cy Núñez");
    books.coop.club.while_polling(eve.sign()).await;
    books.confirm().await;
    change(&books, id(&may, 0), json!({ "matches": entries })).await;
    let done = change(&books, id(&may, 3), json!("leave_out")).await;
    assert_states(&done, &["matched", "matched", "matched", "left_out", "new"]);
    assert_eq!(done["comparison"]["absent"], json!([]));
    assert_eq!(books.balance().await, "53000");
}

#[tokio::test]
pub(crate) async fn the_transfer_with_the_reference_wins_and_a_fee_is_recorded_as_a_charge() {
    let mut books = Books::new().await;
    books.income(30_000, "2025-11-01", None).await;
    let request = json!({ "payee": { "member": 3 }, "amount": 4_280, "description": "Flour" });
    books.sign("Ada", "books/payments", request).await;
    books.pass().await;
    let payment = books.get("Eve", "books").await["to_pay"][0]["id"].take();
    books
        .post(
            "Eve",
            "books/mark-paid",
            json!({ "id": payment, "reference": "TX-1" }),
        )
        .await;
    let group = books.coop.group.clone();
    let day = today(&mut books.coop.eve, &group).await;
    let rows = ["Cash TX-17,-42.80", "Account fee,-4.50"].map(|row| format!("{day},{row}"));
    let statement = books
        .import_rows(&[
            "2025-11-27,Cash withdrawal,-42.80",
            "2026-01-09,Transfer TX-1,-42.80",
            &rows[0],
            &rows[1],
        ])
        .await;
    assert_states(&statement, &["new", "matched", "new", "new"]);

    books
        .refused(
            "Eve",
            "books/statement/record",
            json!({ "charges": true }),
            "no-rows-chosen",
        )
        .await;
    let (shown, fee) = (
        [0, 2, 3].map(|row| id(&statement, row)).join(" "),
        format!("row-{}", id(&statement, 3)),
    );
    let mut eve = books.coop.club.member("Eve").await;
    books
        .coop
        .act(
            &mut eve,
            "statement",
            "record-charges",
            &[("shown", &shown), (&fee, "on")],
        )
        .await;
    assert_states(
        &books.get("Eve", "books/statement").await,
        &["new", "matched", "new", "matched"],
    );
    books.confirm().await;
    assert_eq!(books.balance().await, "25270");
    books.members[2]
        .open("/")
        .await
        .shows(200, "€4.50 left the bank account without a vote")
        .shows(200, "Account fee");
}

#[tokio::test]
async fn the_treasurer_ticks_the_opening_balance_and_can_change_her_choice() {
    let books = Books::new().await;
    let [page, report] = ["books", "report?year=2025"].map(|page| books.coop.at(page));
    let fields = [
        ("amount", "5000"),
        ("income-for", "Balance brought forward"),
        ("date", "2025-12-15"),
        ("first-entry-opening", "on"),
    ];
    let mut eve = books.coop.eve.copy_for(&books.coop.club.relay);
    eve.open(&page)
        .await
        .shows(200, "This is the opening balance");
    books
        .coop
        .act(&mut eve, "books", "record-income", &fields)
        .await;
    books.confirm().await;
    eve.open(&page).await.lacks("This is the opening balance");
    upload(
        &mut eve,
        &IMPORT,
        "Date,Description,Amount\n2025-12-09,Rent,-5.00\n2025-12-15,Stall,7.00",
    )
    .await
    .shows(200, "Included in the opening balance (1)")
    .shows(200, "The books began on this day")
    .lacks("form-record");

    let export = format!("{page}?table=books&format=csv");
    eve.open(&export)
        .await
        .shows(200, "category")
        .shows(200, "500000,\"opening\"");
    eve.open(&report)
        .await
        .shows(200, "Position on 31 December 2025");
    eve.send("mark-opening", &[("opening-entry", "none")])
        .await
        .shows(200, "Position on 31 December 2025");
    eve.open(&page)
        .await
        .shows(200, "This is the opening balance");
    eve.open(&export).await.shows(200, "500000,\"income\"");
    let id = books.get("Eve", "books/reversible").await["items"][0]["id"].take();
    books
        .post("Eve", "books/opening-entry", json!({ "id": id }))
        .await;
    let year = books.get("Ada", "books/report?year=2025").await;
    assert_eq!([&year["opening_balance"], &year["income"]], [500_000, 0]);
}
