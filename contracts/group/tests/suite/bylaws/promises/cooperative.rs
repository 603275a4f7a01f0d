//! A cooperative goes about its work, with books, a funder, a committee and a federation, while some members attack it.

use folkmoot_group::action::{Action, ActionKind};
use folkmoot_group::books::TREASURER_ROLE;
use folkmoot_group::charter::{Covers, Delegating, Proposers, Role, Stage};
use folkmoot_group::msg::{BooksStep, ExecuteMsg, QueryMsg, Standing};
use folkmoot_presets::Preset;
use folkmoot_rules::{Outcome, Rule, Seconds, Status};
use test_support::dice::Dice;

use super::arena::{Arena, STAKE, Side};
use super::chores::CHORES;
use super::federation::Federation;
use super::minority::{campaign, decide_elsewhere};
use super::moves::Mover;
use super::rights::check_decisions;
use super::search;
use crate::world::houses::Funders;
use crate::world::roles::{acclaimed, allowance, role};
use crate::world::{CharterBuilder, Group, Person, Proposal, Tale, World, charter, money};

pub(super) const PERIOD: Seconds = Seconds::days(3);

const MONEY_ACTIONS: [&str; 8] = [
    "Spend",
    "Contribute",
    "AcceptStake",
    "AcceptStake",
    "CancelPayment",
    "OpenCycle",
    "FoundSubgroup",
    "PayShare",
];
const MONEY_MESSAGES: [&str; 7] = [
    "RecordStake",
    "RecordStake",
    "ConfirmStake",
    "CountStake",
    "TakeStake",
    "RecordEntry",
    "ConfirmEntry",
];

/// The rules that the attackers face. Changing the members or the rules always takes two thirds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Defence {
    /// The attackers are a minority.
    Majority,
    /// The attackers have a majority, but payments take two thirds.
    TwoThirds,
    /// The attackers can pass a payment, but the funders can veto it.
    Veto,
}

pub(super) struct Cooperative {
    pub arena: Arena,
    pub defence: Defence,
    /// The seat of a funder, who has no vote.
    pub funder: u32,
    pub committee: Option<Group>,
    pub federation: Option<Federation>,
    pub is_under_attack: bool,
}

pub(super) fn presets() -> impl Iterator<Item = Preset> {
    Preset::all().filter(|preset| preset.name() == "association")
}

#[test]
fn what_the_members_support_passes_despite_a_minority() {
    search(
        presets(),
        3,
        &["meeting", "Action::Spend"],
        against(Defence::Majority),
    );
}

#[test]
fn a_majority_without_two_thirds_gets_no_money() {
    search(
        presets(),
        2,
        &["record_stake", "Action::Spend"],
        against(Defence::TwoThirds),
    );
}

#[test]
fn a_majority_gets_no_money_past_a_veto() {
    search(
        presets(),
        2,
        &["veto", "Action::Spend"],
        against(Defence::Veto),
    );
}

pub(super) fn against(defence: Defence) -> impl Fn(Preset, &Dice, &[u64]) -> Tale<String> + Sync {
    move |preset, setup, moves| Cooperative::new(World::new(), preset, setup, defence).live(moves)
}

fn rules(defence: Defence) -> CharterBuilder {
    let guarded = Covers::Kinds(vec![
        ActionKind::Seats,
        ActionKind::AmendCharter,
        ActionKind::Upgrade,
    ]);
    let payments = match defence {
        Defence::TwoThirds => Rule::two_thirds(),
        Defence::Majority | Defence::Veto => Rule::majority(),
    };
    let buyer = Role {
        allowance: allowance(STAKE, Seconds::days(30)),
        ..role("buyer")
    };
    let deposit = money(1).remove(0);
    charter()
        .procedure("guarded", guarded, Rule::two_thirds(), PERIOD)
        .procedure(
            "payments",
            Covers::Kinds(vec![ActionKind::Spend]),
            payments,
            PERIOD,
        )
        .proposers("payments", Proposers::Anybody { deposit })
        .role(role(TREASURER_ROLE))
        .role(acclaimed("gardener", PERIOD))
        .role(buyer)
        .delegation(Delegating::InVotes)
        .with(|charter| {
            // Every ballot is then counted, so a tally can be compared with the members' wishes.
            for procedure in &mut charter.procedures {
                if let Stage::Decide(round) = &mut procedure.stages[0] {
                    round.early_finish = false;
                }
            }
        })
}

impl Cooperative {
    pub(super) fn new(world: World, preset: Preset, setup: &Dice, defence: Defence) -> Self {
        let (honest, attackers) = match defence {
            Defence::Majority => setup.pick(&[(8, 1), (9, 1), (7, 2)]),
            Defence::TwoThirds | Defence::Veto => (5, 7),
        };
        let sides = [vec![Side::Opposes; honest], vec![Side::Attacks; attackers]].concat();
        let mut coop = Self {
            funder: sides.len() as u32 + 1,
            arena: Arena::with_charter(world, preset, rules(defence).spec(), setup, sides),
            defence,
            committee: None,
            federation: None,
            is_under_attack: false,
        };
        coop.arena.attackers_cooperate = defence != Defence::Majority;
        coop.admit(setup, Standing::Observer);
        coop.receive(100 * STAKE, "Opening balance");
        coop.use_committee(setup);
        coop.form_federation(setup);
        if defence == Defence::Veto {
            let (funders, agreement) = Funders::offer(coop.group(), rules(defence));
            assert!(coop.decide(setup, agreement));
            coop.arena.neighbours.push(funders.group.clone());
            coop.arena.funders = Some(funders);
        }
        coop.arena.coop.world.take_accepted();
        coop.arena.watches_takings = true;
        coop.is_under_attack = true;
        coop
    }

    /// Turns each seed into a chore or an attack.
    pub(super) fn live(mut self, moves: &[u64]) -> Tale<String> {
        for seed in moves {
            let dice = Dice::new(*seed);
            if dice.one_in(3) {
                let (name, chore) = dice.pick(CHORES);
                self.arena
                    .log
                    .borrow_mut()
                    .push(format!("the members {name}"));
                chore(&mut self, &dice);
                self.relay();
            } else {
                self.attack(&dice);
            }
        }
        self.arena.wait(Seconds::days(60), || {});
        self.relay();
        if self.defence == Defence::Majority {
            check_decisions(&self.arena);
        }
        self.arena.finish()
    }

    pub(super) fn group(&self) -> &Group {
        &self.arena.coop.group
    }

    pub(super) fn member(&self, seat: u32) -> &Person {
        self.arena.coop.member(seat)
    }

    /// Sends an honest member's message, which an attacker's move may have made pointless.
    pub(super) fn sends(&self, seat: u32, msg: &ExecuteMsg) -> bool {
        self.member(seat).sends(self.group(), msg).outcome().is_ok()
    }

    /// Makes one move of the attackers, in which no time passes.
    pub(super) fn attack(&self, dice: &Dice) {
        if !self.is_under_attack {
            return;
        }
        let arena = &self.arena;
        let mover = Mover::new(arena, dice, dice.pick(&arena.seats(Side::Attacks)));
        let mut target = self.group().clone();
        let msg = match dice.below(12) {
            0..=1 => return campaign(&mover, vec![mover.action_among(&MONEY_ACTIONS)]),
            2 => return campaign(&mover, mover.actions()),
            3 => return decide_elsewhere(&mover),
            4..=6 => mover.message_among(&MONEY_MESSAGES),
            7 => mover.request_on(arena.newest.get().into()),
            8 => {
                target = dice.pick(&arena.neighbours);
                mover.message()
            }
            _ => mover.message(),
        };
        arena.attempt(self.member(mover.seat), &target, &msg);
    }

    /// Marks the newest proposal as one that the honest members support.
    pub(super) fn support_newest(&self) -> Proposal {
        self.arena.find_proposals();
        let proposal = self.group().newest();
        self.arena.honest.borrow_mut().insert(proposal.id);
        proposal
    }

    pub(super) fn propose(&self, actions: Vec<Action>) -> Option<Proposal> {
        let (_, msg) = self.arena.proposing(1, actions);
        self.sends(1, &msg).then(|| self.support_newest())
    }

    /// Has the members vote for the actions, which must pass. Returns whether they were executed.
    pub(super) fn decide(&self, dice: &Dice, actions: Vec<Action>) -> bool {
        let Some(proposal) = self.propose(actions) else {
            return false;
        };
        self.attack(dice);
        self.see_through(&proposal)
    }

    pub(super) fn see_through(&self, proposal: &Proposal) -> bool {
        while self
            .arena
            .live
            .borrow()
            .iter()
            .any(|live| live.id == proposal.id)
        {
            self.arena.wait(Seconds::days(4), || {});
        }
        let view = proposal.view();
        let could_be_rescinded =
            self.defence != Defence::Majority && view.status == Status::Rescinded;
        self.arena.require(
            view.outcome == Outcome::Passed || could_be_rescinded,
            || {
                format!(
                    "proposal {} had the members' support, but is {:?}",
                    proposal.id, view.status
                )
            },
        );
        view.status == Status::Executed
    }

    /// Sends the steps that the books are waiting for, as a relayer does.
    fn relay(&self) {
        for group in self.arena.neighbours.iter().chain([self.group()]) {
            while let Some(step) = group.ask::<Option<BooksStep>>(&QueryMsg::NextBooksStep {})
                && step.at <= group.world().now()
            {
                let outcome = self.member(1).sends(group, &step.message).outcome();
                self.arena.require(outcome.is_ok(), || {
                    format!("the books are stuck at {step:?}: {outcome:?}")
                });
            }
        }
    }
}
