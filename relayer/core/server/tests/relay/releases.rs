//! Groups whose contract comes from a different release than the relayer.

use faults::{Fault, Rule};
use folkmoot_group::contract::CONTRACT_VERSION;
use folkmoot_rules::{Choice, Status};
use harness::keys::key_of;
use harness::proxied::ProxiedChain;
use serde_json::{Value, json};

/// Makes the group `north` answer as another version, with some fields renamed.
fn as_version(behind: &ProxiedChain, version: &str, renamed: &[(&str, &str)]) {
    let named = |version| format!("folkmoot-group {version}");
    let fields = renamed.iter();
    let fields = fields.map(|(from, to)| (format!("\"{from}\""), format!("\"{to}\"")));
    let pairs = fields.chain([(named(CONTRACT_VERSION), named(version))]);
    let fault = Fault::Reworded(pairs.collect());
    behind.proxy.set(Rule::of(fault).about(&behind.north));
}

/// Checks that `north` is reported and gets no receipts while `south` is served, and returns the report.
async fn report_on_north(behind: &ProxiedChain) -> String {
    let (world, north) = (&behind.world, &behind.north);
    let open = world.propose("Ann", north, "A tent", vec![]).await;
    let decided = behind.decided(&["Bob"], &behind.south).await;
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    let executed = behind.status(&behind.south, decided).await;
    assert_eq!(executed, Status::Executed);

    let (status, health) = behind.ready(&relay).await;
    assert_eq!(status, 503, "{health}");
    let ballot = world.ballot("Eve", north, open, Choice::Yes).await;
    let ballot = serde_json::to_value(ballot).unwrap();
    let (_, problem) = world.submit(&relay, north, open, &ballot).await;
    assert_eq!(problem["type"], "/problems/group-unreadable", "{problem}");
    let detail = health["groups"]["detail"].as_str().unwrap();
    assert!(detail.contains(north), "{detail}");
    detail.to_owned()
}

#[tokio::test]
async fn a_group_that_is_too_old_is_called_older() {
    let behind = ProxiedChain::new().await;
    let renamed = [("max_lead_time", "longest_lead"), ("rounds", "course")];
    as_version(&behind, "0.2.0", &renamed);
    let report = report_on_north(&behind).await;
    assert!(
        report.contains("is older than") && report.contains("group upgrade"),
        "{report}"
    );
    assert!(!report.contains("newer"), "{report}");
}

#[tokio::test]
async fn proposals_that_were_unreadable_are_read_again_after_a_restart() {
    let behind = ProxiedChain::new().await;
    let id = behind.decided(&["Bob"], &behind.south).await;
    let unheard = Rule::of(Fault::Unheard { proposal: id.0 });
    behind.proxy.set(unheard.about(&behind.south));
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    relay.stop().await.unwrap();
    assert_ne!(behind.status(&behind.south, id).await, Status::Executed);

    behind.proxy.clear();
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    assert_eq!(behind.status(&behind.south, id).await, Status::Executed);
}

#[tokio::test]
async fn a_newer_group_that_can_not_be_read_is_called_newer() {
    for field in ["core_seats", "seat"] {
        let behind = ProxiedChain::new().await;
        as_version(&behind, "99.0.0", &[(field, "renamed")]);
        let report = report_on_north(&behind).await;
        assert!(
            report.contains("(99.0.0) is newer") && report.contains("update folkmoot"),
            "{report}"
        );
    }
}

#[tokio::test]
async fn a_newer_group_that_can_be_read_is_served() {
    let behind = ProxiedChain::new().await;
    let (world, north) = (&behind.world, &behind.north);
    let id = behind.decided(&["Ann"], north).await;
    as_version(&behind, "99.0.0", &[]);
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    world.cast(&relay, "Eve", north, id, Choice::Yes).await;
    relay.settle().await.unwrap();
    assert_eq!(behind.status(north, id).await, Status::Executed);
    let (status, health) = behind.ready(&relay).await;
    assert_eq!(status, 200, "{health}");
}

#[tokio::test]
async fn an_earlier_contract_gets_no_order_that_would_fail_its_batch() {
    let behind = ProxiedChain::new().await;
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    let log = "unknown variant `founding`".to_owned();
    let earlier = Rule::of(Fault::Refused { code: 9, log });
    behind.proxy.set(earlier.about(&behind.north));

    let url = format!(
        "{}/api/v1/groups/{}/order-form",
        relay.api_url(),
        behind.north
    );
    let form_for = async |act: Value| {
        let request = json!({ "wallet": key_of("Eve"), "act": act });
        let response = behind.world.http.post(&url).json(&request).send().await;
        response.unwrap().json::<Value>().await.unwrap()
    };
    let refused = form_for(json!({ "confirm_officers": { "seats": [1] } })).await;
    assert_eq!(refused["type"], "/problems/would-need-upgrade", "{refused}");
    let accepted = form_for(json!({ "leave": {} })).await;
    assert_eq!(
        accepted["order"]["act"],
        json!({ "leave": {} }),
        "{accepted}"
    );
}
