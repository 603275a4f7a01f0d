//! A federation decides in the room.

use folkmoot_api::charter::Role;
use folkmoot_presets::officers::office;
use folkmoot_services::rules::Edit;
use harness::venture::at;
use serde_json::{Value, json};

use super::assembly::{Assembly, CORA, HIKERS, NEWCOMER, TESS};
use super::groups::admit_swimmers;
use super::valley::{BAKERY, MILL, Valley, assert_refused, sign_prepared};
use crate::DAY;
use crate::books_api::try_submit;
use crate::remote_steps::save_page;
use crate::room::{enter, key};
use crate::two_sites::TwoSites;

fn board() -> Edit {
    Edit::Role {
        role: Role {
            places: 3,
            ..office("board")
        },
        holdover: true,
    }
}

#[tokio::test]
async fn attendance_and_the_minutes_count_coops_and_name_who_spoke_for_each() {
    let mut assembly = Box::pin(Assembly::after(1, &[])).await;
    let page = assembly.page.clone();
    for member in &mut assembly.hikers[1..] {
        member.open(&page).await.send("check-in", &[]).await;
    }
    let cora = assembly.valley.cora.open(&page).await;
    cora.send("check-in", &[])
        .await
        .shows(200, "1 of 3 here")
        .shows(200, "No quorum yet");
    let speaker = [
        ("speaker-coop", &*MILL.to_string()),
        ("speaker-name", "Nora <b>"),
    ];
    cora.send("speaker", &speaker)
        .await
        .shows(200, "2 of 3 here")
        .shows(200, "Quorum met")
        .lacks("Nora <b>");
    save_page(cora, "assembly");

    // A co-op is absent on the secretary's word, and a delegate can't mark other co-ops.
    let absent = json!({ "absent": [HIKERS] });
    assembly.post("attendance", absent).await;
    assembly
        .valley
        .cora
        .open(&page)
        .await
        .shows(200, "1 of 3 here");
    let present = json!({ "present": [HIKERS] });
    let route = assembly.api("attendance");
    assert_refused(
        &assembly.valley.delegates[0],
        &route,
        present.clone(),
        "meeting-not-editable",
    )
    .await;
    let officer = json!({ "speakers": [{ "coop": TESS, "name": "Tess" }] });
    assert_refused(&assembly.valley.cora, &route, officer, "room-not-a-coop").await;
    assembly.post("attendance", present).await;
    assembly
        .post(
            "record",
            json!({ "proxies": [{ "member": BAKERY, "holder": HIKERS }] }),
        )
        .await;

    let text = assembly.sign_minutes().await;
    for line in [
        "Hikers, represented by Hugo\n",
        "Mill, represented by Nora <b>\n",
        "Also present: Cora, Hedy",
        "Co-ops present: 2. By proxy: 1. The quorum is 2 of the 3 voting co-ops.",
    ] {
        assert!(text.contains(line), "{line}: {text}");
    }
}

#[tokio::test]
async fn one_joint_proposal_confirms_every_election_and_invites_a_winner() {
    // The officers are in the middle of their terms, or past the end.
    for days in [30, 350] {
        let mut assembly = Box::pin(Assembly::after(days, &[board()])).await;
        Box::pin(assembly.elect("chair", &[MILL], false)).await;
        Box::pin(assembly.elect("treasurer", &[], true)).await;
        Box::pin(assembly.elect("board", &[MILL, TESS], true)).await;
        assert!(assembly.sign_minutes().await.contains("Elected: Hedy"));
        let results = format!("{}/results", assembly.page);
        let cora = assembly.valley.cora.open(&results).await;
        cora.shows(200, "Hedy is invited, and takes office after joining");
        save_page(cora, "assembly-results");
        let ready = assembly.steps("ready").await.remove(0);
        Box::pin(assembly.start("start the confirmation")).await;

        let again = json!({ "act": { "propose": { "proposal": ready } } });
        let prepare = assembly.valley.api("prepare");
        assembly.site.wait(1).await;
        let tess = &assembly.valley.tess;
        let (_, prepared) = tess.api_post(&prepare, &again).await;
        let (_, answer) = try_submit(tess, "Tess", &prepared).await;
        let answer = answer.to_string();
        assert!(answer.contains("room-result-confirmed"), "{answer}");
        let newest = assembly.site.view(&assembly.site.hikers).await.proposals;
        let mirror = at(&assembly.site.hikers, &format!("proposals/{newest}"));
        let hana = assembly.hikers[0].open(&mirror).await;
        hana.shows(200, "confirms 3 of the meeting")
            .shows(200, "Hedy as treasurer");
        save_page(hana, "assembly-mirror");
        Box::pin(assembly.vote()).await;
        assert_eq!(assembly.holders("chair").await, [MILL]);
        assert_eq!(assembly.holders("board").await, [TESS, MILL]);
        assembly
            .valley
            .cora
            .open(&results)
            .await
            .shows(200, "Hedy needs to sign in");
        Box::pin(hedy_takes_office(&mut assembly, &results)).await;
    }
}

async fn hedy_takes_office(assembly: &mut Assembly, results: &str) {
    assembly.valley.welcome(&assembly.site, 2, "Hedy").await;
    assembly
        .valley
        .cora
        .open(results)
        .await
        .shows(200, "Hedy has joined");
    let (_, officers) = assembly
        .valley
        .cora
        .api_get(&assembly.valley.api("first-officers"))
        .await;
    assert_eq!(officers["waiting"][0]["name"], "Hedy");
    for delegate in &assembly.valley.delegates[..2] {
        let path = assembly.valley.api("first-officers/confirm");
        sign_prepared(
            &assembly.site,
            delegate,
            &path,
            json!({ "members": [NEWCOMER] }),
        )
        .await;
    }
    assert_eq!(assembly.holders("treasurer").await, [NEWCOMER]);
    assert_eq!(assembly.holders("board").await, [TESS, MILL, NEWCOMER]);
    assembly
        .valley
        .cora
        .open(results)
        .await
        .lacks("Hedy has joined")
        .lacks("start the confirmation");
}

#[tokio::test]
async fn the_results_say_that_a_winner_never_joined() {
    let mut assembly = Box::pin(Assembly::after(1, &[])).await;
    Box::pin(assembly.elect("secretary", &[], true)).await;
    assembly.sign_minutes().await;
    Box::pin(assembly.start("start the confirmation")).await;
    Box::pin(assembly.vote()).await;
    assembly.site.wait(91 * DAY).await;
    let results = format!("{}/results", assembly.page);
    assembly
        .valley
        .cora
        .open(&results)
        .await
        .shows(200, "The invitation for Hedy ended unused");
}

#[tokio::test]
async fn a_winner_is_invited_first_if_one_vote_for_both_would_need_everybody() {
    let mut assembly = Box::pin(Assembly::after(1, &[Edit::ElectInRoom(true)])).await;
    Box::pin(assembly.elect("secretary", &[], true)).await;
    assembly.sign_minutes().await;
    assert_eq!(assembly.steps("ready").await, [Value::Null]);
    Box::pin(assembly.start("Yes, propose the invitation")).await;
    assert_eq!(assembly.steps("invite").await, [Value::Null]);
    Box::pin(assembly.vote()).await;
    assembly.valley.welcome(&assembly.site, 2, "Hedy").await;
    let ready = assembly.steps("ready").await.remove(0);
    assert_eq!(ready["actions"][0]["appoint"]["seat"], NEWCOMER, "{ready}");
}

#[tokio::test]
async fn a_nomination_needs_one_person_who_is_named_once() {
    let assembly = Box::pin(Assembly::after(1, &[])).await;
    let election = json!({ "election": { "role": "secretary", "places": 1 } });
    let key = assembly.add("Secretary", election).await;
    let route = assembly.api("nominations");
    for (nomination, code) in [
        (
            json!({ "key": key, "member": HIKERS }),
            "room-candidate-group",
        ),
        (json!({ "key": key }), "room-one-candidate"),
        (
            json!({ "key": key, "invitee": { "name": "tess" } }),
            "room-invitee-listed",
        ),
        (
            json!({ "key": key, "invitee": { "name": " " } }),
            "name must have",
        ),
        (
            json!({ "key": key, "invitee": { "name": "Al", "email": "al" } }),
            "full email address",
        ),
    ] {
        assert_refused(&assembly.valley.cora, &route, nomination, code).await;
    }
    let hedy = |name: &str| json!({ "key": key, "invitee": { "name": name } });
    assembly.post("nominations", hedy("Hedy")).await;
    let record = assembly.post("nominations", hedy("hedy")).await;
    let candidates = &record["questions"][0]["decision"]["item"]["candidates"];
    assert_eq!(candidates.as_array().unwrap().len(), 1);
    let withdrawal = json!({ "key": key, "member": candidates[0], "withdraw": true });
    let record = assembly.post("nominations", withdrawal).await;
    assert!(!record.to_string().contains("Hedy"), "{record}");
}

#[tokio::test]
async fn a_representative_adds_a_motion_and_results_under_one_rule_share_a_proposal() {
    let mut assembly = Box::pin(Assembly::after(1, &[])).await;
    let page = assembly.page.clone();
    let id = page.rsplit('/').next().unwrap();
    let statement = json!({ "title": "A fair", "matter": { "actions": [] } });
    let route = assembly.api("questions");
    assert_refused(
        &assembly.hikers[2],
        &route,
        statement,
        "room-representatives-only",
    )
    .await;
    let form = assembly
        .valley
        .at(&format!("propose/statement?meeting={id}"));
    let hugo = assembly.hikers[1].open(&form).await;
    hugo.send("review", &[("title", "A fair"), ("meeting", id)])
        .await
        .shows(200, "1. A fair");
    for (coop, email) in [("Dairy", "dara@example.org"), ("Forge", "finn@example.org")] {
        let fields = [
            ("coop-name", coop),
            ("delegate-name", "Dara"),
            ("newcomer-email", email),
            ("meeting", id),
        ];
        let form = assembly
            .valley
            .at(&format!("federation/admit?meeting={id}"));
        assembly
            .valley
            .cora
            .open(&form)
            .await
            .send("review", &fields)
            .await
            .shows(200, coop);
    }
    let cora = assembly.valley.cora.open(&page).await;
    enter(
        cora,
        &[(1, "yes", "1"), (1, "no", "2")],
        &[("button", "save-record")],
    )
    .await;
    for key in [key(cora, 2), key(cora, 3)] {
        assembly.agree(&key).await;
    }
    let text = assembly.sign_minutes().await;
    assert!(
        text.contains("Proposed by Hikers") && text.contains("Lost. For: 1"),
        "{text}"
    );
    Box::pin(assembly.start("start the confirmation")).await;
    Box::pin(assembly.vote()).await;
    let coops = assembly.valley.coops().await;
    assert_eq!(coops[1..3], ["Dairy invited", "Forge invited"]);
}

#[tokio::test]
async fn the_board_meets_in_a_room_and_counts_its_directors() {
    let mut assembly = Box::pin(Assembly::after(1, &[board()])).await;
    Box::pin(assembly.elect("board", &[TESS, CORA, MILL], false)).await;
    assembly.sign_minutes().await;
    Box::pin(assembly.start("start the confirmation")).await;
    Box::pin(assembly.vote()).await;
    Box::pin(assembly.meet(&[("meeting-of", "role:board"), ("meeting-votes", "site")])).await;
    assembly
        .post("attendance", json!({ "present": [TESS, CORA] }))
        .await;
    let key = assembly.add("A fair", json!({ "actions": [] })).await;
    assembly.agree(&key).await;
    let text = assembly.sign_minutes().await;
    assert!(
        text.contains("The quorum is 2 of the 3 who hold the role"),
        "{text}"
    );
}

#[tokio::test]
async fn a_coop_on_another_site_gets_the_agenda_and_counts_in_the_room() {
    let (sites, (_, mut swimmers)) = Box::pin(TwoSites::with_clubs()).await;
    let mut valley = Box::pin(Valley::found(&sites.town)).await;
    let copy = Box::pin(admit_swimmers(&sites, &mut valley, &mut swimmers)).await;
    let start = sites.town.club.world.now().await + 600;
    let meeting = json!({ "title": "Assembly", "at": start, "in_room": true });
    let (_, called) = valley
        .cora
        .api_post(&valley.api("meetings"), &meeting)
        .await;
    let route = |name: &str| valley.api(&format!("meetings/{}/{name}", called["id"]));
    let question = json!({ "title": "A fair", "matter": { "actions": [] } });
    valley.cora.api_post(&route("questions"), &question).await;
    sites.wait(700).await;
    let (_, list) = swimmers[0]
        .api_get(&format!("/api/v1{}", at(&copy, "meetings")))
        .await;
    let page = at(&copy, &format!("meetings/{}", list["items"][0]["id"]));
    swimmers[0].open(&page).await.shows(200, "A fair");

    let speaker = json!({ "speakers": [{ "coop": 7, "name": "Sam" }] });
    valley.cora.api_post(&route("attendance"), &speaker).await;
    let (_, record) = valley.cora.api_get(&route("record")).await;
    let present = json!([{ "account": 7, "name": "Swimmers", "speakers": ["Sam"] }]);
    assert_eq!(record["attendance"]["coops"], present);
    assert_eq!(record["roll"]["voters"], 4);
}
