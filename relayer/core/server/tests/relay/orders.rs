//! Submitting orders: every signature format, delivery to the chain, and receipts.

use folkmoot_group::msg::SeatSpec;
use folkmoot_group::wallet::Holder;
use folkmoot_rules::ProposalId;
use folkmoot_server::Relayer;
use harness::builders::{charter, ethereum, member, signer};
use harness::world::World;
use serde_json::{Value, json};

use super::polling::eventually;
use crate::doubles::{Double, KINDS};

pub async fn form(world: &World, relay: &Relayer, group: &str, wanted: &Value) -> (u16, Value) {
    let path = format!("/api/v1/groups/{group}/order-form");
    world.post(relay, &path, wanted).await
}

pub async fn submit(world: &World, relay: &Relayer, group: &str, order: &Value) -> (u16, Value) {
    let path = format!("/api/v1/groups/{group}/orders");
    world.post(relay, &path, order).await
}

/// Waits for an order's outcome, and returns its receipt.
async fn settled(world: &World, relay: &Relayer, receipt: &Value) -> Value {
    let id = receipt.as_str().unwrap();
    let has_ended = async || world.receipt(relay, id).await["state"] != "received";
    eventually("the order has an outcome", has_ended).await;
    world.receipt(relay, id).await
}

pub fn sign(form: &Value, by: &str) -> Value {
    let digest = hex::decode(form["digest"].as_str().unwrap()).unwrap();
    let wallet = ethereum(by);
    let signature = wallet.sign_digest(&digest.try_into().unwrap()).unwrap();
    json!({ "wallet": wallet.address(), "signature": hex::encode(signature) })
}

/// Signs and submits an order that opens a proposal. Returns the receipt.
pub async fn proposes(
    world: &World,
    relay: &Relayer,
    group: &str,
    by: &str,
    proposal: Value,
) -> String {
    let (status, answer) = offer_proposal(world, relay, group, by, proposal).await;
    assert_eq!(status, 202, "{answer}");
    answer["receipt"].as_str().unwrap().to_owned()
}

/// Like [`proposes`], but returns the relayer's status and answer.
pub async fn offer_proposal(
    world: &World,
    relay: &Relayer,
    group: &str,
    by: &str,
    proposal: Value,
) -> (u16, Value) {
    let act = json!({ "propose": { "proposal": proposal } });
    let wanted = json!({ "wallet": ethereum(by).address(), "act": act });
    let (status, form) = form(world, relay, group, &wanted).await;
    assert_eq!(status, 200, "{form}");
    let mut order = form["order"].clone();
    order["signatures"] = json!([sign(&form, by)]);
    submit(world, relay, group, &order).await
}

#[tokio::test]
async fn an_order_is_signed_by_its_form_and_carried_once() {
    let names = ["founder", "carrier", "Ann", "north's relayer"];
    let world = World::with(&names).await;
    let board = SeatSpec {
        holder: Holder::Keys {
            wallets: ["Bea", "Ben"]
                .map(|name| folkmoot_group::wallet::Wallet::Ethereum(ethereum(name).address()))
                .to_vec(),
            signatures: 2,
        },
        ..signer("Bea")
    };
    let seats = vec![member("Ann"), signer("Eve"), board];
    let north = world.create_group("north", charter(3), seats).await;
    let relay = world.relay(&[("north", &north)]).await;
    relay.settle().await.unwrap();

    let proposal = json!({ "title": "A tent", "text": "none", "actions": [] });
    let act = json!({ "propose": { "proposal": proposal } });
    let wanted = json!({ "wallet": ethereum("Eve").address(), "act": act });
    let (status, eves) = form(&world, &relay, &north, &wanted).await;
    assert_eq!(status, 200, "{eves}");
    assert_eq!(
        (&eves["title"], &eves["signatures"]),
        (&json!("A tent"), &json!(1))
    );
    let mut order = eves["order"].clone();
    order["signatures"] = json!([sign(&eves, "Eve")]);
    let (status, answer) = submit(&world, &relay, &north, &order).await;
    assert_eq!(status, 202, "{answer}");
    relay.settle().await.unwrap();
    let receipt = world
        .receipt(&relay, answer["receipt"].as_str().unwrap())
        .await;
    assert_eq!(receipt["state"], "carried", "{receipt}");
    assert_eq!(world.proposal(&north, ProposalId(1)).await.title, "A tent");
    let again = submit(&world, &relay, &north, &order).await;
    assert_eq!(again, (202, answer));

    // Two wallets sign the same form.
    let act = json!({ "leave": {} });
    let wanted = json!({ "wallet": ethereum("Bea").address(), "act": act });
    let (_, boards) = form(&world, &relay, &north, &wanted).await;
    assert_eq!(boards["signatures"], 2, "{boards}");
    let mut order = boards["order"].clone();
    order["signatures"] = json!([sign(&boards, "Bea")]);
    let (status, problem) = submit(&world, &relay, &north, &order).await;
    assert_eq!(
        (status, &problem["type"]),
        (422, &json!("/problems/signature-count"))
    );
    order["signatures"] = json!([sign(&boards, "Ben"), sign(&boards, "Bea")]);
    let mut forged = order.clone();
    forged["signatures"][0]["signature"] = forged["signatures"][1]["signature"].clone();
    let (status, answer) = submit(
        &world,
        &relay,
        &north,
        &json!({ "orders": [forged, order] }),
    )
    .await;
    assert_eq!(status, 202, "{answer}");
    let problem = &answer["results"][0]["problem"];
    assert_eq!(problem["type"], "/problems/signature-foreign", "{answer}");
    let receipt = settled(&world, &relay, &answer["results"][1]["receipt"]).await;
    assert_eq!(receipt["state"], "carried", "{receipt}");
}

#[tokio::test]
async fn an_order_is_taken_in_all_four_forms() {
    let doubles = KINDS.map(|kind| Double::new(kind, "Eve"));
    let world = World::with(&["founder", "carrier", "Ann", "north's relayer"]).await;
    let mut seats = vec![member("Ann")];
    for double in &doubles {
        seats.push(SeatSpec {
            holder: Holder::person(vec![double.wallet()]),
            ..signer("Eve")
        });
    }
    let north = world.create_group("north", charter(3), seats).await;
    let relay = world.relay(&[("north", &north)]).await;
    relay.settle().await.unwrap();
    for double in &doubles {
        let wanted = json!({ "wallet": double.wallet().key(), "act": { "leave": {} } });
        let (status, form) = form(&world, &relay, &north, &wanted).await;
        assert_eq!(status, 200, "{form}");
        let digest = hex::decode(form["digest"].as_str().unwrap()).unwrap();
        let digest = digest.try_into().unwrap();
        let answer = double
            .answers(&digest, form["text"].as_str().unwrap())
            .await;
        let signed = json!({ "wallet": double.wallet().key(), "signature": answer });
        let mut order = form["order"].clone();
        order["signatures"] = json!([signed]);
        let (status, answer) = submit(&world, &relay, &north, &order).await;
        assert_eq!(status, 202, "{:?}: {answer}", double.kind);
        let receipt = settled(&world, &relay, &answer["receipt"]).await;
        assert_eq!(receipt["state"], "carried", "{:?}: {receipt}", double.kind);
    }
}

#[tokio::test]
async fn a_bad_order_is_refused_with_a_reason() {
    let world = World::with(&["founder", "carrier", "Ann", "north's relayer"]).await;
    let north = world
        .create_group("north", charter(3), vec![member("Ann"), signer("Eve")])
        .await;
    let relay = world.relay(&[("north", &north)]).await;
    relay.settle().await.unwrap();
    let eve = ethereum("Eve").address();
    let now = world.now().await;
    for (wanted, status, slug) in [
        (json!({ "wallet": eve }), 400, "malformed"),
        (
            json!({ "wallet": eve, "act": { "execute": { "proposal": 1 } } }),
            422,
            "not-an-act",
        ),
        (
            json!({ "wallet": ethereum("Mallory").address(), "act": { "leave": {} } }),
            403,
            "not-a-member",
        ),
        (
            json!({ "wallet": eve, "act": { "withdraw": { "proposal": 9 } } }),
            404,
            "proposal-unknown",
        ),
        (
            json!({ "wallet": eve, "act": { "leave": {} }, "expires": now }),
            422,
            "order-expired",
        ),
        (
            json!({ "wallet": eve, "act": { "leave": {} }, "expires": now + 400 * 86_400 }),
            422,
            "order-too-long",
        ),
    ] {
        let (found, problem) = form(&world, &relay, &north, &wanted).await;
        assert_eq!(
            (found, &problem["type"]),
            (status, &json!(format!("/problems/{slug}"))),
            "{problem}"
        );
    }
    // If the contract rejects an order, the receipt says so.
    let id = world.propose("Ann", &north, "A tent", vec![]).await;
    relay.settle().await.unwrap();
    let wanted = json!({ "wallet": eve, "act": { "withdraw": { "proposal": id } } });
    let (_, form) = form(&world, &relay, &north, &wanted).await;
    let mut order = form["order"].clone();
    order["signatures"] = json!([sign(&form, "Eve")]);
    let (status, answer) = submit(&world, &relay, &north, &order).await;
    assert_eq!(status, 202, "{answer}");
    let receipt = settled(&world, &relay, &answer["receipt"]).await;
    assert_eq!(receipt["state"], "refused", "{receipt}");
    assert!(receipt["reason"].is_string(), "{receipt}");
}
