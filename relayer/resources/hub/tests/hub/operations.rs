//! Registration, limits and monitoring.

use reqwest::Method;
use serde_json::{Value, json};

use super::cluster::Cluster;

#[tokio::test]
async fn a_cooperative_is_read_and_not_registered_twice_until_the_rate_limit_is_reached() {
    let cluster = Cluster::of(2, 1, |config| {
        config.limits.proxies.clear();
        config.limits.max_requests_per_minute = 10.try_into().unwrap()
    })
    .await;
    let baker = cluster.client("bakery").await;
    let read = async || {
        baker
            .request(Method::GET, &format!("cooperatives/{}", cluster.ids[0]))
            .send()
            .await
            .unwrap()
    };
    let bakery: Value = read().await.json().await.unwrap();
    let again = baker
        .request(Method::POST, "cooperatives")
        .header("idempotency-key", "again")
        .json(&bakery["details"]["registration"]);
    let refusal = again.send().await.unwrap().text().await.unwrap();
    assert!(
        refusal.contains("has already joined as bakery"),
        "{refusal}"
    );
    let answers = futures::future::join_all((0..20).map(|_| read())).await;
    assert!(answers.iter().any(|answer| answer.status() == 429));
}

#[tokio::test]
async fn the_dashboard_and_alerts_use_existing_metrics_and_detect_an_unpaid_debt() {
    let cluster = Cluster::of(2, 2, |_| {}).await;
    let id = cluster.exchange(0, 1).await;
    for side in [0, 1] {
        cluster.adopt(side, id).await;
    }
    cluster.settle().await;
    cluster.execute(id).await;
    cluster
        .record(
            0,
            "dispute_raised",
            None,
            json!({ "about": id, "reason": "Too dear" }),
        )
        .await
        .unwrap();
    cluster.anonymous_client().me().await.unwrap_err();
    cluster.world.advance(100).await;
    cluster.settle().await;

    let metrics = cluster.hub(0).metrics.text().unwrap();
    let value = |name: &str| {
        metrics.lines().find_map(|line| {
            line.strip_prefix("folkmoot_commons_")?
                .strip_prefix(name)?
                .rsplit(' ')
                .next()?
                .parse::<f64>()
                .ok()
        })
    };
    assert_eq!(
        ["disputes_open", "deciding_seconds_count"].map(value),
        [Some(1.0); 2]
    );
    assert!(value("oldest_motion_seconds") >= Some(100.0), "{metrics}");
    let asked = concat!(
        include_str!("../../../../operations/commons-board.json"),
        include_str!("../../../../operations/commons-alerts.yml")
    );
    for rest in asked.split("folkmoot_commons_").skip(1) {
        let name = rest
            .split(|sign| !matches!(sign, 'a'..='z' | '_'))
            .next()
            .unwrap();
        assert!(value(name).is_some(), "{name}");
    }
}
