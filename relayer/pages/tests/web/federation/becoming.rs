//! Existing groups that become a federation by a decision.

use folkmoot_services::founding::links::ANYBODY;
use harness::venture::{Venture, at};
use serde_json::json;

use super::valley::assert_refused;
use crate::{Browser, DAY};

#[tokio::test]
async fn an_association_becomes_a_federation_and_an_ordinary_group_again() {
    let (site, mut hikers, _) = Venture::running().await;
    let route = format!("/api/v1{}", at(&site.venture, "federation/proposal"));
    assert_refused(
        &hikers[0],
        &route,
        json!({ "become_federation": {} }),
        "federation-needs-account",
    )
    .await;

    let page = at(&site.hikers, "federation");
    for (form, status, text) in [
        ("become", 200, "Votes through a delegate"),
        ("end", 409, "a federation"),
    ] {
        let form = format!("{page}/{form}");
        hikers[0]
            .open(&at(&site.hikers, "about"))
            .await
            .shows(200, &form);
        Box::pin(site.act(&mut hikers[0], &form, "review", &[])).await;
        Box::pin(site.decide_on_rules(&site.hikers, &mut hikers, "yes")).await;
        hikers[1].open(&page).await.shows(status, text);
    }
}

async fn both_agree(site: &Venture, clubs: &mut [(String, [Browser; 3])]) {
    for (club, members) in clubs {
        Box::pin(site.decide(club, members, "yes")).await;
    }
}

#[tokio::test]
async fn a_joint_group_without_books_or_people_gets_a_treasurer_and_dues() {
    let site = Venture::empty(vec![ANYBODY.to_owned()]).await;
    let mut clubs = Vec::new();
    for (name, people) in [
        ("Mill", ["Mia", "Max", "Mo"]),
        ("Farm", ["Fay", "Fin", "Flo"]),
    ] {
        clubs.push(
            Box::pin(site.found("/found/group", &[("name", name), ("currency", "")], people)).await,
        );
    }
    let mut mia = site.signed_in("Mia").await;
    let mut fay = site.signed_in("Fay").await;
    let plan = site
        .plan(
            &mut mia,
            &clubs[0].0,
            &[("name", "Bread"), ("partner-1", "Farm")],
        )
        .await;
    Box::pin(site.agree(&mut fay, &plan.links[0])).await;
    Box::pin(site.agree(&mut mia, &plan.page)).await;
    both_agree(&site, &mut clubs).await;
    let joint = Venture::started(&mut mia, &plan).await;

    mia.open(&at(&joint, "federation/become")).await;
    mia.send("review", &[("dues-currency", "euro")])
        .await
        .shows(400, "such as EUR");
    let steps: [(&str, &[(&str, &str)]); 3] = [
        ("federation/become", &[("dues-currency", "eur")]),
        ("federation/volunteer", &[]),
        (
            "propose/appoint",
            &[
                ("title", "Our treasurer"),
                ("seat", "3"),
                ("role", "treasurer"),
            ],
        ),
    ];
    for (page, fields) in steps {
        Box::pin(site.act(&mut mia, &at(&joint, page), "review", fields)).await;
        both_agree(&site, &mut clubs).await;
        site.wait(15 * DAY).await;
    }
    let dues = [
        ("dues-amount", "50"),
        ("dues-every", "year"),
        ("dues-from", "2026-01-01"),
    ];
    mia.open(&at(&joint, "dues"))
        .await
        .send("set-dues", &dues)
        .await
        .shows(200, "Each co-op pays €50 a year");
    fay.open(&at(&joint, "federation"))
        .await
        .shows(200, "Farm owes €50");
}
