//! Majorities and quorums that are far lower than the member meant.

use harness::venture::{Venture, at};
use serde_json::json;

use super::rules_editor::{edit, open_part, press, review, rules_of, try_edit};
use super::{Browser, books_api};

const ORDINARY: &str = "procedure:ordinary";
const FOUNDATIONS: &str = "procedure:foundations";
const TASK: &str = "Check a voting rule";
const WARNING: &str = "even if most votes are against it";

async fn back_to_table(member: &mut Browser) {
    press(member, "edit-rules", &[], ("edit-rules", "table")).await;
}

#[tokio::test]
async fn an_ambiguous_share_and_a_majority_below_half_are_refused() {
    let (site, [mut hana, ..], _) = Venture::clubs().await;
    hana.open(&at(&site.hikers, "propose/rule")).await;
    for (part, field, typed, explanation) in [
        (ORDINARY, "rule-vote-share", "0.75", "75% or 0.75%"),
        (ORDINARY, "rule-vote-share", ",6", "60% or 0.6%"),
        (ORDINARY, "rule-vote-share", "0.75%", "at least 50%"),
        (ORDINARY, "rule-vote-share", "1", "at least 50%"),
        (ORDINARY, "rule-vote-share", "49.99", "at least 50%"),
        (ORDINARY, "rule-quorum", "0,25", "25% or 0.25%"),
        ("joint", "rule-vote-share", "1/3", "at least 50%"),
        ("new-rule", "rule-vote-share", "0.75", "75% or 0.75%"),
        ("new-power", "rule-vote-share", "3", "at least 50%"),
        ("meetings", "rule-demand-share", "0.1", "10% or 0.1%"),
        ("elections", "demand-percent", "0.1", "10% or 0.1%"),
        ("elections", "support-percent", "0.5", "50% or 0.5%"),
    ] {
        try_edit(&mut hana, part, &[(field, typed)]).await;
        hana.shows(422, explanation);
        hana.shows(422, &format!("value=\"{typed}\""));
        back_to_table(&mut hana).await;
    }
    let consent = [("rule-method", "consent"), ("rule-consent-yes", "0.5")];
    try_edit(&mut hana, ORDINARY, &consent).await;
    hana.shows(422, "50% or 0.5%");
}

#[tokio::test]
async fn a_clear_share_is_accepted_with_any_kind_of_space() {
    let (site, [mut hana, ..], _) = Venture::clubs().await;
    hana.open(&at(&site.hikers, "propose/rule")).await;
    for (part, field, typed, shown) in [
        (ORDINARY, "rule-vote-share", "66,67\u{a0}%", "2/3"),
        (ORDINARY, "rule-quorum", "33\u{a0}1/3\u{202f}%", "1/3"),
        (ORDINARY, "rule-quorum", "1/200", "0.5%"),
        (ORDINARY, "rule-quorum", "0.25%", "0.25%"),
        ("elections", "demand-percent", "0.5%", "0.5"),
    ] {
        edit(&mut hana, part, &[(field, typed)]).await;
        edit(&mut hana, part, &[]).await;
        open_part(&mut hana, part).await;
        hana.shows(200, &format!("value=\"{shown}\""));
        back_to_table(&mut hana).await;
    }
    hana.shows(200, "quorum is only 0.25%").lacks(WARNING);

    let minority_right = [("rule-vote-share", "1/3"), ("rule-vote-base", "all")];
    edit(&mut hana, ORDINARY, &minority_right).await;
    hana.shows(200, WARNING);
    try_edit(&mut hana, ORDINARY, &[("rule-vote-base", "cast")]).await;
    hana.shows(422, "at least 50%");
}

#[tokio::test]
async fn the_editor_warns_if_rule_changes_need_every_voter() {
    const ABSENT: &str = "one absent member could block";
    let (site, [mut hana, ..], _) = Venture::clubs().await;
    hana.open(&at(&site.hikers, "propose/rule")).await;
    edit(&mut hana, ORDINARY, &[("rule-quorum", "100%")]).await;
    hana.lacks(ABSENT);
    // Three quarters of this club are everybody too.
    edit(&mut hana, FOUNDATIONS, &[("rule-quorum", "75%")]).await;
    hana.lacks(ABSENT);
    edit(&mut hana, FOUNDATIONS, &[("rule-quorum", "100%")]).await;
    hana.shows(200, ABSENT);
}

/// Sets the ordinary majority to 0.75% through the REST API, which takes exact ratios.
async fn adopt_low_majority(site: &Venture, hikers: &mut [Browser; 3]) {
    let route = |name| format!("/api/v1{}", at(&site.hikers, name));
    let rules = rules_of(&hikers[0], &site.hikers).await;
    let procedures = rules["rules"]["charter"]["procedures"].as_array().unwrap();
    let mut round = procedures.last().unwrap()["stages"][0]["decide"].clone();
    round["rule"]["threshold"]["threshold"] = json!({ "numerator": 75, "denominator": 10_000 });
    let edits = json!({ "edits": [{ "procedure": { "name": "ordinary", "round": round } }] });
    let (_, built) = hikers[0].api_post(&route("rules/proposal"), &edits).await;
    let warnings = built["result"]["warnings"].to_string();
    assert!(warnings.contains(WARNING), "{built}");
    let act = json!({ "act": { "propose": { "proposal": built["proposal"] } } });
    let (_, prepared) = hikers[0].api_post(&route("prepare"), &act).await;
    books_api::submit(&site.club, &hikers[0], "Hana", &prepared).await;
    site.decide_on_rules(&site.hikers, hikers, "yes").await;
}

#[tokio::test]
async fn a_group_with_a_low_majority_is_warned_until_it_has_changed_the_rule() {
    let (site, mut hikers, _) = Venture::clubs().await;
    hikers[1].open("/").await.lacks(TASK);
    adopt_low_majority(&site, &mut hikers).await;
    let rules = at(&site.hikers, "charter");
    let fix = at(&site.hikers, "propose/rule?edit-rules=procedure%3Aordinary");
    let member = &mut hikers[1];
    member.open("/").await.shows(200, TASK).shows(200, &rules);
    member.open(&rules).await.shows(200, WARNING);
    member.shows(200, &format!("{fix}\">Change this rule"));

    member.open(&at(&site.hikers, "propose/statement")).await;
    member.send("review", &[("title", "Sell the hut")]).await;
    site.club.while_polling(member.sign()).await;
    site.wait(1).await;
    member.open(&at(&site.hikers, "proposals/2")).await;
    member.shows(200, "Sell the hut").shows(200, WARNING);

    member.open(&at(&site.hikers, "propose/rule")).await;
    edit(member, ORDINARY, &[("rule-days", "9")]).await;
    member.shows(200, WARNING).shows(200, "form-review");
    edit(member, ORDINARY, &[("rule-vote-share", "75%")]).await;
    review(member.lacks(WARNING)).await;
    site.club.while_polling(member.sign()).await;
    site.decide_on_rules(&site.hikers, &mut hikers, "yes").await;
    hikers[1].open("/").await.lacks(TASK);
    hikers[1].open(&rules).await.lacks(WARNING);
}
