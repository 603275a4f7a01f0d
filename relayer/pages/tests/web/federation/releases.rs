//! A federation's special rules, and co-ops whose sites may be too old to read them.

use harness::venture::Planned;
use serde_json::json;

use super::meetings::with_calling_rule;
use super::valley::{assert_refused, sign_prepared};
use crate::rules_editor::change_links;
use crate::two_sites::TwoSites;

#[tokio::test]
async fn a_coop_takes_over_its_vote_only_once_its_site_has_reported_a_newer_release() {
    let (mut sites, (_, mut swimmers)) = Box::pin(TwoSites::with_clubs()).await;
    let mut valley = Box::pin(with_calling_rule(&sites)).await;
    let route = valley.api("federation/pass-vote");
    let (_, issued) = valley.delegates[0].api_post(&route, &json!({})).await;
    let id = issued["id"].as_str().unwrap();
    let link = issued["links"][0]["link"].as_str().unwrap();
    let plan = Planned {
        page: format!("/ventures/{id}"),
        links: vec![link.replace(&sites.town.url(), "")],
    };
    let offer = valley.api(&format!("ventures/{id}/offer"));
    let dana = &mut valley.delegates[0];
    Box::pin(sites.answer(&mut swimmers[0], &plan)).await;
    Box::pin(sites.until(dana, &plan.page, "form-agree")).await;
    sites.until_linked().await;

    sites.country.set_connected(false).await;
    for (update, code) in [
        (
            "UPDATE links SET partner_release = NULL",
            "rules-need-newer-partner",
        ),
        (
            "UPDATE links SET last_heard = NULL",
            "rules-partner-unheard",
        ),
    ] {
        sites.town = Box::pin(change_links(sites.town, update)).await;
        assert_refused(dana, &offer, json!({}), code).await;
    }
    sites.country.set_connected(true).await;
    sites.wait(1).await;
    sign_prepared(&sites.town, dana, &offer, json!({})).await;
}
