//! Two relayers that serve the same groups. They take turns, each takes over if the other is down, and a submitted
//! ballot survives the loss of the disk that first stored it.

use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use faults::{Fault, Proxy, Rule};
use folkmoot_chain::Node;
use folkmoot_engine::faults::{FaultPoint, Faults, NoFaults};
use folkmoot_engine::{Fees, PeerAddresses, Signers};
use folkmoot_localnet::BlockMode;
use folkmoot_rules::{Choice, ProposalId, Status};
use folkmoot_server::{Config, Relayer, start};
use folkmoot_store::ReceiptId;
use futures::future::BoxFuture;
use harness::builders::{account, charter, member, signer};
use harness::port::ReservedPort;
use harness::world::{DAY, DENOM, World};
use serde_json::json;
use test_support::effort::cases;

use super::orders;
use super::polling::{eventually, pause};

/// The block interval, in seconds.
const BLOCK: u64 = 6;
/// The names that have funded accounts.
const NAMES: [&str; 5] = ["founder", "carrier", "Ann", "caterer", "north's relayer"];

/// Makes a relayer hang at this fault point.
struct StuckAt(FaultPoint);

impl Faults for StuckAt {
    fn reach(&self, point: FaultPoint) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            if point == self.0 {
                std::future::pending::<()>().await;
            }
        })
    }
}

/// Creates and funds the group.
async fn create_group(world: &World) -> String {
    let seats = vec![member("Ann"), signer("Eve"), signer("Eli"), signer("Eno")];
    let north = world.create_group("north", charter(3), seats).await;
    world.contribute(&north, 100_000).await;
    north
}

/// A group, and the ports of its two relayers.
struct Pair {
    world: World,
    north: String,
    ports: [ReservedPort; 2],
}

impl Pair {
    async fn new() -> Self {
        let world = World::with(&NAMES).await;
        let north = create_group(&world).await;
        Self::of(world, north)
    }

    fn of(world: World, north: String) -> Self {
        let ports = [ReservedPort::any(), ReservedPort::any()];
        Self {
            world,
            north,
            ports,
        }
    }

    fn url(&self, nth: usize) -> String {
        format!("http://{}", self.ports[nth].address())
    }

    /// Starts relayer `nth` with the named database.
    async fn start(&self, nth: usize, database: &str, faults: Arc<dyn Faults>) -> Relayer {
        self.start_by(self.config(nth, database), faults).await
    }

    fn config(&self, nth: usize, database: &str) -> Config {
        let mut config = self.world.relayer_config(database);
        config.listen = self.ports[nth].address();
        config.engine.peers = PeerAddresses {
            own: self.url(nth),
            others: vec![self.url(1 - nth)],
        };
        config
    }

    async fn start_by(&self, config: Config, faults: Arc<dyn Faults>) -> Relayer {
        let own = Arc::new(account("north's relayer"));
        let signers = Signers::default().with_group(&self.north, own);
        let clock = self.world.clock.clone();
        start(&config, signers, clock, faults).await.unwrap()
    }

    /// Produces a block, and lets each relayer do the work that is due.
    async fn next_block(&self, relays: &[&Relayer]) {
        self.world.advance(BLOCK).await;
        self.world.clock.advance(Duration::from_secs(BLOCK));
        for relay in relays {
            relay.settle().await.unwrap();
        }
    }

    /// Passes a payment by direct transactions, without executing it.
    async fn decided(&self) -> ProposalId {
        let pay = harness::builders::spend(&self.world.address("caterer"), 5);
        let id = self
            .world
            .propose("Ann", &self.north, "Lunch", vec![pay])
            .await;
        self.world.vote("Ann", &self.north, id, Choice::Yes).await;
        let mut ballots = Vec::new();
        for name in ["Eve", "Eli"] {
            ballots.push(self.world.ballot(name, &self.north, id, Choice::Yes).await);
        }
        let cast = folkmoot_group::msg::ExecuteMsg::CastBallots {
            proposal: id,
            ballots,
        };
        self.world
            .call("founder", &self.north, &cast)
            .await
            .unwrap();
        id
    }

    async fn is_executed(&self, id: ProposalId) -> bool {
        self.world.proposal(&self.north, id).await.status == Status::Executed
    }

    /// Counts the transactions on the chain.
    async fn transactions(&self) -> usize {
        let client = &self.world.client;
        let mut count = 0;
        for height in 1..=client.status().await.unwrap().height {
            count += client.block(height).await.unwrap().unwrap().txs.len();
        }
        count
    }
}

#[tokio::test]
async fn one_of_two_relayers_does_the_work_of_the_other_within_four_blocks() {
    let pair = Pair::new().await;
    // The remaining relayer does the job, whichever of the two is first in the rotation.
    for left in [0, 1] {
        let relay = pair
            .start(left, &format!("{left}.db"), Arc::new(NoFaults))
            .await;
        for _ in 0..4 {
            let id = pair.decided().await;
            let mut blocks = 0;
            while !pair.is_executed(id).await {
                pair.next_block(&[&relay]).await;
                blocks += 1;
                assert!(blocks <= 4, "proposal {id} waits for relayer {}", 1 - left);
            }
        }
    }
}

#[tokio::test]
async fn a_ballot_survives_the_loss_of_the_receiving_relayers_disk() {
    let mut pair = Pair::new().await;
    let (world, north) = (&pair.world, &pair.north);
    let first = pair
        .start(0, "first.db", Arc::new(StuckAt(FaultPoint::Claimed)))
        .await;
    let second = pair.start(1, "second.db", Arc::new(NoFaults)).await;
    second.settle().await.unwrap();
    let id = world.propose("Ann", north, "A tent", vec![]).await;
    second.settle().await.unwrap();
    let ballot = world.ballot("Eve", north, id, Choice::Yes).await;
    let body = serde_json::to_value(ballot).unwrap();
    // Retry until the first relayer has loaded the group.
    let receipt = loop {
        let (status, answer) = world.submit(&first, north, id, &body).await;
        match status {
            202 => break answer["receipt"].as_str().unwrap().to_owned(),
            _ => assert_eq!(status, 503, "{answer}"),
        }
        pause().await;
    };
    drop(first);

    let mut blocks = 0;
    while world.receipt(&second, &receipt).await["state"] != "carried" {
        pair.next_block(&[&second]).await;
        blocks += 1;
        assert!(blocks <= 4, "the ballot is lost");
    }
    assert_eq!(world.proposal(north, id).await.tally.seats.yes, 1);
    // With an empty database, the relayer asks its peer about receipts that it doesn't know.
    let first = pair.start(0, "another.db", Arc::new(NoFaults)).await;
    // Drop pooled connections, which the old relayer would still answer in this process.
    pair.world.http = harness::http::client();
    let found = pair.world.receipt(&first, &receipt).await;
    assert_eq!(found["state"], "carried", "{found}");
    let unknown = format!("/api/v1/receipts/{}", "0".repeat(64));
    assert_eq!(pair.world.get(&first, &unknown).await.0, 404);
}

#[tokio::test]
async fn an_order_is_kept_by_both_and_paid_for_once() {
    let pair = Pair::new().await;
    let (world, north) = (&pair.world, &pair.north);
    let first = pair.start(0, "first.db", Arc::new(NoFaults)).await;
    let second = pair.start(1, "second.db", Arc::new(NoFaults)).await;
    let both = [&first, &second];
    pair.next_block(&both).await;
    let before = pair.transactions().await;
    let mut receipts = Vec::new();
    for (nth, name) in ["Eve", "Eli", "Eno"].into_iter().enumerate() {
        let (here, there) = (both[nth % 2], both[1 - nth % 2]);
        let proposal = json!({ "title": format!("By {name}") });
        let receipt = orders::proposes(world, here, north, name, proposal).await;
        let receipt: ReceiptId = receipt.parse().unwrap();
        let mut store = there.store().read().await.unwrap();
        let kept = store.orders().lookup(&receipt).await.unwrap();
        assert!(
            kept.is_some(),
            "it would be lost with the disk of relayer {}",
            nth % 2
        );
        store.cancel().await.unwrap();
        receipts.push(receipt);
        idle(&both).await;
    }
    for relay in both {
        for receipt in &receipts {
            let mut looks = 0;
            loop {
                let found = world.receipt(relay, receipt.as_str()).await;
                if found["state"] == "carried" {
                    let is_complete = found["tx"].is_string() && found["height"].is_u64();
                    assert!(is_complete && found["opened"].is_object(), "{found}");
                    break;
                }
                world.clock.advance(Duration::from_secs(BLOCK));
                idle(&both).await;
                looks += 1;
                assert!(looks < 10 && found["state"] == "received", "{found}");
            }
        }
    }
    let made = pair.transactions().await - before;
    assert!(
        made <= receipts.len(),
        "{made} transactions for {} orders",
        receipts.len()
    );
}

#[tokio::test]
async fn both_relayers_name_the_transaction_of_a_ballot() {
    let pair = Pair::new().await;
    let (world, north) = (&pair.world, &pair.north);
    let id = world.propose("Ann", north, "A tent", vec![]).await;
    let first = pair.start(0, "first.db", Arc::new(NoFaults)).await;
    let second = pair.start(1, "second.db", Arc::new(NoFaults)).await;
    pair.next_block(&[&first, &second]).await;
    let receipt = world.cast(&first, "Eve", north, id, Choice::Yes).await;
    for _ in 0..5 {
        pair.next_block(&[&first, &second]).await;
    }
    let here = world.receipt(&first, &receipt).await;
    let there = world.receipt(&second, &receipt).await;
    for field in ["tx", "height"] {
        assert!(
            !here[field].is_null() && here[field] == there[field],
            "{here} {there}"
        );
    }
}

#[tokio::test]
async fn a_dead_peer_is_reported_and_the_relayer_stays_ready() {
    let pair = Pair::new().await;
    let first = pair.start(0, "first.db", Arc::new(NoFaults)).await;
    let reports = async |level: u8| {
        let line = format!("folkmoot_peer_up{{peer=\"{}\"}} {level}", pair.url(1));
        let is_reported = async || {
            pair.next_block(&[&first]).await;
            first.metrics().text().unwrap().contains(&line)
        };
        eventually("the peer's state is in the metrics", is_reported).await;
    };
    reports(0).await;
    pair.world.ready(&first).await;
    let _second = pair.start(1, "second.db", Arc::new(NoFaults)).await;
    reports(1).await;
}

#[tokio::test]
async fn a_returning_relayer_receives_pending_submissions() {
    let pair = Pair::new().await;
    let (world, north) = (&pair.world, &pair.north);
    let id = world.propose("Ann", north, "A tent", vec![]).await;
    let proxy = Proxy::before(&world.chain.rpc_url()).await.unwrap();
    proxy.set(Rule::of(Fault::Status(403)).only(&["broadcast_tx_sync"]));
    let mut config = pair.config(0, "first.db");
    config.engine.nodes = vec![proxy.url()];
    let first = pair.start_by(config, Arc::new(NoFaults)).await;
    world.cast(&first, "Eve", north, id, Choice::Yes).await;
    orders::proposes(world, &first, north, "Eli", json!({ "title": "A grill" })).await;
    let _second = pair.start(1, "second.db", Arc::new(NoFaults)).await;
    let are_carried = async || {
        let proposals = world.contract(north).group().await.unwrap().proposals;
        (proposals, world.proposal(north, id).await.tally.seats.yes) == (2, 1)
    };
    world.until("the second carries both", are_carried).await;
}

#[tokio::test]
async fn a_late_ballot_from_a_peer_does_not_replace_a_newer_one() {
    let (world, north, id) = super::ballots::group(true).await;
    let stuck = Arc::new(StuckAt(FaultPoint::Claimed));
    let relay = world
        .relay_with("relay.db", &[("north", &north)], stuck)
        .await;
    let older = world.ballot("Eve", &north, id, Choice::Yes).await;
    let newer = world.cast(&relay, "Eve", &north, id, Choice::No).await;
    let url = format!(
        "{}/api/v1/groups/{north}/proposals/{id}/ballots",
        relay.api_url()
    );
    let request = world.http.post(url).header("folkmoot-peer", "late");
    assert_eq!(request.json(&older).send().await.unwrap().status(), 409);
    assert_eq!(world.receipt(&relay, &newer).await["state"], "received");
}

/// Returns when no relayer can do more without a new block.
async fn idle(relays: &[&Relayer]) {
    for relay in relays {
        relay.idle().await.unwrap();
    }
}

/// Makes a block once the relayers are idle, and lets them react to it: real blocks are slower than relayers too.
async fn slow_block(world: &World, relays: &[&Relayer]) {
    idle(relays).await;
    world.advance(BLOCK).await;
    world.clock.advance(Duration::from_secs(BLOCK));
    idle(relays).await;
}

/// Runs `act`, and makes one block for each transaction that it sends. The relayers must be idle.
async fn with_slow_blocks<T>(
    world: &World,
    relays: &[&Relayer],
    act: impl Future<Output = T>,
) -> T {
    let mut act = pin!(act);
    loop {
        let before = world.unconfirmed().await;
        let is_sent = async || world.unconfirmed().await != before;
        tokio::select! {
            biased;
            done = &mut act => return done,
            () = eventually("a transaction is sent", is_sent) => {}
        }
        slow_block(world, relays).await;
    }
}

/// Returns the total fees that this many relayers pay for a series of decisions, each with one signed ballot to submit.
async fn fees(relayers: usize) -> u128 {
    let decisions = cases(6, 25);
    let world = World::with_blocks(&NAMES, BlockMode::Interval(Duration::from_secs(DAY))).await;
    let north = with_slow_blocks(&world, &[], create_group(&world)).await;
    let pair = Pair::of(world, north);
    let mut relays = Vec::new();
    for nth in 0..relayers {
        let mut config = pair.config(nth, &format!("{nth}.db"));
        config.engine.peers.others.truncate(relayers - 1);
        config.engine.fees = Fees::at(format!("1{DENOM}").parse().unwrap());
        relays.push(pair.start_by(config, Arc::new(NoFaults)).await);
    }
    let relays: Vec<&Relayer> = relays.iter().collect();
    let Pair { world, north, .. } = &pair;
    let payer = world.address("north's relayer");
    let before = world.balance(&payer).await;
    idle(&relays).await;
    for nth in 0..decisions {
        let id = with_slow_blocks(world, &relays, pair.decided()).await;
        // A final ballot, which is counted although it can't change the result.
        let relay = relays[nth % relayers];
        let receipt = world.cast(relay, "Eno", north, id, Choice::No).await;
        let mut blocks = 0;
        while !pair.is_executed(id).await
            || world.receipt(relay, &receipt).await["state"] == "received"
        {
            slow_block(world, &relays).await;
            blocks += 1;
            assert!(blocks <= 4, "proposal {id} is left undone");
        }
    }
    // A duplicate that is still in the mempool must be counted too.
    slow_block(world, &relays).await;
    before - world.balance(&payer).await
}

#[tokio::test]
async fn two_relayers_pay_no_more_than_one() {
    let (one, two) = (fees(1).await, fees(2).await);
    assert!(one > 0 && two * 100 <= one * 102, "{two} instead of {one}");
}

#[tokio::test]
async fn an_idle_relayer_has_broadcast_what_is_due_and_waits_for_its_block() {
    let world = World::with_blocks(&NAMES, BlockMode::Interval(Duration::from_secs(DAY))).await;
    let north = with_slow_blocks(&world, &[], create_group(&world)).await;
    let pair = Pair::of(world, north);
    let (world, north) = (&pair.world, &pair.north);
    let id = with_slow_blocks(world, &[], pair.decided()).await;
    let relay = world.relay(&[("north", north)]).await;
    relay.idle().await.unwrap();
    assert_eq!(world.unconfirmed().await, 1, "the execution");
    slow_block(world, &[&relay]).await;
    assert!(pair.is_executed(id).await);
    assert_eq!(world.unconfirmed().await, 0);

    let proposal = json!({ "title": "A grill" });
    let receipt = orders::proposes(world, &relay, north, "Eli", proposal).await;
    relay.idle().await.unwrap();
    assert_eq!(world.unconfirmed().await, 1, "the order");
    slow_block(world, &[&relay]).await;
    assert_eq!(world.receipt(&relay, &receipt).await["state"], "carried");
}
