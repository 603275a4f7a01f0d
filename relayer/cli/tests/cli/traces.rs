//! Exporting spans to a trace collector.

use std::sync::mpsc::{Receiver, channel};

use axum::Router;
use axum::body::Bytes;
use axum::routing::post;
use harness::{http, wait};
use sha2::{Digest, Sha256};

use super::harness::{Daemon, Net};
use super::relay::{ETHEREUM, command, prepared, run};

/// Starts a fake collector. Returns its address, and a channel of the requests that it receives.
fn collector() -> (String, Receiver<Bytes>) {
    let (sender, spans) = channel();
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    listener.set_nonblocking(true).unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let take = move |body: Bytes| {
        sender.send(body).unwrap();
        std::future::ready(())
    };
    let routes = Router::new().route("/v1/traces", post(take));
    std::thread::spawn(move || {
        let runtime = tokio::runtime::Runtime::new().unwrap();
        runtime.block_on(async {
            let listener = tokio::net::TcpListener::from_std(listener).unwrap();
            axum::serve(listener, routes).await.unwrap();
        });
    });
    (url, spans)
}

#[test]
fn a_ballot_and_what_follows_are_one_trace() {
    let net = Net::start();
    let group = prepared(&net);
    let (url, spans) = collector();
    let mut relay = command(&net, &["relay", "--json"]);
    relay.env("FOLKMOOT_COLLECTOR", url);
    let (relay, started) = Daemon::start(relay);
    net.json(1, &["propose", &group, "--title", "BBQ"]);
    let by = [
        "--key",
        "bob",
        "--relayer",
        started["api"].as_str().unwrap(),
    ];
    run(&net, &[&["vote", &group, "1", "yes"][..], &by].concat()).text();
    relay.stop();

    let sent: Vec<u8> = spans.try_iter().flatten().collect();
    let count = |part: &[u8]| {
        sent.windows(part.len())
            .filter(|found| *found == part)
            .count()
    };
    for name in ["take_in", "carry_ballots"] {
        assert!(count(name.as_bytes()) > 0, "{name}");
    }
    // A span begins with its trace ID: 16 bytes in field 1.
    let trace = &Sha256::digest(format!("{group}/1"))[..16];
    assert!(count(&[&[0x0a, 16], trace].concat()) >= 2);
}

#[test]
fn requests_and_commands_of_the_commons_have_spans() {
    let net = Net::start();
    let group = prepared(&net);
    let (url, spans) = collector();
    let mut relay = command(&net, &["relay", "--json"]);
    relay.envs([
        ("FOLKMOOT_COLLECTOR", url),
        ("FOLKMOOT_COMMONS", group),
        ("FOLKMOOT_NETWORK_ADMINS", format!("[\"{ETHEREUM}\"]")),
    ]);
    let (relay, started) = Daemon::start(relay);
    let api = started["api"].as_str().unwrap();
    wait::until_ready(api);
    // An admin has no cooperative, so the command runs and is refused.
    let request = ["aid", "request", "Flour", "--key", "bob", "--relayer", api];
    let refused = command(&net, &request).output().unwrap();
    let reason = String::from_utf8(refused.stderr).unwrap();
    assert!(reason.contains("no seat in a registered"), "{reason}");
    continue_trace(api, b"a caller's trace");
    relay.stop();

    let sent: Vec<u8> = spans.try_iter().flatten().collect();
    let sent = String::from_utf8_lossy(&sent);
    for name in [
        "POST /api/v1/events",
        "folkmoot_hub::commands",
        "a caller's trace",
        "http.route",
        "http.response.status_code",
        "mutual_aid_requested",
        "forbidden",
    ] {
        assert!(sent.contains(name), "{name}");
    }
}

#[tokio::main(flavor = "current_thread")]
async fn continue_trace(api: &str, trace: &[u8; 16]) {
    let parent = format!("00-{}-00f067aa0ba902b7-01", hex::encode(trace));
    let request = http::client().get(format!("{api}/api/v1/me"));
    request.header("traceparent", parent).send().await.unwrap();
}
