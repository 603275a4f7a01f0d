//! `carry --relayer` sends an open ballot only if its vote is known to be public.

use axum::http::StatusCode;
use serde_json::json;

use super::coop::{Coop, Tap};
use crate::cli::harness::{Daemon, assert_has};
use crate::cli::relay::command;

#[test]
fn a_ballot_is_withheld_if_the_relayer_gives_no_clear_answer() {
    let (coop, runtime) = (Coop::new(), tokio::runtime::Runtime::new().unwrap());
    coop.write_open_ballot(1);
    for (status, body) in [
        (200, "<html>"),
        (404, r#"{"type":"/problems/proposal-unknown"}"#),
        (405, "<html>"),
        (429, r#"{"type":"/problems/too-many-requests"}"#),
        (503, r#"{"type":"/problems/node-gone"}"#),
        (405, r#"{"type":"/problems/no-such-method"}"#),
    ] {
        let listener = runtime
            .block_on(tokio::net::TcpListener::bind("127.0.0.1:0"))
            .unwrap();
        let relayer = Tap::to(&json!(format!("http://{}", listener.local_addr().unwrap())));
        let answer = move |_: String| async move { (StatusCode::from_u16(status).unwrap(), body) };
        runtime.spawn(axum::serve(listener, axum::Router::new().fallback(answer)).into_future());
        let output = coop.run(1, &format!("carry open.json --relayer {}", relayer.url));
        assert!(!relayer.take().contains("abstain"), "{status}");
        assert_has(&output.stdout, &["was not sent"]);
    }
}

#[test]
fn after_voting_closes_only_a_public_ballot_is_sent() {
    let coop = Coop::with_tellers(&json!({ "secret_for": ["statement"] }));
    coop.run(1, "propose G --title Move").text();
    coop.wait("11d");
    let (_relay, started) = Daemon::start(command(&coop.net, &["relay", "--json"]));
    let relayer = Tap::to(&started["api"]);
    let carry = format!("carry open.json --relayer {}", relayer.url);
    coop.write_open_ballot(3);
    assert_has(&coop.run(1, &carry).stdout, &["secret", "was not sent"]);
    assert!(!relayer.take().contains("abstain"));
    coop.write_open_ballot(1);
    coop.run(1, &carry);
    assert!(relayer.take().contains("abstain"));
}
