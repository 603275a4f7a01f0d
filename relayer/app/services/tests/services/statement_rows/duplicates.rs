//! Books in which an earlier release has confirmed one entry twice. This site has no relayer's check, so it can too.

use folkmoot_rules::SeatId;
use folkmoot_services::books::{self, Order, ReportQuery, accounts};
use folkmoot_services::secret::random_token;
use harness::site::input;
use serde_json::json;

use super::{Books, TREASURER};

impl Books {
    /// Returns the balance, the report's closing balance, and the number of items that can be reversed.
    async fn figures(&self) -> [i64; 3] {
        let visit = self.site.visit(TREASURER).await;
        let (cx, group) = visit.in_group(&self.club);
        let report = Box::pin(books::year_report(cx, group, &ReportQuery::default())).await;
        let balance = self.site.balance(TREASURER, &self.club).await;
        let reversible = books::reversible(cx, group).count();
        [
            balance.cast_signed(),
            report.unwrap().closing_balance,
            reversible.try_into().unwrap(),
        ]
    }

    async fn paid_by(&self, member: SeatId) -> i64 {
        let visit = self.site.visit(TREASURER).await;
        let account = Box::pin(accounts::account(visit.context(), &self.club, member)).await;
        -account.unwrap().owed
    }

    async fn newest_reversal(&self) -> Order {
        let visit = self.site.visit(TREASURER).await;
        let (cx, group) = visit.in_group(&self.club);
        let (id, _) = books::reversible(cx, group).next().unwrap();
        let draft = books::reverse_income(cx, group, &id, &random_token()).await;
        draft.unwrap().order
    }

    async fn confirm_twice(&self, order: Order) {
        for _ in 0..2 {
            self.site
                .sign_unchecked(TREASURER, &self.club, order.message.clone())
                .await;
            self.site.confirm(super::CHAIR, &self.club).await;
        }
    }

    /// Records $1,000, and twice the same $500 from the second member.
    async fn with_duplicate() -> Self {
        let books = Self::new().await;
        books.income(100_000, "2026-01-01").await;
        let visit = books.site.visit(TREASURER).await;
        let (cx, group) = visit.in_group(&books.club);
        let rate = json!({ "amount": 1_000, "every": "month", "first_day": "2026-12-01" });
        let dues = books::set_dues(cx, group, input(json!({ "rate": rate })));
        Box::pin(dues).await.unwrap();
        let income = input(json!({ "amount": 50_000, "description": "Dues", "payer": 2 }));
        let draft = books::record_income(cx, group, income, "key").await;
        Box::pin(books.confirm_twice(draft.unwrap().order)).await;
        drop(visit);
        books
    }
}

#[tokio::test]
async fn duplicates_are_reversed_one_by_one() {
    let books = Box::pin(Books::with_duplicate()).await;
    assert_eq!(books.figures().await, [200_000, 200_000, 3]);
    for (figures, paid) in [([150_000, 150_000, 2], 50_000), ([100_000, 100_000, 1], 0)] {
        Box::pin(books.sign_and_confirm(books.newest_reversal().await)).await;
        assert_eq!(books.figures().await, figures);
        assert_eq!(books.paid_by(SeatId(2)).await, paid);
    }
}

#[tokio::test]
async fn the_report_follows_the_balance_after_a_reversal_that_was_confirmed_twice() {
    let books = Books::new().await;
    books.income(100_000, "2026-01-01").await;
    books.income(30_000, "2026-01-01").await;
    Box::pin(books.confirm_twice(books.newest_reversal().await)).await;
    assert_eq!(books.figures().await, [70_000, 70_000, 1]);
}
