//! Each kind of group on the default site can pass every kind of proposal that its pages offer.
//!
//! A new kind of proposal fails these tests until it has a line in `cases.rs`.

mod cases;
mod crawl;
pub(super) mod form;
mod scene;
mod votes;

use folkmoot_services::founding::links::ANYBODY;
use harness::venture::{Venture, at};

use self::scene::Scene;
use super::committees::committee_of;

const HIKERS: &[&str] = &["Hana", "Hugo", "Hedy"];
const SWIMMERS: &[&str] = &["Sam", "Sue", "Sol"];
const ROWERS: &[&str] = &["Ria", "Rob", "Roy"];

#[tokio::test]
async fn in_a_single_group() {
    let site = Venture::empty(vec![ANYBODY.to_owned()]).await;
    let (club, _) = site.add_club("Hikers", ["Hana", "Hugo", "Hedy"]).await;
    let scene = Scene::new(site, &club, "Hana", &[(&club, HIKERS)]).await;
    let expected = [
        "propose/statement",
        "propose/spend",
        "propose/rescind",
        "propose/document",
        "propose/cancel-invitations",
        "propose/admit",
        "propose/restore-vote",
        "propose/suspend",
        "propose/change",
        "propose/role",
        "propose/appoint",
        "propose/release",
        "propose/settle-recovery",
        "propose/committee",
        "propose/top-up",
        "propose/join",
        "propose/representative",
        "propose/leave-group",
        "propose/remove",
        "propose/rule",
        "propose/election",
        "propose/withdraw-upstream",
        "propose/charter",
        "propose/dismiss-house",
        "propose/end-review",
        "invitations",
        "rename",
        "funding/accept",
        "funding/round",
        "/ventures/new",
        "/oversight/new",
    ];
    Box::pin(scene.check(&expected)).await;
}

#[tokio::test]
async fn a_plain_group_adopts_the_rules_that_a_new_one_starts_with() {
    let site = Venture::empty(vec![ANYBODY.to_owned()]).await;
    let (club, _) = site
        .found_plain_group("Hikers", "association", harness::club::HIKERS)
        .await;
    let scene = Scene::new(site, &club, "Hana", &[(&club, HIKERS)]).await;
    Box::pin(scene.check_only(&["propose/meeting-rules", "propose/tellers", "elections"])).await;
}

#[tokio::test]
#[ignore = "slow: `.ci/full thorough` runs it"]
async fn in_a_venture() {
    let (site, ..) = Box::pin(Venture::funded()).await;
    let [venture, hikers, swimmers] =
        [&site.venture, &site.hikers, &site.swimmers].map(String::clone);
    let groups = [(hikers.as_str(), HIKERS), (swimmers.as_str(), SWIMMERS)];
    let scene = Scene::new(site, &venture, "Hana", &groups).await;
    Box::pin(scene.check(&[
        "propose/spend",
        "books/holder",
        "books/leave",
        "books/close",
    ]))
    .await;
}

#[tokio::test]
#[ignore = "slow: `.ci/full thorough` runs it"]
async fn in_a_federation() {
    let (site, mut hikers, mut swimmers) = Box::pin(Venture::running()).await;
    let (league, rowers, mut members) = Box::pin(site.federate(&mut hikers, &mut swimmers)).await;
    site.record_tickets(&mut members[0], &league, "100").await;
    let task = harness::venture::books::CONFIRM;
    site.complete(&mut hikers[0], task, "confirm-entry").await;
    let [venture, hikers, swimmers] =
        [&site.venture, &site.hikers, &site.swimmers].map(String::clone);
    let groups = [
        (venture.as_str(), &[][..]),
        (hikers.as_str(), HIKERS),
        (swimmers.as_str(), SWIMMERS),
        (rowers.as_str(), ROWERS),
    ];
    let scene = Scene::new(site, &league, "Ria", &groups).await;
    Box::pin(scene.check(&["propose/spend", "/ventures/invite"])).await;
}

/// The Swimmers fund and oversee the Hikers, and have a concern about a payment that they are reviewing.
async fn under_review() -> Venture {
    let (site, mut team, mut funders) = Venture::clubs().await;
    let terms = [("side", "team"), ("other", "Swimmers"), ("funders", "on")];
    let plan = site
        .plan_oversight(&mut team[0], &site.hikers, &terms)
        .await;
    site.agree(&mut funders[0], &plan.links[0]).await;
    site.decide(&site.swimmers, &mut funders, "yes").await;
    site.agree(&mut team[0], &plan.page).await;
    site.decide_on_rules(&site.hikers, &mut team, "yes").await;
    site.pay_supplier(&site.hikers, &mut team, "A tub", "90")
        .await;
    let page = at(&site.swimmers, "do/concern");
    let answers = [("concern".to_owned(), "Why a tub?".to_owned())];
    let values = form::fill_in(&funders[0].open(&page).await.html, "review", &answers).unwrap();
    let values: Vec<_> = values
        .iter()
        .map(|(name, value)| (&**name, &**value))
        .collect();
    site.act(&mut funders[0], &page, "review", &values).await;
    site.wait(1).await;
    site
}

#[tokio::test]
#[ignore = "slow: `.ci/full thorough` runs it"]
async fn in_an_overseen_team() {
    let site = Box::pin(under_review()).await;
    let [team, funders] = [&site.hikers, &site.swimmers].map(String::clone);
    let groups = [(team.as_str(), HIKERS), (funders.as_str(), SWIMMERS)];
    let scene = Scene::new(site, &team, "Hana", &groups).await;
    Box::pin(scene.check(&["propose/spend", "propose/answer"])).await;
}

#[tokio::test]
#[ignore = "slow: `.ci/full thorough` runs it"]
async fn among_funders() {
    let site = Box::pin(under_review()).await;
    let [team, funders] = [&site.hikers, &site.swimmers].map(String::clone);
    let groups = [(team.as_str(), HIKERS), (funders.as_str(), SWIMMERS)];
    let scene = Scene::new(site, &funders, "Sam", &groups).await;
    Box::pin(scene.check(&["propose/spend", "propose/veto"])).await;
}

#[tokio::test]
#[ignore = "slow: `.ci/full thorough` runs it"]
async fn in_a_committee() {
    let site = Venture::empty(vec![ANYBODY.to_owned()]).await;
    let (club, mut members) = site.add_club("Hikers", ["Hana", "Hugo", "Hedy"]).await;
    let fields = [
        ("name", "Trails"),
        ("committee-1", "on"),
        ("committee-2", "on"),
        ("committee-3", "on"),
        ("committee-budget", "300"),
        ("denom", "books~USD"),
    ];
    site.submit(&mut members[0], &club, "committee", &fields)
        .await;
    site.decide(&club, &mut members, "yes").await;
    let committee = committee_of(&site, &club, &members[0]).await;
    let groups = [(club.as_str(), HIKERS), (committee.as_str(), HIKERS)];
    let scene = Scene::new(site, &committee, "Hana", &groups).await;
    Box::pin(scene.check(&["propose/spend", "propose/end-committee"])).await;
}
