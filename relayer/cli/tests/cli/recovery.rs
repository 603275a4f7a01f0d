//! Lost and stolen keys, and signed payments.

use super::harness::{CommandOutput, Daemon, Net, assert_has};
use super::relay::{command, prepared_with};

/// Ann, Ben and Cleo hold the accounts 1 to 3, and Ann has staked 500.
fn trio(net: &Net) -> String {
    let members = [("Ann", 1), ("Ben", 2), ("Cleo", 3)];
    let members = members.map(|(name, account)| format!("{name}={}", net.address(account)));
    let group = net.create_group("Trio", &members, &[]);
    net.json(1, &["treasury", "stake", &group, "500ustake"]);
    group
}

fn forward(net: &Net, time: &str) {
    net.json(0, &["localnet", "time", "forward", time]);
}

fn pass(net: &Net, group: &str, proposal: &str) {
    for account in [2, 3] {
        net.json(account, &["vote", group, proposal, "yes"]);
    }
    forward(net, "8d");
    net.json(2, &["execute", group, proposal]);
}

fn inbox(net: &Net, account: usize) -> String {
    net.text(0, &["inbox", "--as", &net.address(account)])
}

#[test]
fn a_contested_recovery_is_settled_and_the_stake_stays() {
    let net = Net::start();
    let (group, new) = (&trio(&net), &net.address(4));
    let opened = net.text(2, &["recovery", "propose", group, "Ann", new]);
    assert_has(&opened, &["they keep their stake", new]);
    pass(&net, group, "1");
    assert_has(
        &inbox(&net, 1),
        &["Someone is recovering your account", new, "recovery show"],
    );
    assert_has(
        &net.text(1, &["recovery", "contest", group]),
        &["is contested"],
    );
    assert_has(&inbox(&net, 1), &["is waiting for a decision"]);
    assert_has(
        &net.error(1, &["treasury", "take", group, "500ustake"]),
        &["frozen"],
    );
    assert_has(&net.text(1, &["treasury", "stakes", group]), &["frozen"]);
    // A simulation runs in the last block, and a settlement must come after the contest.
    forward(&net, "1d");
    net.json(2, &["recovery", "settle", group, "Ann", "--give-to", new]);
    pass(&net, group, "2");
    assert_has(
        &net.text(4, &["recovery", "complete", group, "Ann"]),
        &[new, "The recovery is complete."],
    );
    net.json(4, &["treasury", "take", group, "500ustake"]);
}

#[test]
fn guardians_recover_a_seat_and_everything_pending_is_in_the_inbox() {
    let net = Net::start();
    let (group, new, other) = (&trio(&net), &net.address(4), &net.address(5));
    net.json(1, &["seat", "add-wallet", group, other]);
    net.json(1, &["treasury", "pay-out", group, other]);
    net.json(
        1,
        &[
            "recovery",
            "plan",
            group,
            "--guardian",
            "Ben",
            "--guardian",
            "Cleo",
        ],
    );
    let pending = [
        "A new sign-in method can be added to your account",
        "Your payment details are changing",
        "Your guardians or recovery code are changing",
    ];
    assert_has(&inbox(&net, 1), &pending);
    forward(&net, "8d");
    assert_has(&inbox(&net, 1), &["Nothing needs your attention"]);
    assert_has(
        &net.text(2, &["recovery", "approve", group, "Ann", new]),
        &["approves wallet"],
    );
    assert_has(
        &inbox(&net, 1),
        &["approved a new sign-in method for your account", new],
    );
    net.json(3, &["recovery", "approve", group, "Ann", new]);
    assert_has(
        &net.text(0, &["recovery", "show", group, "Ann"]),
        &["the member's guardians"],
    );
    assert_has(
        &net.error(4, &["recovery", "complete", group, "Ann"]),
        &["the recovery's waiting period lasts until"],
    );
}

#[test]
fn a_printed_code_keeps_the_guardians_and_recovers_its_seat_after_the_notice() {
    let net = Net::start();
    let (group, new) = (&trio(&net), &net.address(4));
    net.json(
        2,
        &["recovery", "plan", group, "--guardian=1", "--guardian=3"],
    );
    let dry_run = net.json(2, &["recovery", "new-code", group, "--dry-run"]);
    assert!(dry_run.get("recovery_code").is_none());
    let [replaced, code] = [(); 2].map(|()| {
        let made = net.json(2, &["recovery", "new-code", group]);
        made["recovery_code"].as_str().unwrap().to_owned()
    });
    let file = tempfile::NamedTempFile::new().unwrap();
    let path = file.path().to_str().unwrap();
    let enter = |code: &str, more: &[&str]| {
        std::fs::write(path, code).unwrap();
        let arguments = ["recovery", "enter-code", group, new, "--code-file", path];
        net.run(4, &[&arguments[..], more].concat())
    };
    assert_has(&enter(&code, &[]).error(), &["doesn't work until"]);
    forward(&net, "8d");
    assert_has(&enter(&replaced, &[]).error(), &["no member"]);
    assert_has(&enter(&code[1..], &[]).error(), &["has 60", "has 59"]);
    let keys = &enter(&code, &["--dry-run", "--json"]).json()["keys"];
    assert!(keys["recovery"].is_null());
    assert_eq!(keys["plan"]["guardians"], serde_json::json!([1, 3]));
    let copied = keys["plan"]["code"]["passkey"].as_str().unwrap();
    net.json(1, &["recovery", "plan", group, "--code-key", copied]);
    forward(&net, "8d");
    assert_has(&enter(&code, &[]).error(), &["members 1 and 2"]);
    assert_has(
        &enter(&code, &["--seat", "2"]).text(),
        &["Ben", "started by the recovery code"],
    );
    forward(&net, "8d");
    net.json(4, &["recovery", "complete", group, "Ben"]);
}

#[test]
fn proposer_and_voters_are_warned_when_a_seat_with_money_changes_hands() {
    let net = Net::start();
    let group = &trio(&net);
    let warning = [
        "Warning",
        "500",
        &format!("will be paid to {}", net.address(1)),
    ];
    let eve = net.address(4);
    let change = [
        "seat", "change", group, "Ann", "--holder", &eve, "--name", "Eve",
    ];
    assert_has(&net.text(2, &change), &warning);
    assert_has(
        &net.text(3, &["group", "show", group, "--proposal", "1"]),
        &warning,
    );
    let vote = net.run(3, &["vote", group, "1", "yes", "--dry-run", "--json"]);
    assert_has(&vote.stderr, &warning);
    assert_eq!(vote.json()["dry_run"], true);
    for account in [2, 3] {
        assert_has(
            &net.run(account, &["vote", group, "1", "yes"]).stderr,
            &warning,
        );
    }
    forward(&net, "8d");
    net.json(2, &["execute", group, "1"]);
    assert_has(
        &net.text(3, &["treasury", "claims", group]),
        &["(Ann): 500"],
    );
}

#[test]
fn keys_without_coins_recover_a_seat_through_a_relayer() {
    let net = Net::start();
    let group = &prepared_with(&net, &[]);
    let run = |arguments: &[&str]| CommandOutput::of(&command(&net, arguments).output().unwrap());
    let [code, new] = ["code", "new"].map(|name| {
        let key = run(&[
            "keys",
            "new",
            name,
            "--ethereum",
            "--work-factor=10",
            "--json",
        ])
        .json();
        key["address"].as_str().unwrap().to_owned()
    });
    net.json(1, &["recovery", "plan", group, "--code-key", &code]);
    forward(&net, "8d");
    let by = |key: &str, arguments: &[&str]| {
        // Restart the relayer, so that it picks up the chain's time.
        let (_relay, started) = Daemon::start(command(&net, &["relay", "--json"]));
        let relayer = started["api"].as_str().unwrap();
        run(&[arguments, &["--key", key, "--relayer", relayer]].concat())
    };
    let use_code = ["recovery", "use-code", group, "Sam", &new];
    assert_has(
        &by("new", &use_code).error(),
        &["is not the recovery code of member 1"],
    );
    assert_has(
        &by("code", &use_code).text(),
        &["started by the recovery code"],
    );
    forward(&net, "8d");
    assert_has(
        &by("new", &["recovery", "complete", group, "Sam"]).text(),
        &[&new],
    );
}

#[test]
fn a_signed_payment_shows_payee_and_amount_and_can_be_cancelled() {
    let net = Net::start();
    let group = &prepared_with(&net, &[]);
    let (_relay, started) = Daemon::start(command(&net, &["relay", "--json"]));
    let relayer = ["--relayer", started["api"].as_str().unwrap()];
    let run = |arguments: &[&str]| CommandOutput::of(&command(&net, arguments).output().unwrap());
    let payee = net.address(4);
    let spend = serde_json::json!({ "spend": { "to": payee, "amount": [{ "denom": "ustake", "amount": "987" }] } });
    let proposal = serde_json::json!({ "title": "Bread", "text": { "stored": "Bread.".repeat(100) }, "actions": [spend] });
    let act = serde_json::json!({ "propose": { "proposal": proposal } }).to_string();
    let sign = [
        "sign", "order", group, "--act", &act, "--key", "bob", "--out",
    ];
    let line = format!("Pay: 987ustake to {payee}");
    assert_has(&run(&[&sign[..], &["node.json"]].concat()).text(), &[&line]);
    assert_has(
        &run(&[&sign[..], &["relayer.json"], &relayer].concat()).text(),
        &[&line],
    );
    assert_has(&run(&["verify", "node.json"]).text(), &[&line]);
    let carried = run(&[&["carry", "relayer.json"], &relayer[..]].concat()).text();
    assert_has(&carried, &["relayer.json: submitted"]);
    assert_has(
        &net.error(1, &["cancel", "node.json"]),
        &["is a signed action of member 2"],
    );
    let cancelled = run(&[&["cancel", "node.json", "--key", "bob"], &relayer[..]].concat());
    assert_has(&cancelled.text(), &["is cancelled"]);
    let refused = net
        .command(0)
        .args(["carry", "node.json"])
        .output()
        .unwrap();
    assert_has(
        &String::from_utf8_lossy(&refused.stdout),
        &["was cancelled"],
    );
}

#[test]
fn a_payment_that_the_relayer_reports_as_refused_can_not_be_made_later() {
    let net = Net::start();
    let group = &prepared_with(&net, &[]);
    let (_relay, started) = Daemon::start(command(&net, &["relay", "--json"]));
    let take = r#"{"take_stake":{"amount":{"denom":"ustake","amount":"5"}}}"#;
    let sign = ["sign", "order", group, "--act", take, "--key", "bob"];
    let signed = command(&net, &[&sign[..], &["--out", "take.json"]].concat()).output();
    CommandOutput::of(&signed.unwrap()).text();
    let carry = |more: &[&str]| {
        let output = net
            .command(0)
            .args(["carry", "take.json"])
            .args(more)
            .output();
        String::from_utf8(output.unwrap().stdout).unwrap()
    };
    let relayer = ["--relayer", started["api"].as_str().unwrap()];
    assert_has(
        &carry(&relayer),
        &[
            "refused",
            "the free stake of member 2",
            "is probably cancelled",
        ],
    );
    assert_has(&carry(&[]), &["was cancelled"]);

    let signed = command(&net, &[&sign[..], &["--out", "again.json"]].concat()).output();
    CommandOutput::of(&signed.unwrap()).text();
    let again = |more: &[&str]| net.run(0, &[&["carry", "again.json"][..], more].concat());
    let broken = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}", broken.local_addr().unwrap());
    std::thread::spawn(move || broken.incoming().for_each(drop));
    let down = again(&["--relayer", &url]);
    assert_eq!(down.code, 1, "{down:?}");
    assert_has(
        &down.stdout,
        &["again.json: not confirmed: ", "does not answer"],
    );
    assert_has(&down.stderr, &["1 of 1 were not confirmed"]);
    assert_has(
        &again(&["--dry-run"]).stdout,
        &["The payment would be cancelled.", "Sending would cost"],
    );
    assert_has(
        &again(&[]).stdout,
        &["refused", "The payment is cancelled."],
    );
}

#[test]
fn a_contest_stops_freezing_a_stake_when_the_group_ends() {
    let net = Net::start();
    let mut charter = net.json(0, &["charter", "show", &trio(&net)])["charter"].clone();
    let block = net.json(0, &["localnet", "time", "forward", "1d"]);
    charter["sunset"] = (block["time"].as_u64().unwrap() + 60 * 86_400).into();
    charter["heir"] = net.address(5).into();
    let file = serde_json::json!({ "charter": charter });
    std::fs::write(net.folder.path().join("group.json"), file.to_string()).unwrap();
    let members = [("Ann", 1), ("Ben", 2), ("Cleo", 3)];
    let members = members.map(|(name, account)| format!("{name}={}", net.address(account)));
    let group = &net.create_group("Season", &members, &["--file", "group.json"]);
    net.json(1, &["treasury", "stake", group, "500ustake"]);
    net.json(2, &["recovery", "propose", group, "Ann", &net.address(4)]);
    pass(&net, group, "1");
    net.json(1, &["recovery", "contest", group]);
    let stakes = || net.text(1, &["treasury", "stakes", group]);
    assert_has(&stakes(), &["frozen"]);
    forward(&net, "60d");
    let ended = stakes();
    assert!(
        ended.contains("500") && !ended.contains("frozen"),
        "{ended}"
    );
}

#[test]
fn a_proposal_about_a_seat_is_in_its_inbox_until_it_is_executed() {
    let net = Net::start();
    let (group, dan) = (&trio(&net), &net.address(4));
    net.json(2, &["seat", "change", group, "Ann", "--holder", dan]);
    assert_has(
        &inbox(&net, 1),
        &[
            "Vote: #1",
            "A proposal would transfer your membership to another person: #1",
        ],
    );
    assert!(!inbox(&net, 3).contains("your membership"));
    for account in [2, 3] {
        net.json(account, &["vote", group, "1", "yes"]);
    }
    forward(&net, "8d");
    assert_has(
        &inbox(&net, 1),
        &[
            "A proposal has passed to transfer your membership to another person: #1",
            "--proposal 1",
        ],
    );
    net.json(2, &["execute", group, "1"]);
    assert_has(&inbox(&net, 4), &["Nothing needs your attention"]);
    net.json(2, &["seat", "change", group, "3", "--name", "Clio"]);
    net.json(2, &["recovery", "propose", group, "3", &net.address(5)]);
    assert_has(
        &inbox(&net, 3),
        &[
            "would change your membership: #2",
            "would give your account a new sign-in method: #3",
        ],
    );
}

#[test]
fn a_member_whose_wallet_is_being_removed_is_told_how_to_keep_it() {
    let net = Net::start();
    let (group, ann, thief) = (&trio(&net), &net.address(1), &net.address(4));
    net.json(1, &["seat", "add-wallet", group, thief]);
    net.json(4, &["seat", "confirm-wallet", group, "1"]);
    net.json(4, &["seat", "drop-wallet", group, ann]);
    let remedy = format!("folkmoot seat keep-wallet {group} {ann}");
    assert_has(&inbox(&net, 1), &["is being removed: Ann", &remedy]);
    assert_has(
        &net.error(1, &["seat", "drop-wallet", group, thief]),
        &[&remedy],
    );
    net.json(1, &["seat", "keep-wallet", group, ann]);
    net.json(1, &["seat", "drop-wallet", group, thief]);
}

#[test]
fn a_contest_in_a_group_of_two_says_that_the_recovery_has_ended() {
    let net = Net::start();
    let members = [("Ann", 1), ("Ben", 2)];
    let members = members.map(|(name, account)| format!("{name}={}", net.address(account)));
    let group = &net.create_group("Pair", &members, &[]);
    net.json(2, &["recovery", "approve", group, "Ann", &net.address(4)]);
    assert_has(
        &net.text(1, &["recovery", "contest", group, "--dry-run"]),
        &["The recovery would end"],
    );
    assert_has(
        &net.text(1, &["recovery", "contest", group]),
        &["The recovery has ended"],
    );
}
