//! A group's books have one time zone, wherever their reader is. Amounts are in cents.

use folkmoot_rules::Choice;
use folkmoot_services::books;
use folkmoot_words::TimeZone;
use harness::club::{HIKERS, NewClub};
use harness::site::{DefaultSite, Visit, input};
use serde_json::{Value, json};

const NEW_YORK: &str = "America/New_York";
const MADRID: &str = "Europe/Madrid";

async fn treasurer_in(site: &DefaultSite, zone: &str) -> Visit {
    let mut visit = site.visit(HIKERS[0]).await;
    visit.words.zone = TimeZone::get(zone).unwrap();
    visit
}

/// Returns the closing balance of the year that ends with January 2026, and the dates in both downloads.
async fn accounts(site: &DefaultSite, club: &str, zone: &str) -> Value {
    let visit = treasurer_in(site, zone).await;
    let (cx, group) = visit.in_group(club);
    let year = input(json!({ "year": 2025, "first_month": 2 }));
    let report = books::year_report(cx, group, &year).await.unwrap();
    let ledger = books::ledger(cx, group).await.unwrap().pop().unwrap();
    let bank = books::bank_ledger::rows(cx, group)
        .await
        .unwrap()
        .pop()
        .unwrap();
    json!([
        report.closing_balance,
        ledger.date,
        ledger.paid_on,
        bank.date
    ])
}

#[tokio::test]
async fn a_years_accounts_are_the_same_for_readers_in_every_time_zone() {
    let site = DefaultSite::empty().await;
    let mut club = NewClub::new("Hikers", &HIKERS);
    club.zone = NEW_YORK;
    let club = site.found(&club, HIKERS.len()).await;
    site.fund(&club, &HIKERS).await;
    // It is the evening of 31 January in New York.
    site.wait_until("2026-02-01T01:36Z").await;
    site.request_payment(HIKERS[0], &club, 30_000).await;
    site.decide(&club, &HIKERS, Choice::Yes).await;

    site.wait_until("2026-02-10T12:00Z").await;
    let visit = treasurer_in(&site, MADRID).await;
    let (cx, group) = visit.in_group(&club);
    let id = books::status(cx, group).await.unwrap().to_pay.remove(0).id;
    let step = json!({ "record": { "amount": 30_000, "date": "2026-02-03" } });
    let update = input(json!({ "id": id, "role": "payer", "version": 0, "step": step }));
    books::update_transfers(cx, group, &update).await.unwrap();

    for zone in [NEW_YORK, MADRID, "UTC"] {
        let expected = json!([70_000, "2026-01-31", "2026-02-03", "2026-02-03"]);
        assert_eq!(accounts(&site, &club, zone).await, expected, "{zone}");
    }
}

#[tokio::test]
async fn an_upgrade_gives_a_group_the_zone_of_most_of_its_subscribers() {
    let (site, club) = DefaultSite::with_club().await;
    site.fund(&club, &HIKERS).await;
    site.wait_until("2026-02-01T01:36Z").await;
    site.request_payment(HIKERS[0], &club, 30_000).await;
    site.decide(&club, &HIKERS, Choice::Yes).await;
    let visit = treasurer_in(&site, MADRID).await;
    let (cx, group) = visit.in_group(&club);
    for (wallet, zone) in [("a", MADRID), ("b", NEW_YORK), ("c", NEW_YORK)] {
        let insert = sqlx::query(
            "INSERT INTO subscriptions (token, wallet, address, language, zone, is_digest, groups) \
             VALUES ($1, $1, 'member@example.org', 'en', $2, 0, $3)",
        );
        let insert = insert.bind(wallet).bind(zone).bind(&club);
        insert.execute(cx.db.writer()).await.unwrap();
    }
    let migration = sqlx::raw_sql(include_str!("../../migrations/0034_time_zones.sql"));
    migration.execute(cx.db.writer()).await.unwrap();
    let payment = books::ledger(cx, group).await.unwrap().pop().unwrap();
    assert_eq!(payment.date, "2026-01-31");
}
