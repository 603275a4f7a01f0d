//! Rate limits, connection limits, timeouts, and the separation of the public and admin ports.

use std::net::SocketAddr;
use std::time::Duration;

use folkmoot_rules::{Choice, ProposalId};
use folkmoot_server::{Config, Relayer};
use harness::world::World;
use reqwest::StatusCode;
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

use super::ballots::group;
use super::polling::eventually;

/// A path that touches neither the node nor the database.
const NOWHERE: &str = "/api/v1/nowhere";

/// Starts a relayer with a modified configuration.
async fn relay(world: &World, north: &str, change: impl FnOnce(&mut Config)) -> Relayer {
    let mut config = world.relayer_config("relay.db");
    change(&mut config);
    let relay = world.relayer_from(&config, &[("north", north)]).await;
    relay.settle().await.unwrap();
    relay
}

/// Sends a request as a reverse proxy would, on behalf of `client`.
async fn request_as(world: &World, relay: &Relayer, client: &str) -> reqwest::Response {
    let url = format!("{}{NOWHERE}", relay.api_url());
    let request = world.http.get(url).header("x-forwarded-for", client);
    request.send().await.unwrap()
}

/// Reads the number of requests rejected for `reason` from the metrics.
async fn rejected_count(world: &World, relay: &Relayer, reason: &str) -> u64 {
    let url = format!("{}/metrics", relay.admin_url());
    let figures = world.http.get(url).send().await.unwrap();
    let figures = figures.text().await.unwrap();
    let name = format!("folkmoot_requests_refused_total{{reason=\"{reason}\"}} ");
    let mut lines = figures.lines();
    let count = lines.find_map(|line| line.strip_prefix(&name));
    count.map_or(0, |count| count.parse().unwrap())
}

/// Sends raw bytes, and returns everything received until the connection closes.
async fn send_raw(relay: &Relayer, bytes: &[u8]) -> String {
    let address: SocketAddr = relay.api_url().replace("http://", "").parse().unwrap();
    let mut stream = TcpStream::connect(address).await.unwrap();
    stream.write_all(bytes).await.unwrap();
    let mut answer = Vec::new();
    // Treat a reset connection as closed.
    drop(stream.read_to_end(&mut answer).await);
    String::from_utf8(answer).unwrap()
}

#[tokio::test]
async fn members_and_the_operator_have_separate_listeners() {
    let (world, north, _) = group(false).await;
    let relay = relay(&world, &north, |_| {}).await;
    let status = async |base: String, path: &str| {
        let answer = world.http.get(base + path).send().await.unwrap();
        answer.status().as_u16()
    };
    for (path, for_members) in [("/healthz", 200), ("/readyz", 200), ("/metrics", 404)] {
        assert_eq!(status(relay.api_url(), path).await, for_members, "{path}");
        assert_eq!(status(relay.admin_url(), path).await, 200, "{path}");
    }
    let ballots = format!("/api/v1/groups/{north}/proposals/1/ballots");
    // The public port has this route for another method. The admin port doesn't have it at all.
    assert_eq!(status(relay.api_url(), &ballots).await, 405);
    assert_eq!(status(relay.admin_url(), &ballots).await, 404);
}

#[tokio::test]
async fn an_address_is_rate_limited_and_told_when_to_retry() {
    let (world, north, id) = group(false).await;
    let few = |config: &mut Config| config.limits.max_requests_per_minute = 3.try_into().unwrap();
    let relay = relay(&world, &north, few).await;
    for _ in 0..3 {
        let answer = request_as(&world, &relay, "203.0.113.7").await;
        assert_eq!(answer.status(), StatusCode::NOT_FOUND);
    }
    let answer = request_as(&world, &relay, "203.0.113.7").await;
    assert_eq!(answer.status(), StatusCode::TOO_MANY_REQUESTS);
    let wait: u64 = answer.headers()["retry-after"]
        .to_str()
        .unwrap()
        .parse()
        .unwrap();
    assert!((1..=21).contains(&wait), "{wait}");
    let problem: Value = answer.json().await.unwrap();
    assert_eq!(
        (&problem["type"], &problem["limit"], &problem["retry_after"]),
        (
            &json!("/problems/too-many-requests"),
            &json!(3),
            &json!(wait)
        )
    );
    assert_eq!(rejected_count(&world, &relay, "too-many-requests").await, 1);

    // Another client is unaffected, and each ballot in a batch counts towards its limit.
    let path = format!("/api/v1/groups/{north}/proposals/{id}/ballots");
    let batch = world.http.post(relay.api_url() + &path);
    let batch = batch.header("x-forwarded-for", "203.0.113.8");
    let answer = batch.json(&json!({ "ballots": [1, 2, 3] })).send().await;
    assert_eq!(answer.unwrap().status(), StatusCode::ACCEPTED);
    let answer = request_as(&world, &relay, "203.0.113.8").await;
    assert_eq!(answer.status(), StatusCode::TOO_MANY_REQUESTS);
    // A proxy that names no client isn't limited, because its clients can't be told apart.
    for _ in 0..5 {
        assert_eq!(world.get(&relay, NOWHERE).await.0, 404);
    }
}

#[tokio::test]
async fn only_configured_proxies_are_trusted() {
    let (world, north, _) = group(false).await;
    let limits = |config: &mut Config| {
        config.limits.max_requests_per_minute = 2.try_into().unwrap();
        config.limits.proxies.clear();
    };
    let relay = relay(&world, &north, limits).await;
    let mut found = Vec::new();
    for client in ["203.0.113.7", "203.0.113.8", "203.0.113.9"] {
        found.push(request_as(&world, &relay, client).await.status().as_u16());
    }
    assert_eq!(found, [404, 404, 429]);
}

#[tokio::test]
async fn a_seat_has_a_daily_submission_limit() {
    let (world, north, id) = group(false).await;
    let few = |config: &mut Config| config.limits.max_acts_per_day = 1.try_into().unwrap();
    let relay = relay(&world, &north, few).await;
    let receipt = world.cast(&relay, "Eve", &north, id, Choice::Yes).await;
    // Resending the same ballot doesn't count towards the limit.
    assert_eq!(
        world.cast(&relay, "Eve", &north, id, Choice::Yes).await,
        receipt
    );
    let other = world.propose("Ann", &north, "A second tent", vec![]).await;
    relay.settle().await.unwrap();
    let submit = async |by: &str, id: ProposalId| {
        let ballot = world.ballot(by, &north, id, Choice::Yes).await;
        let body = serde_json::to_value(ballot).unwrap();
        world.submit(&relay, &north, id, &body).await
    };
    let (status, problem) = submit("Eve", other).await;
    assert_eq!(
        (status, &problem["type"], &problem["limit"]),
        (429, &json!("/problems/too-many-acts"), &json!(1)),
        "{problem}"
    );
    assert_eq!(submit("Eli", other).await.0, 202);
}

#[tokio::test]
async fn slow_or_oversized_requests_are_rejected() {
    let (world, north, _) = group(false).await;
    let hasty = |config: &mut Config| config.limits.client_timeout = Duration::from_millis(200);
    let relay = relay(&world, &north, hasty).await;
    let half_a_body = b"POST /api/v1/nowhere HTTP/1.1\r\nhost: a\r\ncontent-length: 9\r\n\r\n{";
    let answer = send_raw(&relay, half_a_body).await;
    assert!(answer.starts_with("HTTP/1.1 408"), "{answer}");
    assert!(answer.contains("/problems/too-slow"), "{answer}");
    let half_a_head = b"POST /api/v1/nowhere HTTP/1.1\r\nhost:";
    assert!(!send_raw(&relay, half_a_head).await.contains(" 200 "));
    let long_head = format!(
        "GET / HTTP/1.1\r\nhost: a\r\nx: {}\r\n\r\n",
        "x".repeat(20_000)
    );
    assert!(
        send_raw(&relay, long_head.as_bytes())
            .await
            .starts_with("HTTP/1.1 431")
    );
    let (status, problem) = world
        .post(&relay, NOWHERE, &json!("x".repeat(70_000)))
        .await;
    assert_eq!(
        (status, &problem["type"]),
        (413, &json!("/problems/body-too-large"))
    );
    for reason in ["too-slow", "body-too-large"] {
        assert_eq!(rejected_count(&world, &relay, reason).await, 1, "{reason}");
    }
}

#[tokio::test]
async fn idle_connections_leave_room_for_others_at_the_same_address() {
    let (world, north, _) = group(false).await;
    let few = |config: &mut Config| {
        config.limits.max_connections = 8;
        config.limits.proxies.clear();
    };
    let relay = relay(&world, &north, few).await;
    let address: SocketAddr = relay.api_url().replace("http://", "").parse().unwrap();
    let _idle = TcpStream::connect(address).await.unwrap();
    let request = b"GET /api/v1/nowhere HTTP/1.1\r\nhost: a\r\n\r\n";
    let answer = send_raw(&relay, request).await;
    assert!(answer.starts_with("HTTP/1.1 404"), "{answer}");
    assert!(answer.contains("connection: close"), "{answer}");
}

#[tokio::test]
async fn an_address_has_a_quarter_of_the_connections() {
    let (world, north, _) = group(false).await;
    let few = |config: &mut Config| {
        config.limits.max_connections = 4;
        config.limits.proxies.clear();
    };
    let relay = relay(&world, &north, few).await;
    let address: SocketAddr = relay.api_url().replace("http://", "").parse().unwrap();
    let first = TcpStream::connect(address).await.unwrap();
    let request = b"GET /api/v1/nowhere HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n";
    assert_eq!(send_raw(&relay, request).await, "");
    assert_eq!(rejected_count(&world, &relay, "connections").await, 1);
    drop(first);
    let is_served = async || send_raw(&relay, request).await.starts_with("HTTP/1.1 404");
    eventually("the server notices the closed connection", is_served).await;
}
