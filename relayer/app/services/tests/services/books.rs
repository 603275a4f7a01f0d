//! Income, payments and dues in a club's books.

use folkmoot_rules::{Choice, SeatId, Status};
use folkmoot_services::books::{self, ReportQuery, bank_details};
use folkmoot_services::notices::{Kind, Notice};
use folkmoot_services::paths;
use folkmoot_wallets::normalize_text_signature;
use harness::club::HIKERS;
use harness::keys::Passkey;
use harness::site::{DefaultSite, input};
use serde_json::json;

const HEDY: SeatId = SeatId(3);

/// Has the club approve a repayment to Hedy, and returns the payment's ID.
async fn repay_hedy(site: &DefaultSite, club: &str, description: &str, amount: u64) -> String {
    let visit = site.visit("Hedy").await;
    let (cx, group) = visit.in_group(club);
    let request = input(json!({ "payee": "me", "amount": amount, "description": description }));
    let order = books::request_payment(cx, group, request).await.unwrap();
    site.sign("Hedy", club, order.message).await;
    site.decide(club, &HIKERS, Choice::Yes).await;
    let mut payments = site.books("Hana", club).await.to_pay.into_iter();
    let payment = payments.find(|payment| payment.description == description);
    payment.unwrap().id
}

async fn notice_for_hedy(site: &DefaultSite, club: &str) -> Notice {
    let visit = site.visit("Hedy").await;
    let (cx, group) = visit.in_group(club);
    books::updates(cx, group).await.unwrap().remove(0)
}

#[tokio::test]
async fn income_counts_once_a_second_member_has_confirmed_it() {
    let (site, club) = DefaultSite::with_club().await;
    site.record_income("Hana", &club, 30_000, None).await;
    assert_eq!(site.balance("Hedy", &club).await, 0);
    let entry = site.books("Hana", &club).await.to_confirm.remove(0);

    let hana = site.visit("Hana").await;
    let (cx, group) = hana.in_group(&club);
    let refused = books::confirm_entry(cx, group, &entry.id).await;
    assert_eq!(refused.err().unwrap().code, "not-the-confirmer");

    // The contract refuses her too, if she signs the message that was prepared for Hugo.
    let hugo = site.visit("Hugo").await;
    let (cx, group) = hugo.in_group(&club);
    let order = books::confirm_entry(cx, group, &entry.id).await.unwrap();
    let refused = site.try_to_sign("Hana", &club, order.message.clone()).await;
    assert_eq!(
        refused.unwrap_err().code.as_str(),
        "/problems/would-be-refused"
    );
    site.sign("Hugo", &club, order.message).await;
    assert_eq!(site.balance("Hedy", &club).await, 30_000);
}

#[tokio::test]
async fn only_an_approved_payment_is_a_task_and_only_until_it_is_paid() {
    let (site, club) = DefaultSite::with_club().await;
    site.fund(&club, &HIKERS).await;
    site.request_payment("Hedy", &club, 90_000).await;
    assert_eq!(
        site.decide(&club, &HIKERS, Choice::No).await,
        Status::Rejected
    );
    assert!(site.tasks("Hana", &club).await.is_empty());

    site.request_payment("Hedy", &club, 4_280).await;
    site.decide(&club, &HIKERS, Choice::Yes).await;
    assert_eq!(site.balance("Hana", &club).await, 95_720);
    assert_eq!(site.tasks("Hana", &club).await, ["pay"]);

    let payment = site.books("Hana", &club).await.to_pay.remove(0);
    assert_eq!(payment.payee, "Lakeside");
    let hana = site.visit("Hana").await;
    let (cx, group) = hana.in_group(&club);
    books::mark_paid(cx, group, &payment.id, "TX-17")
        .await
        .unwrap();
    assert!(site.tasks("Hana", &club).await.is_empty());
}

async fn set_monthly_dues(site: &DefaultSite, club: &str, amount: u64, first_day: &str) {
    let hana = site.visit("Hana").await;
    let (cx, group) = hana.in_group(club);
    let rate = json!({ "amount": amount, "every": "month", "first_day": first_day });
    let dues = input(json!({ "rate": rate }));
    books::set_dues(cx, group, dues).await.unwrap();
}

async fn owed(site: &DefaultSite, club: &str, name: &str) -> u64 {
    let visit = site.visit(name).await;
    let (cx, group) = visit.in_group(club);
    let account = books::own_dues(cx, group).await.unwrap().own.unwrap();
    account.owed.to_string().parse().unwrap()
}

#[tokio::test]
async fn dues_fall_due_at_midnight_and_a_debt_outlasts_their_end() {
    let (site, club) = DefaultSite::with_club().await;
    set_monthly_dues(&site, &club, 1_000, "2026-02-01").await;
    site.wait_until("2026-01-31T23:59:59Z").await;
    assert_eq!(owed(&site, &club, "Hedy").await, 0);
    site.wait(1).await;
    assert_eq!(owed(&site, &club, "Hedy").await, 1_000);
    assert_eq!(site.tasks("Hedy", &club).await, ["pay-dues"]);

    // Hedy pays for two and a half months.
    site.record_income("Hana", &club, 2_500, Some(HEDY)).await;
    assert_eq!(owed(&site, &club, "Hedy").await, 1_000);
    site.confirm("Hugo", &club).await;
    site.wait_until("2026-03-31T12:00Z").await;
    assert!(site.tasks("Hedy", &club).await.is_empty());

    set_monthly_dues(&site, &club, 0, "2026-05-01").await;
    site.wait_until("2026-12-31T12:00Z").await;
    assert_eq!(owed(&site, &club, "Hedy").await, 500);
    assert_eq!(owed(&site, &club, "Hugo").await, 3_000);
}

#[tokio::test]
async fn a_task_and_the_report_say_what_a_payment_is_for() {
    let (site, club) = DefaultSite::with_club().await;
    site.fund(&club, &HIKERS).await;
    let id = repay_hedy(&site, &club, "Paint", 4_280).await;
    let payment = site.books("Hana", &club).await.to_pay.remove(0);
    let proposal = paths::proposal(&club, payment.proposal.unwrap());
    assert_eq!(payment.path.as_ref(), Some(&proposal));

    let visit = site.visit("Hana").await;
    let (cx, group) = visit.in_group(&club);
    let task = books::tasks(cx, group).await.unwrap().remove(0);
    assert_eq!(task.details[1..], ["$42.80", "Paint", "Hedy"]);
    assert!(task.path.contains(&books::row_name(&id)), "{}", task.path);

    let report = books::year_report(cx, group, &ReportQuery::default()).await;
    let report = report.unwrap();
    for rows in [report.spending_by_payee, report.position.unwrap().owes] {
        let purposes = json!(rows[0].purposes);
        assert_eq!(purposes, json!([{ "title": "Paint", "path": proposal }]));
    }
}

#[tokio::test]
async fn a_cancelled_payment_leaves_its_payees_row() {
    let (site, club) = DefaultSite::with_club().await;
    site.fund(&club, &HIKERS).await;
    repay_hedy(&site, &club, "Paint", 4_280).await;
    let id = repay_hedy(&site, &club, "Brushes", 1_800).await;
    let visit = site.visit("Hedy").await;
    let (cx, group) = visit.in_group(&club);
    books::cancel_own(cx, group, &id).await.unwrap();
    let visit = site.visit("Hana").await;
    let (cx, group) = visit.in_group(&club);
    let entry = books::return_payment(cx, group, &id, "key").await.unwrap();
    site.sign("Hana", &club, entry.order.message).await;
    site.confirm("Hugo", &club).await;

    let visit = site.visit("Hugo").await;
    let (cx, group) = visit.in_group(&club);
    let report = books::year_report(cx, group, &ReportQuery::default()).await;
    let rows = report.unwrap().spending_by_payee;
    assert_eq!(rows.len(), 1, "{rows:?}");
    assert_eq!((rows[0].label.as_str(), rows[0].amount), ("Hedy", 4_280));
    assert_eq!(rows[0].purposes.len(), 1, "{rows:?}");
}

#[tokio::test]
async fn a_payee_has_a_task_until_she_gives_her_bank_details() {
    let (site, club) = DefaultSite::with_club().await;
    site.fund(&club, &HIKERS).await;
    repay_hedy(&site, &club, "Paint", 4_280).await;
    let task = notice_for_hedy(&site, &club).await;
    assert_eq!(task.kind, Kind::Task);
    assert_eq!(task.title, "You are owed $42.80. Add your bank details");
    assert!(site.books("Hana", &club).await.to_pay[0].lacks_bank_details);

    let passkey = Passkey::of("Hedy");
    let assertion = passkey.assertion("text", "https://clubs.example.org");
    let signed = [normalize_text_signature(&passkey.wallet(), &assertion, "text").unwrap()];
    let visit = site.visit("Hedy").await;
    let saved = bank_details::save(visit.context(), &club, HEDY, "US12", ("text", &signed));
    saved.await.unwrap();
    assert_ne!(notice_for_hedy(&site, &club).await.kind, Kind::Task);
    assert!(!site.books("Hana", &club).await.to_pay[0].lacks_bank_details);
}
