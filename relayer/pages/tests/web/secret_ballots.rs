//! Secret ballots, as members cast and count them with their own copy of the booth.

use folkmoot_booth::Selection;
use serde_json::json;

use super::assembly::{
    NAMES, appoints_tellers, approves, counts_as_teller, open_assembly, votes_in_secret,
};
use super::{Action, Browser, Holder, SeatSpec, Seconds, between, charter, member};

fn allows_wasm(browser: &Browser) -> bool {
    browser.headers["content-security-policy"]
        .to_str()
        .unwrap()
        .contains("wasm-unsafe-eval")
}

#[tokio::test]
async fn members_demand_secrecy_vote_in_person_and_by_proxy_and_two_tellers_count() {
    let (club, page) = (
        open_assembly(&["notice-for-statement"]).await,
        "proposals/4",
    );
    appoints_tellers(&club).await;
    // With a proxy among only nine voters, a demand for secrecy would be refused.
    let admit = json!({ "admit_seat": { "seat": super::signer("Max") } });
    super::motions::decide(&club, vec![serde_json::from_value(admit).unwrap()]).await;
    club.signs(
        "Lou",
        "do/delegate",
        "review",
        &[("seat", "1"), ("until", "2026-03-01")],
    )
    .await;
    club.signs(
        "Eve",
        "propose/statement",
        "review",
        &[("title", "Sundays")],
    )
    .await;
    club.signs("Fay", page, "demand-secrecy", &[]).await;
    let mut eve = club.opens("Eve", page).await;
    eve.shows(200, "1 of 2 so far")
        .shows(200, "Others can see who demanded it")
        .lacks("form-vote");
    assert!(!allows_wasm(&eve));
    club.signs("Eve", page, "demand-secrecy", &[]).await;
    club.skip(1).await;

    eve.open(&club.at(page))
        .await
        .shows(200, "Vote on behalf of Lou")
        .shows(200, "experimental")
        .lacks(" form=");
    assert!(allows_wasm(&eve));
    let fields = between(&eve.html, "id=\"form-ballot\"", "</form>")
        .split(" name=\"")
        .skip(1);
    assert_eq!(
        fields
            .map(|rest| between(rest, "", "\""))
            .collect::<Vec<_>>(),
        ["csrf", "form", "booth-output"]
    );
    eve.open(&club.at("proposals/4?for=7"))
        .await
        .shows(403, "their delegate")
        .lacks("form-ballot");
    for output in ["", "{", "\"decline\""] {
        eve.open(&club.at("proposals/4/booth"))
            .await
            .send("booth", &[("booth-output", output)])
            .await
            .shows(422, "");
    }
    for (seat, name) in (1..=5).zip(NAMES) {
        votes_in_secret(&club, name, page, seat, &Selection::Yes).await;
    }
    votes_in_secret(&club, "Eve", page, 8, &Selection::No).await;
    club.opens("Lou", page)
        .await
        .shows(200, "cast by Eve as delegate")
        .shows(200, "6 of 10 voted")
        .lacks("in favour");
    let api = format!("/api/v1{}", club.at(page));
    let (_, proposal) = eve.api_get(&api).await;
    assert_eq!(proposal["voted"], 6);
    assert_eq!(proposal["result"], json!({ "outcome": "undecided" }));
    let (_, votes) = eve.api_get(&format!("{api}/votes?cursor=5")).await;
    assert_eq!(votes, json!({ "items": [{ "seat": 8, "name": "Lou" }] }));

    club.skip(3).await;
    eve.open(&club.at("proposals"))
        .await
        .shows(200, "being counted");
    eve.open("/").await.shows(200, "proposals/4/count");
    counts_as_teller(&club, "Eve", page).await;
    counts_as_teller(&club, "Gus", page).await;
    eve.open(&club.at(page))
        .await
        .shows(200, "Your ballot was counted")
        .shows(200, "83% in favour");
    assert!(!allows_wasm(&eve));
    club.opens("Fay", "proposals/4/count")
        .await
        .shows(200, "The count is complete");
}

#[tokio::test]
async fn a_secret_vote_on_a_joint_decision_that_is_not_counted_names_the_silent_tellers() {
    let (mut club, lead_time) = (open_assembly(&["bylaw-upstream"]).await, Seconds::days(3));
    appoints_tellers(&club).await;
    let holder = Holder::Group {
        address: club.group.clone(),
        lead_time,
    };
    let seats = vec![
        SeatSpec {
            holder,
            ..member("house")
        },
        member("Ann"),
    ];
    let joint = club.world.create_group("cell", charter(7), seats).await;
    let house = club.group.clone();
    club = club
        .restarted_for(&[("house", &house), ("cell", &joint)])
        .await;
    let join = Action::Join {
        group: joint.clone(),
        lead_time,
    };
    club.world
        .propose("Ann", &club.group, "Join", vec![join])
        .await;
    club.settles().await;
    approves(&club, 3).await;
    club.world
        .propose("Ann", &joint, "A barbecue", vec![])
        .await;
    club.settles().await;

    let (above, mirror) = (format!("/groups/{joint}/proposals/1"), "proposals/4");
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&above)
        .await
        .shows(200, &club.at("proposals/4/booth"))
        .lacks("name=\"choice\"");
    assert!(allows_wasm(&eve));
    for (seat, name) in (1..=5).zip(NAMES) {
        votes_in_secret(&club, name, mirror, seat, &Selection::Yes).await;
    }
    eve.open(&above)
        .await
        .shows(200, "5 of 9 voted")
        .shows(200, "Your ballot is in the box");
    club.skip(2).await;
    eve.open(&above).await.shows(200, "The tellers count it by");
    counts_as_teller(&club, "Fay", mirror).await;
    club.skip(1).await;
    eve.open(&above)
        .await
        .shows(200, "not counted")
        .shows(200, "Secret ballot</small> <small>Too few tellers");
    eve.open(&club.at(mirror))
        .await
        .shows(200, "not counted<")
        .shows(200, "count: Eve and Gus.")
        .lacks("hold the vote again")
        .lacks("Did not pass")
        .lacks("too few voted");
}
