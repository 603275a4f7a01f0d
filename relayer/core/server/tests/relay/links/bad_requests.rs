//! Requests that a site must refuse. The test plays the farm's site, with the farm's key.

use cosmwasm_std::HexBinary;
use folkmoot_chain::clock::Clock;
use folkmoot_protocol::links::proxy::statement::hash;
use folkmoot_protocol::links::{
    Envelope, Head, LinkError, Revocation, Signature, SignedStatement, Stage, SyncMessage, VERSION,
    sync_path,
};
use folkmoot_wallets::sign_adr036;
use harness::builders::account;
use harness::openapi::ApiSpec;
use serde_json::{Value, json};

use super::gate::Mode;
use super::oversight::appoint;
use super::sites::{Site, settle, unaided};
use super::venture::LinkedGroups;

const KEY: &str = "farm's relayer";

struct Farm {
    venture: LinkedGroups,
    id: HexBinary,
    sequence: u64,
}

async fn sign(key: &str, text: &str) -> Signature {
    let signed = sign_adr036(&account(key), "wasm", text).await.unwrap();
    Signature {
        signer: signed.wallet.key().to_string(),
        proof: signed.signature,
    }
}

impl Farm {
    async fn new() -> Self {
        let mut venture = LinkedGroups::linked().await;
        venture.country.kill();
        settle(&venture.sites()).await;
        Self {
            id: venture.terms.link_id().unwrap(),
            venture,
            sequence: 1 << 50,
        }
    }

    fn accepted(&self) -> Head {
        let status = self.venture.town.status(&self.venture.terms.upper.proxy);
        status.position.accepted
    }

    fn message(&mut self, statements: Vec<SignedStatement>) -> SyncMessage {
        self.sequence += 1;
        let LinkedGroups { town, terms, .. } = &self.venture;
        SyncMessage {
            version: VERSION,
            to: terms.upper.proxy.clone(),
            time: town.world.clock.now(),
            accepted: town.status(&terms.upper.proxy).position.sent,
            sequence: self.sequence,
            statements,
            ..SyncMessage::default()
        }
    }

    async fn seal(&self, message: &SyncMessage, key: &str, from: &str) -> Envelope {
        let mut envelope = Envelope {
            message: serde_json::to_string(message).unwrap(),
            signatures: Vec::new(),
        };
        let text = envelope.signed_text(&self.id, from);
        envelope.signatures.push(sign(key, &text).await);
        envelope
    }

    async fn sealed(&self, message: &SyncMessage) -> Value {
        json!(
            self.seal(message, KEY, &self.venture.terms.lower.proxy)
                .await
        )
    }

    /// Returns a statement with a body that no release knows, which follows `head`.
    async fn statement(&self, head: &Head, key: &str, epoch: u64) -> SignedStatement {
        let statement = json!({
            "number": head.number + 1, "previous": head.hash, "time": 1, "height": 1, "reply_to": null, "body": {"noise": {}},
        });
        let mut signed = SignedStatement {
            statement: statement.to_string(),
            epoch,
            block_hash: hash("a block"),
            signatures: Vec::new(),
        };
        let text = signed.signed_text(&self.id, &self.venture.terms.lower.proxy);
        signed.signatures.push(sign(key, &text).await);
        signed
    }

    async fn post(&self, body: &Value) -> (u16, Value) {
        let town = &self.venture.town;
        town.world
            .post(town.relay(), &sync_path(&self.id), body)
            .await
    }

    /// Sends statements in a valid request, and returns the response's refusal.
    async fn deliver(&mut self, statements: Vec<SignedStatement>) -> Option<String> {
        let message = self.message(statements);
        let (status, body) = self.post(&self.sealed(&message).await).await;
        assert_eq!(status, 200, "{body}");
        let (_, response) = Envelope::parse(body.to_string().as_bytes()).unwrap();
        response.refusal
    }
}

#[tokio::test]
async fn a_bad_request_is_refused_and_changes_nothing() {
    let mut farm = Box::pin(Farm::new()).await;
    let terms = farm.venture.terms.clone();
    let (upper, lower) = (&terms.upper.proxy, &terms.lower.proxy);
    let earlier = farm.message(Vec::new());
    let earlier = farm.sealed(&earlier).await;
    let (status, response) = farm.post(&earlier).await;
    assert_eq!(status, 200, "{response}");

    let mut valid = farm.message(Vec::new());
    valid.url = "https://elsewhere.example".to_owned();
    let changed = async |change: fn(&mut SyncMessage)| {
        let mut message = valid.clone();
        change(&mut message);
        farm.sealed(&message).await
    };
    let mut altered = farm.seal(&valid, KEY, lower).await;
    altered.message = altered.message.replace("elsewhere", "elsewherf");
    let cases = [
        (json!([1]), 400, "can't be read"),
        (
            json!({"message": "{", "signatures": []}),
            400,
            "can't be read",
        ),
        (
            changed(|message| message.version = 2).await,
            400,
            "version 1 of the protocol, not 2",
        ),
        (
            changed(|message| message.url = "x".repeat(3_000)).await,
            400,
            "2048 bytes in a text",
        ),
        (
            changed(|message| message.sequence = u64::MAX).await,
            400,
            "a sequence of at most",
        ),
        (
            changed(|message| message.to = "other".to_owned()).await,
            422,
            "is for other",
        ),
        (
            changed(|message| message.time -= 90_000).await,
            422,
            "not 90000",
        ),
        (
            changed(|message| message.time += 90_000).await,
            422,
            "not 90000",
        ),
        (json!(altered), 422, "is invalid"),
        (
            json!(farm.seal(&valid, KEY, upper).await),
            422,
            "is invalid",
        ),
        (
            json!(farm.seal(&valid, "Ann", lower).await),
            403,
            "needs the signatures",
        ),
        (earlier, 409, "replayed"),
        (response, 400, "no reply_to"),
    ];
    let town = &farm.venture.town;
    let before = (town.height().await, town.status(upper));
    for (body, expected, detail) in cases {
        let (status, problem) = farm.post(&body).await;
        assert_eq!(status, expected, "{detail}: {problem}");
        assert!(
            problem["detail"].as_str().unwrap().contains(detail),
            "{detail}: {problem}"
        );
    }
    let (status, problem) = farm.post(&json!("x".repeat(1_000_000))).await;
    assert_eq!((status, &problem["limit"]), (413, &json!(1_000_000)));
    let other_link = sync_path(&hash("another link"));
    let body = farm.sealed(&valid).await;
    assert_eq!(
        town.world.post(town.relay(), &other_link, &body).await.0,
        404
    );
    assert_eq!((town.height().await, town.status(upper)), before);

    // Only this relayer's account can create a proxy that it serves.
    let mut look_alike = terms.clone();
    look_alike.upper.proxy = farm.venture.bakery.clone();
    let created = town.links().create(&look_alike, b"salt").await;
    assert!(
        matches!(created, Err(LinkError::Terms { .. })),
        "{created:?}"
    );
}

#[tokio::test]
async fn real_requests_and_responses_fit_the_openapi_document() {
    let mut farm = Box::pin(Farm::new()).await;
    let message = farm.message(Vec::new());
    let revocation = Revocation {
        signatures: vec![sign(KEY, "another text").await],
    };
    let sync = sync_path(&farm.id);
    let revoke = sync.replace("/sync", "/revoke");
    let town = &farm.venture.town;
    let described = ApiSpec::by(&town.world, town.relay()).await;
    for (path, request, expected) in [
        (sync, farm.sealed(&message).await, 200),
        (revoke, json!(revocation), 409),
    ] {
        described.check_request(&path, &request).unwrap();
        described.check_request(&path, &json!({})).unwrap_err();
        let (status, response) = town.world.post(town.relay(), &path, &request).await;
        assert_eq!(status, expected, "{response}");
        described.answers(&path, status, &response).unwrap();
    }
}

#[tokio::test]
async fn a_bad_statement_is_refused_and_costs_nothing() {
    let mut farm = Box::pin(Farm::new()).await;
    let head = farm.accepted();
    let valid = farm.statement(&head, KEY, 0).await;
    let changed = |change: fn(&mut SignedStatement)| {
        let mut signed = valid.clone();
        change(&mut signed);
        signed
    };
    let gap = Head {
        number: head.number + 1,
        ..head.clone()
    };
    let cases = [
        (
            changed(|signed| signed.statement = "{".to_owned()),
            "malformed",
        ),
        (
            changed(|signed| signed.statement = " ".repeat(16_385)),
            "at most 16384 bytes, not 16385",
        ),
        (changed(|signed| signed.statement.push(' ')), "is invalid"),
        (changed(|signed| signed.epoch = 1), "is invalid"),
        (
            changed(|signed| signed.signatures.clear()),
            "needs 1 signatures, not 0",
        ),
        (
            changed(|signed| signed.signatures.push(signed.signatures[0].clone())),
            "signed twice",
        ),
        (
            farm.statement(&head, "Ann", 0).await,
            "not one of the partner's accounts",
        ),
        (
            farm.statement(&head, KEY, u64::MAX / 2).await,
            "is in the future",
        ),
        (farm.statement(&gap, KEY, 0).await, "out of order"),
    ];
    let height = farm.venture.town.height().await;
    for (signed, reason) in cases {
        let refusal = farm.deliver(vec![signed]).await.unwrap_or_default();
        assert!(refusal.contains(reason), "{reason}: {refusal}");
    }
    assert_eq!(farm.venture.town.height().await, height);

    // A body that this release doesn't know blocks nothing.
    assert_eq!(farm.deliver(vec![valid.clone()]).await, None);
    assert_eq!(farm.accepted().number, head.number + 1);
    let height = farm.venture.town.height().await;
    let refusal = farm.deliver(vec![valid]).await.unwrap();
    assert!(refusal.contains("accepted before"), "{refusal}");
    assert_eq!(farm.venture.town.height().await, height);
}

#[tokio::test]
async fn a_later_releases_fields_are_ignored_and_its_unknown_statement_is_reported() {
    let mut farm = Box::pin(Farm::new()).await;
    let terms = farm.venture.terms.clone();
    let before = farm.venture.town.status(&terms.upper.proxy);
    assert_eq!(before.unknown_statement_at, None);
    let head = farm.accepted();
    let statement = farm.statement(&head, KEY, 0).await;
    let mut message = json!(farm.message(vec![statement]));
    message["release"] = json!("9.0.0");
    message["statements"][0]["colour"] = json!(1);
    message["statements"][0]["signatures"][0]["colour"] = json!(1);
    let mut envelope = Envelope {
        message: message.to_string(),
        signatures: Vec::new(),
    };
    let text = envelope.signed_text(&farm.id, &terms.lower.proxy);
    envelope.signatures.push(sign(KEY, &text).await);
    let (status, body) = farm.post(&json!(envelope)).await;
    assert_eq!(status, 200, "{body}");
    assert_eq!(farm.accepted().number, head.number + 1);

    farm.venture.town.restart().await;
    let link = farm.venture.town.status(&terms.upper.proxy);
    assert_eq!(link.partner_release.as_deref(), Some("9.0.0"));
    assert!(link.unknown_statement_at.is_some());
}

#[tokio::test]
async fn a_flood_is_throttled() {
    let mut farm = Box::pin(Farm::new()).await;
    let refusal = loop {
        let mut head = farm.accepted();
        assert!(head.number <= 720, "{head:?}");
        let mut statements = Vec::new();
        for _ in 0..30 {
            let signed = farm.statement(&head, KEY, 0).await;
            head.number += 1;
            head.hash = Some(hash(&signed.statement));
            statements.push(signed);
        }
        if let Some(refusal) = farm.deliver(statements).await {
            break refusal;
        }
    };
    assert!(refusal.contains("720 statements a day"), "{refusal}");
    let metrics = farm.venture.town.metrics().await;
    assert!(metrics.contains("kind=\"link_excess\""), "{metrics}");
    Box::pin(another_link_works(&farm.venture)).await;
}

#[tokio::test]
async fn a_stalled_partner_delays_no_other_link() {
    let farm = Box::pin(Farm::new()).await;
    let LinkedGroups { town, country, .. } = &farm.venture;
    country.gate.set(Mode::Stalled);
    let requests = country.gate.requests();
    farm.venture.bakery_proposes(10).await;
    let is_stalled = async || country.gate.requests() > requests;
    unaided(&[town], "a request hangs", is_stalled).await;
    Box::pin(another_link_works(&farm.venture)).await;
}

async fn another_link_works(venture: &LinkedGroups) {
    let town = &venture.town;
    let mut coast = Box::pin(Site::open("coast-1", 0, &["house"])).await;
    let house = coast.add_group("house", 3).await;
    let terms = appoint((&coast, &house), (town, &venture.bakery)).await;
    let is_linked = async || coast.status(&terms.upper.proxy).stage == Stage::Linked;
    unaided(&[town, &coast], "the other link is agreed", is_linked).await;
}
