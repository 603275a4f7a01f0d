//! The rules screen, the form that edits a rule as sentences, and the menu of proposals.

use folkmoot_group::action::Action;
use folkmoot_presets::deciding;
use folkmoot_rules::{Ratio, Rule, Seconds};

use super::{Browser, Club, between, charter};

#[tokio::test]
async fn the_form_shows_the_saved_rule_and_changes_only_what_was_edited() {
    let mut saved = charter(3);
    let round = deciding(&mut saved.procedures[0]).unwrap();
    let Rule::Threshold(rule) = &mut round.rule else {
        panic!("{:?}", round.rule)
    };
    rule.quorum = Ratio::new(1, 3).unwrap();
    let club = Club::with_charter(saved.clone()).await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&club.at("charter")).await;
    let form = format!("propose/rule?{}", between(&eve.html, "propose/rule?", "\""));
    eve.open(&club.at(&form))
        .await
        .shows(200, "Voting stays open for");
    for value in ["value=\"majority\" selected", "value=\"33\"", "value=\"3\""] {
        eve.shows(200, value);
    }

    let edited = |version| {
        [
            ("title", "More time"),
            ("procedure", saved.procedures[0].name.as_str()),
            ("rule", "majority"),
            ("quorum", "33"),
            ("period", "5"),
            ("rules-version", version),
        ]
    };
    let version = between(&eve.html, "name=\"rules-version\" value=\"", "\"").to_owned();
    eve.send("review", &edited("999"))
        .await
        .shows(422, "The rules changed")
        .shows(422, "value=\"5\"");
    eve.send("review", &edited(&version)).await;
    club.while_polling(eve.sign()).await;
    let [Action::AmendCharter { charter, .. }] = &club.actions_of(2).await[..] else {
        panic!("no amendment")
    };
    deciding(&mut saved.procedures[0]).unwrap().period = Seconds::days(5);
    assert_eq!(charter.procedures, saved.procedures);
}

#[tokio::test]
async fn the_menu_offers_only_the_proposals_that_apply() {
    for (club, has_roles) in [
        (Club::open().await, false),
        (Club::with_a_treasurer().await, true),
    ] {
        let mut eve = Browser::of(&club.relay, "Eve").await;
        eve.open(&club.at("propose"))
            .await
            .shows(200, "propose/spend")
            .lacks("propose/veto")
            .lacks("propose/leave-group");
        assert_eq!(eve.html.contains("propose/appoint\""), has_roles);
    }
}
