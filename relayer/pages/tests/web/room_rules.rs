//! The rules and first terms of a group that elects in the room.

use folkmoot_words::Words;
use harness::venture::{Venture, at};
use serde_json::json;

use super::complete_group::found_complete;
use crate::first_officers::{role, site};
use crate::remote_steps::save_page;
use crate::rules_editor::{edit, open_part, press, review, rules_of};
use crate::{Browser, between};

/// The chain starts on 1 January 2026.
const LIST: &str = "Name;Email;Role;Term ends\n\
    Maya Okafor;maya@example.org;Chair, board;\n\
    Luis Ortega;luis@example.org;Board;2026-09-30\n\
    Tom Becker;tom@example.org;Treasurer;";
const NEXT: (&str, &str) = ("button", "next");

/// Fills in the wizard up to the officers.
async fn at_officers(site: &Venture) -> Browser {
    let mut maya = site.signed_in("Maya").await;
    maya.open("/found/group")
        .await
        .shows(200, "73 days of one year, or 219 of three");
    let group = [
        ("name", "Rowers"),
        ("preset", "association"),
        ("currency", "EUR"),
        ("election-ballots", "room"),
    ];
    press(&mut maya, "new-group", &group, NEXT).await;
    let people = [("own-name", "Maya Okafor"), ("members", LIST)];
    press(&mut maya, "new-group", &people, NEXT).await;
    maya
}

#[tokio::test]
async fn the_wizard_adds_the_handover_and_gives_elections_the_founders_quorum() {
    let site = site().await;
    let maya = &mut at_officers(&site).await;
    save_page(maya, "wizard-meeting");
    for (day, fault) in [
        ("2025-12-31", "but you entered 31 December 2025"),
        ("2027-12-01", "but you entered 1 December 2027"),
        ("May", "a date. Write it like"),
    ] {
        press(maya, "new-group", &[("first-officer-meeting", day)], NEXT).await;
        maya.shows(422, fault);
    }
    let meeting = [("first-officer-meeting", "2026-05-12")];
    press(maya, "new-group", &meeting, NEXT).await;
    maya.shows(200, "In the second vote: Half (2 of 3)");
    press(maya, "new-group", &[], ("edit-rules", "table")).await;
    edit(maya, "procedure:ordinary", &[("rule-quorum", "0")]).await;
    maya.shows(200, "In the second vote: No quorum")
        .lacks("keep their own quorum");
    save_page(maya, "wizard-rules");
    open_part(maya, "special:election").await;
    assert!(between(&maya.html, "name=\"rule-second-quorum\"", ">").contains("value=\"0%\""));
    save_page(maya, "wizard-election-rule");
    let own_quorum = [("rule-second-quorum", "1/3")];
    press(maya, "save-rule", &own_quorum, ("button", "save-rule")).await;
    press(maya, "edit-rules", &[], ("button", "rules-done")).await;
    maya.shows(200, "until 12 May 2026");
    let creation = press(maya, "new-group", &[], ("button", "found"));
    site.club.while_polling(creation).await;

    let rules = rules_of(maya, between(&maya.path, "/groups/", "/")).await;
    let rule = &rules["rules"]["special"]["rules"][0];
    assert_eq!(rule["topics"], json!(["elect", "handover"]));
    let second_vote = &rule["round"]["resolving"]["fallback"]["rule"]["rule"]["threshold"];
    assert_eq!(
        second_vote["quorum"],
        json!({ "numerator": 1, "denominator": 3 })
    );
    assert!(rule["round"]["rule"]["consent"]["quorum"].is_null());
}

#[tokio::test]
async fn first_terms_end_at_the_next_meeting_but_last_at_most_a_whole_term() {
    for (meeting, end) in [
        ("2026-05-12", "12 May 2026"),
        ("2027-04-01", "31 December 2026"),
    ] {
        let site = site().await;
        let answers = [("first-officer-meeting", meeting)];
        let (group, _) = found_complete(&site, &answers, LIST).await;
        let board = role(&site, &group, "board").await;
        let mut holders = board.holders;
        holders.sort_by_key(|holder| holder.seat);
        holders.extend(role(&site, &group, "treasurer").await.holders);
        let ends: Vec<_> = holders
            .iter()
            .map(|holder| Words::default().full_date(holder.until.unwrap()))
            .collect();
        assert_eq!(ends, [end, "30 September 2026", end]);
    }
}

#[tokio::test]
async fn a_group_that_already_elects_in_the_room_adds_the_handover_by_a_vote() {
    let site = site().await;
    let rules = json!([{ "elect_in_room": true }]).to_string();
    let (group, mut members) = found_complete(&site, &[("rules", &rules)], LIST).await;
    let maya = members[0].open(&at(&group, "propose/rule")).await;
    edit(maya, "elections", &[]).await;
    maya.shows(200, "name=\"rules\" value=\"[]\"");
    open_part(maya, "elections").await;
    maya.shows(200, "the last 73 days of a one-year term");
    save_page(maya, "handover-form");
    let tick = [("room-handover-yes", "on")];
    press(maya, "save-rule", &tick, ("button", "save-rule")).await;
    review(maya).await;
    maya.shows(200, "last fifth of their terms");
    site.club.while_polling(maya.sign()).await;
    site.decide_on_rules(&group, &mut members, "yes").await;
    let rules = rules_of(&members[0], &group).await;
    let topics = &rules["rules"]["special"]["rules"][0]["topics"];
    assert_eq!(*topics, json!(["elect", "handover"]));
}

#[tokio::test]
async fn a_group_that_changes_its_usual_quorum_is_told_that_elections_keep_theirs() {
    const WARNING: &str = "Elections keep their own quorum";
    let site = site().await;
    let rules = json!([{ "elect_in_room": true }]).to_string();
    let (group, mut members) = found_complete(&site, &[("rules", &rules)], LIST).await;
    let maya = members[0].open(&at(&group, "propose/rule")).await;
    maya.lacks(WARNING);
    edit(maya, "procedure:ordinary", &[("rule-quorum", "25%")]).await;
    maya.shows(200, WARNING)
        .shows(200, "In the second vote: Half");
    edit(maya, "special:election", &[("rule-second-quorum", "1/3")]).await;
    maya.lacks(WARNING);
}
