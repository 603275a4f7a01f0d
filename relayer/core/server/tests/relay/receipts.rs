//! The relayer issues a receipt only if it can submit and pay for the ballot in time, and never forgets one.

use std::sync::Arc;
use std::time::Duration;

use faults::{Fault, Proxy, Rule};
use folkmoot_chain::Signer;
use folkmoot_engine::Signers;
use folkmoot_engine::faults::{FaultPoint, Faults};
use folkmoot_group::msg::ExecuteMsg;
use folkmoot_group::wallet::Wallet;
use folkmoot_rules::{Choice, ProposalId};
use folkmoot_server::Relayer;
use futures::future::BoxFuture;
use harness::builders::{account, ethereum};
use harness::world::{DAY, World};
use serde_json::json;
use tokio::sync::Semaphore;

use super::ballots::{group, kept};
use super::orders;
use super::polling::{eventually, pause};

/// Stores a ballot, then restarts the relayer with an account that has no coins. Returns the relayer and the receipt.
async fn with_stored_ballot(world: &World, north: &str, id: ProposalId) -> (Relayer, String) {
    let gate = Arc::new(Gate(Semaphore::new(0)));
    let before = world
        .relay_with("relay.db", &[("north", north)], gate)
        .await;
    let is_ready = async || world.get(&before, "/readyz").await.0 == 200;
    eventually("the relayer is ready", is_ready).await;
    let receipt = world.cast(&before, "Eve", north, id, Choice::Yes).await;
    drop(before);
    let signers = Signers::default().with_group(north, Arc::new(account("somebody poor")));
    let config = world.relayer_config("relay.db");
    let relay = world.relayer_signing(&config, signers).await;
    relay.settle().await.unwrap();
    assert_eq!(world.receipt(&relay, &receipt).await["state"], "received");
    (relay, receipt)
}

#[tokio::test]
async fn a_ballot_with_a_receipt_waits_until_its_carrier_can_pay() {
    let (world, north, id) = group(false).await;
    let (relay, receipt) = with_stored_ballot(&world, &north, id).await;
    let poor = account("somebody poor").address("wasm").unwrap();
    // The relayer issues no more receipts while it can't pay.
    let ballot = world.ballot("Eli", &north, id, Choice::Yes).await;
    let body = serde_json::to_value(ballot).unwrap();
    let (status, problem) = world.submit(&relay, &north, id, &body).await;
    assert_eq!(
        (status, &problem["type"]),
        (503, &json!("/problems/cannot-pay")),
        "{problem}"
    );
    assert_eq!(problem["account"], poor);
    world.send(&poor, 1_000).await;
    world.clock.advance(Duration::from_secs(60));
    relay.settle().await.unwrap();
    assert_eq!(world.receipt(&relay, &receipt).await["state"], "carried");
    assert_eq!(world.submit(&relay, &north, id, &body).await.0, 202);
}

#[tokio::test]
async fn a_late_submission_gets_no_receipt() {
    let (world, north, id) = group(false).await;
    let ballot = world.ballot("Eve", &north, id, Choice::Yes).await;
    let deadline = ballot.expires;
    let body = serde_json::to_value(ballot).unwrap();
    let relay = world.relay(&[("north", &north)]).await;
    relay.settle().await.unwrap();
    world.advance(deadline - world.now().await - 4).await;
    relay.settle().await.unwrap();
    let (status, problem) = world.submit(&relay, &north, id, &body).await;
    assert_eq!(
        (status, &problem["type"]),
        (409, &json!("/problems/too-late")),
        "{problem}"
    );
    assert_eq!(kept(&relay).await, 0);
}

#[tokio::test]
async fn a_crowd_of_strangers_costs_two_queries_per_proposal_and_block() {
    let (world, north, id) = group(false).await;
    let proxy = Proxy::before(&world.chain.rpc_url()).await.unwrap();
    let mut config = world.relayer_config("relay.db");
    config.engine.nodes = vec![proxy.url()];
    // Don't poll for blocks while requests are being counted.
    config.engine.poll_interval = Duration::from_secs(3_600);
    let signers = Signers::default().with_group(&north, Arc::new(account("north's relayer")));
    let relay = world.relayer_signing(&config, signers).await;
    relay.settle().await.unwrap();
    let stranger = world.ballot("Mallory", &north, id, Choice::No).await;
    let mut forged = stranger.clone();
    forged.signatures[0].wallet = Wallet::Ethereum(ethereum("Eve").address());
    let [stranger, forged] = [stranger, forged].map(|ballot| serde_json::to_value(ballot).unwrap());
    let queries = || {
        let requests = proxy.requests();
        requests.get("abci_query").copied().unwrap_or_default()
    };
    let before = queries();
    let [mallory, eve] = ["Mallory", "Eve"].map(|name| ethereum(name).address());
    let act = json!({ "withdraw": { "proposal": id } });
    for _ in 0..20 {
        for (body, status) in [
            (&stranger, 403),
            (&forged, 422),
            (&json!({}), 400),
            (&json!({ "ballots": [1, 2, 3] }), 202),
        ] {
            let (found, answer) = world.submit(&relay, &north, id, body).await;
            assert_eq!(found, status, "{answer}");
        }
        let far = ProposalId(id.0 + 1_000_000);
        assert_eq!(world.submit(&relay, &north, far, &stranger).await.0, 404);
        // Anyone may request a member's signing form.
        for (wallet, status) in [(&mallory, 403), (&eve, 200)] {
            let wanted = json!({ "wallet": wallet, "choice": "no" });
            let (found, answer) = world.ballot_form(&relay, &north, id, &wanted).await;
            assert_eq!(found, status, "{answer}");
            let wanted = json!({ "wallet": wallet, "act": act });
            let (found, answer) = orders::form(&world, &relay, &north, &wanted).await;
            assert_eq!(found, status, "{answer}");
            let mut order = answer["order"].clone();
            order["signatures"] = json!([{ "wallet": wallet, "signature": "00".repeat(65) }]);
            let (found, answer) = orders::submit(&world, &relay, &north, &order).await;
            assert!(matches!(found, 400 | 422), "{found} {answer}");
        }
    }
    // One query reads the proposal, and one whether it is secret or in its notice period.
    assert_eq!(queries() - before, 2, "{:?}", proxy.requests());
    // Proposals that may have just been opened cost one more query in total.
    for ahead in 1..=16 {
        let next = ProposalId(id.0 + ahead);
        assert_eq!(world.submit(&relay, &north, next, &stranger).await.0, 404);
    }
    assert_eq!(queries() - before, 3, "{:?}", proxy.requests());
}

#[tokio::test]
async fn a_receipt_shows_that_its_ballot_was_superseded() {
    let (world, north, id) = group(false).await;
    let (relay, receipt) = with_stored_ballot(&world, &north, id).await;
    let withdraw = ExecuteMsg::Withdraw { proposal: id };
    world.call("Ann", &north, &withdraw).await.unwrap();
    relay.settle().await.unwrap();
    let found = world.receipt(&relay, &receipt).await;
    assert_eq!(found["state"], "refused", "{found}");
    assert!(
        found["reason"].as_str().unwrap().contains("withdrawn"),
        "{found}"
    );
}

#[tokio::test]
async fn a_ballot_of_a_group_that_is_followed_no_longer_ends_with_a_reason() {
    let (world, north, id) = group(false).await;
    let (relay, receipt) = with_stored_ballot(&world, &north, id).await;
    drop(relay);
    // The operator has removed the group from the configuration.
    let relay = world.relay(&[]).await;
    relay.settle().await.unwrap();
    let mut looks = 0;
    let found = loop {
        let found = world.receipt(&relay, &receipt).await;
        if found["state"] != "received" {
            break found;
        }
        world.clock.advance(Duration::from_secs(60));
        pause().await;
        looks += 1;
        assert!(looks < 1_000, "{found}");
    };
    let reason = found["reason"].as_str().unwrap();
    assert!(
        reason.contains(&north) && reason.contains("does not follow"),
        "{found}"
    );
    drop(relay);
    // Once the group is added back, the same ballot is accepted again.
    let relay = world.relay(&[("north", &north)]).await;
    relay.settle().await.unwrap();
    assert_eq!(
        world.cast(&relay, "Eve", &north, id, Choice::Yes).await,
        receipt
    );
    relay.settle().await.unwrap();
    assert_eq!(world.receipt(&relay, &receipt).await["state"], "carried");
}

/// Submits a ballot from Eve that expires in `seconds`. Returns the status and the error detail.
async fn offer(world: &World, relay: &Relayer, north: &str, seconds: u64) -> (u16, String) {
    let view = world.proposal(north, ProposalId(1)).await;
    let expires = world.now().await + seconds;
    let ballot = world.ballot_on(&view, "Eve", north, Choice::Yes, 1, expires);
    let (status, answer) = world
        .submit(relay, north, view.proposal, &json!(ballot))
        .await;
    (status, answer["detail"].to_string())
}

#[tokio::test]
async fn a_receipt_is_given_where_a_granter_pays_and_only_then() {
    let (world, north, id) = group(false).await;
    world.send_all("north's relayer", "founder").await;
    let mut config = world.relayer_config("relay.db");
    config.engine.fees.gas_price = "0.01ustake".parse().unwrap();
    config.engine.fees.granter = Some(world.address("carrier"));
    let relay = world.relayer_from(&config, &[("north", &north)]).await;
    let (status, detail) = offer(&world, &relay, &north, DAY).await;
    assert!(status == 503 && detail.contains("fee grant"), "{detail}");
    world.grant_fees("carrier", "north's relayer").await;
    relay.settle().await.unwrap();
    assert_eq!(offer(&world, &relay, &north, DAY).await.0, 202);
    relay.settle().await.unwrap();
    assert_eq!(world.proposal(&north, id).await.tally.seats.yes, 1);
}

#[tokio::test]
async fn no_receipt_is_given_while_gas_is_too_expensive() {
    let (world, north, _) = group(false).await;
    world.set_gas_price("3").await;
    let relay = world.relay(&[("north", &north)]).await;
    relay.settle().await.unwrap();
    world.not_ready(&relay).await;
    let (status, detail) = offer(&world, &relay, &north, DAY).await;
    assert!(
        status == 503 && detail.contains("max_gas_price"),
        "{detail}"
    );
}

#[tokio::test]
async fn with_a_spent_budget_a_receipt_is_given_only_for_what_can_wait_a_day() {
    let (world, north, id) = group(false).await;
    let mut config = world.relayer_config("relay.db");
    config.engine.fees.gas_price = "0.01ustake".parse().unwrap();
    config.engine.fees.budget = Some(6_000);
    let relay = world.relayer_from(&config, &[("north", &north)]).await;
    world.cast(&relay, "Eli", &north, id, Choice::Yes).await;
    relay.settle().await.unwrap();
    let (status, detail) = offer(&world, &relay, &north, 3_600).await;
    assert!(
        status == 503 && detail.contains("budget of 6000"),
        "{detail}"
    );
    assert_eq!(offer(&world, &relay, &north, 2 * DAY).await.0, 202);
}

#[tokio::test]
async fn a_ballot_on_a_proposal_that_can_not_be_read_any_more_ends() {
    let (world, north, id) = group(false).await;
    let (relay, receipt) = with_stored_ballot(&world, &north, id).await;
    drop(relay);
    let proxy = Proxy::before(&world.chain.rpc_url()).await.unwrap();
    proxy.set(Fault::Unheard { proposal: id.0 });
    proxy.set(Rule::of(Fault::Status(403)).only(&["broadcast_tx_sync"]));
    world.vote("Ann", &north, id, Choice::Yes).await;
    let mut config = world.relayer_config("relay.db");
    config.engine.nodes = vec![proxy.url()];
    let relay = world.relayer_from(&config, &[("north", &north)]).await;
    relay.settle().await.unwrap();
    world.advance(4 * DAY).await;
    assert_eq!(
        world.final_receipt(&relay, &receipt).await["state"],
        "refused"
    );
}

/// Holds each job after it is claimed, until the semaphore has a permit.
pub struct Gate(pub Semaphore);

impl Faults for Gate {
    fn reach(&self, point: FaultPoint) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            if point == FaultPoint::Claimed {
                self.0.acquire().await.unwrap().forget();
            }
        })
    }
}
