//! A member group's representative chooses a joint group's stricter rule.

use folkmoot_api::charter::Round;
use folkmoot_protocol::reader::GroupReader;
use folkmoot_rules::{ProposalId, Rule, Seconds};
use harness::venture::{Venture, at};
use serde_json::{Value, json};

use super::press;
use crate::books_api::submit;
use crate::two_sites::TwoSites;
use crate::{Browser, DAY};

fn prepare_path(site: &Venture) -> String {
    format!("/api/v1{}", at(&site.venture, "prepare"))
}

async fn prepare(site: &Venture, member: &Browser, act: &Value) -> Value {
    let (status, prepared) = member
        .api_post(&prepare_path(site), &json!({ "act": act }))
        .await;
    assert_eq!(status, 200, "{prepared}");
    prepared
}

/// Asserts that the joint group has opened a proposal under the stricter rule, and that its title is private.
async fn assert_is_major(sites: &TwoSites, number: u64) {
    sites.wait(1).await;
    let reader = GroupReader::new(&sites.town.club.world.client, &sites.town.venture);
    let applied = reader.applied_rule(ProposalId(number)).await.unwrap();
    assert_eq!(applied.unwrap().chosen.as_deref(), Some("major"));
    let title = reader.proposal(ProposalId(number)).await.unwrap().title;
    assert!(!title.contains("Sell"), "{title}");
}

#[tokio::test]
async fn a_representative_on_either_site_chooses_the_stricter_rule() {
    let (sites, mut members) = Box::pin(TwoSites::with_venture()).await;
    let TwoSites { town, country } = &sites;
    let major =
        json!({ "name": "major", "round": Round::new(Rule::unanimity(), Seconds::days(40)) });
    let change = json!({ "special_rules": { "from": {}, "to": { "rules": [major] } } });
    let action = json!({ "change_rules": { "version": 1, "changes": [change] } });
    let adoption = json!({ "propose": { "proposal": { "title": "Rules", "actions": [action] } } });
    let hana = &members.0[0];
    submit(
        &town.club,
        hana,
        hana.name(),
        &prepare(town, hana, &adoption).await,
    )
    .await;
    Box::pin(sites.both_agree(&mut members)).await;
    sites.wait(30 * DAY).await;
    Box::pin(sites.until(&mut members.1[0], &at(&country.venture, "charter"), "ajor")).await;

    for (site, club, number) in [(town, &mut members.0, 2), (country, &mut members.1, 4)] {
        let representative = &mut club[0];
        representative
            .open(&at(&site.venture, "propose/statement"))
            .await;
        representative
            .send("review", &[("title", "Sell the van")])
            .await;
        press(representative, "Use the rule")
            .await
            .shows(200, "under the rule “major”")
            .lacks("Also vote Yes");
        site.club.while_polling(representative.sign()).await;
        assert_is_major(&sites, number).await;
        let page = at(&site.venture, &format!("proposals/{number}"));
        representative.open(&page).await.shows(200, "Sell the van");

        let proposal = json!({ "title": "Sell the tent" });
        let plain = prepare(
            site,
            representative,
            &json!({ "propose": { "proposal": proposal } }),
        )
        .await;
        assert_eq!(plain["deciders"][0]["act"], plain["act"]);
        assert_eq!(
            plain["deciders"][1]["act"]["propose_under"]["group"],
            site.venture
        );
        let under = json!({ "propose_under": { "proposal": proposal, "rule": "major" } });
        let prepared = prepare(site, representative, &under).await;
        submit(&site.club, representative, representative.name(), &prepared).await;
        assert_is_major(&sites, number + 1).await;

        let (status, problem) = club[1]
            .api_post(&prepare_path(site), &json!({ "act": under }))
            .await;
        assert!(
            status >= 400 && problem.to_string().contains("represent"),
            "{problem}"
        );
    }
    members.0[1]
        .open(&sites.paths_of(5)[0])
        .await
        .shows(200, "Sell the tent");
}
