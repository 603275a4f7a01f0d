//! Transaction fees: the gas price and spending limits.

use std::time::Duration;

use folkmoot_chain::Node;
use folkmoot_engine::metrics::SpentLabels;
use folkmoot_group::msg::ExecuteMsg;
use folkmoot_rules::{Choice, ProposalId, Status};
use folkmoot_server::{Config, Relayer};
use folkmoot_store::{JobFilter, PageRequest};
use harness::builders::{charter, member, spend};
use harness::joint::JointGroup;
use harness::world::{DAY, World};

/// Ann's funded group. Its relayer pays a fee for each transaction.
struct Fixture {
    world: World,
    north: String,
}

impl Fixture {
    async fn new() -> Self {
        let names = ["founder", "carrier", "Ann", "caterer", "north's relayer"];
        let world = World::with(&names).await;
        let north = world
            .create_group("north", charter(3), vec![member("Ann")])
            .await;
        world.contribute(&north, 10_000).await;
        Self { world, north }
    }

    fn config(&self) -> Config {
        let mut config = self.world.relayer_config("relay.db");
        config.engine.fees.gas_price = "0.01ustake".parse().unwrap();
        config.engine.fees.max_gas_price = "1ustake".parse().unwrap();
        config
    }

    async fn relay(&self, config: &Config) -> Relayer {
        self.world
            .relayer_from(config, &[("north", &self.north)])
            .await
    }

    /// Has Ann pass one proposal with this number of payments.
    async fn decides(&self, payments: usize) -> ProposalId {
        let caterer = self.world.address("caterer");
        let actions = (0..payments).map(|_| spend(&caterer, 1)).collect();
        let id = self.world.propose("Ann", &self.north, "Pay", actions).await;
        self.world.vote("Ann", &self.north, id, Choice::Yes).await;
        id
    }

    async fn status(&self, id: ProposalId) -> Status {
        self.world.proposal(&self.north, id).await.status
    }
}

#[tokio::test]
async fn a_price_that_rises_is_followed_up_to_the_ceiling() {
    let fixture = Fixture::new().await;
    let world = &fixture.world;
    let relay = fixture.relay(&fixture.config()).await;
    relay.settle().await.unwrap();
    world.set_gas_price("0.5").await;
    let id = fixture.decides(1).await;
    let height = world.client.status().await.unwrap().height;
    relay.settle().await.unwrap();
    assert_eq!(fixture.status(id).await, Status::Executed);
    let now = world.client.status().await.unwrap().height;
    assert!(now <= height + 3, "{} blocks later", now - height);

    world.set_gas_price("3").await;
    let id = fixture.decides(1).await;
    relay.settle().await.unwrap();
    assert_ne!(fixture.status(id).await, Status::Executed);
    let (status, answer) = world.get(&relay, "/readyz").await;
    let detail = answer["fees"]["detail"].as_str().unwrap();
    let words = "a unit of gas costs 3ustake, and max_gas_price is 1ustake";
    assert!(status == 503 && detail.contains(words), "{status} {answer}");

    world.set_gas_price("0.2").await;
    let longest_retry_delay = Duration::from_secs(60);
    world.clock.advance(longest_retry_delay);
    world.ready(&relay).await;
    relay.settle().await.unwrap();
    // The job may have been retried just before the new price was read, and then needs one more retry.
    world.clock.advance(longest_retry_delay);
    relay.settle().await.unwrap();
    assert_eq!(fixture.status(id).await, Status::Executed);
}

#[tokio::test]
async fn a_job_that_needs_too_much_gas_is_refused_and_reported() {
    let fixture = Fixture::new().await;
    let mut config = fixture.config();
    config.engine.fees.max_gas = 600_000;
    let relay = fixture.relay(&config).await;
    let (dear, cheap) = (fixture.decides(20).await, fixture.decides(1).await);
    relay.settle().await.unwrap();
    assert_ne!(fixture.status(dear).await, Status::Executed);
    assert_eq!(fixture.status(cheap).await, Status::Executed);
    let store = relay.store();
    let mut book = store.begin().await.unwrap();
    let about = JobFilter {
        proposal: Some(dear.0),
        ..JobFilter::default()
    };
    let jobs = book.jobs().list(&about, PageRequest::first(9)).await;
    let error = jobs.unwrap().items[0].last_error.clone().unwrap();
    assert!(
        error.contains("more than max_gas, which is 600000"),
        "{error}"
    );
}

#[tokio::test]
async fn an_account_that_can_not_pay_is_named_within_half_a_minute() {
    let fixture = Fixture::new().await;
    let world = &fixture.world;
    let relay = fixture.relay(&fixture.config()).await;
    world.clock.advance(Duration::from_secs(10));
    world.ready(&relay).await;
    world.send_all("north's relayer", "founder").await;
    relay.settle().await.unwrap();
    world.clock.advance(Duration::from_secs(30));
    let answer = world.not_ready(&relay).await;
    let account = world.address("north's relayer");
    let words = format!("account {account} has 0ustake, and a vote may take 5500ustake");
    let detail = answer["fees"]["detail"].as_str().unwrap();
    assert!(detail.contains(&words), "{detail}");
    world.send(&account, 1_000_000).await;
    relay.settle().await.unwrap();
    world.clock.advance(Duration::from_secs(30));
    world.ready(&relay).await;
}

/// Has the members of `north` pass the proposal.
async fn decide(venture: &JointGroup, proposal: ProposalId) {
    let (world, north) = (&venture.world, &venture.north);
    world.vote("Ann", north, proposal, Choice::Yes).await;
    let mut ballots = Vec::new();
    for name in ["Eve", "Eli"] {
        ballots.push(world.ballot(name, north, proposal, Choice::Yes).await);
    }
    let cast = ExecuteMsg::CastBallots { proposal, ballots };
    world.call("founder", north, &cast).await.unwrap();
}

#[tokio::test]
async fn a_budget_that_is_spent_leaves_something_for_votes() {
    let venture = JointGroup::new().await;
    let (world, north) = (&venture.world, &venture.north);
    world.contribute(north, 10_000).await;
    let mut config = world.relayer_config("relay.db");
    config.engine.fees.gas_price = "1ustake".parse().unwrap();
    config.engine.fees.max_gas_price = "1ustake".parse().unwrap();
    config.engine.fees.budget = Some(3_000_000);
    let groups = [("north", north.as_str()), ("joint", &venture.joint)];
    let relay = world.relayer_from(&config, &groups).await;
    let joint = venture.propose(vec![]).await;
    relay.settle().await.unwrap();
    let mut left = None;
    for _ in 0..20 {
        let pay = vec![spend(&world.address("caterer"), 1)];
        let id = world.propose("Ann", north, "Pay", pay).await;
        decide(&venture, id).await;
        relay.settle().await.unwrap();
        if world.proposal(north, id).await.status != Status::Executed {
            left = Some(id);
            break;
        }
    }
    let left = left.expect("the budget ends");
    let mirror = venture.mirror(north, joint).await.proposal;
    decide(&venture, mirror).await;
    relay.settle().await.unwrap();
    assert!(venture.mirror(north, joint).await.roll_up.is_some());

    let spent = |relay: &Relayer| {
        let labels = |kind: &str| SpentLabels {
            group: north.clone(),
            kind: kind.to_owned(),
        };
        let spent = &relay.metrics().fees_spent;
        ["execute", "roll_up"].map(|kind| spent.get_or_create(&labels(kind)).get())
    };
    let before = spent(&relay);
    assert!(before[0] > 0.0 && before[1] > 0.0, "{before:?}");
    assert!(before.iter().sum::<f64>() <= 3_000_000.0, "{before:?}");
    relay.stop().await.unwrap();
    let relay = world.relayer_from(&config, &groups).await;
    assert_eq!(spent(&relay), before, "a restart forgets nothing");
    world.clock.advance(Duration::from_secs(DAY));
    relay.settle().await.unwrap();
    assert_eq!(world.proposal(north, left).await.status, Status::Executed);
}

#[tokio::test]
async fn unfunded_accounts_roll_up_votes_using_a_fee_grant() {
    let venture = JointGroup::new().await;
    let (world, north) = (&venture.world, &venture.north);
    let granter = world.address("carrier");
    for name in ["north's relayer", "joint's relayer"] {
        world.send_all(name, "founder").await;
        world.grant_fees("carrier", name).await;
    }
    world.set_gas_price("0.01").await;
    let mut config = world.relayer_config("relay.db");
    config.engine.fees.gas_price = "0.01ustake".parse().unwrap();
    config.engine.fees.granter = Some(granter.clone());
    let groups = [("north", north.as_str()), ("joint", &venture.joint)];
    let relay = world.relayer_from(&config, &groups).await;
    let before = world.balance(&granter).await;
    let joint = venture.propose(vec![]).await;
    relay.settle().await.unwrap();
    let mirror = venture.mirror(north, joint).await.proposal;
    decide(&venture, mirror).await;
    relay.settle().await.unwrap();
    let roll_up = venture.mirror(north, joint).await.roll_up.unwrap();
    assert!(roll_up.by_group_account);
    assert_eq!(world.balance(&world.address("north's relayer")).await, 0);
    assert!(world.balance(&granter).await < before);
    world.clock.advance(Duration::from_secs(30));
    world.ready(&relay).await;
}

#[tokio::test]
async fn jobs_that_share_a_transaction_stay_within_the_budget_together() {
    let fixture = Fixture::new().await;
    for _ in 0..20 {
        fixture.decides(1).await;
    }
    let account = fixture.world.address("north's relayer");
    let before = fixture.world.balance(&account).await;
    let mut config = fixture.config();
    config.engine.fees.budget = Some(10_000);
    fixture.relay(&config).await.settle().await.unwrap();
    let spent = before - fixture.world.balance(&account).await;
    assert!((1..=8_000).contains(&spent), "{spent}");
}
