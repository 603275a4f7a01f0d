//! Daily budgets: who pays, who is refused, and that each receipt is kept.
//!
//! The slow tests use the default budgets, and print the figures in docs/performance.md.
#![expect(
    clippy::print_stdout,
    reason = "the figures are for docs/performance.md"
)]

use std::num::NonZeroU32;

use folkmoot_engine::{Fees, GroupSize};
use folkmoot_group::action::{Action, Ground};
use folkmoot_group::charter::Stage;
use folkmoot_group::msg::{ExecuteMsg, SeatSpec, Standing, Text};
use folkmoot_group::wallet::Holder;
use folkmoot_rules::{Choice, ProposalId, ReviewMode, Seconds, Status};
use folkmoot_server::{Config, Relayer};
use harness::builders::{charter, member, signer};
use harness::oversight::Oversight;
use harness::world::{DAY, World};
use serde_json::{Value, json};

use super::orders::offer_proposal;

pub const HOUR: u64 = 3_600;
const LEAD_TIME: Seconds = Seconds(3 * DAY);
/// The default budget of a small group.
const SMALL_BUDGET: u128 = 2_000_000;

/// Makes the chain charge the default gas price, and returns a configuration that pays it.
pub async fn paying_config(world: &World, budget: Option<u128>) -> Config {
    world.set_gas_price("0.025").await;
    let mut config = world.relayer_config("paying.db");
    config.engine.fees = Fees {
        budget,
        ..Fees::at("0.025ustake".parse().unwrap())
    };
    // All members share one network address here.
    config.limits.max_requests_per_minute = NonZeroU32::MAX;
    config
}

pub async fn settled_relay(world: &World, config: &Config, groups: &[(&str, &str)]) -> Relayer {
    let relay = world.relayer_from(config, groups).await;
    relay.settle().await.unwrap();
    relay
}

/// Submits a member's yes. Returns the relayer's status and answer.
pub async fn offer_ballot(
    world: &World,
    relay: &Relayer,
    by: &str,
    group: &str,
    id: ProposalId,
) -> (u16, Value) {
    let ballot = world.ballot(by, group, id, Choice::Yes).await;
    world.submit(relay, group, id, &json!(ballot)).await
}

/// Whether an answer has a receipt. Only a lack of funds may be the reason for a refusal.
pub fn has_receipt((status, answer): &(u16, Value)) -> bool {
    let cannot_pay = *status == 503 && answer["type"] == "/problems/cannot-pay";
    assert!(*status == 202 || cannot_pay, "{status} {answer}");
    !cannot_pay
}

fn voter(number: u32) -> String {
    format!("Voter {number}")
}

/// Creates a club of Ann and these voters, whose votes last their whole three days.
async fn club(world: &World, name: &str, voters: u32) -> String {
    let mut rules = charter(3);
    if let Stage::Decide(round) = &mut rules.procedures[0].stages[0] {
        round.early_finish = false;
    }
    let group = world
        .instantiate_group(name, rules, vec![member("Ann")], false)
        .await;
    let seats: Vec<SeatSpec> = (0..voters).map(|number| signer(&voter(number))).collect();
    add_seats_and_found(world, &group, &seats).await;
    group
}

async fn add_seats_and_found(world: &World, group: &str, seats: &[SeatSpec]) {
    let batches = seats.chunks(100).map(<[_]>::to_vec);
    let additions = batches.map(|seats| ExecuteMsg::AddSeats { seats });
    for message in additions.chain([ExecuteMsg::Found {}]) {
        world.call("founder", group, &message).await.unwrap();
    }
}

/// Creates a group of Eve, Eli and these partners, in each of which Ann decides alone.
async fn joint_group(world: &World, name: &str, partners: &[String]) -> String {
    let people = vec![signer("Eve"), signer("Eli")];
    let joint = world
        .instantiate_group(name, charter(7), people, false)
        .await;
    let seat = |address: &String| SeatSpec {
        name: address.clone(),
        holder: Holder::Group {
            address: address.clone(),
            lead_time: LEAD_TIME,
        },
        standing: Standing::Core,
        weight: None,
    };
    let seats: Vec<SeatSpec> = partners.iter().map(seat).collect();
    add_seats_and_found(world, &joint, &seats).await;
    for partner in partners {
        let join = Action::Join {
            group: joint.clone(),
            lead_time: LEAD_TIME,
        };
        let proposal = world.propose("Ann", partner, "Join", vec![join]).await;
        world.vote("Ann", partner, proposal, Choice::Yes).await;
        let execute = ExecuteMsg::Execute { proposal };
        world.call("Ann", partner, &execute).await.unwrap();
    }
    joint
}

/// Like [`World::with`], with the usual people and an account for each group.
async fn world_for(groups: &[String]) -> World {
    let accounts: Vec<String> = groups
        .iter()
        .map(|name| format!("{name}'s relayer"))
        .collect();
    let mut names = vec!["founder", "carrier", "Ann"];
    names.extend(accounts.iter().map(String::as_str));
    World::with(&names).await
}

async fn balance_of(world: &World, names: &[&str]) -> u128 {
    let mut sum = 0;
    for name in names {
        sum += world.balance(&world.address(name)).await;
    }
    sum
}

fn long_proposal(number: usize) -> Value {
    json!({ "title": format!("Motion {number}"), "text": Text::Stored("x".repeat(60_000)) })
}

/// The members vote one by one, throughout a proposal's last day.
async fn everybody_votes_on_the_last_day(members: u32, budget: Option<u128>) {
    let world = world_for(&["club".to_owned()]).await;
    let club = club(&world, "club", members).await;
    let id = world.propose("Ann", &club, "A tent", vec![]).await;
    world.advance(2 * DAY).await;
    let mut config = paying_config(&world, budget).await;
    let size = GroupSize {
        members,
        partners: 0,
    };
    config.engine.fees.sizes.insert(club.clone(), size);
    let before = balance_of(&world, &["club's relayer"]).await;
    let relay = settled_relay(&world, &config, &[("club", &club)]).await;
    for number in 0..members {
        world
            .cast(&relay, &voter(number), &club, id, Choice::Yes)
            .await;
        relay.settle().await.unwrap();
        world.advance(22 * HOUR / u64::from(members)).await;
    }
    world.advance(HOUR).await;
    relay.settle().await.unwrap();
    let counted = world.proposal(&club, id).await.tally.seats.yes;
    let spent = before - balance_of(&world, &["club's relayer"]).await;
    let budget = config.engine.fees.budget_of(&club);
    println!("{counted} of {members} ballots counted, for {spent} of a budget of {budget}");
    assert!(counted == u128::from(members) && spent <= budget);
}

#[tokio::test]
async fn ballots_share_transactions_as_the_budget_runs_low() {
    // One transaction for each would pay for half of them.
    everybody_votes_on_the_last_day(120, Some(480_000)).await;
}

#[tokio::test]
#[ignore = "slow: see ballots_share_transactions_as_the_budget_runs_low"]
async fn goal_a_thousand_members_vote_on_the_last_day() {
    everybody_votes_on_the_last_day(1_000, None).await;
}

/// Eve offers up to `motions` proposals in a joint group, and then Eli one. Returns how many of Eve's were accepted.
async fn each_motion_reaches_every_partner(
    partners: u32,
    motions: usize,
    budget: Option<u128>,
) -> usize {
    let mut names: Vec<String> = (0..partners)
        .map(|number| format!("partner {number}"))
        .collect();
    names.push("joint".to_owned());
    let world = world_for(&names).await;
    let mut addresses = Vec::new();
    for name in &names[..names.len() - 1] {
        addresses.push(
            world
                .create_group(name, charter(3), vec![member("Ann")])
                .await,
        );
    }
    let joint = joint_group(&world, "joint", &addresses).await;
    let mut config = paying_config(&world, budget).await;
    let size = GroupSize {
        members: 0,
        partners,
    };
    config.engine.fees.sizes.insert(joint.clone(), size);
    let payers = ["joint's relayer", "carrier"];
    let before = balance_of(&world, &payers).await;
    let relay = settled_relay(&world, &config, &[("joint", &joint)]).await;
    let mut accepted = 0;
    for number in 0..motions {
        let motion = json!({ "title": format!("Motion {number}") });
        let answer = offer_proposal(&world, &relay, &joint, "Eve", motion).await;
        accepted += usize::from(has_receipt(&answer));
    }
    let answer = offer_proposal(&world, &relay, &joint, "Eli", json!({ "title": "A tent" })).await;
    assert!(has_receipt(&answer), "{answer:?}");
    relay.settle().await.unwrap();
    let opened = world.contract(&joint).group().await.unwrap().proposals;
    assert_eq!(opened, accepted as u64 + 1);
    for id in (1..=opened).map(ProposalId) {
        assert_eq!(
            world.proposal(&joint, id).await.asked.seats,
            partners,
            "{id}"
        );
    }
    let spent = before - balance_of(&world, &payers).await;
    let budget = config.engine.fees.budget_of(&joint);
    println!("{opened} motions put to {partners} partners, for {spent} of a budget of {budget}");
    assert!(spent <= budget);
    accepted
}

#[tokio::test]
async fn a_proposal_is_refused_unless_every_partner_can_be_asked() {
    let accepted = each_motion_reaches_every_partner(35, 20, Some(1_000_000)).await;
    assert!((2..20).contains(&accepted), "{accepted}");
}

#[tokio::test]
#[ignore = "slow: see a_proposal_is_refused_unless_every_partner_can_be_asked"]
async fn goal_twenty_motions_reach_two_hundred_partners() {
    assert_eq!(each_motion_reaches_every_partner(200, 20, None).await, 20);
}

#[tokio::test]
async fn goal_a_group_and_its_neighbours_cost_at_most_its_budget() {
    let committees: Vec<String> = (0..10)
        .map(|number| format!("committee {number}"))
        .collect();
    let served = ["club", "other"].map(str::to_owned);
    let world = world_for(&[&committees[..], &served].concat()).await;
    let greedy = world
        .create_group("club", charter(3), vec![member("Ann")])
        .await;
    let other = club(&world, "other", 1).await;
    let mut neighbours = Vec::new();
    for name in &committees {
        neighbours.push(joint_group(&world, name, std::slice::from_ref(&greedy)).await);
    }
    let config = paying_config(&world, None).await;
    let payers = ["club's relayer", "carrier"];
    let before = balance_of(&world, &payers).await;
    let relay = settled_relay(&world, &config, &[("club", &greedy), ("other", &other)]).await;
    let mut receipts = Vec::new();
    for neighbour in &neighbours {
        for number in 0..3 {
            let answer =
                offer_proposal(&world, &relay, neighbour, "Eve", long_proposal(number)).await;
            if has_receipt(&answer) {
                receipts.push(answer.1["receipt"].as_str().unwrap().to_owned());
            }
        }
        relay.settle().await.unwrap();
    }
    for receipt in &receipts {
        assert_eq!(world.receipt(&relay, receipt).await["state"], "carried");
    }
    let spent = before - balance_of(&world, &payers).await;
    println!("a group with 10 neighbours cost {spent} of a budget of {SMALL_BUDGET}");
    assert!(!receipts.is_empty() && spent <= SMALL_BUDGET);

    let id = world.propose("Ann", &other, "A tent", vec![]).await;
    let receipt = world.cast(&relay, &voter(0), &other, id, Choice::Yes).await;
    assert_eq!(
        world.final_receipt(&relay, &receipt).await["state"],
        "carried"
    );
}

#[tokio::test]
async fn one_members_long_proposals_leave_room_for_the_others() {
    let world = world_for(&["club".to_owned()]).await;
    let club = club(&world, "club", 2).await;
    let config = paying_config(&world, None).await;
    let relay = settled_relay(&world, &config, &[("club", &club)]).await;
    let mut accepted = 0;
    for number in 0..15 {
        let answer = offer_proposal(&world, &relay, &club, &voter(0), long_proposal(number)).await;
        accepted += u64::from(has_receipt(&answer));
    }
    assert!((1..15).contains(&accepted), "{accepted}");
    let answer = offer_proposal(&world, &relay, &club, &voter(1), long_proposal(15)).await;
    assert!(has_receipt(&answer), "{answer:?}");
    relay.settle().await.unwrap();
    let opened = world.contract(&club).group().await.unwrap().proposals;
    assert_eq!(opened, accepted + 1);
    let paging = r#"requests_refused_total{reason="cannot-pay"}"#;
    assert_eq!(world.metric(&relay, paging).await, Some(0.0));
}

#[tokio::test]
async fn a_spent_budget_alerts_the_operator_and_stops_no_other_group() {
    let world = world_for(&["club", "other"].map(str::to_owned)).await;
    let other = club(&world, "other", 1).await;
    let club = club(&world, "club", 40).await;
    let id = world.propose("Ann", &club, "A tent", vec![]).await;
    world.advance(2 * DAY + 12 * HOUR).await;
    let config = paying_config(&world, Some(30_000)).await;
    let relay = settled_relay(&world, &config, &[("club", &club), ("other", &other)]).await;
    let mut receipts = 0;
    for number in 0..40 {
        let answer = offer_ballot(&world, &relay, &voter(number), &club, id).await;
        receipts += u128::from(has_receipt(&answer));
        relay.settle().await.unwrap();
    }
    assert!((1..40).contains(&receipts), "{receipts}");
    let (status, health) = world.get(&relay, "/readyz").await;
    let refused = format!("messages refused for group {club}: {}", 40 - receipts);
    assert!(
        status == 200 && health["warnings"].to_string().contains(&refused),
        "{health}"
    );
    let paging = r#"requests_refused_total{reason="cannot-pay"}"#;
    assert!(world.metric(&relay, paging).await > Some(0.0));
    let spendable = async |group| {
        world
            .metric(&relay, &format!("spendable{{group=\"{group}\"}}"))
            .await
    };
    assert!(spendable(&club).await.unwrap() < 7_000.0);
    assert_eq!(spendable(&other).await, Some(24_000.0));

    let others = world.propose("Ann", &other, "A tent", vec![]).await;
    world
        .cast(&relay, &voter(0), &other, others, Choice::Yes)
        .await;
    world.advance(HOUR).await;
    relay.settle().await.unwrap();
    assert_eq!(world.proposal(&club, id).await.tally.seats.yes, receipts);
    assert_eq!(world.proposal(&other, others).await.tally.seats.yes, 1);
}

#[tokio::test]
async fn a_veto_is_executed_after_other_jobs_have_spent_the_budget() {
    let oversight = Oversight::new(ReviewMode::Optimistic).await;
    let Oversight { world, cell, house } = &oversight;
    let payment = oversight.passes_a_spend().await;
    let refer = ExecuteMsg::Refer { proposal: payment };
    world.call("Ann", cell, &refer).await.unwrap();
    let config = paying_config(world, Some(100_000)).await;
    let relay = settled_relay(world, &config, &[("house", house)]).await;
    let passes = async |actions| {
        let id = world.propose("Bob", house, "A decision", actions).await;
        world.vote("Bob", house, id, Choice::Yes).await;
        relay.settle().await.unwrap();
        world.proposal(house, id).await.status
    };
    world.contribute(house, 100).await;
    let pay = || vec![harness::builders::spend(&world.address("Ann"), 1)];
    let mut executed = 0;
    while passes(pay()).await == Status::Executed {
        executed += 1;
        assert!(executed < 30, "the budget never ends");
    }
    let veto = Action::Veto {
        group: cell.clone(),
        proposal: payment,
        ground: Ground::BreachOfAgreement,
    };
    assert_eq!(passes(vec![veto]).await, Status::Executed);
    assert_eq!(world.proposal(cell, payment).await.status, Status::Vetoed);
}
