//! The check before signing, on the embedded chain and on wasmd.

use folkmoot_api::wallet::Wallet;
use folkmoot_chain::Client;
use folkmoot_services::preflight::{Verdict, simulate};
use serde_json::{Value, json};

use super::harness::{Net, assert_has, on_both_chains};
use super::relay::{prepared, run};

/// The generator of P-256.
const PASSKEY: &str = "036b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296";

on_both_chains! {
    an_order_is_checked_before_its_key_or_a_relayer_is_needed => checking_orders, 8;
    a_passkeys_order_is_checked_without_a_signature => checking_for_a_passkey, 2;
    a_proposal_is_tried_in_the_joint_group_that_it_is_meant_for => checking_upstream, 3;
}

fn checking_orders(net: Net) {
    let group = prepared(&net);
    net.json(1, &["propose", &group, "--title", "Sam's"]);
    let error = run(&net, &["withdraw", &group, "1", "--key", "bob"]).error();
    assert_has(
        &error,
        &["nothing was signed, because the group would refuse it"],
    );
    let spend = [
        "propose",
        &group,
        "--title",
        "BBQ",
        "--spend",
        "Sam:9ustake",
    ];
    let tried = run(&net, &[&spend[..], &["--key", "bob", "--dry-run"]].concat());
    assert_has(
        &tried.stderr,
        &["would fail if it were executed today", "9 ustake"],
    );
    assert_has(&tried.text(), &["#2 BBQ would be opened"]);
}

/// Returns a Unix time one week after the founding of a group.
fn next_week(net: &Net, group: &str) -> u64 {
    tokio::runtime::Runtime::new().unwrap().block_on(async {
        let client = Client::connect(net.started["rpc"].as_str().unwrap())
            .await
            .unwrap();
        let seat: Value = client
            .smart(group, &json!({ "seat": { "seat": 1 } }))
            .await
            .unwrap();
        seat["since"].as_u64().unwrap() + 7 * 86_400
    })
}

fn checking_for_a_passkey(net: Net) {
    let group = net.create_group("Passkeys", &[format!("Pat={PASSKEY}")], &[]);
    let expires = next_week(&net, &group);
    let check = |act: Value| {
        let order =
            json!({ "seat": 1, "act": act, "number": 1, "expires": expires, "signatures": [] });
        let order = serde_json::from_value(order).unwrap();
        tokio::runtime::Runtime::new().unwrap().block_on(async {
            let client = Client::connect(net.started["rpc"].as_str().unwrap())
                .await
                .unwrap();
            simulate(
                &client,
                &group,
                &Wallet::Passkey(PASSKEY.to_owned()),
                &order,
            )
            .await
        })
    };
    let verdict = check(json!({ "propose": { "proposal": { "title": "Tea" } } }));
    assert!(
        matches!(&verdict, Verdict::Accepted(warnings) if warnings.is_empty()),
        "{verdict:?}"
    );
    let verdict = check(json!({ "contest_recovery": {} }));
    assert!(
        matches!(&verdict, Verdict::Refused(log) if log.contains("recovery")),
        "{verdict:?}"
    );
}

fn checking_upstream(net: Net) {
    let club = net.create_group("Club", &[format!("Sam={}", net.address(1))], &[]);
    let seats = [
        format!("Jo={}", net.address(2)),
        format!("Club=group:{club}@3d"),
    ];
    let joint = net.create_group("Joint", &seats, &[]);
    let seats = [
        format!("Una={}", net.address(0)),
        format!("Joint=group:{joint}@7d"),
    ];
    let union = net.create_group("Union", &seats, &["--preset", "federation"]);
    net.json(1, &["treasury", "contribute", &union, "5ustake"]);
    net.json(1, &["join", &club, &joint, "--lead-time", "3d"]);
    net.json(1, &["propose", &club, "--title", "T", "--appoint", "Sam"]);
    for number in ["1", "2"] {
        net.json(1, &["vote", &club, number, "yes"]);
        net.json(1, &["execute", &club, number]);
    }
    net.json(2, &["join", &joint, &union, "--lead-time", "7d"]);
    net.json(2, &["vote", &joint, "1", "yes"]);
    net.json(2, &["execute", &joint, "1", "--fan-out"]);
    net.json(1, &["vote", &club, "3", "yes"]);
    net.json(1, &["execute", &club, "3", "--roll-up"]);
    net.json(2, &["execute", &joint, "1"]);
    // The contract doesn't predict that this fails. Only executing it shows that.
    let take =
        json!({ "take_stake": { "group": union, "amount": { "denom": "ustake", "amount": "4" } } });
    for way in [&[][..], &["--by-decision"]] {
        let warnings = |target: &str, action: &[&str]| {
            let propose = ["propose", &club, "--upstream", target, "--title", "T"];
            let tried = net.run(1, &[&propose[..], action, way, &["--dry-run"]].concat());
            assert_eq!(tried.code, 0, "{tried:?}");
            tried.stderr
        };
        assert_has(
            &warnings(&joint, &["--action", &take.to_string()]),
            &["the free stake"],
        );
        assert_has(
            &warnings(&union, &["--spend", "Una:9ustake"]),
            &["needs 9 ustake", "only 5 ustake"],
        );
        assert_eq!(warnings(&union, &["--spend", "Una:5ustake"]), "");
    }
}
