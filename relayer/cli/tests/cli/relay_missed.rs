//! What the operator's commands say about a deadline that passed while the relayer was down.

use harness::wait;

use super::harness::{Daemon, Net};
use super::operator::{command, prepared, run};

#[test]
fn every_command_says_which_group_lost_what() {
    let net = Net::start();
    let group = prepared(&net);
    run(&net, &["relay", "init"]).text();
    net.json(1, &["treasury", "contribute", &group, "50ustake"]);
    let spend = format!("{}:20ustake", net.address(2));
    net.json(
        1,
        &["propose", &group, "--title", "Paddles", "--spend", &spend],
    );
    net.json(1, &["vote", &group, "1", "yes"]);
    net.json(0, &["localnet", "time", "forward", "100d"]);

    let mut relay = command(&net, &["relay", "--json"]);
    relay.env("FOLKMOOT_LISTEN", "127.0.0.1:0");
    relay.env("FOLKMOOT_ADMIN_LISTEN", "127.0.0.1:0");
    let _running = Daemon::start(relay).0;
    let lost = "Swim Buddies #1 passed, but expired: not executed before the deadline";
    wait::until_ok(|| {
        let status = run(&net, &["relay", "status"]).text();
        let is_reported = status.contains(lost) && status.contains("0 failed, 1 missed");
        is_reported.then_some(()).ok_or(status)
    });
    let key = format!("{group}/1/execute");
    for said in [
        run(&net, &["relay", "duties"]).text(),
        run(&net, &["relay", "explain", &key]).text(),
        run(&net, &["relay", "retry", &key]).error(),
    ] {
        assert!(said.contains(lost), "{said}");
    }
    let retried = run(&net, &["relay", "retry", "--all", "--json"]).json();
    assert_eq!(retried["keys"], serde_json::json!([]));
}
