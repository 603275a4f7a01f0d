//! Parts of a request that must not be ignored, and pages of lists.

use folkmoot_client::Client;
use folkmoot_commons::{Period, Search};
use reqwest::Method;
use serde_json::{Value, json};

use super::cluster::{Cluster, hour};

#[tokio::test]
async fn an_unknown_field_or_parameter_is_refused_by_name() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let (baker, id) = (cluster.client("bakery").await, cluster.exchange(0, 1).await);
    let withdrawal = json!({ "event_type": "withdrawn", "aggregate_id": id, "data": {} });
    let with = |mut body: Value, name: &str| {
        body[name] = json!(7);
        body
    };
    let grant = json!(cluster.grant("bakery", None).await);
    let mut ignored = Vec::new();
    for (method, path, body, name) in [
        (Method::GET, "report?since=2026", Value::Null, "since"),
        (Method::GET, "refusals?rule=taken", Value::Null, "rule"),
        (
            Method::POST,
            "auth/token",
            with(grant, "cooperativ"),
            "cooperativ",
        ),
        (
            Method::POST,
            "events",
            with(withdrawal.clone(), "expectedVersion"),
            "expectedVersion",
        ),
        (
            Method::POST,
            "events?expected_version=7",
            withdrawal.clone(),
            "expected_version",
        ),
    ] {
        let request = baker.request(method, path).header("idempotency-key", "1");
        let response = request.json(&body).send().await.unwrap();
        if response.status() != 422 || !response.text().await.unwrap().contains(name) {
            ignored.push(name);
        }
    }
    assert_eq!(ignored, [""; 0]);
    assert_eq!(cluster.status(0, id), "proposed");

    // A program may send back the fields that the server sets on an event.
    let request = baker.request(Method::POST, "events");
    let request = request.header("idempotency-key", "1");
    let response = request.json(&with(withdrawal, "timestamp")).send().await;
    assert_eq!(response.unwrap().status(), 201);
}

#[tokio::test]
async fn if_match_takes_a_star_and_a_tag_that_a_proxy_has_weakened() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let baker = cluster.client("bakery").await;
    for (tag, status) in [("*", 201), ("W/\"1\"", 201), ("W/\"2\"", 412)] {
        let id = cluster.exchange(0, 1).await;
        let request = baker
            .request(Method::POST, "events")
            .header("idempotency-key", tag)
            .header("if-match", tag)
            .json(&json!({ "event_type": "withdrawn", "aggregate_id": id, "data": {} }));
        assert_eq!(request.send().await.unwrap().status(), status, "{tag}");
    }
}

/// Follows `Link` headers, and returns the pages.
async fn pages(client: &Client, first: &str) -> Vec<Vec<Value>> {
    let (mut pages, mut next) = (Vec::new(), Some(first.to_owned()));
    while let Some(path) = next {
        let response = client.request(Method::GET, &path).send().await.unwrap();
        next = response.headers().get("link").map(|link| {
            let link = link.to_str().unwrap().strip_prefix("</api/v1/").unwrap();
            link.strip_suffix(">; rel=\"next\"").unwrap().to_owned()
        });
        pages.push(response.json().await.unwrap());
    }
    pages
}

#[tokio::test]
async fn proposals_and_refusals_have_pages() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let (baker, hand) = (
        cluster.client("bakery").await,
        cluster.client("bakery's hand").await,
    );
    let sizes = |pages: &[Vec<Value>]| pages.iter().map(Vec::len).collect::<Vec<_>>();
    assert_eq!(sizes(&pages(&baker, "proposals?limit=1").await), [1, 1]);

    hand.aggregate(folkmoot_commons::Uuid::nil())
        .await
        .unwrap_err();
    let noisy = cluster.caller(0, "bakery");
    for nth in 0..250 {
        let refusal = folkmoot_commons::Rule::Invalid.because(nth);
        cluster.hub(0).note(Some(&noisy), "noise", &refusal).await;
    }
    let all = pages(&baker, "refusals").await;
    assert_eq!(sizes(&all), [200, 51]);
    let details = all.iter().flatten().map(|one| one["detail"].to_string());
    let distinct: std::collections::BTreeSet<_> = details.collect();
    assert_eq!(distinct.len(), 251);
    let quiet = format!("refusals?wallet={}", cluster.wallet("bakery's hand"));
    assert_eq!(sizes(&pages(&baker, &quiet).await), [1]);
}

#[tokio::test]
async fn a_server_is_not_ready_until_it_has_read_the_networks_group() {
    let mut cluster = Cluster::of(2, 1, |_| {}).await;
    cluster.world.ready(cluster.relay(0)).await;
    cluster.stop(0).await;
    let no_group = cluster.world.address("founder");
    cluster.servers[0].config.commons.as_mut().unwrap().network = no_group.clone();
    cluster.start(0).await;
    let (status, health) = cluster.world.get(cluster.relay(0), "/readyz").await;
    assert_eq!(status, 503, "{health}");
    assert!(health.to_string().contains(&no_group), "{health}");
    let refusal = cluster.hub(0).caller(&cluster.wallet("bakery"), None);
    assert_eq!(
        refusal.unwrap_err().rule,
        folkmoot_commons::Rule::Unavailable
    );
}

#[tokio::test]
async fn a_bad_parameter_is_refused_with_its_name_its_value_and_what_is_allowed() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let baker = cluster.client("bakery").await;
    let searches = [
        (
            "latitude=NaN&longitude=0&within_km=5",
            "latitude is NaN, and must be between -90 and 90",
        ),
        (
            "latitude=0&longitude=99999&within_km=5",
            "longitude is 99999, and must be between -180 and 180",
        ),
        (
            "latitude=north",
            r#"latitude is "north", and must be a number between"#,
        ),
        (
            "within_km=5",
            "must be given together; add latitude, longitude",
        ),
        (
            "max_cost=abc",
            r#"max_cost can't be read: "abc" is not an amount such as"#,
        ),
        (
            "max_cost=-5EUR",
            "max_cost is -5.00 EUR, and must be 0 or more",
        ),
        (
            "limit=-1",
            r#"limit is "-1", and must be a whole number from 1 to 200"#,
        ),
        (
            "free_from=soon",
            r#"free_from is "soon", and must be a time such as"#,
        ),
    ];
    for (query, reason) in searches {
        let path = format!("resources/search?{query}");
        let response = baker.request(Method::GET, &path).send().await.unwrap();
        assert_eq!(response.status(), 422, "{path}");
        let problem: Value = response.json().await.unwrap();
        let detail = problem["detail"].as_str().unwrap();
        assert!(detail.contains(reason), "{path}: {detail}");
    }
}

#[tokio::test]
async fn a_time_that_is_past_or_too_far_ahead_is_not_free() {
    let cluster = Cluster::shared().await;
    let van = cluster.offer(0, "Van", "open").await;
    let (hub, caller) = (cluster.hub(0), cluster.caller(1, "couriers"));
    let (past, soon, far) = (hour(-30 * 24), hour(1), hour(800 * 24));
    for (time, is_free) in [(past, false), (soon, true), (far, false)] {
        let search = Search {
            free_from: Some(time.start),
            free_until: Some(time.end),
            ..Search::default()
        };
        let found = hub.search(&caller, &search).unwrap().items;
        assert_eq!(
            found.iter().any(|one| one.head.id == van),
            is_free,
            "{time}"
        );
        let free = hub.availability(&caller, van, time).unwrap();
        assert_eq!(!free.is_empty(), is_free, "{time}");
    }
    let (before, start, end) = (hub.now().unwrap(), past.start, soon.end);
    let free = hub
        .availability(&caller, van, Period { start, end })
        .unwrap();
    assert!(free[0].start >= before && free[0].end == end, "{free:?}");
}
