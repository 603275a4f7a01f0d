//! The federation's rules for meetings, for a co-op on another site.

use harness::venture::at;
use serde_json::{Value, json};

use super::groups::admit_swimmers;
use super::valley::{Valley, assert_refused};
use crate::rules_editor::{edit, press};
use crate::two_sites::TwoSites;
use crate::{Browser, DAY};

/// Founds a federation whose chair calls meetings with ten days' notice, and in which three co-ops can demand one.
pub(super) async fn with_calling_rule(sites: &TwoSites) -> Valley {
    let town = &sites.town;
    let mut valley = Box::pin(Valley::found(town)).await;
    let rule = [
        ("rule-callers-chair", "on"),
        ("rule-notice", "10"),
        ("rule-demand-members", "3"),
    ];
    let editor = valley.at("propose/rule");
    edit(valley.cora.open(&editor).await, "meetings", &rule).await;
    press(&mut valley.cora, "review", &[], ("button", "review")).await;
    town.club.while_polling(valley.cora.sign()).await;
    valley.agree(town, 0).await;
    sites.wait(29 * DAY).await;
    valley
}

fn api(group: &str, route: &str) -> String {
    format!("/api/v1{}", at(group, route))
}

async fn post(member: &Browser, group: &str, route: &str, body: Value) {
    let (status, answer) = member.api_post(&api(group, route), &body).await;
    assert!(status < 300, "{route}: {answer}");
}

async fn demand(member: &Browser, group: &str) -> Value {
    member.api_get(&api(group, "meeting-demands")).await.1["items"][0].take()
}

/// `step` is `support` or `withdraw`.
async fn answer(member: &Browser, group: &str, step: &str) {
    let route = format!(
        "meeting-demands/{}/{step}",
        demand(member, group).await["id"]
    );
    post(member, group, &route, json!({})).await;
}

#[tokio::test]
async fn a_coop_on_another_site_calls_a_meeting_only_while_there_is_no_chair() {
    let (sites, (_, mut swimmers)) = Box::pin(TwoSites::with_clubs()).await;
    let mut valley = Box::pin(with_calling_rule(&sites)).await;
    let copy = Box::pin(admit_swimmers(&sites, &mut valley, &mut swimmers)).await;
    let now = sites.country.club.world.now().await;
    let picnic = |days: u64| json!({ "title": "Picnic", "at": now + days * DAY });
    let route = api(&copy, "meetings");
    let sam = &mut swimmers[0];
    sam.open(&at(&copy, "meetings"))
        .await
        .shows(200, "Demand a meeting")
        .lacks("id=\"form-meeting\"");
    assert_refused(sam, &route, picnic(11), "may-not-call-meeting").await;

    let [resign, meetings] = ["do/resign", "meetings"].map(|page| valley.at(page));
    Box::pin(
        sites
            .town
            .act(&mut valley.cora, &resign, "review", &[("role", "chair")]),
    )
    .await;
    sites.wait(1).await;
    assert_refused(sam, &route, picnic(9), "meeting-notice-too-short").await;
    post(sam, &copy, "meetings", picnic(11)).await;
    sites.settles().await;
    valley.tess.open(&meetings).await.shows(200, "Picnic");
}

#[tokio::test]
async fn coops_on_two_sites_demand_a_meeting_together() {
    let (sites, (_, mut swimmers)) = Box::pin(TwoSites::with_clubs()).await;
    let mut valley = Box::pin(with_calling_rule(&sites)).await;
    let copy = Box::pin(admit_swimmers(&sites, &mut valley, &mut swimmers)).await;
    let home = &valley.address;
    let [dana, milo, hana] = &mut valley.delegates;
    let [sam, sue, _] = &mut swimmers;
    post(
        sam,
        &copy,
        "meeting-demands",
        json!({ "title": "Rent", "topics": ["The increase"] }),
    )
    .await;
    let page = format!("meeting-demands/{}", demand(sue, &copy).await["id"]);
    sue.open(&at(&copy, &page))
        .await
        .send("support-demand", &[])
        .await
        .shows(200, "form-withdraw-support");
    sites.settles().await;
    dana.open(&at(home, "meetings"))
        .await
        .shows(200, "Supporters: 1. Needed: 3");
    assert!(!sites.country.shared_json().await.contains("\"Sue\""));
    let supporters = async || {
        sites.wait(1).await;
        [
            demand(dana, home).await["supporters"].take(),
            demand(sam, &copy).await["supporters"].take(),
        ]
    };
    assert_eq!(supporters().await, [1, 1]);
    answer(dana, home, "support").await;
    answer(milo, home, "support").await;
    assert_eq!(supporters().await, [3, 3]);
    Box::pin(sites.town.act(milo, &at(home, "do/leave"), "review", &[])).await;
    assert_eq!(supporters().await, [2, 2]);
    answer(sam, &copy, "withdraw").await;
    answer(sue, &copy, "withdraw").await;
    assert_eq!(supporters().await, [1, 1]);

    answer(sue, &copy, "support").await;
    let start = sites.country.club.world.now().await + 10 * DAY + 3_600;
    let id = demand(sue, &copy).await["id"].take();
    let meeting = json!({ "title": "Rent", "at": start, "demand": id });
    assert_refused(
        sue,
        &api(&copy, "meetings"),
        meeting.clone(),
        "demand-not-callable",
    )
    .await;
    answer(hana, home, "support").await;
    assert_eq!(supporters().await, [3, 3]);
    sue.open("/")
        .await
        .shows(200, "Call the meeting that members have demanded");
    post(sue, &copy, "meetings", meeting).await;
    sites.settles().await;
    let called = demand(hana, home).await;
    assert_eq!(called["you_may_call"], false);
    let page = at(home, &format!("meetings/{}", called["meeting"]));
    hana.open(&page).await.shows(200, "The increase");

    // The others can call it again once its organiser has left her co-op.
    let leave = at(&sites.country.swimmers, "do/leave");
    Box::pin(sites.country.act(sue, &leave, "review", &[])).await;
    assert_eq!(supporters().await, [2, 2]);
    answer(sam, &copy, "support").await;
    sites.settles().await;
    assert_eq!(demand(hana, home).await["you_may_call"], true);
}
