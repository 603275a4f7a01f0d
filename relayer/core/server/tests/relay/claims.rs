//! The relayer pays the coins that a group owes, without anybody asking for them.

use cosmwasm_std::coin;
use folkmoot_chain::execute;
use folkmoot_group::action::Action;
use folkmoot_group::charter::{CharterSpec, Proposers};
use folkmoot_group::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_rules::{Choice, ProposalId, SeatId};
use folkmoot_server::Relayer;
use harness::builders::{DENOM, charter, member, signer};
use harness::world::{DAY, World};

/// Ann, Bob and Cy, who have accounts, and Eve, who has no payout address.
struct Claimants {
    world: World,
    group: String,
    relay: Relayer,
}

impl Claimants {
    async fn with(charter: CharterSpec) -> Self {
        let names = [
            "founder",
            "carrier",
            "club's relayer",
            "Ann",
            "Bob",
            "Cy",
            "Zed",
        ];
        let world = World::with(&names).await;
        let seats = vec![member("Ann"), member("Bob"), member("Cy"), signer("Eve")];
        let group = world.create_group("club", charter, seats).await;
        let relay = world.relay(&[("club", &group)]).await;
        Self {
            world,
            group,
            relay,
        }
    }

    async fn pay_in(&self, by: &str, message: &ExecuteMsg, amount: u128) {
        let funds = vec![folkmoot_chain::coin(amount, DENOM)];
        let call = execute(&self.world.address(by), &self.group, message, funds).unwrap();
        self.world.transact(by, vec![call]).await;
    }

    async fn call(&self, by: &str, message: ExecuteMsg) {
        self.world.call(by, &self.group, &message).await.unwrap();
    }

    async fn vote_yes(&self, proposal: ProposalId) {
        for name in ["Ann", "Bob", "Cy"] {
            self.world
                .vote(name, &self.group, proposal, Choice::Yes)
                .await;
        }
    }

    /// Returns what the group still holds once the relayer has nothing left to do.
    async fn holds(&self) -> u128 {
        self.relay.settle().await.unwrap();
        self.world.balance(&self.group).await
    }

    async fn balance_of(&self, name: &str) -> u128 {
        self.world.balance(&self.world.address(name)).await
    }
}

#[tokio::test]
async fn a_leaver_gets_her_stake_once() {
    let club = Claimants::with(charter(3)).await;
    club.pay_in("Ann", &ExecuteMsg::Stake {}, 30).await;
    club.pay_in("Bob", &ExecuteMsg::Stake {}, 700).await;
    assert_eq!(club.holds().await, 730);
    club.call("Bob", ExecuteMsg::Leave {}).await;
    assert_eq!(club.holds().await, 30);
    assert_eq!(club.world.contract(&club.group).claims().await.unwrap(), []);
    let world = &club.world;
    let sent = world.transactions("carrier").await + world.transactions("club's relayer").await;
    assert_eq!(sent, 1);
}

#[tokio::test]
async fn funders_get_their_shares_when_a_cycle_ends_and_a_new_payout_address_is_waited_for() {
    let charter = charter(3);
    let notice = charter.key_notice.0;
    let club = Claimants::with(charter).await;
    let world = &club.world;
    for (name, amount) in [("Ann", 100), ("Bob", 300)] {
        club.pay_in(name, &ExecuteMsg::Stake {}, amount).await;
        let amount = coin(amount, DENOM);
        club.call(name, ExecuteMsg::Pledge { amount }).await;
    }
    let open = Action::OpenCycle {
        denom: DENOM.to_owned(),
        ends_at: world.now().await + 30 * DAY,
    };
    club.vote_yes(
        world
            .propose("Ann", &club.group, "A round", vec![open])
            .await,
    )
    .await;
    assert_eq!(club.holds().await, 400);
    world.advance(30 * DAY - 3_600).await;
    let address = world.address("Zed");
    club.call("Bob", ExecuteMsg::NamePayOut { address }).await;
    assert_eq!(club.holds().await, 400);

    let before = [club.balance_of("Ann").await, club.balance_of("Zed").await];
    world.advance(7_200).await;
    assert_eq!(club.holds().await, 300);
    let stakes = world.contract(&club.group).stakes(SeatId(2)).await.unwrap();
    assert!(stakes.iter().all(|stake| stake.committed.is_none()));
    world.advance(notice).await;
    assert_eq!(club.holds().await, 0);
    let after = [club.balance_of("Ann").await, club.balance_of("Zed").await];
    assert_eq!(after, [before[0] + 100, before[1] + 300]);
}

#[tokio::test]
async fn a_deposit_returns_when_its_proposal_is_executed_or_runs_out_of_time() {
    let mut charter = charter(3);
    charter.procedures[0].proposers = Proposers::Anybody {
        deposit: coin(50, DENOM),
    };
    let club = Claimants::with(charter).await;
    for title in ["Passes", "Is ignored"] {
        let proposal = ProposalSpec {
            title: title.to_owned(),
            text: Text::None,
            actions: Vec::new(),
            parties: Vec::new(),
        };
        club.pay_in("Zed", &ExecuteMsg::Propose { proposal }, 50)
            .await;
    }
    assert_eq!(club.holds().await, 100);
    let before = club.balance_of("Zed").await;
    club.vote_yes(ProposalId(1)).await;
    assert_eq!(club.holds().await, 50);
    club.world.advance(4 * DAY).await;
    assert_eq!(club.holds().await, 0);
    assert_eq!(club.balance_of("Zed").await, before + 100);
}
