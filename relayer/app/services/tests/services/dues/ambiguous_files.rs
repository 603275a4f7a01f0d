//! Statements that would give a wrong total without the treasurer's answer, or without their own balance.

use folkmoot_services::books;
use harness::site::input;
use serde_json::json;

use super::DuesBook;

const TWO_ACCOUNTS_CSV: &str = "Account number,Date,Description,Amount
11112222,2026-11-16,Ada Stone dues,30.00
11112222,2026-11-17,To savings,-500.00
33334444,2026-11-17,From current account,500.00
33334444,2026-11-30,Interest,1.20";

const TWO_ACCOUNTS_MT940: &str = ":20:NOV
:25:11112222
:28C:11
:60F:C261101USD500,00
:61:2611161116C30,00NTRFNONREF
:86:Ada Stone dues
:62F:C261130USD530,00
-
:20:NOV
:25:33334444
:28C:11
:60F:C261101USD9000,00
:61:2611161116C2,00NTRFNONREF
:86:Interest
:62F:C261130USD9002,00
-";

const PENDING_ROWS: &str = "Date,Name,Type,Status,Currency,Amount,Balance
2026-11-16,Mill Hall,Payment,Completed,USD,-40.00,-40.00
2026-11-16,,Top-up from bank,Pending,USD,40.00,0.00
2026-11-17,Print Shop,Payment,Completed,USD,-15.00,-15.00
2026-11-17,,Top-up from bank,Pending,USD,15.00,0.00
2026-11-20,Ada Stone,Payment,Completed,USD,30.00,30.00";

const FEE_WITH_ITS_OWN_ROW: &str = "ID,Date,Amount,Currency,Description,Total fees
T-1,2026-11-16,200.00,USD,Grant,0.00
T-2,2026-11-17,-100.00,USD,Sent to Mill Hall,1.50
T-2,2026-11-17,-1.50,USD,Charges for T-2,0.00";

#[tokio::test]
async fn at_most_one_answer_gives_each_file_its_right_total() {
    for (file, answer, total) in [
        (TWO_ACCOUNTS_CSV, Some("11112222"), -47_000),
        (TWO_ACCOUNTS_MT940, Some("11112222"), 3_000),
        (PENDING_ROWS, None, 3_000),
        (FEE_WITH_ITS_OWN_ROW, Some("fees-included"), 9_850),
    ] {
        let club = DuesBook::new().await;
        club.wait_until("2026-12-01").await;
        let visit = club.site.visit("Hana").await;
        let (cx, group) = visit.in_group(&club.address);
        books::import_statement(cx, group, file.as_bytes())
            .await
            .unwrap();
        if let Some(answer) = answer {
            let asked = books::statement_view(cx, group).await.unwrap();
            let mut options = asked.question.unwrap().options.into_iter();
            let option =
                options.find(|option| option.id == answer || option.label.contains(answer));
            let correction = input(json!({ "answer": option.unwrap().id }));
            books::correct_reading(cx, group, &correction)
                .await
                .unwrap();
        }
        let view = books::statement_view(cx, group).await.unwrap();
        assert!(view.question.is_none(), "{view:?}");
        let totals = view.totals.unwrap();
        assert_eq!(totals.money_in - totals.money_out.abs(), total, "{file}");
    }
}
