//! How the rows of overlapping bank statements are matched with the books. Amounts are in cents.

mod duplicates;
mod opening;

use folkmoot_services::Error;
use folkmoot_services::books::{self, Order};
use folkmoot_services::secret::random_token;
use harness::setup::Setup;
use harness::site::{DefaultSite, input};
use serde_json::{Value, json};

const TREASURER: &str = "Evelyn Oakes";
const CHAIR: &str = "Bo Marsh";

struct Books {
    site: DefaultSite,
    club: String,
}

impl Books {
    async fn new() -> Self {
        static SETUP: Setup = Setup::new();
        let build = async || {
            let site = DefaultSite::empty().await;
            let people = [TREASURER, "Ada Quill", CHAIR, "Cy Núñez"];
            let club = site.add_club("Corner Shop", &people).await;
            (site, [club])
        };
        let (site, [club]) = SETUP.copy(build).await;
        Self { site, club }
    }

    async fn statement(&self) -> Value {
        let visit = self.site.visit(TREASURER).await;
        let (cx, group) = visit.in_group(&self.club);
        json!(books::statement_view(cx, group).await.unwrap())
    }

    async fn import(&self, file: &str) -> Value {
        let visit = self.site.visit(TREASURER).await;
        let (cx, group) = visit.in_group(&self.club);
        books::import_statement(cx, group, file.as_bytes())
            .await
            .unwrap();
        self.statement().await
    }

    /// Confirms that positive amounts are income, if that is asked.
    async fn import_rows(&self, rows: &[&str]) -> Value {
        let file = format!("Date,Description,Amount\n{}", rows.join("\n"));
        let statement = self.import(&file).await;
        if statement["question"].is_null() {
            return statement;
        }
        let visit = self.site.visit(TREASURER).await;
        let (cx, group) = visit.in_group(&self.club);
        let answer = input(json!({ "answer": "positive-is-in" }));
        books::correct_reading(cx, group, &answer).await.unwrap();
        self.statement().await
    }

    async fn change(&self, row: &Value, change: &str) -> Value {
        let visit = self.site.visit(TREASURER).await;
        let (cx, group) = visit.in_group(&self.club);
        let update = input(json!({ "id": row["id"], "change": change }));
        books::update_row(cx, group, &update).await.unwrap();
        self.statement().await
    }

    async fn record_new_rows(&self) -> Result<(), Error> {
        let visit = self.site.visit(TREASURER).await;
        let (cx, group) = visit.in_group(&self.club);
        let draft = books::record_rows(cx, group, &input(json!({})), &random_token()).await?;
        Box::pin(self.sign_and_confirm(draft.order)).await;
        Ok(())
    }

    async fn income(&self, amount: u64, date: &str) {
        let visit = self.site.visit(TREASURER).await;
        let (cx, group) = visit.in_group(&self.club);
        let income = input(json!({ "amount": amount, "description": "Takings", "date": date }));
        let draft = books::record_income(cx, group, income, &random_token()).await;
        Box::pin(self.sign_and_confirm(draft.unwrap().order)).await;
    }

    async fn sign_and_confirm(&self, order: Order) {
        self.site.sign(TREASURER, &self.club, order.message).await;
        self.site.confirm(CHAIR, &self.club).await;
    }
}

fn column(rows: &Value, field: &str) -> Value {
    rows.as_array()
        .unwrap()
        .iter()
        .map(|row| row[field].clone())
        .collect()
}

#[track_caller]
fn assert_states(statement: &Value, states: &[&str]) {
    assert_eq!(
        column(&statement["rows"], "state"),
        json!(states),
        "{statement}"
    );
}

#[tokio::test]
async fn identical_transfers_on_a_day_that_two_statements_split_are_both_counted() {
    let books = Books::new().await;
    books
        .import_rows(&["2025-01-02,Rent,-5.00", "2025-01-14,Stall,30.00"])
        .await;
    books.record_new_rows().await.unwrap();
    let rest = [
        "2025-01-14,Raffle,30.00",
        "2025-01-14,Stall,30.00",
        "2025-01-20,Rent,-5.00",
    ];
    let doubtful = books.import_rows(&rest).await;
    assert_states(&doubtful, &["new", "question", "new"]);
    books.change(&doubtful["rows"][1], "new").await;
    assert_states(&books.import_rows(&rest).await, &["new"; 3]);
    books.record_new_rows().await.unwrap();
    assert_states(
        &books.import_rows(&rest).await,
        &["matched", "matched", "new"],
    );
    assert_eq!(books.site.balance(TREASURER, &books.club).await, 9_000);

    // A balance or the bank's own ID settles it, either way.
    for (month, heading, [first, repeated, second]) in [
        (
            "04",
            "Balance",
            [["95", "125"], ["125", "120"], ["155", "150"]],
        ),
        (
            "08",
            "Transaction ID",
            [["A1", "A2"], ["A2", "A4"], ["A3", "A4"]],
        ),
    ] {
        let headings = format!("Date,Text,Amount,{heading}");
        let earlier = format!(
            "{headings}\n2025-{month}-02,Rent,-5,{}\n2025-{month}-14,Stall,30,{}",
            first[0], first[1]
        );
        books.import(&earlier).await;
        books.record_new_rows().await.unwrap();
        let later = |cells: [&str; 2]| {
            format!(
                "{headings}\n2025-{month}-14,Stall,30,{}\n2025-{month}-20,Rent,-5,{}",
                cells[0], cells[1]
            )
        };
        assert_states(&books.import(&later(second)).await, &["new", "new"]);
        let (earlier, repeated) = (earlier.replace("-14,", "-24,"), later(repeated));
        books.import(&earlier).await;
        books.record_new_rows().await.unwrap();
        let repeated = repeated.replace("-14,", "-24,").replace("-20,", "-28,");
        assert_states(&books.import(&repeated).await, &["matched", "new"]);
    }
}

#[tokio::test]
async fn a_reworded_or_redated_row_is_not_new_income() {
    let books = Books::new().await;
    let first = books
        .import_rows(&["2025-01-14,Ada Quill dues,30.00"])
        .await;
    assert_eq!(first["rows"][0]["suggested_payer"], 2);
    books.record_new_rows().await.unwrap();
    let capitals = books
        .import_rows(&["2025-01-14,ADA QUILL DUES,30.00"])
        .await;
    assert_states(&capitals, &["matched"]);
    let reworded = books
        .import_rows(&["2025-01-14,SEPA CREDIT 77812,30.00"])
        .await;
    assert_states(&reworded, &["question"]);
    assert_states(&books.change(&reworded["rows"][0], "new").await, &["new"]);
    let other_member = books.import_rows(&["2025-01-14,Bo Marsh dues,30.00"]).await;
    assert_states(&other_member, &["new"]);
    let redated = books
        .import_rows(&["2025-01-15,Ada Quill dues,30.00"])
        .await;
    assert_states(&redated, &["question"]);
    assert_eq!(redated["comparison"]["agrees"], false);
    let refused = books.record_new_rows().await.unwrap_err();
    assert_eq!(refused.code, "no-rows-chosen");
    assert_states(
        &books.change(&redated["rows"][0], "same").await,
        &["matched"],
    );

    // The answer carries over to an overlapping statement, in which a second, identical row is new.
    let row = "2025-01-15,Ada Quill dues,30.00";
    let overlapping = books
        .import_rows(&["2025-01-10,Stall,1.00", row, row])
        .await;
    assert_states(&overlapping, &["new", "matched", "new"]);

    let payers = books
        .import_rows(&[
            "2025-08-14,ADA SMITH 12 QUILL ROAD,30.00",
            "2025-08-14,J SMITH 3 BO MARSH LANE,30.00",
            "2025-08-14,\"MARSH, BO\",30.00",
            "2025-08-14,CY J NUNEZ,30.00",
            "2025-08-14,Dues of Ada Quill and Bo Marsh,30.00",
            "2025-08-14,Rent,-30.00",
        ])
        .await;
    assert_eq!(
        column(&payers["rows"], "suggested_payer"),
        json!([null, null, 3, 4, null, null])
    );
}

#[tokio::test]
async fn income_that_the_bank_never_shows_is_listed_across_the_turn_of_a_month() {
    let books = Books::new().await;
    books.income(7_700, "2025-06-30").await;
    books.income(600, "2025-06-29").await;
    let june = books
        .import_rows(&["2025-06-01,Stall,5.00", "2025-06-30,Stall,6.00"])
        .await;
    assert_states(&june, &["new", "matched"]);
    assert_eq!(
        june["comparison"]["unseen"],
        json!(["$77 · Takings · 30 June 2025"])
    );
    books.record_new_rows().await.unwrap();

    let july = books
        .import_rows(&["2025-07-01,Stall,7.00", "2025-07-31,Stall,8.00"])
        .await;
    assert_states(&july, &["new", "new"]);
    books.record_new_rows().await.unwrap();
    let bank = json!(books.site.books(TREASURER, &books.club).await.bank);
    assert_eq!(bank["absent"], json!(["$77 · Takings · 30 June 2025"]));
    assert_eq!(bank["agrees"], false);
}

#[tokio::test]
async fn a_batch_and_its_details_count_once_in_either_order() {
    let details: &[&str] = &[
        "2025-01-14,Ivy Oak tickets,12.00",
        "2025-01-14,Kit Elm tickets,24.00",
    ];
    let batch: &[&str] = &["2025-01-14,Collected payments,36.00"];
    for (first, second) in [(details, batch), (batch, details)] {
        let books = Books::new().await;

        books.import_rows(first).await;
        books.record_new_rows().await.unwrap();
        let asked = books.import_rows(second).await;
        assert_states(&asked, &vec!["question"; second.len()]);
        assert_eq!(
            books.record_new_rows().await.unwrap_err().code,
            "no-rows-chosen"
        );
        let answered = books.change(&asked["rows"][0], "same").await;
        assert_states(&answered, &vec!["matched"; second.len()]);
        assert_eq!(answered["comparison"]["expected_balance"], 3_600);
    }
}

#[tokio::test]
async fn a_long_file_is_refused_before_its_rows_are_read() {
    let books = Books::new().await;
    let visit = books.site.visit(TREASURER).await;
    let (cx, group) = visit.in_group(&books.club);
    // Reading any of these rows would give another error.
    for (start, row, count) in [
        (
            "Date,Description,Amount\n",
            "2999-01-14,Stall,1.00\n",
            3_000,
        ),
        (
            "Date,Description,Amount\r",
            "2999-01-14,Stall,1.00\r",
            20_000,
        ),
        ("<OFX>", "<STMTTRN>", 20_000),
        ("<Document><BkToCstmrStmt>", "<Ntry></Ntry>", 20_000),
        (":20:1\n", ":61:\n", 20_000),
    ] {
        let file = format!("{start}{}", row.repeat(count));
        let error = books::import_statement(cx, group, file.as_bytes())
            .await
            .unwrap_err();
        assert!(
            error.detail.contains("rows, and a statement can have 2"),
            "{start}: {error}"
        );
    }
}
