//! Stakes and funding rounds in the books. Two members can invent neither money nor votes, and no coin ever moves.

mod cancelling;
mod committees;
mod histories;
mod oversight;
mod round_budgets;
mod steps;

use cosmwasm_std::{Coin, coin};
use folkmoot_api::funding::{StakeEntry, StakeStage};
use folkmoot_group::action::{Action, ActionKind};
use folkmoot_group::books::{Cancellation, Entry, TREASURER_ROLE};
use folkmoot_group::charter::{Basis, Covers, ElectorateKind};
use folkmoot_group::msg::{BooksStep, ExecuteMsg, QueryMsg, SeatId, Standing};
use folkmoot_rules::{Rule, Seconds};

use crate::world::roles::{appoint, role};
use crate::world::{Attempt, CharterBuilder, Group, Person, World, charter, spec, units};

/// The actions that `histories` executes at random.
pub const PLAYED_IN_HISTORIES: [&str; 2] = ["accept_stake", "cancel_payment"];

const USD: &str = "books~USD";
const NOTICE: Seconds = Seconds::days(7);
/// The seats of the two funders, who have no vote.
const FAY: u32 = 6;
const GUS: u32 = 7;

fn usd(cents: u128) -> Coin {
    coin(cents, USD)
}

fn cancel(payment: &str, cents: u128, cycle: Option<u32>) -> Action {
    Action::CancelPayment(Cancellation::new(payment.into(), usd(cents), cycle).into())
}

fn rules() -> CharterBuilder {
    charter().role(role(TREASURER_ROLE))
}

fn by_contribution() -> CharterBuilder {
    rules()
        .weighting(Basis::ByContribution, None)
        .with(|charter| charter.contribution_denom = Some(USD.into()))
}

/// Returns the balance, the common fund, the stakes, the pools and the claims.
fn parts(group: &Group) -> [u128; 5] {
    group.sum_of(USD).map_or([0; 5], |sum| {
        let all = [
            sum.balance,
            sum.common_fund,
            sum.free_stakes,
            sum.pools,
            sum.claims,
        ];
        all.map(|part| units(&part))
    })
}

/// Sends the steps that are due, as a relayer does. Returns each repayment's payee and amount.
fn relay(group: &Group) -> Vec<(String, u128)> {
    let world = group.world();
    let mut repaid = Vec::new();
    loop {
        let step: Option<BooksStep> = group.ask(&QueryMsg::NextBooksStep {});
        let Some(step) = step.filter(|step| step.at <= world.now()) else {
            return repaid;
        };
        let response = world
            .attempt(&world.account("relayer"), &group.address, &step.message)
            .ok();
        for event in response
            .events
            .iter()
            .filter(|event| event.ty == "wasm-claim_paid")
        {
            let value = |key: &str| {
                let found = event
                    .attributes
                    .iter()
                    .find(|attribute| attribute.key == key);
                found.unwrap().value.clone()
            };
            repaid.push((value("to"), units(&value("amount").parse().unwrap())));
        }
    }
}

/// Five voters, and two funders.
struct Team {
    world: World,
    group: Group,
    people: Vec<Person>,
}

impl Team {
    fn new(rules: &CharterBuilder) -> Self {
        let world = World::new();
        let people = world.crowd("Member", 7);
        let funders = people[5..]
            .iter()
            .map(|funder| funder.seat_as(Standing::Observer));
        let seats: Vec<_> = (people[..5].iter().map(Person::seat).chain(funders)).collect();
        let group = world.group("Team").seats(seats).charter(rules).found();
        Self {
            world,
            group,
            people,
        }
    }

    fn sends(&self, seat: u32, message: &ExecuteMsg) -> Attempt {
        self.people[seat as usize - 1].sends(&self.group, message)
    }

    fn voters(&self) -> Vec<&Person> {
        let seated = self.people[..5].iter();
        seated
            .filter(|person| self.group.seat_of(person.address.as_str()).is_some())
            .collect()
    }

    #[track_caller]
    fn decides(&self, actions: Vec<Action>) {
        self.group.decides(&self.voters(), "A decision", actions);
    }

    fn with_income(self, cents: u128) -> Self {
        let entry = Entry {
            amount: usd(cents),
            reference: "Sales".into(),
            reversal: false,
        };
        self.sends(1, &ExecuteMsg::RecordEntry(entry.clone())).ok();
        self.sends(2, &ExecuteMsg::ConfirmEntry(entry)).ok();
        self
    }

    fn records(&self, by: u32, owner: u32, cents: u128, pledge: u128) -> Attempt {
        let message = ExecuteMsg::RecordStake {
            seat: SeatId(owner),
            amount: usd(cents),
            pledge: pledge.into(),
        };
        self.sends(by, &message)
    }

    fn waiting_of(&self, owner: u32) -> Option<StakeEntry> {
        let pending = self.group.pending_stakes();
        let mut stakes = pending.into_iter().map(|pending| pending.stake);
        stakes.find(|stake| stake.seat == SeatId(owner))
    }

    #[track_caller]
    fn stake_of(&self, owner: u32) -> StakeEntry {
        self.waiting_of(owner).unwrap()
    }

    fn confirms(&self, by: u32, owner: u32) -> Attempt {
        self.sends(by, &ExecuteMsg::ConfirmStake(self.stake_of(owner)))
    }

    fn counts(&self, owner: u32) -> Attempt {
        self.sends(
            1,
            &ExecuteMsg::CountStake {
                seat: SeatId(owner),
            },
        )
    }

    fn accepting(&self, owner: u32) -> Action {
        Action::AcceptStake(self.stake_of(owner).into())
    }

    fn round(&self) -> Action {
        Action::OpenCycle {
            denom: USD.into(),
            ends_at: Seconds::days(90).after(self.world.now()),
        }
    }

    fn payment(&self, cents: u128, cycle: Option<u32>) -> Action {
        Action::Spend {
            to: self.world.account("Supplier").into(),
            amount: vec![usd(cents)],
            cycle,
        }
    }

    fn takes(&self, seat: u32, cents: u128) -> Attempt {
        self.sends(seat, &ExecuteMsg::TakeStake { amount: usd(cents) })
    }
}

#[test]
fn a_round_spends_commitments_and_returns_the_rest_in_proportion() {
    let team = Team::new(&rules());
    team.records(FAY, FAY, 600_000, 400_000).ok();
    team.records(GUS, GUS, 300_000, 300_000).ok();
    assert_eq!(parts(&team.group), [0; 5]);
    team.decides(vec![team.accepting(FAY), team.accepting(GUS), team.round()]);
    assert_eq!(parts(&team.group), [900_000, 0, 200_000, 700_000, 0]);

    let voters = team.voters();
    team.group
        .can_not_do(&voters, vec![team.payment(1, None)], "the common fund");
    team.group.can_not_do(
        &voters,
        vec![team.payment(700_001, Some(1))],
        "the pool of cycle 1",
    );
    team.decides(vec![
        team.payment(300_000, Some(1)),
        team.payment(50_000, Some(1)),
    ]);
    team.takes(FAY, 200_001).refused("the free stake");
    team.takes(FAY, 50_000).ok();
    team.sends(FAY, &ExecuteMsg::Leave {}).ok();
    assert_eq!(relay(&team.group), [("seat~6".into(), 150_000)]);

    team.world.advance(Seconds::days(90));
    assert_eq!(
        relay(&team.group),
        [("seat~6".into(), 200_000), ("seat~7".into(), 150_000)]
    );
    assert_eq!(parts(&team.group), [0; 5]);
}

#[test]
fn a_stake_counts_a_week_after_somebody_else_has_confirmed_it() {
    let team = Team::new(&rules());
    team.decides(vec![appoint(1, TREASURER_ROLE)]);
    team.records(2, 2, 5_000, 5_001)
        .refused("at most its amount");
    team.records(2, 3, 5_000, 0).refused(TREASURER_ROLE);
    team.records(1, 3, 5_000, 1).refused("only the owner");
    team.records(2, 2, u128::MAX, 0)
        .refused("a stake can be at most");
    team.records(2, 2, 5_000, 0).ok();
    team.records(2, 2, 1, 0).refused("already has a stake");
    team.world.advance(NOTICE);
    team.counts(2).refused("must first be confirmed");
    team.confirms(2, 2).refused("another member");
    team.confirms(3, 2).refused(TREASURER_ROLE);
    team.confirms(1, 2).ok();

    // The treasurer's own stake needs another voter, and one that the treasurer records is confirmed already.
    team.records(1, 1, 700, 0).ok();
    team.confirms(1, 1).refused("another member");
    team.confirms(FAY, 1).refused(TREASURER_ROLE);
    team.confirms(2, 1).ok();
    team.records(1, 3, 20, 0).ok();
    team.world.advance(Seconds::days(6));
    team.counts(2).refused("uncontested for a week");
    team.takes(2, 1).refused("the free stake");
    team.world.advance(Seconds::days(1));
    relay(&team.group);
    assert_eq!(parts(&team.group), [5_720, 0, 5_720, 0, 0]);
    team.counts(2).refused("no such entry");
}

#[test]
fn a_contested_stake_needs_a_decision_even_if_it_is_recorded_again() {
    let team = Team::new(&rules());
    let seat = SeatId(2);
    team.records(1, 2, 5_000, 0).ok();
    team.sends(FAY, &ExecuteMsg::ContestStake { seat }).ok();
    team.sends(3, &ExecuteMsg::DiscardStake { seat })
        .refused("its owner or its recorder");
    team.sends(2, &ExecuteMsg::DiscardStake { seat }).ok();
    team.records(1, 2, 5_000, 0).ok();
    assert_eq!(
        team.group.pending_stakes()[0].stage,
        StakeStage::Contested { by: SeatId(FAY) }
    );
    team.confirms(1, 2).refused("only by a decision");
    team.world.advance(NOTICE);
    team.counts(2).refused("only by a decision");
    team.decides(vec![team.accepting(2)]);
    assert_eq!(parts(&team.group)[2], 5_000);
}

#[test]
fn a_decision_does_not_accept_a_copy_of_a_stake_that_has_counted() {
    let team = Team::new(&rules());
    team.records(1, 2, 5_000, 0).ok();
    let decision = team
        .group
        .passes(&team.voters(), "Accept", vec![team.accepting(2)]);
    team.world.advance(NOTICE);
    team.counts(2).ok();
    team.records(1, 2, 5_000, 0).ok();
    decision.executes();
    assert_eq!(parts(&team.group)[0], 5_000);
    assert_eq!(team.group.pending_stakes().len(), 1);
}

#[test]
fn a_reversal_cannot_reach_the_members_money() {
    let team = Team::new(&rules()).with_income(100);
    team.records(FAY, FAY, 5_000, 0).ok();
    team.decides(vec![team.accepting(FAY)]);
    let entry = Entry {
        amount: usd(101),
        reference: "Mistake".into(),
        reversal: true,
    };
    team.sends(1, &ExecuteMsg::RecordEntry(entry.clone())).ok();
    team.sends(2, &ExecuteMsg::ConfirmEntry(entry))
        .refused("has 100 books~USD");
}

#[test]
fn only_the_members_decision_turns_a_stake_into_votes() {
    let team = Team::new(&rules());
    team.records(1, 2, 9_000, 0).ok();
    team.decides(vec![crate::world::actions::amend(
        1,
        by_contribution().spec(),
    )]);
    team.world.advance(NOTICE);
    team.counts(2).refused("only by a decision");
    assert_eq!(relay(&team.group), []);
    team.records(3, 3, 1_000, 1_000).ok();
    team.confirms(1, 3).refused("only by a decision");
    team.decides(vec![team.accepting(3)]);
    assert_eq!(team.group.seat(2).weight, team.group.seat(3).weight);
    team.decides(vec![team.round()]);
    assert_eq!(team.group.seat(2).weight, 0);
    assert!(team.group.seat(3).weight > 0);
}

#[test]
fn an_office_cannot_accept_a_stake() {
    let cycles = Covers::Kinds(vec![ActionKind::Cycles]);
    let rules = rules()
        .procedure("rounds", cycles, Rule::majority(), Seconds::days(3))
        .electorate("rounds", ElectorateKind::Role(TREASURER_ROLE.into()));
    let team = Team::new(&rules);
    team.decides(vec![appoint(1, TREASURER_ROLE)]);
    team.records(1, 1, 5_000, 0).ok();
    let proposal = spec("Mine", vec![team.accepting(1)]);
    team.people[0]
        .tries_to_propose(&team.group, proposal)
        .refused("a decision of the members");
}

#[test]
fn a_waiting_stake_stays_with_somebody_who_leaves_or_is_replaced() {
    let team = Team::new(&rules());
    team.records(1, 4, 400, 0).ok();
    team.records(1, 5, 500, 0).ok();
    team.sends(4, &ExecuteMsg::Leave {}).ok();
    team.decides(vec![Action::ChangeSeat {
        seat: SeatId(5),
        revision: 1,
        name: None,
        standing: None,
        holder: Some(team.world.cosmos("Successor").seat().holder),
        weight: None,
    }]);
    team.world.advance(NOTICE);
    assert_eq!(
        relay(&team.group),
        [("seat~4".into(), 400), ("seat~8".into(), 500)]
    );
    assert_eq!(parts(&team.group), [0; 5]);
}
