//! Members of a private group hear of drafts, sharing rounds and failed decisions.

use std::time::Duration;

use super::joint_updates::is_told;
use super::venture::{Venture, at};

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
        .send("round", &[("question", "How was your month?")])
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
