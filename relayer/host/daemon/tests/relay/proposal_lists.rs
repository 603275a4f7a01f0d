//! A wallet app lists a group's proposals through a relayer that has no web app.

use folkmoot_daemon::config::{Config, Site};
use folkmoot_daemon::relay::Relay;
use folkmoot_rules::{Choice, ProposalId};
use harness::builders::{charter, member};
use harness::joint::JointGroup;
use harness::world::World;
use serde_json::{Value, json};

/// Returns a page of the list, and checks that an app on another origin may read it.
async fn page(world: &World, relay: &Relay, group: &str, query: &str) -> Value {
    let url = format!("{}/api/v1/groups/{group}/proposals{query}", relay.api_url());
    let answer = world.http.get(url).send().await.unwrap();
    assert_eq!(answer.headers()["access-control-allow-origin"], "*");
    answer.json().await.unwrap()
}

fn numbers(page: &Value) -> Vec<u64> {
    let items = page["items"].as_array().expect("a page");
    items
        .iter()
        .map(|item| item["proposal"].as_u64().unwrap())
        .collect()
}

#[tokio::test]
async fn the_list_is_the_same_with_and_without_the_web_app() {
    let venture = JointGroup::new().await;
    let JointGroup {
        world,
        north,
        joint,
        ..
    } = &venture;
    let relay = world
        .relay_from(&world.config("relay.db"), &venture.groups())
        .await;
    let decision = venture.propose(vec![]).await;
    relay.settle().await.unwrap();
    let mirror = venture.mirror(north, decision).await.proposal;
    world.vote("Ann", north, mirror, Choice::Yes).await;
    relay.settle().await.unwrap();

    let open = page(world, &relay, north, "?state=open").await;
    assert_eq!(numbers(&open), [mirror.0]);
    let own = &open["items"][0];
    assert_eq!(own["title"], "The barbecue");
    assert_eq!(own["voted"], 1);
    assert_eq!(
        own["joint"],
        json!({ "group": joint, "proposal": 1, "state": "open", "status": "open" })
    );

    let config = Config {
        pages: Some(Site::default()),
        ..world.config("site.db")
    };
    let groups = [("north", north.as_str()), ("joint", joint.as_str())];
    let site = world.relay_from(&config, &groups).await;
    site.settle().await.unwrap();
    site.refresh_pages().await.unwrap();
    for group in [north, joint] {
        for query in ["", "?state=passed", "?limit=2", "?limit=2&cursor=2"] {
            let expected = page(world, &site, group, query).await;
            assert_eq!(page(world, &relay, group, query).await, expected, "{query}");
        }
    }
}

#[tokio::test]
async fn pages_neither_skip_nor_repeat_a_proposal() {
    let world = World::with(&["founder", "carrier", "Ann", "north's relayer"]).await;
    let seats = vec![member("Ann")];
    let north = world.create_group("north", charter(3), seats).await;
    for _ in 0..32 {
        world.propose("Ann", &north, "A tent", vec![]).await;
    }
    world.vote("Ann", &north, ProposalId(2), Choice::Yes).await;
    let relay = world
        .relay_from(&world.config("relay.db"), &[("north", &north)])
        .await;
    relay.settle().await.unwrap();

    let first = page(&world, &relay, &north, "?limit=2").await;
    assert_eq!(numbers(&first), [32, 31]);
    assert_eq!(first["next"], "31");
    let last = page(&world, &relay, &north, "?limit=30&cursor=31").await;
    assert_eq!(numbers(&last), (1..=30).rev().collect::<Vec<_>>());
    assert_eq!(last.get("next"), None);
    let passed = page(&world, &relay, &north, "?state=passed").await;
    assert_eq!(numbers(&passed), [2]);
    let before_all = page(&world, &relay, &north, "?cursor=0").await;
    assert_eq!(before_all, json!({ "items": [] }));

    for (query, named) in [
        ("?limit=201", "from 1 to 200, but is 201"),
        ("?cursor=next", "\"next\""),
        ("?state=won", "`won`"),
    ] {
        let problem = page(&world, &relay, &north, query).await;
        assert_eq!(problem["type"], "/problems/malformed");
        let detail = problem["detail"].as_str().unwrap();
        assert!(detail.contains(named), "{detail}");
    }
    let stranger = page(&world, &relay, &world.address("Ann"), "").await;
    assert_eq!(stranger["type"], "/problems/group-not-followed");
    let members = format!("/api/v1/groups/{north}/members");
    let (_, problem) = world.get(&relay, &members).await;
    assert_eq!(problem["type"], "/problems/no-site");
}
