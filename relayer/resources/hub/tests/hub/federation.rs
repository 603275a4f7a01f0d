//! Federation over HTTPS between servers that are partitioned, lose data or lie.

use std::time::Duration;

use folkmoot_commons::{
    Actor, Command, Event, Fact, Kind, Proof, Rule, Seal, Uuid, adoption_command, decide,
};
use folkmoot_hub::{FeedEntry, FeedRequest};
use harness::builders::account;
use harness::world::GENESIS;
use serde_json::json;
use sha2::{Digest, Sha256};

use super::cluster::{Cluster, NAMES, hour, request, run};

impl Cluster {
    /// Disconnects every server outside `side`, and lets those inside it settle.
    async fn partition(&self, side: &[usize]) {
        for (nth, server) in self.servers.iter().enumerate() {
            server.line.send_replace(None);
            side.contains(&nth).then(|| self.reconnect(nth));
        }
        self.settle_among(side).await;
    }

    /// Runs SQL directly on a server's database, as a dishonest operator could.
    pub async fn tamper(&self, server: usize, statements: &str) {
        let unlock = match self.servers[server].config.postgres {
            Some(_) => "DROP TRIGGER IF EXISTS log_stays ON log",
            None => "DROP TRIGGER IF EXISTS log_stays; DROP TRIGGER IF EXISTS log_stays_the_same",
        };
        run(
            &mut self.database(server).await,
            &format!("{unlock}; {statements}"),
        )
        .await
        .unwrap();
    }

    /// Appends an event directly to a server's log, with a valid hash.
    async fn forge(&self, server: usize, event: &Event) {
        self.forge_as(server, event, serde_json::to_string(event).unwrap())
            .await;
    }

    async fn forge_as(&self, server: usize, event: &Event, body: String) {
        let last = self.hub(server).log_after(0).await.unwrap().pop().unwrap();
        let hash = hex::encode(Sha256::digest(
            last.hash + &hex::encode(Sha256::digest(&body)),
        ));
        let Event {
            event_id,
            aggregate_id,
            version,
            ..
        } = event;
        self.tamper(server, &format!("INSERT INTO log VALUES ({}, '{event_id}', '{aggregate_id}', {version}, '', '*', '{body}', '{hash}')", last.position + 1)).await;
    }

    pub async fn seal(&self, group: usize, by: &str, text: &str) -> Seal {
        let signed = folkmoot_wallets::sign_adr036(&account(by), "wasm", text)
            .await
            .unwrap();
        Seal {
            group: self.groups[group].clone(),
            charter_version: 1,
            account: self.world.address(by),
            signature: signed.signature.to_base64(),
            caveats: None,
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn five_servers_heal_a_partition_with_nothing_lost_and_each_difference_named() {
    let mut cluster = Cluster::of(5, 5, |_| {}).await;
    let (van, tractor, across) = (
        cluster.offer(1, "Van", "open").await,
        cluster.offer(2, "Tractor", "open").await,
        cluster.exchange(0, 4).await,
    );
    cluster.settle().await;
    let backed_up = cluster.hub(2).position();
    let forgotten = cluster.book(0, tractor, 0).await.unwrap();

    cluster.partition(&[0, 1]).await;
    let mut written = vec![
        van,
        across,
        cluster.book(0, van, 0).await.unwrap(),
        cluster.offer(0, "Oven", "open").await,
    ];
    assert_eq!(
        cluster.book(1, tractor, 5).await.unwrap_err().rule,
        Rule::Unavailable
    );
    cluster.adopt(0, across).await;
    cluster.adopt(4, across).await;
    // Across the partition, the farm restores its backup and books the same hour again.
    cluster.stop(2).await;
    cluster.tamper(2, &format!("DELETE FROM log WHERE position > {backed_up}; DELETE FROM snapshots WHERE position > {backed_up}")).await;
    cluster.start(2).await;
    cluster.partition(&[2, 3, 4]).await;
    written.extend([
        cluster.book(3, tractor, 0).await.unwrap(),
        cluster
            .record(4, "mutual_aid_requested", None, json!({ "need": "A roof" }))
            .await
            .unwrap(),
    ]);
    assert_eq!(
        [0, 4].map(|nth| cluster.status(nth, across)),
        ["proposed", "approved"]
    );
    assert!((0..5).all(|nth| cluster.disputes(nth).is_empty()));

    cluster.partition(&[0, 1, 2, 3, 4]).await;
    assert_eq!(cluster.status(0, across), "approved");
    let disputes = cluster.disputes(2);
    for id in written
        .into_iter()
        .chain(disputes.iter().map(|one| one.head.id))
    {
        let any = (0..5).find_map(|nth| cluster.get(nth, id)).unwrap();
        for (nth, name) in NAMES.iter().enumerate() {
            let is_theirs = any.head.public || any.head.participants.contains(&cluster.ids[nth]);
            assert_eq!(
                cluster.get(nth, id),
                is_theirs.then(|| any.clone()),
                "{name}"
            );
        }
    }
    let about = |id| {
        disputes
            .iter()
            .filter_map(|one| one.dispute())
            .find(|one| one.complaint.about == id)
            .unwrap()
            .complaint
            .clone()
    };
    assert!(
        about(cluster.ids[2])
            .reason
            .ends_with("is not the one that it signed")
    );
    assert_eq!(
        serde_json::from_str::<Event>(&about(forgotten).evidence[0])
            .unwrap()
            .event_id,
        forgotten
    );
    assert_eq!(
        [0, 1, 2, 3, 4].map(|nth| cluster.disputes(nth).len()),
        [2, 0, 2, 0, 0]
    );
    for nth in 0..5 {
        let hub = cluster.hub(nth);
        assert_eq!(
            hub.read(|state| state.of(Kind::Member).count()),
            1,
            "members stay at home"
        );
        folkmoot_hub::verify(&hub.settings.database, &*hub.journal, Vec::new())
            .await
            .unwrap();
    }
}

#[tokio::test]
async fn a_server_that_lies_is_noticed_and_not_believed() {
    let cluster = Cluster::of(2, 2, |_| {}).await;
    let (id, van) = (
        cluster.exchange(0, 1).await,
        cluster.offer(1, "Van", "open").await,
    );
    cluster.settle().await;
    let (late, high, booking, dear) = (
        cluster.book(0, van, 3).await.unwrap(),
        cluster.book(0, van, 2).await.unwrap(),
        cluster.book(0, van, 1).await.unwrap(),
        cluster.book(0, van, 0).await.unwrap(),
    );
    let (hub, proposed) = (cluster.hub(1), cluster.get(1, id).unwrap());
    let motion = proposed.head.motion.clone().unwrap();
    let proof = |id: &Uuid| Proof {
        document: motion.document.clone(),
        sha256: motion.sha256.clone(),
        ..cluster.get(1, *id).unwrap().head.proofs[0].clone()
    };
    let made = |command: Command| {
        hub.read(|state| decide(state, &command, hub.now().unwrap()))
            .unwrap()
            .event
    };
    let by = |side: usize, about, fact: Fact| {
        made(Command::new(
            cluster.caller(side, NAMES[side]).actor.unwrap(),
            &format!("lie {about}"),
            Some(about),
            fact,
        ))
    };
    let cancelled = request("booking_cancelled", None, json!({})).fact;
    let of_no_block = |id| Proof {
        height: u64::MAX,
        ..proof(id)
    };
    let (now, day) = (hub.now().unwrap(), chrono::TimeDelta::days(1));
    let lies = [
        (
            Event {
                timestamp: now + day,
                ..by(1, late, cancelled.clone())
            },
            "in the future",
        ),
        (
            Event {
                timestamp: now - day,
                governance_approval: cluster.ids.iter().map(of_no_block).collect(),
                ..by(1, high, cancelled.clone())
            },
            "had no block",
        ),
        (
            made(adoption_command(
                &proposed,
                cluster.ids.iter().map(proof).collect(),
            )),
            "the chain does not bear out",
        ),
        (by(0, booking, cancelled.clone()), "has not sealed it"),
        (
            Event {
                amount: "999EUR".parse().ok(),
                ..by(1, dear, cancelled)
            },
            "another amount",
        ),
    ];
    for (lie, noticed) in lies {
        cluster.forge(1, &lie).await;
        cluster.hub(0).settle().await.unwrap();
        let title = cluster.disputes(0).pop().unwrap().head.title;
        assert!(title.contains(noticed), "{title}");
        assert_eq!(cluster.get(0, lie.aggregate_id).unwrap().head.version, 1);
    }
}

#[tokio::test]
async fn a_feed_and_a_forwarded_command_need_the_right_accounts_signature() {
    let cluster = Cluster::shared().await;
    let (hub, id) = (cluster.hub(0), cluster.exchange(0, 1).await);
    let ask = async |group, by, server: &str, at| {
        let mut request = FeedRequest {
            server: server.to_owned(),
            after: 0,
            at,
            seals: Vec::new(),
        };
        request
            .seals
            .push(cluster.seal(group, by, &request.statement()).await);
        let feed = hub.feed(&request).await.map_err(|refusal| refusal.rule)?;
        Ok(feed
            .entries
            .iter()
            .any(|entry| matches!(entry, FeedEntry::Event(body) if body.contains(&id.to_string()))))
    };
    let here = &hub.settings.origin;
    assert_eq!(ask(0, "bakery's relayer", here, GENESIS).await, Ok(true));
    assert_eq!(ask(2, "farm's relayer", here, GENESIS).await, Ok(false));
    assert_eq!(
        ask(0, "farm's relayer", here, GENESIS).await,
        Err(Rule::Forbidden)
    );
    assert_eq!(
        ask(0, "bakery's relayer", "https://other.example", GENESIS).await,
        Err(Rule::Forbidden)
    );
    assert_eq!(
        ask(0, "bakery's relayer", here, GENESIS - 301).await,
        Err(Rule::Forbidden)
    );
    let baker = cluster.caller(0, "bakery").actor.unwrap();
    for (actor, group, is_taken) in [
        (baker, 2, false),
        (Actor::server(cluster.ids[0]), 0, false),
        (baker, 0, true),
    ] {
        let mut command = Command::new(
            actor,
            "key",
            Some(id),
            request("withdrawn", None, json!({})).fact,
        );
        command.seal = Some(
            cluster
                .seal(
                    group,
                    &format!("{}'s relayer", NAMES[group]),
                    &command.statement(),
                )
                .await,
        );
        assert_eq!(hub.take_forwarded(vec![command]).await.is_ok(), is_taken);
    }
}

#[tokio::test]
async fn three_servers_agree_on_who_has_paid_and_on_aid_that_two_annul() {
    let cluster = Cluster::of(3, 3, |_| {}).await;
    let adopt = async |id, deciders: &[usize]| {
        cluster.settle().await;
        futures::future::join_all(deciders.iter().map(|by| cluster.adopt(*by, id))).await;
        cluster.settle().await;
    };
    let shares = [1, 2].map(|nth| json!({ "cooperative": cluster.ids[nth], "weight": 1 }));
    let terms = json!({ "title": "A roof", "recipient": cluster.ids[0], "shares": shares, "tranches": [{ "cents": 101, "currency": "EUR" }] });
    let roof = cluster
        .record(1, "infrastructure_investment_proposed", None, terms)
        .await
        .unwrap();
    let aid = cluster
        .record(0, "mutual_aid_requested", None, json!({ "need": "A pump" }))
        .await
        .unwrap();
    adopt(roof, &[0, 1, 2]).await;
    cluster
        .record(0, "infrastructure_tranche_called", Some(roof), json!({}))
        .await
        .unwrap();
    adopt(roof, &[1]).await;
    assert_eq!(cluster.proposal(1, roof).unwrap_err().rule, Rule::OutOfTurn);
    assert_eq!(cluster.get(2, roof).unwrap().head.paid.len(), 1);
    adopt(roof, &[2]).await;
    cluster
        .record(
            1,
            "mutual_aid_offered",
            Some(aid),
            json!({ "help": "Ours" }),
        )
        .await
        .unwrap();
    cluster
        .record(
            0,
            "mutual_aid_accepted",
            Some(aid),
            json!({ "cooperative": cluster.ids[1] }),
        )
        .await
        .unwrap();
    let dispute = cluster
        .record(
            0,
            "dispute_raised",
            None,
            json!({ "about": aid, "reason": "It is broken" }),
        )
        .await
        .unwrap();
    cluster
        .record(
            0,
            "dispute_resolution_proposed",
            Some(dispute),
            json!({ "agreement": "Off", "annul": true }),
        )
        .await
        .unwrap();
    adopt(dispute, &[0, 1]).await;
    assert_eq!(
        [0, 1, 2].map(|nth| (
            cluster.status(nth, roof),
            cluster.status(nth, aid),
            cluster.disputes(nth).len()
        )),
        [("settled", "annulled", 1); 3]
    );
}

#[tokio::test]
async fn a_signed_booking_cannot_be_held_back_until_it_costs_more() {
    let cluster = Cluster::of(2, 2, |_| {}).await;
    let terms = |cents: i64| {
        let cost = json!({ "rate": { "cents": cents, "currency": "EUR" }, "per": "hour" });
        json!({ "name": "Van", "resource_type": "tool", "access_model": "open", "cost_model": cost })
    };
    let van = cluster
        .record(1, "resource_registered", None, terms(100))
        .await
        .unwrap();
    cluster.settle().await;
    let (booker, owner) = (cluster.hub(0), cluster.hub(1));
    let sealed = async |nth| {
        let fact = request(
            "booking_requested",
            None,
            json!({ "resource_id": van, "period": hour(nth) }),
        )
        .fact;
        let baker = cluster.caller(0, "bakery").actor.unwrap();
        let mut command = Command::new(baker, &nth.to_string(), None, fact);
        let caveats = Some(booker.read(|state| command.caveats(state, booker.now().unwrap())));
        let seal = cluster
            .seal(0, "bakery's relayer", &command.text_to_seal(caveats))
            .await;
        command.seal = Some(Seal { caveats, ..seal });
        command
    };
    let refused = async |command| {
        owner
            .take_forwarded(vec![command])
            .await
            .unwrap_err()
            .detail
    };

    let cheap = sealed(0).await;
    cluster
        .record(1, "resource_revised", Some(van), terms(4_000))
        .await
        .unwrap();
    assert!(
        refused(cheap.clone())
            .await
            .starts_with("the terms of Van have changed")
    );
    // An honest member's first attempt is rejected as stale, and the second uses the new price.
    let forwarded = cluster.book(0, van, 1).await.unwrap_err();
    assert_eq!(forwarded.rule, Rule::Stale);
    assert_eq!(forwarded.detail.key(), Some("terms-changed"));
    cluster.book(0, van, 1).await.unwrap();
    let late = sealed(2).await;
    cluster.world.advance(601).await;
    cluster.settle().await;
    assert!(refused(late).await.starts_with("the command expired at"));

    // The owner's server can't remove the caveats, and other servers notice if it ignores them.
    let unsealed = Command {
        seal: None,
        ..cheap.clone()
    };
    let event = owner
        .read(|state| {
            decide(
                state,
                &unsealed,
                cheap.seal.as_ref().unwrap().caveats.unwrap().until,
            )
        })
        .unwrap()
        .event;
    let seal = cheap.seal.unwrap();
    let bare = Seal {
        caveats: None,
        ..seal.clone()
    };
    assert!(
        owner
            .take_forwarded(vec![Command {
                seal: Some(bare),
                ..unsealed
            }])
            .await
            .is_err()
    );
    cluster
        .forge(
            1,
            &Event {
                seal: Some(seal),
                ..event.clone()
            },
        )
        .await;
    booker.settle().await.unwrap();
    assert!(
        cluster
            .disputes(0)
            .pop()
            .unwrap()
            .head
            .title
            .contains("have changed")
    );
    assert_eq!(cluster.get(0, event.aggregate_id), None);
}

#[tokio::test]
async fn an_event_that_cannot_be_read_is_named_once() {
    let cluster = Cluster::of(2, 2, |_| {}).await;
    let need = request("mutual_aid_requested", None, json!({ "need": "Rain" })).fact;
    let (hub, actor) = (cluster.hub(1), cluster.caller(1, "couriers").actor.unwrap());
    let command = Command::new(actor, "key", None, need);
    let event = hub
        .read(|state| decide(state, &command, hub.now().unwrap()))
        .unwrap()
        .event;
    let body = json!(event)
        .to_string()
        .replace("mutual_aid_requested", "rain_made");
    cluster.forge_as(1, &event, body).await;
    for _ in 0..2 {
        cluster.hub(0).settle().await.unwrap();
        let [dispute] = &cluster.disputes(0)[..] else {
            panic!("{:?}", cluster.disputes(0))
        };
        assert!(dispute.dispute().unwrap().complaint.evidence[0].contains("rain_made"));
    }
}

#[tokio::test]
async fn an_event_with_an_unknown_reference_becomes_a_dispute_after_an_hour() {
    let cluster = Cluster::of(2, 2, |_| {}).await;
    let id = cluster.record(1, "mutual_aid_requested", None, json!({ "need": "Rain" }));
    let id = id.await.unwrap();
    cluster.settle().await;
    let (hub, actor) = (cluster.hub(1), cluster.caller(1, "couriers").actor.unwrap());
    let honest = Command::new(
        actor,
        "key",
        Some(id),
        request("withdrawn", None, json!({})).fact,
    );
    let honest = hub.read(|state| decide(state, &honest, hub.now().unwrap()));
    let lie = Event {
        fact: request("annulled", None, json!({ "dispute": Uuid::new_v4() })).fact,
        ..honest.unwrap().event
    };
    cluster.forge(1, &lie).await;
    for (seconds, disputes) in [(0, 0), (3_599, 0), (1, 1), (3_600, 1)] {
        cluster.world.clock.advance(Duration::from_secs(seconds));
        cluster.hub(0).settle().await.unwrap();
        assert_eq!(
            cluster.disputes(0).len(),
            disputes,
            "after {seconds} s more"
        );
    }
    let dispute = json!(cluster.disputes(0)).to_string();
    assert!(
        dispute.contains("for an hour") && !dispute.contains(&id.to_string()),
        "{dispute}"
    );
    assert_eq!(cluster.status(0, id), "open");
}

#[tokio::test]
async fn a_booking_on_another_server_survives_a_connection_that_closes() {
    let cluster = Cluster::of(2, 2, |_| {}).await;
    let van = cluster.offer(1, "Van", "open").await;
    cluster.settle().await;
    cluster.partition(&[0]).await;
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    cluster.servers[1]
        .line
        .send_replace(listener.local_addr().ok());
    let close_first_connection = async {
        let (_connection, _) = listener.accept().await.unwrap();
        cluster.reconnect(1);
    };
    let (booking, ()) = tokio::join!(cluster.book(0, van, 0), close_first_connection);
    assert!(cluster.get(1, booking.unwrap()).is_some());
}
