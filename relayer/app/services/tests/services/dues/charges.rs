//! A charge is written once, whatever changes afterwards.

use folkmoot_api::charter::Stage;
use folkmoot_rules::Seconds;
use harness::club::SWIMMERS;
use harness::keys::Passkey;
use serde_json::json;

use super::{DuesBook, rate};

#[tokio::test]
async fn a_new_rate_credits_the_overlapping_months_whenever_it_is_set() {
    for day in ["2026-01-20", "2026-04-02"] {
        let club = DuesBook::new().await;
        club.set_dues(rate(12_000, "year", "2026-01-01")).await;
        club.pay(2, 12_000).await;
        club.wait_until(day).await;
        assert!(!club.set_dues(rate(13_000, "year", "2026-04-01")).await);
        club.wait_until("2026-04-10").await;
        assert_eq!(club.owed().await, [16_000, 4_000, 16_000], "set on {day}");
    }
}

#[tokio::test]
async fn saving_the_dues_again_loses_no_early_payment() {
    let club = DuesBook::new().await;
    club.set_dues(rate(12_000, "year", "2026-03-01")).await;
    club.pay(2, 12_000).await;
    for day in ["2026-02-10", "2026-02-11", "2026-03-02"] {
        club.wait_until(day).await;
        assert!(!club.set_dues(rate(12_000, "year", "2026-03-01")).await);
    }
    assert_eq!(club.owed().await, [12_000, 0, 12_000]);
}

#[tokio::test]
async fn a_new_vote_and_a_departure_rewrite_nothing_even_if_nobody_has_looked() {
    let mut club = DuesBook::new().await;
    club.decide(json!({ "change_seat": { "seat": 3, "revision": 1, "standing": "observer" } }))
        .await;
    club.voters.pop();
    let mut monthly = rate(1_000, "month", "2026-03-01");
    monthly["voters_only"] = json!(true);
    club.set_dues(monthly).await;
    club.wait_until("2026-10-20").await;
    club.decide(json!({ "change_seat": { "seat": 3, "revision": 2, "standing": "core" } }))
        .await;
    club.leave("Hugo").await;
    club.wait_until("2026-11-02").await;
    assert_eq!(club.owed().await, [9_000, 8_000, 2_000]);
    assert_eq!(club.account("Hugo", 2).await.unwrap().owed, 8_000);
    assert_eq!(
        club.account("Hugo", 1).await.unwrap_err().code,
        "members-only"
    );
}

#[tokio::test]
async fn an_own_rate_replaces_the_usual_one_until_it_is_ended() {
    let club = DuesBook::new().await;
    club.set_dues(rate(12_000, "year", "2026-01-01")).await;
    club.correct(json!({ "rate": { "account": 2, "rate": rate(100, "week", "2026-01-01") } }))
        .await;
    club.correct(json!({ "rate": { "account": 3, "rate": rate(0, "year", "2026-01-01") } }))
        .await;
    club.wait_until("2026-01-29").await;
    assert_eq!(club.owed().await, [12_000, 500, 0]);
    club.correct(json!({ "usual_rate": { "account": 3, "first_day": "2026-07-01" } }))
        .await;
    club.wait_until("2026-07-01").await;
    assert_eq!(club.owed().await, [12_000, 2_600, 6_000]);
}

#[tokio::test]
async fn a_mistyped_rate_is_corrected_by_two_members() {
    let club = DuesBook::new().await;
    club.set_dues(rate(60_000, "year", "2026-01-01")).await;
    assert!(club.set_dues(rate(6_000, "year", "2026-01-01")).await);
    assert_eq!(club.owed().await, [60_000; 3]);
    club.answer("Hedy", true).await.unwrap();
    club.wait_until("2026-02-01").await;
    assert_eq!(club.owed().await, [6_000; 3]);
}

#[tokio::test]
async fn a_member_group_pays_dues_and_leaves_with_nothing() {
    let club = DuesBook::new().await;
    let DuesBook { site, address, .. } = &club;
    let swimmers = site.add_club("Swimmers", &SWIMMERS).await;
    site.fund(address, &club.voters).await;
    site.fund(&swimmers, &SWIMMERS).await;
    // A member group needs time for its own vote.
    let visit = site.visit("Hana").await;
    let (_, group) = visit.in_group(address);
    let mut charter = group.state.about.charter.charter.clone();
    let lead_time = charter.lead_time();
    charter.upstream.round.period = Seconds::days(30);
    for procedure in &mut charter.procedures {
        if let Stage::Decide(round) = &mut procedure.stages[0] {
            round.period = Seconds::days(30);
        }
    }
    club.decide(json!({ "amend_charter": { "version": 1, "charter": charter } }))
        .await;
    let holder = json!({ "group": { "address": swimmers, "lead_time": lead_time } });
    club.decide(json!({ "admit_seat": { "seat": { "name": "Swimmers", "holder": holder } } }))
        .await;
    club.decide_in(
        &swimmers,
        &SWIMMERS,
        json!({ "join": { "group": address, "lead_time": lead_time } }),
    )
    .await;
    club.set_dues(rate(1_000, "year", "2026-01-01")).await;
    assert_eq!(club.owed().await[3], 0);
    club.correct(json!({ "rate": { "account": 4, "rate": rate(6_000, "year", "2026-01-01") } }))
        .await;
    assert_eq!(club.account("Sam", 4).await.unwrap().owed, 6_000);
    assert!(club.account("Sam", 1).await.is_err());
    assert_eq!(site.tasks("Sam", &swimmers).await, ["pay-group-dues"]);

    club.pay(4, 6_000).await;
    club.decide_in(
        &swimmers,
        &SWIMMERS,
        json!({ "leave": { "group": address } }),
    )
    .await;
    assert_eq!(club.owed().await[3], 0);
    assert_eq!(site.balance("Hana", address).await, 106_000);
}

#[tokio::test]
async fn a_corrected_rate_keeps_a_waiver_and_a_returning_member_owes_once() {
    let mut club = DuesBook::new().await;
    club.set_dues(rate(120_000, "year", "2026-01-01")).await;
    club.correct(json!({ "charge": { "account": 2, "first_day": "2026-01-01", "amount": 0 } }))
        .await;
    club.leave("Hedy").await;
    club.voters.pop();
    club.set_dues(rate(12_000, "year", "2026-01-01")).await;
    club.answer("Hugo", true).await.unwrap();
    let holder = json!({ "keys": { "wallets": [Passkey::of("Hedy").wallet()] } });
    club.decide(json!({ "admit_seat": { "seat": { "name": "Hedy", "holder": holder } } }))
        .await;
    assert_eq!(club.owed().await, [12_000, 0, 12_000, 0]);
}

#[tokio::test]
async fn a_waiver_outlasts_a_rate_that_starts_during_its_period() {
    let club = DuesBook::new().await;
    club.set_dues(rate(12_000, "year", "2025-10-01")).await;
    club.correct(json!({ "charge": { "account": 2, "first_day": "2025-10-01", "amount": 0 } }))
        .await;
    club.wait_until("2026-04-01").await;
    club.set_dues(rate(24_000, "year", "2026-04-01")).await;
    assert_eq!(club.owed().await, [30_000, 0, 30_000]);
    for day in ["2026-10-02", "2026-11-01"] {
        club.wait_until(day).await;
        assert_eq!(club.owed().await, [30_000, 12_000, 30_000]);
    }
}

#[tokio::test]
async fn without_a_treasurer_one_member_cannot_waive_the_year_by_a_new_rate() {
    let club = DuesBook::without_treasurer().await;
    club.set_dues(rate(12_000, "year", "2026-01-01")).await;
    assert!(club.set_dues(rate(0, "year", "2026-01-02")).await);
    club.wait_until("2026-02-01").await;
    assert_eq!(club.owed().await, [12_000; 3]);
}

#[tokio::test]
async fn a_late_joiner_owes_the_whole_year_until_the_treasurer_lowers_it() {
    let club = DuesBook::new().await;
    club.set_dues(rate(13_000, "year", "2026-04-01")).await;
    club.wait_until("2026-12-20").await;
    let holder = json!({ "keys": { "wallets": [Passkey::of("Nia").wallet()] } });
    club.decide(json!({ "admit_seat": { "seat": { "name": "Nia", "holder": holder } } }))
        .await;
    assert_eq!(club.owed().await, [13_000; 4]);
    club.correct(json!({ "charge": { "account": 4, "first_day": "2026-04-01", "amount": 3_500 } }))
        .await;
    assert_eq!(club.owed().await, [13_000, 13_000, 13_000, 3_500]);
}

#[tokio::test]
async fn the_months_before_a_club_moved_in_are_opening_arrears() {
    let club = DuesBook::new().await;
    club.set_dues(rate(1_000, "month", "2025-10-01")).await;
    assert_eq!(club.owed().await, [1_000; 3]);
    club.correct(json!({ "add": [{ "account": 2, "amount": 3_000 }] }))
        .await;
    assert_eq!(club.owed().await, [1_000, 4_000, 1_000]);
    club.pay(2, 4_000).await;
    assert_eq!(club.owed().await, [1_000, 0, 1_000]);
}
