//! Each club's net assets, according to its year's report. Transfers, entries and corrections must not change that.

use folkmoot_services::books::{self, Position};
use harness::site::input;
use serde_json::json;

use super::clubs::{Participant, finish, founders, pass};
use super::late_money::{EARLIER, close, with_late_grant};
use crate::ventures::{funded_venture, proposed_venture};

impl Participant<'_> {
    async fn position(self, group: &str, year: i16) -> Position {
        let visit = self.site.visit(self.members[1]).await;
        let (cx, group) = visit.in_group(group);
        let query = input(json!({ "year": year }));
        let report = Box::pin(books::year_report(cx, group, &query)).await;
        report.unwrap().position.unwrap()
    }
}

/// Compares each club's position at the end of 2026, before and after each step that is left.
async fn assert_worth(clubs: &[Participant<'_>], worth: &[i64]) {
    let mut wrong = Vec::new();
    for step in 0.. {
        for (club, wanted) in clubs.iter().zip(worth) {
            let position = club.position(club.address, 2026).await;
            if position.net != *wanted {
                wrong.push(format!("step {step}, not {wanted}: {position:?}"));
            }
        }
        if !Box::pin(take_step(clubs)).await {
            break;
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

async fn take_step(clubs: &[Participant<'_>]) -> bool {
    for club in clubs {
        for group in [club.address, club.venture] {
            if Box::pin(club.work(group)).await {
                return true;
            }
        }
    }
    false
}

#[tokio::test]
async fn a_share_counts_once_until_it_is_confirmed() {
    let venture = proposed_venture().await;
    let both = founders(&venture);
    pass(&both).await;
    assert_worth(&both, &[100_000, 100_000]).await;
}

#[tokio::test]
async fn a_late_grant_counts_before_its_correction_and_during_a_handover() {
    for leaver in [2, 0] {
        let venture = funded_venture().await;
        let third = founders(&venture)[0].found_paddlers().await;
        let all = Box::pin(with_late_grant(&venture, &third)).await;
        all[leaver].leave().await;
        assert_worth(&all, &[266_467, 183_233, 100_000]).await;
    }
}

#[tokio::test]
async fn a_leaver_keeps_its_part_while_its_refund_waits() {
    let venture = funded_venture().await;
    let [hikers, swimmers] = founders(&venture);
    hikers.record(30_000, None).await;
    swimmers.leave().await;
    assert_eq!(swimmers.position(swimmers.address, 2026).await.net, 100_000);
}

#[tokio::test]
async fn the_holder_is_owed_its_advance_and_a_partners_part_of_a_cost_after_closing() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    swimmers.leave().await;
    finish(&both).await;
    hikers.record(-50_000, EARLIER).await;
    while hikers.work(&venture.venture).await {}
    let own = hikers.position(&venture.venture, 2026).await;
    assert_eq!(own.net, 6_667, "{own:?}");
    assert_worth(&both, &[66_667, 83_333]).await;

    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    close(&both).await;
    assert_worth(&both, &[100_000, 100_000]).await;
    hikers.record(-12_000, None).await;
    swimmers.confirm(&venture.venture).await;
    assert_worth(&both, &[92_000, 96_000]).await;
}

#[tokio::test]
async fn an_entry_for_december_counts_in_its_year_although_it_is_corrected_in_january() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    venture.club.wait_until("2026-12-20T12:00Z").await;
    swimmers.leave().await;
    venture.club.wait_until("2027-01-10T12:00Z").await;
    hikers.book_alone(30_000, Some("2026-12-15")).await;
    assert_worth(&both, &[120_000, 110_000]).await;
    let own = hikers.position(&venture.venture, 2026).await;
    assert_eq!(own.net, 60_000, "{own:?}");
}

#[tokio::test]
async fn a_leavers_earlier_year_leaves_out_later_income_that_was_recorded_after_it_left() {
    let venture = funded_venture().await;
    let both @ [hikers, swimmers] = founders(&venture);
    venture.club.wait_until("2027-01-10T12:00Z").await;
    swimmers.leave().await;
    hikers.book_alone(-30_000, Some("2026-12-25")).await;
    hikers.book_alone(12_000, Some("2027-01-05")).await;
    assert_worth(&both, &[80_000, 90_000]).await;
}
