//! Submitting ballots to the relayer from every kind of wallet.

use folkmoot_group::msg::{SeatSpec, SignedBallot, Standing};
use folkmoot_group::wallet::Holder;
use folkmoot_rules::{BallotFields, Choice, ProposalId};
use folkmoot_wallets::normalize_signature;
use harness::builders::{charter, member};
use harness::world::World;
use serde_json::{Value, json};

use crate::doubles::{Double, KINDS};

fn seat(double: &Double) -> SeatSpec {
    SeatSpec {
        name: double.kind.name().to_owned(),
        holder: Holder::person(vec![double.wallet()]),
        standing: Standing::Core,
        weight: None,
    }
}

/// Creates a group of Ann and one member per wallet, with an open proposal.
async fn group(doubles: &[Double]) -> (World, String, ProposalId) {
    let world = World::with(&["founder", "carrier", "Ann", "north's relayer"]).await;
    let mut seats = vec![member("Ann")];
    seats.extend(doubles.iter().map(seat));
    let mut rules = charter(3);
    if let folkmoot_group::charter::Stage::Decide(round) = &mut rules.procedures[0].stages[0] {
        round.early_finish = false;
    }
    let north = world.create_group("north", rules, seats).await;
    let id = world.propose("Ann", &north, "A tent – ⛺", vec![]).await;
    (world, north, id)
}

async fn ballot(world: &World, north: &str, id: ProposalId, double: &Double) -> SignedBallot {
    let view = world.proposal(north, id).await;
    let fields = BallotFields {
        chain: world.chain.chain_id(),
        group: north,
        proposal: id,
        title: &view.title,
        content_hash: view.content_hash.as_slice().try_into().unwrap(),
        choice: "yes",
        reason: "warm\nand dry",
        revision: 1,
        expires: view.deadline,
    };
    let (digest, text) = (fields.eip712_digest(), fields.text("north"));
    let answer = double.answers(&digest, &text).await;
    let signed = normalize_signature(&double.wallet(), &answer, &digest, &text).unwrap();
    SignedBallot {
        choice: Choice::Yes,
        reason: "warm\nand dry".to_owned(),
        revision: 1,
        expires: view.deadline,
        signatures: vec![signed],
    }
}

#[tokio::test]
async fn ballots_from_every_kind_of_wallet_are_relayed() {
    let doubles = KINDS.map(|kind| Double::new(kind, "Eve"));
    let (world, north, id) = group(&doubles).await;
    let relay = world.relay(&[("north", &north)]).await;
    relay.settle().await.unwrap();
    for double in &doubles {
        let wanted = json!({
            "choice": "yes", "reason": "warm\nand dry", "wallet": double.wallet().key(),
        });
        let (status, form) = world.ballot_form(&relay, &north, id, &wanted).await;
        assert_eq!(status, 200, "{form}");
        let signed = ballot(&world, &north, id, double).await;
        let text = form["text"].as_str().unwrap();
        assert!(text.starts_with("Folkmoot ballot\nVote: yes\n"), "{text}");
        assert!(text.contains("\nGroup: north\n"), "{text}");
        let body = serde_json::to_value(&signed).unwrap();
        let (status, answer) = world.submit(&relay, &north, id, &body).await;
        assert_eq!(status, 202, "{:?}: {answer}", double.kind);
        relay.settle().await.unwrap();
        let receipt = answer["receipt"].as_str().unwrap();
        let receipt = world.receipt(&relay, receipt).await;
        assert_eq!(receipt["state"], "carried", "{receipt}");
    }
    assert_eq!(world.proposal(&north, id).await.tally.seats.yes, 4);
}

#[tokio::test]
async fn an_invalid_signature_is_rejected_with_a_reason() {
    let doubles = KINDS.map(|kind| Double::new(kind, "Eve"));
    let (world, north, id) = group(&doubles).await;
    let relay = world.relay(&[("north", &north)]).await;
    relay.settle().await.unwrap();
    let [typed, text, amino, passkey] = &doubles;
    let spoilt = |mut signed: SignedBallot, spoil: &dyn Fn(&mut Vec<u8>)| {
        let mut bytes = signed.signatures[0].signature.to_vec();
        spoil(&mut bytes);
        signed.signatures[0].signature = bytes.into();
        serde_json::to_value(signed).unwrap()
    };
    let cut = |bytes: &mut Vec<u8>| bytes.truncate(40);
    let other = |bytes: &mut Vec<u8>| bytes[40] ^= 1;
    let mut rows: Vec<(Value, &str, &str)> = vec![];
    for double in [typed, text, amino] {
        let good = ballot(&world, &north, id, double).await;
        rows.push((spoilt(good.clone(), &cut), "signature-length", "not 40"));
        rows.push((spoilt(good, &other), "signature-foreign", "does not match"));
    }
    let good = ballot(&world, &north, id, passkey).await;
    rows.push((spoilt(good.clone(), &cut), "signature-form", "this has 40"));
    rows.push((
        spoilt(good.clone(), &|bytes| bytes[64 + 2 + 32] = 1),
        "user-not-verified",
        "userVerification",
    ));
    rows.push((
        spoilt(good.clone(), &|bytes| {
            let end = bytes.len() - "false}".len();
            bytes.truncate(end);
            bytes.extend(b"true}");
        }),
        "foreign-frame",
        "page embedded in another",
    ));
    rows.push((spoilt(good, &other), "signature-foreign", "does not match"));
    let mut smart = spoilt(ballot(&world, &north, id, typed).await, &|bytes| {
        bytes.resize(320, 0x64);
    });
    rows.push((smart.clone(), "signature-length", "ERC-1271"));
    smart["signatures"][0]["wallet"] = json!({ "passkey": "02ff" });
    rows.push((smart, "malformed", "66 hexadecimal digits"));
    for (body, slug, part) in rows {
        let (_, answer) = world.submit(&relay, &north, id, &body).await;
        assert_eq!(answer["type"], format!("/problems/{slug}"), "{answer}");
        let detail = answer["detail"].as_str().unwrap();
        assert!(detail.contains(part), "{part}: {detail}");
    }
}

#[tokio::test]
async fn a_wallets_raw_response_is_accepted() {
    let doubles = ["Eve", "Fay"].map(|name| KINDS.map(|kind| Double::new(kind, name)));
    let doubles: Vec<Double> = doubles.into_iter().flatten().collect();
    let (world, north, id) = group(&doubles).await;
    let relay = world.relay(&[("north", &north)]).await;
    relay.settle().await.unwrap();
    for (nth, double) in doubles.iter().enumerate() {
        let wallet = double.wallet();
        let wanted = json!({ "choice": "yes", "wallet": wallet.key() });
        let (_, form) = world.ballot_form(&relay, &north, id, &wanted).await;
        let digest = hex::decode(form["digest"].as_str().unwrap()).unwrap();
        let text = form["text"].as_str().unwrap();
        let answer = double.answers(&digest.try_into().unwrap(), text).await;
        let mut body = if nth < KINDS.len() {
            json!({ "wallet": wallet.key(), "signature": answer })
        } else {
            json!({ "signatures": [{ "wallet": wallet, "signature": answer }] })
        };
        for field in ["choice", "revision", "expires"] {
            body[field] = form[field].clone();
        }
        let (status, answer) = world.submit(&relay, &north, id, &body).await;
        assert_eq!(status, 202, "{body}: {answer}");
    }
    relay.settle().await.unwrap();
    assert_eq!(world.proposal(&north, id).await.tally.seats.yes, 8);
}

#[tokio::test]
async fn more_signatures_than_a_seat_can_have_are_refused_unread() {
    let (world, north, id) = group(&[]).await;
    let relay = world.relay(&[("north", &north)]).await;
    let signatures = vec![json!({ "wallet": { "passkey": "unread" }, "signature": "" }); 11];
    let ballot = json!({ "choice": "yes", "revision": 1, "expires": 1, "signatures": signatures });
    let act = json!({ "propose": { "proposal": { "title": "A tent" } } });
    let order =
        json!({ "seat": 1, "act": act, "number": 1, "expires": 1, "signatures": signatures });
    for (path, body) in [
        (format!("proposals/{id}/ballots"), ballot),
        ("orders".to_owned(), order),
    ] {
        let path = format!("/api/v1/groups/{north}/{path}");
        let (_, problem) = world.post(&relay, &path, &body).await;
        assert_eq!(problem["type"], "/problems/signature-count", "{problem}");
        assert_eq!([&problem["limit"], &problem["found"]], [10, 11]);
    }
}
