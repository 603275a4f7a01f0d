//! The opening entry, and the rows of a statement that it includes.

use folkmoot_services::books::{self, ReportQuery, opening_entry};
use harness::site::input;
use serde_json::{Value, json};

use super::{Books, CHAIR, TREASURER, assert_states};

const DECEMBER: &str = "Date,Description,Amount,Balance
2026-12-03,Council grant,400.00,1200.00
2026-12-09,Hall rent,-200.00,1000.00
2026-12-21,Cake stall,30.00,1030.00";

impl Books {
    /// Records $1,000 on 15 December.
    async fn opened(description: &str, opening: Option<bool>) -> Self {
        let books = Self::new().await;
        books.site.wait_until("2026-12-30T12:00Z").await;
        let visit = books.site.visit(TREASURER).await;
        let (cx, group) = visit.in_group(&books.club);
        let income = input(
            json!({ "amount": 100_000, "description": description, "date": "2026-12-15", "opening": opening }),
        );
        let draft = books::record_income(cx, group, income, "key")
            .await
            .unwrap();
        Box::pin(books.sign_and_confirm(draft.order)).await;
        drop(visit);
        books
    }

    async fn opening_and_income(&self) -> [i64; 2] {
        let visit = self.site.visit(CHAIR).await;
        let (cx, group) = visit.in_group(&self.club);
        let report = Box::pin(books::year_report(cx, group, &ReportQuery::default()))
            .await
            .unwrap();
        [report.opening_balance, report.income]
    }

    async fn mark(&self, name: &str, id: Value) -> Result<(), u16> {
        let visit = self.site.visit(name).await;
        let (cx, group) = visit.in_group(&self.club);
        opening_entry::mark(cx, group, &input(json!({ "id": id })))
            .await
            .map_err(|error| error.status)
    }
}

#[tokio::test]
async fn the_flag_decides_and_released_wordings_count_without_it() {
    for (description, flag, wanted) in [
        ("Balance brought forward", Some(true), [100_000, 0]),
        ("Opening balance", Some(false), [0, 100_000]),
        ("saldo inicial", None, [100_000, 0]),
    ] {
        assert_eq!(
            Books::opened(description, flag)
                .await
                .opening_and_income()
                .await,
            wanted,
            "{description}"
        );
    }
}

#[tokio::test]
async fn earlier_rows_are_part_of_the_opening_balance() {
    let books = Books::opened("Brought forward", Some(true)).await;
    assert_states(
        &books.import(DECEMBER).await,
        &["matched", "matched", "new"],
    );
    books.record_new_rows().await.unwrap();
    assert_eq!(books.statement().await["comparison"]["agrees"], true);
    assert_eq!(books.opening_and_income().await, [100_000, 3_000]);

    let november = books.import("Date,Description,Amount,Balance\n2026-11-03,Stall,50.00,900.00\n2026-11-09,Rent,-100.00,800.00").await;
    assert_states(&november, &["matched"; 2]);
    assert_eq!(november["comparison"]["agrees"], true, "{november}");
}

#[tokio::test]
async fn an_earlier_row_is_no_later_entry_of_the_same_amount() {
    let books = Books::opened("Brought forward", Some(true)).await;
    books.income(3_000, "2026-12-16").await;
    let file = "Date,Description,Amount,Balance\n2026-12-14,Stall,30.00,1000.00\n2026-12-21,Stall,30.00,1030.00";
    let statement = books.import(file).await;
    assert_states(&statement, &["matched"; 2]);
    assert_eq!(statement["comparison"]["agrees"], true, "{statement}");
}

#[tokio::test]
async fn the_opening_balance_is_missing_again_once_it_is_reversed() {
    let is_missing = async |books: &Books| {
        let visit = books.site.visit(TREASURER).await;
        let (cx, group) = visit.in_group(&books.club);
        opening_entry::is_missing(cx, group).await.unwrap()
    };
    assert!(is_missing(&Books::opened("Raffle", None).await).await);
    let books = Books::opened("Brought forward", Some(true)).await;
    assert!(!is_missing(&books).await);

    let visit = books.site.visit(TREASURER).await;
    let (cx, group) = visit.in_group(&books.club);
    let (id, _) = books::reversible(cx, group).next().unwrap();
    let reversal = books::reverse_income(cx, group, &id, "key").await;
    Box::pin(books.sign_and_confirm(reversal.unwrap().order)).await;
    assert!(is_missing(&books).await);
}

#[tokio::test]
async fn rows_of_the_opening_day_are_asked_about_unless_the_balances_decide() {
    let books = Books::opened("Brought forward", Some(true)).await;
    let file = "Date,Description,Amount,Balance\n2026-12-15,Rent,-5.00,1000.00\n2026-12-15,Stall,7.00,1007.00\n2026-12-17,Grant,1000.00,2007.00";
    assert_states(&books.import(file).await, &["matched", "new", "new"]);

    let asked = books
        .import_rows(&[
            "2026-12-15,Fee,-1.00",
            "2026-12-15,Tea,2.00",
            "2026-12-15,Cake,3.00",
        ])
        .await;
    assert_states(&asked, &["question"; 3]);
    books.change(&asked["rows"][0], "same").await;
    assert_states(
        &books.change(&asked["rows"][1], "same").await,
        &["matched", "matched", "question"],
    );
    books.change(&asked["rows"][2], "new").await;
    books.record_new_rows().await.unwrap();
    assert_eq!(books.opening_and_income().await, [100_000, 300]);
}

#[tokio::test]
async fn a_group_marks_its_opening_entry_later_and_recorded_rows_stay() {
    let books = Books::opened("Brought forward", None).await;
    assert_states(&books.import(DECEMBER).await, &["new"; 3]);
    books.record_new_rows().await.unwrap();
    let visit = books.site.visit(TREASURER).await;
    let (cx, group) = visit.in_group(&books.club);
    let id = json!(
        opening_entry::candidates(cx, group)
            .await
            .unwrap()
            .pop()
            .unwrap()
            .id
    );
    assert_eq!(books.mark(CHAIR, id.clone()).await, Err(403));
    assert_eq!(books.mark(TREASURER, json!("other")).await, Err(404));

    books.mark(TREASURER, id).await.unwrap();
    assert_eq!(books.opening_and_income().await, [100_000, 43_000]);
    let statement = books.statement().await;
    assert_states(&statement, &["matched"; 3]);
    assert!(
        statement["warnings"].to_string().contains("count twice"),
        "{statement}"
    );

    books.mark(TREASURER, Value::Null).await.unwrap();
    assert_eq!(books.opening_and_income().await, [0, 143_000]);
}

#[tokio::test]
async fn a_row_that_equals_the_opening_balance_is_asked_about() {
    let books = Books::opened("Brought forward", Some(true)).await;
    let asked = books.import_rows(&["2026-12-15,Ada Quill,1000.00"]).await;
    assert_states(&asked, &["question"]);
    books.change(&asked["rows"][0], "new").await;
    books.record_new_rows().await.unwrap();
    assert_eq!(books.opening_and_income().await, [100_000; 2]);

    let books = Books::opened("Brought forward", Some(true)).await;
    for (balance, state) in [("2000.00", "new"), ("1000.00", "matched")] {
        let file = format!(
            "Date,Description,Amount,Balance\n2026-12-15,Deposit,1000.00,{balance}\n2026-12-16,Fee,-1000.00,{}",
            if state == "new" { "1000.00" } else { "0.00" }
        );
        assert_states(&books.import(&file).await, &[state, "new"]);
    }
}
