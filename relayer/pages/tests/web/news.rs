//! Members of a private group hear of drafts, sharing rounds, failed decisions and silent sites.

use std::time::Duration;

use harness::venture::{Venture, at};

use super::DAY;
use super::joint_updates::is_told;
use super::remote_steps::save_page;
use super::two_sites::TwoSites;

#[tokio::test]
async fn members_hear_of_a_draft_a_sharing_round_and_a_failed_decision() {
    let (site, mut hikers, _) = Venture::clubs().await;
    // Posts are dated by the relayer's clock, which is behind the chain's in tests.
    site.club.waits(Duration::from_secs(3_600)).await;
    hikers[0]
        .open(&at(&site.hikers, "propose/statement"))
        .await
        .send("review", &[("title", "An idea"), ("button", "draft")])
        .await;
    hikers[1]
        .open(&at(&site.hikers, "talk"))
        .await
        .send_at(
            "threads/round",
            "round",
            &[("question", "How was your month?")],
        )
        .await;
    is_told(&site, &mut hikers[2], &["New draft", "New sharing round"]).await;

    // The books have $1,000.
    let payment = [
        ("title", "A boat"),
        ("amount", "5000"),
        ("supplier", "Boats Ltd"),
    ];
    let request = at(&site.hikers, "payments/new");
    site.act(&mut hikers[0], &request, "review", &payment).await;
    site.pass_in(&site.hikers, &mut hikers).await;
    is_told(&site, &mut hikers[2], &["passed, but couldn"]).await;
    let (_, inbox) = hikers[2].api_get("/api/v1/inbox").await;
    assert!(inbox.to_string().contains("passed, but couldn"), "{inbox}");
}

#[tokio::test]
async fn members_hear_once_that_the_other_site_has_been_silent_for_14_days() {
    const SILENT: &str = "heard from the site of";
    let (sites, (mut hikers, mut swimmers)) = Box::pin(TwoSites::with_venture()).await;
    let TwoSites { town, country } = &sites;
    let mut sides = [(town, &mut hikers[2]), (country, &mut swimmers[2])];
    town.set_connected(false).await;
    country.set_connected(false).await;
    sites.wait(14 * DAY - 3_600).await;
    for (site, member) in &mut sides {
        member.open("/").await.lacks(SILENT);
        assert!(!site.club.mail().await.concat().contains(SILENT));
    }

    sites.wait(2 * 3_600).await;
    for (site, member) in &mut sides {
        is_told(site, member, &[SILENT]).await;
        save_page(member, "silence");
    }
    sites.wait(DAY).await;
    for (site, _) in &sides {
        assert!(!site.club.mail().await.concat().contains(SILENT));
        site.set_connected(true).await;
    }
    sites.wait(1).await;
    for (_, member) in &mut sides {
        member.open("/").await.lacks(SILENT);
    }
}
