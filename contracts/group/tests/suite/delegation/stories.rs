//! Random scenarios in which five people delegate, propose, vote and leave, within and across blocks. After each step,
//! the contract's ballots, tally and outcome must match a model that keeps the full history and no running totals.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_group::charter::{Basis, Round};
use folkmoot_group::msg::{Cast, ExecuteMsg, Height, Origin};
use folkmoot_rules::{Choice, Counted, Electorate, Outcome, Rule, Seconds, Tally, Voter, outcome};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::test_runner::Config;

use super::in_votes;
use crate::world::{self, Group, Person, Proposal, World, spec};

const PEOPLE: u32 = 5;
const HOUR: u64 = 3_600;
const CHOICES: [Choice; 3] = [Choice::Yes, Choice::No, Choice::Abstain];

/// The model uses plain integers as seat ids.
type SeatId = u32;

#[derive(Clone, Debug)]
enum Step {
    Give(u32, u32, u8, u64),
    End(u32),
    Open(u32),
    Vote(u32, usize, usize),
    Leave(u32),
    Advance(u64),
    Block(bool),
}

fn step() -> impl Strategy<Value = Step> {
    let seat = || 1..=PEOPLE;
    prop_oneof![
        6 => (seat(), seat(), 0..4_u8, 1..90_u64).prop_map(|(by, to, what, hours)| Step::Give(by, to, what, hours)),
        2 => seat().prop_map(Step::End),
        4 => seat().prop_map(Step::Open),
        12 => (seat(), 0..4_usize, 0..3_usize).prop_map(|(by, which, choice)| Step::Vote(by, which, choice)),
        1 => seat().prop_map(Step::Leave),
        2 => (1..20_u64).prop_map(Step::Advance),
        4 => any::<bool>().prop_map(Step::Block),
    ]
}

/// A seat's delegate, procedures and expiry, or `None` if it ended the delegation.
type Given = Option<(SeatId, u8, u64)>;

/// A proposal and its ballots, each marked with whether the seat cast it itself.
struct Open {
    proposal: Proposal,
    electorate: BTreeSet<SeatId>,
    /// The delegate of each seat that had one.
    spoken_for: BTreeMap<SeatId, SeatId>,
    ballots: BTreeMap<SeatId, (Choice, bool)>,
}

struct Play {
    world: World,
    people: Vec<Person>,
    group: Group,
    rule: Rule,
    revoting: bool,
    /// Every change of delegation, with its height.
    said: Vec<(Height, SeatId, Given)>,
    /// The block in which each seat left.
    left: BTreeMap<SeatId, Height>,
    open: Vec<Open>,
    in_block: bool,
    tale: BTreeMap<&'static str, u32>,
}

const fn weight(seat: SeatId) -> u64 {
    seat as u64
}

impl Play {
    fn new(rule: Rule, revoting: bool) -> Self {
        let world = World::new().without_dumps();
        let people = world.crowd("person", PEOPLE as usize);
        let round = Round {
            early_finish: !revoting,
            revoting,
            ..Round::new(rule, Seconds::days(3))
        };
        let rules = in_votes().decides_in(round).weighting(Basis::Fixed, None);
        let seats = people
            .iter()
            .zip(1..)
            .map(|(one, seat)| one.seat_weighing(weight(seat)));
        let group = world
            .group("Five")
            .seats(seats.collect::<Vec<_>>())
            .charter(&rules)
            .found();
        Self {
            world,
            people,
            group,
            rule,
            revoting,
            said: vec![],
            left: BTreeMap::new(),
            open: vec![],
            in_block: false,
            tale: BTreeMap::new(),
        }
    }

    fn person(&self, seat: SeatId) -> &Person {
        &self.people[seat as usize - 1]
    }

    fn is_here(&self, seat: SeatId) -> bool {
        !self.left.contains_key(&seat)
    }

    /// Returns a seat's delegation as of the start of a block.
    fn given(&self, seat: SeatId, height: Height) -> Given {
        let mut said = self.said.iter().rev();
        said.find(|(at, who, _)| *who == seat && *at < height)?.2
    }

    fn say(&mut self, height: Height, seat: SeatId, given: Given) {
        self.said.push((height, seat, given));
    }

    fn agree(&mut self, what: &'static str, told: Result<(), String>, expected: bool) -> bool {
        assert_eq!(told.is_ok(), expected, "{what}: {told:?}");
        *self.tale.entry(what).or_default() += u32::from(expected);
        expected
    }

    fn play(&mut self, step: &Step) {
        let (now, height) = (self.world.now(), self.world.height());
        match *step {
            Step::Give(by, to, what, hours) => {
                let names: &[&str] = match what {
                    0 | 1 => &[],
                    2 => &["ordinary"],
                    _ => &["upstream"],
                };
                let told = self
                    .person(by)
                    .tries_to_delegate(&self.group, to, names, hours * HOUR);
                let expected = by != to && self.is_here(by) && self.is_here(to);
                if self.agree("given", told.outcome().map(drop), expected) {
                    self.say(height, by, Some((to, what, now + hours * HOUR)));
                }
            }
            Step::End(by) => {
                let told = self.person(by).ends_delegation(&self.group);
                let expected = self.is_here(by) && self.given(by, Height(u64::MAX)).is_some();
                if self.agree("ended", told.outcome().map(drop), expected) {
                    self.say(height, by, None);
                }
            }
            Step::Open(by) => self.opens(by, now, height),
            Step::Vote(by, which, choice) => self.votes(by, which, CHOICES[choice], now),
            Step::Leave(by) => {
                let is_last = self.left.len() + 2 >= PEOPLE as usize;
                if is_last || !self.is_here(by) {
                    return;
                }
                self.person(by)
                    .sends(&self.group, &ExecuteMsg::Leave {})
                    .ok();
                self.left.insert(by, height);
                for seat in 1..=PEOPLE {
                    let to_it = |(to, _, _)| to == by;
                    if seat == by || self.given(seat, Height(u64::MAX)).is_some_and(to_it) {
                        self.say(height, seat, None);
                    }
                }
                *self.tale.entry("left").or_default() += 1;
            }
            Step::Advance(hours) if !self.in_block => self.world.advance(Seconds(hours * HOUR)),
            Step::Advance(_) => {}
            Step::Block(begins) if begins != self.in_block => {
                if begins {
                    self.world.begin_block()
                } else {
                    self.world.end_block()
                }
                self.in_block = begins;
            }
            Step::Block(_) => {}
        }
    }

    fn opens(&mut self, by: SeatId, now: u64, height: Height) {
        let told = self
            .person(by)
            .tries_to_propose(&self.group, spec("A proposal", vec![]));
        let is_here = self.is_here(by);
        if !self.agree("opened", told.outcome().map(drop), is_here) {
            return;
        }
        let was_here = |seat: &SeatId| self.left.get(seat).is_none_or(|at| *at >= height);
        let spoken_for = (1..=PEOPLE).filter_map(|seat| {
            let (to, what, until) = self.given(seat, height)?;
            (now < until && what < 3).then_some((seat, to))
        });
        let open = Open {
            proposal: self.group.newest(),
            electorate: (1..=PEOPLE).filter(was_here).collect(),
            spoken_for: spoken_for.collect(),
            ballots: BTreeMap::new(),
        };
        self.open.push(open);
    }

    fn votes(&mut self, by: SeatId, which: usize, choice: Choice, now: u64) {
        let Some(at) = self.open.len().checked_sub(which + 1) else {
            return;
        };
        let open = &self.open[at];
        let foretold = foretell(&open.proposal, by, choice);
        let told = self.person(by).tries_to_vote(&open.proposal, choice);
        let own = open.ballots.get(&by).is_some_and(|(_, own)| *own);
        let expected = self.is_here(by)
            && open.electorate.contains(&by)
            && now < open.proposal.deadline()
            && (self.revoting || !own);
        if !self.agree("voted", told.outcome().map(drop), expected) {
            return;
        }
        let left: BTreeSet<SeatId> = self.left.keys().copied().collect();
        let open = &mut self.open[at];
        assert_eq!(Some(open.proposal.view().tally), foretold);
        let overridden = open.ballots.insert(by, (choice, true));
        let mut carried = 0;
        for (seat, delegate) in &open.spoken_for {
            let own = open.ballots.get(seat).is_some_and(|(_, own)| *own);
            if *delegate == by && !own && !left.contains(seat) && open.electorate.contains(seat) {
                open.ballots.insert(*seat, (choice, false));
                carried += 1;
            }
        }
        *self.tale.entry("carried").or_default() += carried;
        let overridden = overridden.is_some_and(|(_, own)| !own);
        *self.tale.entry("overridden").or_default() += u32::from(overridden);
    }

    fn check(&mut self) {
        let current: Vec<(SeatId, SeatId)> = (1..=PEOPLE)
            .filter_map(|seat| Some((seat, self.given(seat, Height(u64::MAX))?.0)))
            .collect();
        assert_eq!(self.group.delegations(), current, "the public graph");
        let now = self.world.now();
        let mut early = 0;
        for open in self.open.iter().rev().take(4) {
            let view = open.proposal.view();
            let told = [
                view.tally.weight.yes,
                view.tally.weight.no,
                view.tally.weight.abstain,
            ];
            let sums = CHOICES.map(|choice| {
                let of = open.ballots.iter().filter(|(_, (made, _))| *made == choice);
                of.map(|(seat, _)| u128::from(weight(*seat)) * 1_000_000)
                    .sum()
            });
            assert_eq!(told, sums, "{:?} {:?}", open.ballots, open.spoken_for);
            for seat in &open.electorate {
                let told = open.proposal.ballot_of(*seat).map(|ballot| ballot.cast);
                let expected = open.ballots.get(seat).map(|(choice, own)| {
                    if *own {
                        Cast::Choice(*choice)
                    } else {
                        Cast::Carried {
                            choice: *choice,
                            delegate: open.spoken_for[seat].into(),
                        }
                    }
                });
                assert_eq!(told, expected, "seat {seat}");
            }
            let is_open = now < open.proposal.deadline();
            let expected = match (is_open, self.revoting) {
                (true, true) => Outcome::Undecided,
                (true, false) => self.decided(open, true),
                (false, _) => self.decided(open, false),
            };
            assert_eq!(view.outcome, expected, "{:?} {:?}", open.ballots, self.rule);
            early += u32::from(is_open && expected != Outcome::Undecided);
        }
        *self.tale.entry("decided early").or_default() += early;
    }

    /// Returns the outcome that all possible completions share, or the outcome of the current ballots if voting is
    /// over.
    fn decided(&self, open: &Open, may_go_on: bool) -> Outcome {
        let electorate = Electorate {
            weight: open.electorate.iter().map(|seat| weight(*seat)).sum(),
            seats: u32::try_from(open.electorate.len()).unwrap(),
        };
        let mut ends = vec![Tally::default()];
        for seat in &open.electorate {
            let all = CHOICES.map(Some);
            let may: Vec<Option<Choice>> = match open.ballots.get(seat) {
                Some((_, false)) if may_go_on => all.to_vec(),
                Some((choice, _)) => vec![Some(*choice)],
                None if may_go_on => [None].into_iter().chain(all).collect(),
                None => vec![None],
            };
            let with = |tally: &Tally| {
                let tally = *tally;
                may.clone().into_iter().map(move |choice| {
                    let mut next = tally;
                    if let Some(choice) = choice {
                        next.add_ballot(choice, weight(*seat)).unwrap();
                    }
                    next
                })
            };
            ends = ends.iter().flat_map(with).collect();
        }
        let mut outcomes = ends
            .iter()
            .map(|tally| outcome(&self.rule, &electorate, tally));
        let first = outcomes.next().unwrap();
        if outcomes.all(|other| other == first) {
            first
        } else {
            Outcome::Undecided
        }
    }
}

/// Predicts the tally after a ballot from the group's queries. Returns `None` if the ballot can't be counted.
fn foretell(proposal: &Proposal, by: SeatId, choice: Choice) -> Option<Tally> {
    let weighs = proposal.weight_view(by);
    let view = proposal.view();
    let mut tally = view.tally;
    let mut cast = |seat, before, now| {
        let voter = Voter {
            is_proposer: view.origin == Origin::Own { seat },
            is_concerned: false,
        };
        tally.cast(voter, before, now).ok()
    };
    let last = proposal.ballot_of(by);
    let last = last.and_then(|ballot| ballot.cast.counted(ballot.weight));
    cast(by.into(), last, Counted::own(choice, weighs.weight))?;
    for one in &weighs.carries {
        let before = one.choice.map(|old| Counted::carried(old, one.weight));
        cast(one.seat, before, Counted::carried(choice, one.weight))?;
    }
    Some(tally)
}

#[test]
fn random_delegation_histories_agree_with_the_model() {
    let config = Config {
        cases: 32,
        ..Config::default()
    };
    let rules = [
        Rule::majority(),
        Rule::majority_of_all(),
        Rule::double_majority(),
        Rule::three_quarters(),
    ];
    let story = (0..rules.len(), any::<bool>(), vec(step(), 50));
    let (tale, result) = world::play(&[7; 32], config, &story, |(rule, revoting, steps)| {
        let mut play = Play::new(rules[rule], revoting);
        for step in &steps {
            play.play(step);
            play.check();
        }
        play.tale
    });
    if let Err(failure) = result {
        panic!("{failure}");
    }
    // The property proves nothing unless the scenarios reach each of these cases.
    let all = [
        "given",
        "ended",
        "opened",
        "voted",
        "left",
        "carried",
        "overridden",
        "decided early",
    ];
    for what in all {
        assert!(
            tale.get(what).is_some_and(|count| *count > 0),
            "{what}: {tale:?}"
        );
    }
}
