//! The rules that a founder gets from today's wizard, and those that a program gets from an earlier release's form.

use folkmoot_api::charter::Filling;
use folkmoot_services::rules::Rulebook;
use harness::builders::{charter, signer};
use harness::venture::{Venture, at};
use serde_json::json;

use crate::first_officers::{role, site};
use crate::new_group::press;
use crate::{Browser, between};

const OFFICES: [&str; 3] = ["chair", "secretary", "treasurer"];

async fn rules(member: &Browser, group: &str) -> Rulebook {
    let (_, mut table) = member
        .api_get(&format!("/api/v1{}", at(group, "rules")))
        .await;
    serde_json::from_value(table["rules"].take()).unwrap()
}

fn fillings(rules: &Rulebook) -> [Option<Filling>; 3] {
    OFFICES.map(|name| rules.charter.role(name).map(|role| role.filling))
}

#[tokio::test]
async fn the_shared_club_has_confirmed_officers_and_the_rules_that_the_wizard_preselects() {
    let (site, [mut hana, ..], _) = Venture::clubs().await;
    hana.open("/found/group").await;
    let kind = [
        ("name", "Walkers"),
        ("preset", "association"),
        ("currency", "USD"),
    ];
    press(&mut hana, "next", &kind).await;
    let people = [("own-name", "Hana"), ("members", "Hugo;hugo@example.org")];
    press(&mut hana, "next", &people).await;
    press(&mut hana, "next", &[]).await;
    site.club
        .while_polling(press(&mut hana, "found", &[]))
        .await;
    let preselected = rules(&hana, between(&hana.path, "/groups/", "/")).await;

    assert_eq!(rules(&hana, &site.hikers).await, preselected);
    assert_eq!(fillings(&preselected), [Some(Filling::Decision); 3]);
    assert_eq!(preselected.special.holdover, OFFICES);
    assert!(preselected.meetings.is_some());
    assert!(!preselected.bylaws.unwrap().secret_elections);
    for (office, seat) in OFFICES.into_iter().zip([3, 1, 1]) {
        assert_eq!(
            role(&site, &site.hikers, office).await.holders[0].seat.0,
            seat
        );
    }
}

#[tokio::test]
async fn the_rest_routes_add_no_office_or_rule_to_a_charter() {
    let site = site().await;
    let eve = site.signed_in("Eve").await;
    let group = json!({ "name": "Mill", "charter": charter(3), "seats": [signer("Eve")], "bylaws": true, "seed": "a".repeat(32) });
    let complete = json!({ "group": group });
    for (route, request, has_secret_elections) in [
        ("/api/v1/groups", group, true),
        ("/api/v1/complete-groups", complete, false),
    ] {
        let (status, created) = site.club.while_polling(eve.api_post(route, &request)).await;
        assert_eq!(status, 200, "{created}");
        let rules = rules(&eve, created["address"].as_str().unwrap()).await;
        assert_eq!(fillings(&rules), [None; 3], "{route}");
        assert_eq!(rules.meetings, None);
        assert_eq!(rules.bylaws.unwrap().secret_elections, has_secret_elections);
    }
}
