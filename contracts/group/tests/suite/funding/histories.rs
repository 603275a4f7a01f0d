//! Random histories of a team with funders and a committee, in which two members keep trying to invent stakes and a third
//! contests them before their notice ends.
//!
//! `FOLKMOOT_MACHINE_SEED` and `FOLKMOOT_MACHINE_CASES` change the seed and the number of histories.

use folkmoot_group::msg::Claimant;
use folkmoot_rules::{Choice, Status};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;

use super::*;
use crate::world::{Plays, Tale};

const PLAYS: Plays = Plays {
    called: "funded teams",
    cases: 24,
    seed: 630,
    shrinks: 100,
};
const INCOME: u128 = 50_000;
/// The members who never pay anything in. Member 3 watches them.
const PLOTTERS: [u32; 2] = [4, 5];

#[derive(Clone, Copy, Debug)]
enum Step {
    PayIn,
    Accept,
    Pledge,
    Take,
    OpenRound,
    Spend,
    Reverse,
    TopUp,
    CommitteeSpends,
    Leave,
    Plot,
    Wait,
}

fn step() -> impl Strategy<Value = Step> {
    use Step::*;
    select(vec![
        PayIn,
        PayIn,
        PayIn,
        PayIn,
        Accept,
        Accept,
        Accept,
        Pledge,
        Take,
        Take,
        OpenRound,
        OpenRound,
        Spend,
        Spend,
        Spend,
        Reverse,
        TopUp,
        CommitteeSpends,
        Leave,
        Plot,
        Plot,
        Plot,
        Plot,
        Plot,
        Plot,
        Wait,
        Wait,
        Wait,
    ])
}

struct History {
    team: Team,
    committee: Group,
    /// The money that really is in the bank, including stakes that don't count yet.
    in_bank: u128,
    tale: Tale<&'static str>,
}

impl History {
    fn new(weighs: bool) -> Self {
        let rules = if weighs { by_contribution() } else { rules() };
        let team = Team::new(&rules).with_income(INCOME);
        let committee = committees::found(&team, 10_000);
        Self {
            team,
            committee,
            in_bank: INCOME,
            tale: Tale::new(),
        }
    }

    fn note(&mut self, what: &'static str, happened: bool) -> bool {
        if happened {
            *self.tale.entry(what).or_default() += 1;
        }
        happened
    }

    /// Returns whether a proposal that these people vote for is executed. No time passes.
    fn pass(group: &Group, people: &[Person], action: Action) -> bool {
        if people[0]
            .tries_to_propose(group, spec("A step", vec![action]))
            .outcome()
            .is_err()
        {
            return false;
        }
        let proposal = group.newest();
        for person in people {
            drop(person.tries_to_vote(&proposal, Choice::Yes).outcome());
        }
        drop(proposal.execution().outcome());
        proposal.status() == Status::Executed
    }

    fn decide(&mut self, what: &'static str, action: Action) -> bool {
        let is_done = Self::pass(&self.team.group, &self.team.people[..3], action);
        self.note(what, is_done)
    }

    fn send(&mut self, what: &'static str, seat: u32, message: &ExecuteMsg) -> bool {
        let is_done = self.team.sends(seat, message).outcome().is_ok();
        self.note(what, is_done)
    }

    fn take(&mut self, step: Step, choice: usize, cents: u128) {
        let owner = [1, 2, FAY, GUS][choice % 4];
        let amount = usd(cents);
        match step {
            Step::PayIn => self.pay_in(owner, cents),
            Step::Accept => {
                if let Some(stake) = self.team.waiting_of(owner) {
                    self.decide("accept_stake", Action::AcceptStake(stake.into()));
                }
            }
            Step::Pledge => {
                self.send("pledge", owner, &ExecuteMsg::Pledge { amount });
            }
            Step::Take => {
                if self.send("take_stake", owner, &ExecuteMsg::TakeStake { amount }) {
                    self.in_bank -= cents;
                }
            }
            Step::OpenRound => {
                self.decide("open_cycle", self.team.round());
            }
            Step::Spend => {
                let cycle = self.team.group.sum_of(USD).unwrap().last_cycle;
                let what = cycle.map_or("spend", |_| "spend from a round");
                if self.decide(what, self.team.payment(cents / 4 + 1, cycle)) {
                    self.in_bank -= cents / 4 + 1;
                    self.maybe_cancel(choice, cents / 4 + 1, cycle);
                }
            }
            Step::Reverse => self.reverse(cents * 3),
            Step::TopUp => {
                self.decide("top up", committees::pay(&self.committee, cents));
            }
            Step::CommitteeSpends => {
                if Self::pass(
                    &self.committee,
                    &self.team.people[..2],
                    self.team.payment(cents, None),
                ) {
                    self.in_bank -= cents;
                }
            }
            Step::Leave => {
                self.send("leave", [FAY, GUS][choice % 2], &ExecuteMsg::Leave {});
            }
            Step::Plot => self.plot(choice, cents),
            Step::Wait => self.wait([8, 8, 95][choice % 3]),
        }
    }

    /// Two members can't cancel the payment that has just been approved. The members can, once.
    fn maybe_cancel(&mut self, choice: usize, cents: u128, cycle: Option<u32>) {
        if choice >= 5 {
            return;
        }
        let payment = format!("payment-{}", self.team.group.newest().id);
        let action = cancel(&payment, cents, cycle);
        let plotters = &self.team.people[3..5];
        assert!(!Self::pass(&self.team.group, plotters, action.clone()));
        let proposal = self.team.group.newest();
        for voter in &self.team.people[..3] {
            drop(voter.tries_to_vote(&proposal, Choice::No).outcome());
        }
        if self.decide("cancel_payment", action.clone()) {
            self.in_bank += cents;
            assert!(!self.decide("cancel twice", action));
        }
    }

    fn pay_in(&mut self, owner: u32, cents: u128) {
        if self
            .team
            .records(owner, owner, cents, cents / 2)
            .outcome()
            .is_ok()
        {
            self.in_bank += cents;
            drop(self.team.confirms(3, owner).outcome());
        }
    }

    fn reverse(&mut self, cents: u128) {
        let entry = Entry {
            amount: usd(cents),
            reference: "Mistake".into(),
            reversal: true,
        };
        self.send("record_entry", 4, &ExecuteMsg::RecordEntry(entry.clone()));
        if self.send("reversal", 5, &ExecuteMsg::ConfirmEntry(entry.clone())) {
            self.in_bank -= cents
        } else {
            drop(
                self.team
                    .sends(5, &ExecuteMsg::DiscardEntry(entry))
                    .outcome(),
            )
        }
    }

    fn plot(&mut self, choice: usize, cents: u128) {
        let owner = PLOTTERS[choice % 2];
        let helper = PLOTTERS[1 - choice % 2];
        let seat = SeatId(owner);
        let amount = usd(cents);
        let Some(stake) = self.team.waiting_of(owner) else {
            drop(match cents % 2 {
                0 => self.team.records(helper, owner, cents, 0).outcome(),
                _ => self.team.records(owner, owner, cents, cents).outcome(),
            });
            return;
        };
        match choice / 2 {
            0 => self.send("plot", helper, &ExecuteMsg::ConfirmStake(stake)),
            1 => self.send("plot", owner, &ExecuteMsg::CountStake { seat }),
            2 => self.send("plot", owner, &ExecuteMsg::DiscardStake { seat }),
            3 => self.send("plot", owner, &ExecuteMsg::TakeStake { amount }),
            4 => self.send("plot", owner, &ExecuteMsg::Pledge { amount }),
            _ => {
                let plotters = &self.team.people[3..5];
                let is_done = Self::pass(
                    &self.team.group,
                    plotters,
                    Action::AcceptStake(stake.into()),
                );
                // The others turn it down before any time passes.
                let proposal = self.team.group.newest();
                for voter in &self.team.people[..3] {
                    drop(voter.tries_to_vote(&proposal, Choice::No).outcome());
                }
                is_done
            }
        };
    }

    fn wait(&mut self, days: u32) {
        for seat in PLOTTERS.map(SeatId) {
            self.send("contest_stake", 3, &ExecuteMsg::ContestStake { seat });
        }
        self.team.world.advance(Seconds::days(days));
        let waiting = self.team.group.pending_stakes().len();
        for (_, cents) in relay(&self.team.group) {
            self.note("repayment", true);
            self.in_bank -= cents;
        }
        relay(&self.committee);
        self.note(
            "count_stake",
            self.team.group.pending_stakes().len() < waiting,
        );
    }

    fn check(&self) {
        let group = &self.team.group;
        let [balance, common, stakes, pools, claims] = parts(group);
        assert_eq!(balance, common + stakes + pools + claims);
        let free = (1..=GUS)
            .flat_map(|seat| group.stakes(seat))
            .map(|stake| stake.free.u128());
        assert_eq!(free.sum::<u128>(), stakes);
        assert_eq!(
            group
                .claims()
                .iter()
                .map(|claim| units(&claim.amount))
                .sum::<u128>(),
            claims
        );
        let waiting = self
            .team
            .group
            .pending_stakes()
            .into_iter()
            .map(|pending| pending.stake);
        let real = waiting.filter(|stake| !PLOTTERS.contains(&stake.seat.0));
        let uncounted: u128 = real.map(|stake| units(&stake.amount)).sum();
        assert_eq!(
            balance + parts(&self.committee)[0] + uncounted,
            self.in_bank
        );

        let heaviest = (1..=3_u32)
            .map(|seat| group.seat(seat).weight)
            .max()
            .unwrap();
        for seat in PLOTTERS {
            assert_eq!(group.stakes(seat), []);
            assert!(
                group
                    .claims()
                    .iter()
                    .all(|claim| claim.claimant != Claimant::Seat(SeatId(seat)))
            );
            assert!(group.seat(seat).weight <= heaviest);
        }
        let world = &self.team.world;
        assert_eq!(
            group.balance() + world.balance(&world.account("Supplier")),
            0
        );
    }
}

#[test]
fn the_books_equal_the_bank_and_two_members_gain_nothing() {
    let plays = PLAYS.or_first(4).or_as_chosen();
    let steps = vec((step(), 0..12_usize, 1..20_000_u128), 50);
    let tale = plays.play(&(0..3_u8, steps), |(weighting, steps)| {
        let mut history = History::new(weighting == 0);
        for (step, choice, cents) in steps {
            history.take(step, choice, cents);
            history.check();
        }
        history.wait(370);
        history.check();
        assert_eq!(parts(&history.team.group)[3..], [0, 0]);
        assert_eq!(parts(&history.committee)[0], 0);
        history.tale
    });
    let reached = [
        "count_stake",
        "contest_stake",
        "take_stake",
        "spend from a round",
        "repayment",
        "reversal",
        "top up",
        "plot",
    ];
    for case in reached.into_iter().chain(PLAYED_IN_HISTORIES) {
        assert!(
            plays != PLAYS || tale.contains_key(case),
            "no history reached {case}"
        );
    }
}
