//! Publishing to a real NATS server at a first start, and over a connection that keeps failing.

use std::collections::BTreeSet;
use std::io::{BufRead, BufReader};
use std::process::{Child, Command, Stdio};
use std::sync::Arc;

use folkmoot_chain::Signer;
use folkmoot_gateway::topics::Publisher;
use folkmoot_hub::{Hub, Relayer};
use folkmoot_journal::Follower;
use serde_json::json;
use tokio::io::AsyncReadExt;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;

use super::cluster::{Cluster, request};

/// A NATS server for one test. All tests produce the same event ids, so a shared server would drop them as duplicates.
struct Nats {
    process: Child,
    address: String,
}

impl Nats {
    fn start(cluster: &Cluster) -> Self {
        let path = std::env::var("PATH").unwrap() + ":/usr/sbin";
        let mut process = Command::new("nats-server")
            .env("PATH", path)
            .args(["-js", "-a", "127.0.0.1", "-p", "-1", "-sd"])
            .arg(cluster.world.folder.path())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        let mut log = BufReader::new(process.stderr.take().unwrap()).lines();
        let address = log.find_map(|line| {
            let line = line.unwrap();
            Some(line.split_once("client connections on ")?.1.to_owned())
        });
        std::thread::spawn(|| log.count());
        Self {
            process,
            address: address.unwrap(),
        }
    }

    /// Returns the number of distinct events in the stream.
    async fn events(&self) -> u64 {
        let client = async_nats::connect(&self.address).await.unwrap();
        let stream = async_nats::jetstream::new(client).get_stream("ICN").await;
        stream.unwrap().cached_info().state.messages
    }
}

impl Drop for Nats {
    fn drop(&mut self) {
        drop(self.process.kill().and_then(|()| self.process.wait()));
    }
}

fn publisher(hub: &Arc<Hub>, address: &str) -> Publisher {
    Publisher::new(
        Arc::clone(hub),
        format!("nats://{address}").parse().unwrap(),
    )
}

async fn governance_events(hub: &Hub) -> u64 {
    let names = BTreeSet::from([
        "proposal_created",
        "vote_cast",
        "consensus_reached",
        "proposal_rejected",
    ]);
    let entries = hub.journal.entries(0, 10_000).await.unwrap();
    let events = entries.iter().map(|entry| entry.event().unwrap());
    events.filter(|one| names.contains(&*one.name)).count() as u64
}

struct WithoutAccounts;

impl Relayer for WithoutAccounts {
    fn signer(&self, _: &str) -> Option<Arc<dyn Signer>> {
        None
    }

    fn is_suspended(&self, _: &str) -> bool {
        false
    }

    fn may_read(&self, _: &str, _: &str) -> bool {
        true
    }

    fn service(&self) -> Box<dyn folkmoot_protocol::intake::Service + '_> {
        unreachable!("publishing events submits no vote")
    }
}

#[tokio::test]
#[ignore = "needs NATS: scripts/commons-tests"]
async fn no_event_is_skipped_while_the_networks_group_is_still_being_read() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let (nats, world, running) = (Nats::start(&cluster), &cluster.world, cluster.hub(0));
    let (model, unread) = watch::channel(Arc::default());
    let starting = Hub::open(
        running.settings.clone(),
        world.client.clone(),
        unread,
        Arc::new(WithoutAccounts),
        world.clock.clone(),
    );
    let starting = starting.await.unwrap();
    let publisher = publisher(&starting, &nats.address);
    drop(publisher.publish().await);
    let lag_at_start = starting.metrics.topic_lag.get();

    let follower = Follower::open(Arc::clone(&running.journal), world.client.clone(), 1).await;
    model.send_replace(Arc::new(follower.unwrap().model()));
    publisher.publish().await.unwrap();
    assert_eq!(nats.events().await, governance_events(running).await);
    assert!(lag_at_start > 0);
    assert_eq!(starting.metrics.topic_lag.get(), 0);
}

/// Starts a proxy that closes each connection once the client has sent `bytes` bytes. Returns its address.
async fn failing_after(bytes: u64, server: String) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap().to_string();
    tokio::spawn(async move {
        while let Ok((near, _)) = listener.accept().await {
            let far = TcpStream::connect(&server).await.unwrap();
            tokio::spawn(async move {
                let ((from_near, mut to_near), (mut from_far, mut to_far)) =
                    (near.into_split(), far.into_split());
                let mut from_near = from_near.take(bytes);
                tokio::select! {
                    _ = tokio::io::copy(&mut from_near, &mut to_far) => {}
                    _ = tokio::io::copy(&mut from_far, &mut to_near) => {}
                }
            });
        }
    });
    address
}

#[tokio::test]
#[ignore = "needs NATS: scripts/commons-tests"]
async fn a_broker_that_never_takes_the_whole_backlog_at_once_gets_all_of_it() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let (nats, hub) = (Nats::start(&cluster), cluster.hub(0));
    let need = |nth: u32| {
        let fact = request("mutual_aid_requested", None, json!({ "need": "Flour" }));
        (nth.to_string(), fact)
    };
    let baker = cluster.caller(0, "bakery");
    hub.submit_all(&baker, (0..200).map(need).collect())
        .await
        .unwrap();
    // An event has about 600 bytes.
    let publisher = publisher(hub, &failing_after(80_000, nats.address.clone()).await);
    let mut failures = 0;
    while publisher.publish().await.is_err() {
        failures += 1;
        assert!(failures < 4, "publishing makes no progress");
    }
    assert!(failures > 0);
    assert_eq!(nats.events().await, 200 + governance_events(hub).await);
}
