//! The HTTP API in general: health checks, metrics, cross-origin requests and unknown paths.

use std::time::Duration;

use folkmoot_chain::Node;
use harness::builders::{charter, member};
use harness::world::World;
use serde_json::{Value, json};

async fn group() -> (World, String) {
    let world = World::with(&["founder", "carrier", "Ann", "north's relayer"]).await;
    let north = world
        .create_group("north", charter(3), vec![member("Ann")])
        .await;
    (world, north)
}

#[tokio::test]
async fn probes_and_metrics_report_the_relayers_health() {
    let (world, north) = group().await;
    let relay = world.relay(&[("north", &north)]).await;
    relay.settle().await.unwrap();
    assert_eq!(world.get(&relay, "/healthz").await.0, 200);
    let (status, health) = world.get(&relay, "/readyz").await;
    assert_eq!((status, &health["ready"]), (200, &true.into()), "{health}");
    let url = format!("{}/metrics", relay.admin_url());
    let figures = world
        .http
        .get(url)
        .send()
        .await
        .unwrap()
        .text()
        .await
        .unwrap();
    let height = world.client.status().await.unwrap().height;
    assert!(
        figures.contains(&format!("folkmoot_height {height}\n")),
        "{figures}"
    );

    // Without its node, the relayer is alive but not ready.
    let World { chain, http, .. } = world;
    chain.shutdown().await.unwrap();
    let url = format!("{}/readyz", relay.admin_url());
    let answer = http.get(url).send().await.unwrap();
    assert_eq!(answer.status(), 503);
    let url = format!("{}/healthz", relay.admin_url());
    assert_eq!(http.get(url).send().await.unwrap().status(), 200);
}

#[tokio::test]
async fn members_see_whether_the_relayer_is_ready_but_no_details() {
    let (world, north) = group().await;
    let relay = world.relay(&[("north", &north)]).await;
    relay.settle().await.unwrap();
    let World {
        chain, http, clock, ..
    } = world;
    let ready = async || {
        let answer = http.get(format!("{}/readyz", relay.api_url()));
        let answer = answer.send().await.unwrap();
        (
            answer.status().as_u16(),
            answer.json::<Value>().await.unwrap(),
        )
    };
    let well = json!({ "ready": true, "detail": "ready" });
    let ill = json!({ "ready": false, "detail": "not ready" });
    let all_well = json!({ "ready": true, "node": well, "database": well, "chain": well, "groups": well, "fees": well });
    assert_eq!(ready().await, (200, all_well));

    chain.shutdown().await.unwrap();
    assert_eq!(ready().await.0, 200, "an answer is reused for a second");
    clock.advance(Duration::from_secs(1));
    let (status, health) = ready().await;
    assert_eq!(
        (status, &health["node"], &health["database"]),
        (503, &ill, &well)
    );
}

#[tokio::test]
async fn wrong_paths_and_methods_return_problems_and_cors_is_allowed() {
    let (world, north) = group().await;
    let relay = world.relay(&[("north", &north)]).await;
    relay.settle().await.unwrap();
    let (status, answer) = world.get(&relay, "/api/v2/groups").await;
    assert_eq!(
        (status, &answer["type"]),
        (404, &"/problems/no-such-path".into())
    );
    let path = format!("/api/v1/groups/{north}/proposals/1/ballots");
    let (status, answer) = world.get(&relay, &path).await;
    assert_eq!(
        (status, &answer["type"]),
        (405, &"/problems/no-such-method".into())
    );
    let wanted = json!({ "choice": "yes", "wallet": "0x1" });
    let path_of_none = format!("/api/v1/groups/{north}/proposals/x/ballot-form");
    let (status, answer) = world.post(&relay, &path_of_none, &wanted).await;
    assert_eq!(
        (status, &answer["type"]),
        (400, &"/problems/malformed".into())
    );
    for id in ["x", &"0".repeat(64)] {
        let (status, answer) = world.get(&relay, &format!("/api/v1/receipts/{id}")).await;
        assert_eq!(
            (status, &answer["type"]),
            (404, &"/problems/receipt-unknown".into())
        );
    }
    let asking = world
        .http
        .request(
            reqwest::Method::OPTIONS,
            format!("{}{path}", relay.api_url()),
        )
        .header("origin", "https://example.org")
        .header("access-control-request-method", "POST")
        .header("access-control-request-headers", "content-type");
    let answer = asking.send().await.unwrap();
    assert_eq!(answer.headers()["access-control-allow-origin"], "*");
    let answer = world
        .http
        .get(format!("{}/nowhere", relay.api_url()))
        .send()
        .await
        .unwrap();
    assert_eq!(answer.headers()["content-type"], "application/problem+json");
}
