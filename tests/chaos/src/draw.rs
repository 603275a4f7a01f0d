//! What a seed draws: groups, their members' ballots, and what goes wrong when.

use std::collections::BTreeSet;
use std::fmt;

use folkmoot_rules::{
    Choice, Electorate, Outcome, QuorumMissed, Rule, Seconds, Tally, ThresholdMissed, Translation,
    UpstreamBallot, outcome, upstream_ballot,
};
use rand::rngs::StdRng;
use rand::seq::SliceRandom;
use rand::{Rng, SeedableRng};

use crate::doubles::{KINDS, Kind};
use crate::trouble::Trouble;
use crate::world::DAY;

/// The account that opens everything; it has a seat in each group.
pub const FOUNDER: &str = "founder";
/// Days that people have to decide in; each level of groups adds [`BUFFER`] days.
const PERIOD: u64 = 3;
/// Days from a group's decision to that of the group above.
const BUFFER: u64 = 4;

/// A whole run, as data.
pub struct Plan {
    /// What everything is drawn from.
    pub seed: u64,
    /// The groups; one stands before those that sit in it, the first is above all.
    pub groups: Vec<GroupPlan>,
    /// What goes wrong in each step of the run.
    pub troubles: Vec<Trouble>,
    /// Whether the relayer has a second node, which is well.
    pub second_node: bool,
    /// How many relayers work for the groups: one, or two of which the second is always well.
    pub relayers: usize,
    /// Whether the first group has nothing to pay with until long after it has decided to pay.
    pub poor: bool,
}

/// A group.
pub struct GroupPlan {
    /// The group that it sits in.
    pub above: Option<usize>,
    /// Levels of groups below it.
    pub levels: u64,
    /// How it decides.
    pub rule: Rule,
    /// Whether it may do so before the deadline.
    pub early_finish: bool,
    /// What it tells above.
    pub translation: Translation,
    /// Who sits in it, beside groups.
    pub people: Vec<Person>,
}

/// Somebody with a seat.
pub struct Person {
    /// Their name, which their keys are made of.
    pub name: String,
    /// How they vote.
    pub means: Means,
    /// What they say to the joint proposal, if anything.
    pub choice: Option<Choice>,
    /// In which of the [`VOTING`] steps.
    pub step: usize,
}

/// How somebody votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Means {
    /// By a transaction of their own.
    Transaction,
    /// By a signed ballot, which the relayer carries.
    Signed(Kind),
}

/// Steps in which people vote.
pub const VOTING: usize = 2;

impl Plan {
    /// Draws a run.
    #[must_use]
    pub fn draw(seed: u64) -> Self {
        let mut rng = StdRng::seed_from_u64(seed);
        let above = tree(&mut rng);
        let levels = levels(&above);
        let groups: Vec<GroupPlan> = above
            .iter()
            .zip(&levels)
            .enumerate()
            .map(|(number, (above, levels))| group(&mut rng, number, *above, *levels))
            .collect();
        // the fan-out, the voting, and the end of each level's time
        let steps = 2 + VOTING + usize::try_from(levels[0]).unwrap_or_default();
        Self {
            seed,
            groups,
            troubles: (0..steps).map(|_| Trouble::draw(&mut rng)).collect(),
            second_node: rng.gen_bool(0.2),
            relayers: if rng.gen_bool(0.2) { 2 } else { 1 },
            poor: rng.gen_bool(0.25),
        }
    }

    /// The same as far as real nodes allow: they have no days to wait for coins, and are never set back.
    #[must_use]
    pub fn on_real_nodes(self) -> Self {
        Self {
            troubles: self
                .troubles
                .into_iter()
                .map(Trouble::on_real_nodes)
                .collect(),
            poor: false,
            ..self
        }
    }

    /// Who opens a proposal by a signed order, when it is their turn to vote: the first who signs, with their group and wallet.
    pub(crate) fn orderer(&self) -> Option<(usize, &Person, Kind)> {
        self.groups.iter().enumerate().find_map(|(group, plan)| {
            plan.people.iter().find_map(|person| match person.means {
                Means::Signed(kind) => Some((group, person, kind)),
                Means::Transaction => None,
            })
        })
    }

    /// What a group decides if every ballot counts, and what it tells above.
    #[must_use]
    pub fn decides(&self, group: usize) -> (Outcome, UpstreamBallot) {
        let plan = &self.groups[group];
        let below: Vec<usize> = self.below(group).collect();
        let mut tally = Tally::default();
        for choice in plan.people.iter().filter_map(|person| person.choice) {
            tally.add_ballot(choice, 1).expect("a small electorate");
        }
        for below in &below {
            let (_, ballot) = self.decides(*below);
            tally.add_upstream(&ballot, 1).expect("a small electorate");
        }
        let seats = plan.people.len() + below.len();
        let electorate = Electorate {
            weight: seats as u64,
            seats: u32::try_from(seats).expect("a small electorate"),
        };
        let outcome = outcome(&plan.rule, &electorate, &tally);
        let ballot = upstream_ballot(&plan.rule, &plan.translation, &electorate, &tally, outcome);
        (outcome, ballot.expect("its time is over"))
    }

    /// What goes wrong, by name, each once.
    #[must_use]
    pub fn troubles(&self) -> BTreeSet<&'static str> {
        self.troubles.iter().map(Trouble::name).collect()
    }

    /// The groups that sit in one.
    pub fn below(&self, group: usize) -> impl Iterator<Item = usize> {
        let sits = move |(_, plan): &(usize, &GroupPlan)| plan.above == Some(group);
        self.groups
            .iter()
            .enumerate()
            .filter(sits)
            .map(|(number, _)| number)
    }
}

impl GroupPlan {
    /// How long it takes to decide.
    #[must_use]
    pub const fn period(&self) -> Seconds {
        Seconds(DAY * (PERIOD + BUFFER * self.levels))
    }
}

/// Which group sits in which: two or three in the first, and now and then a third level.
fn tree(rng: &mut StdRng) -> Vec<Option<usize>> {
    let mut above = vec![None, Some(0), Some(0)];
    if rng.gen_bool(0.25) {
        above.push(Some(0));
    }
    if rng.gen_bool(0.3) {
        above.extend([Some(1); 2]);
    }
    above
}

/// The levels below each group.
fn levels(above: &[Option<usize>]) -> Vec<u64> {
    let mut levels = vec![0; above.len()];
    for (group, above) in above.iter().enumerate().rev() {
        if let Some(above) = *above {
            levels[above] = levels[above].max(levels[group] + 1);
        }
    }
    levels
}

fn group(rng: &mut StdRng, number: usize, above: Option<usize>, levels: u64) -> GroupPlan {
    let rules = [
        Rule::majority(),
        Rule::majority_of_all(),
        Rule::supermajority(),
        Rule::two_thirds(),
        Rule::double_majority(),
        Rule::three_quarters(),
    ];
    let others = match levels {
        0 => rng.gen_range(2..=4),
        _ => rng.gen_range(0..=1),
    };
    let mut people = vec![person(rng, FOUNDER.to_owned(), Means::Transaction)];
    for nth in 0..others {
        let name = format!("{nth} of {number}");
        let means = match rng.gen_bool(0.2) {
            true => Means::Transaction,
            false => Means::Signed(*KINDS.choose(rng).expect("there are four")),
        };
        people.push(person(rng, name, means));
    }
    GroupPlan {
        above,
        levels,
        rule: *rules.choose(rng).expect("there are six"),
        early_finish: rng.gen_bool(0.8),
        translation: translation(rng),
        people,
    }
}

fn person(rng: &mut StdRng, name: String, means: Means) -> Person {
    let choice = match rng.gen_range(0..20) {
        0..=11 => Some(Choice::Yes),
        12..=15 => Some(Choice::No),
        16..=17 => Some(Choice::Abstain),
        _ => None,
    };
    let step = rng.gen_range(0..VOTING);
    Person {
        name,
        means,
        choice,
        step,
    }
}

fn translation(rng: &mut StdRng) -> Translation {
    match rng.gen_range(0..5) {
        0 => Translation::Split {},
        1 => Translation::Signal {
            threshold_missed: ThresholdMissed::No,
            no_quorum: QuorumMissed::Abstain,
        },
        _ => Translation::default(),
    }
}

impl fmt::Display for Plan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (number, group) in self.groups.iter().enumerate() {
            let above = group
                .above
                .map_or_else(String::new, |above| format!(" in group {above}"));
            let (outcome, ballot) = self.decides(number);
            writeln!(
                f,
                "group {number}{above}: {}, to end {outcome:?}, {ballot:?}",
                group.rule.describe()
            )?;
            for Person {
                name,
                means,
                choice,
                step,
            } in &group.people
            {
                let choice = choice.map_or("nothing", Choice::as_str);
                writeln!(
                    f,
                    "  {name} says {choice} by {means:?} in step {}",
                    step + 1
                )?;
            }
        }
        for (step, trouble) in self.troubles.iter().enumerate() {
            writeln!(f, "step {step}: {}", trouble.name())?;
        }
        if self.relayers > 1 {
            writeln!(f, "with a second relayer")?;
        }
        if self.second_node {
            writeln!(f, "with a second node")?;
        }
        if self.poor {
            writeln!(f, "without coins to pay with, until the end")?;
        }
        Ok(())
    }
}
