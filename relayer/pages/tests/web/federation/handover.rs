//! The forms say what a federation loses when a co-op's vote changes hands.

use serde_json::json;

use super::valley::Valley;
use crate::DAY;
use crate::remote_steps::save_page;

const LOSES_VOTE: &str = "The successor can";

#[tokio::test]
async fn passing_the_vote_to_a_group_warns_of_the_votes_that_the_coop_would_lose() {
    let (site, mut valley, ..) = Valley::founded().await;
    let [pass_vote, propose] =
        ["federation/pass-vote", "propose/statement"].map(|page| valley.at(page));
    valley.delegates[0].open(&pass_vote).await.lacks(LOSES_VOTE);

    let start = site.club.world.now().await + 30 * DAY;
    let meeting = json!({ "title": "Annual meeting", "at": start });
    let (_, meeting) = valley
        .cora
        .api_post(&valley.api("meetings"), &meeting)
        .await;
    let id = meeting["id"].to_string();
    site.act(
        &mut valley.cora,
        &propose,
        "review",
        &[("title", "The budget"), ("meeting", &id)],
    )
    .await;
    site.act(
        &mut valley.cora,
        &propose,
        "review",
        &[("title", "A new logo")],
    )
    .await;
    valley.delegates[0]
        .open(&pass_vote)
        .await
        .shows(200, "A new logo");
    site.decide(&valley.address, &mut valley.delegates[..1], "yes")
        .await;

    valley.delegates[0]
        .open(&pass_vote)
        .await
        .shows(200, LOSES_VOTE)
        .shows(200, "The budget")
        .shows(200, "vote first")
        .lacks("A new logo");
    save_page(&valley.delegates[0], "pass-vote");
}

#[tokio::test]
async fn passing_the_first_vote_to_a_group_warns_that_meetings_vote_only_in_the_room() {
    let (_site, mut valley, ..) = Valley::founded().await;
    let form = valley.at("federation/pass-vote");
    valley.delegates[0]
        .open(&form)
        .await
        .shows(200, "vote and elect only in the room");
}
