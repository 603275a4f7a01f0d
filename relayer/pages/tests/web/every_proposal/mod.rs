//! Each kind of group on the default site can pass every kind of proposal that its pages offer.
//!
//! A new kind of proposal fails these tests until it has a line in `cases.rs`.

mod cases;
mod crawl;
mod form;
mod scene;
mod votes;

use self::scene::Scene;
use crate::venture::Venture;

const HIKERS: &[&str] = &["Hana", "Hugo", "Hedy"];
const SWIMMERS: &[&str] = &["Sam", "Sue", "Sol"];
const ROWERS: &[&str] = &["Ria", "Rob", "Roy"];

#[tokio::test]
async fn in_a_single_group() {
    let site = Venture::empty(vec![folkmoot_pages::ANYBODY.to_owned()]).await;
    let (club, _) = site.add_club("Hikers", ["Hana", "Hugo", "Hedy"]).await;
    let scene = Scene::new(site, &club, "Hana", &[(&club, HIKERS)]).await;
    let expected = ["propose/spend", "propose/election", "/ventures/new"];
    Box::pin(scene.check(&expected)).await;
}

#[tokio::test]
async fn in_a_venture() {
    let (site, ..) = Box::pin(Venture::funded()).await;
    let [venture, hikers, swimmers] =
        [&site.venture, &site.hikers, &site.swimmers].map(String::clone);
    let groups = [(hikers.as_str(), HIKERS), (swimmers.as_str(), SWIMMERS)];
    let scene = Scene::new(site, &venture, "Hana", &groups).await;
    Box::pin(scene.check(&["propose/spend", "books/leave", "books/close"])).await;
}

#[tokio::test]
async fn in_a_federation() {
    let (site, mut hikers, mut swimmers) = Box::pin(Venture::running()).await;
    let (league, rowers, mut members) = Box::pin(site.federate(&mut hikers, &mut swimmers)).await;
    site.record_tickets(&mut members[0], &league, "100").await;
    let task = crate::joint_steps::CONFIRM;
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
