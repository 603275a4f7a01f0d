//! The year's report and the bookkeeper's files count money alike.

use std::collections::BTreeMap;

use folkmoot_rules::Choice;
use folkmoot_services::books::{self, LedgerPart, ReportRow, YearReport, bank_ledger};
use folkmoot_services::secret::random_token;
use harness::site::input;
use serde_json::json;

use super::{DuesBook, rate};

fn by_category(rows: impl Iterator<Item = (bool, Vec<LedgerPart>)>) -> Vec<(&'static str, i64)> {
    let mut totals = BTreeMap::new();
    for (is_incoming, parts) in rows {
        let sign = if is_incoming { 1 } else { -1 };
        for part in parts {
            *totals.entry(part.category.as_str()).or_default() += sign * part.amount.cast_signed();
        }
    }
    totals
        .into_iter()
        .filter(|(_, amount)| *amount != 0)
        .collect()
}

pub(super) fn listed(rows: &[ReportRow]) -> Vec<(&str, i64)> {
    rows.iter()
        .map(|row| (row.label.as_str(), row.amount))
        .collect()
}

impl DuesBook {
    pub(super) async fn year_report(&self, name: &str, year: Option<i16>) -> YearReport {
        let visit = self.site.visit(name).await;
        let (cx, group) = visit.in_group(&self.address);
        Box::pin(books::year_report(
            cx,
            group,
            &input(json!({ "year": year })),
        ))
        .await
        .unwrap()
    }

    /// Returns each category's total, and checks that both files have the same.
    pub(super) async fn exported(&self) -> Vec<(&'static str, i64)> {
        let visit = self.site.visit(self.voters[0]).await;
        let (cx, group) = visit.in_group(&self.address);
        let ledger = books::ledger(cx, group).await.unwrap().into_iter();
        let bank = Box::pin(bank_ledger::rows(cx, group))
            .await
            .unwrap()
            .into_iter();
        let totals = by_category(ledger.map(|row| (row.is_incoming, row.parts)));
        assert_eq!(
            totals,
            by_category(bank.map(|row| (row.is_incoming, row.parts)))
        );
        totals
    }

    async fn enter(&self, draft: books::DraftEntry) {
        self.site
            .sign("Hana", &self.address, draft.order.message)
            .await;
        self.site.confirm("Hugo", &self.address).await;
    }

    async fn return_debit(&self, seat: u32, amount: u64) {
        let reference = self.account("Hana", seat).await.unwrap().reference;
        let visit = self.site.visit("Hana").await;
        let (cx, group) = visit.in_group(&self.address);
        let charge =
            input(json!({ "amount": amount, "description": format!("Returned {reference}") }));
        self.enter(
            books::record_charge(cx, group, charge, &random_token())
                .await
                .unwrap(),
        )
        .await;
    }

    pub(super) async fn reverse_oldest(&self) {
        let visit = self.site.visit("Hana").await;
        let (cx, group) = visit.in_group(&self.address);
        let (id, _) = books::reversible(cx, group).last().unwrap();
        self.enter(books::reverse_income(cx, group, &id, "key").await.unwrap())
            .await;
    }

    pub(super) async fn pay_share(&self, seat: u32, amount: u64) {
        self.pay(seat, amount).await;
        let id = self.payments(false).await.remove(0).id;
        let parts = json!([{ "account": seat, "fund": "capital", "amount": amount }]);
        self.correct(json!({ "credit": [{ "id": id, "parts": parts }] }))
            .await;
        self.answer("Hedy", true).await.unwrap();
    }
}

#[tokio::test]
async fn returned_debits_lower_the_dues_and_shares_are_not_income() {
    let club = DuesBook::new().await;
    club.wait_until("2026-02-01").await;
    club.set_dues(rate(4_000, "year", "2026-01-01")).await;
    for seat in 1..=3 {
        club.pay(seat, 4_000).await;
    }
    club.return_debit(2, 4_000).await;
    club.return_debit(3, 4_300).await;
    club.pay_share(2, 50_000).await;
    assert_eq!(
        club.exported().await,
        [("capital", 50_000), ("dues", 3_700)]
    );
    let report = club.year_report("Hugo", None).await;
    assert_eq!(
        (report.income, report.spending, report.share_capital),
        (3_700, 0, Some(50_000))
    );

    let id = club.payments(true).await.remove(0).id;
    club.correct(json!({ "credit": [{ "id": id, "parts": [{ "account": 3, "amount": 4_000 }] }] }))
        .await;
    assert_eq!(
        club.exported().await,
        [("capital", 50_000), ("dues", 4_000), ("spending", -300)]
    );
    let february = &club.year_report("Hugo", None).await.months[1];
    assert_eq!((february.income, february.spending), (4_000, 300));

    club.reverse_oldest().await;
    assert_eq!(
        club.exported().await,
        [("capital", 50_000), ("spending", -300)]
    );
    assert_eq!(club.year_report("Hugo", None).await.income, 0);
}

#[tokio::test]
async fn a_years_position_ignores_what_happened_afterwards() {
    let club = DuesBook::new().await;
    club.wait_until("2026-12-01").await;
    club.set_dues(rate(4_000, "year", "2026-01-01")).await;
    club.pay(1, 5_000).await;
    club.pay_share(2, 50_000).await;
    club.site
        .request_payment("Hana", &club.address, 20_000)
        .await;
    club.site
        .decide(&club.address, &club.voters, Choice::Yes)
        .await;

    club.wait_until("2027-02-01").await;
    club.pay(3, 8_000).await;
    club.pay_share(2, 7_000).await;
    let id = club
        .site
        .books("Hana", &club.address)
        .await
        .to_pay
        .remove(0)
        .id;
    let visit = club.site.visit("Hana").await;
    let (cx, group) = visit.in_group(&club.address);
    books::mark_paid(cx, group, &id, "TX-1").await.unwrap();

    let position = club.year_report("Hugo", Some(2026)).await.position.unwrap();
    assert_eq!(listed(&position.has), [("Money at the bank", 55_000)]);
    assert_eq!(listed(&position.is_owed), [("Unpaid dues", 8_000)]);
    assert_eq!(
        listed(&position.owes),
        [
            ("Approved but not yet paid", 20_000),
            ("Dues paid in advance", 1_000)
        ]
    );
    assert_eq!((position.net, position.share_capital), (42_000, 50_000));
    let position = club.year_report("Hugo", None).await.position.unwrap();
    assert_eq!((position.net, position.share_capital), (61_000, 57_000));
}

#[tokio::test]
async fn a_hidden_charge_is_not_called_a_payment_from_a_member() {
    let club = DuesBook::new().await;
    club.pay(3, 7_500).await;
    club.return_debit(3, 7_500).await;
    let visit = club.site.visit("Hugo").await;
    let (cx, group) = visit.in_group(&club.address);
    let rows = books::ledger(cx, group).await.unwrap();
    for (is_incoming, description) in [
        (true, "From a member"),
        (false, "Only officers see the details"),
    ] {
        let row = rows.iter().find(|row| row.is_incoming == is_incoming);
        assert_eq!(row.unwrap().description, description);
    }
}
