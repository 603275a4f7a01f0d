//! Generates a run from a seed: the groups, their members' votes, and the fault for each step.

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
use crate::funding::Funding;
use crate::trouble::Trouble;
use crate::world::DAY;

/// The account that creates the groups and opens proposals. It has a seat in every group.
pub const FOUNDER: &str = "founder";
/// The voting period of a group with no member groups, in days. Each level of member groups adds [`BUFFER`] days.
const PERIOD: u64 = 3;
/// The days between a group's deadline and its parent's.
const BUFFER: u64 = 4;

/// A complete description of a run, from which its expected result can be computed.
pub struct Plan {
    /// The seed that generated this plan.
    pub seed: u64,
    /// The groups, with each parent before its member groups. The first is the root.
    pub groups: Vec<GroupPlan>,
    /// The fault to inject in each step of the run.
    pub troubles: Vec<Trouble>,
    /// Whether the relayer has a second, healthy node to fail over to.
    pub second_node: bool,
    /// The number of relayers: one or two. Faults only affect the first.
    pub relayers: usize,
    /// Whether the root group lacks the funds for its payment until long after approving it.
    pub poor: bool,
    /// The limits on the relayers' fees.
    pub funding: Funding,
}

/// One group's position in the tree, its rules and its members.
pub struct GroupPlan {
    /// The index of the parent group, or `None` for the root.
    pub above: Option<usize>,
    /// The number of levels of groups below this one.
    pub levels: u64,
    /// The voting rule.
    pub rule: Rule,
    /// Whether a vote may end before its deadline.
    pub early_finish: bool,
    /// How the group's result becomes its vote in the parent group.
    pub translation: Translation,
    /// The members who are people, as opposed to member groups.
    pub people: Vec<Person>,
}

/// A person who holds a seat.
pub struct Person {
    /// The name from which the person's keys are derived.
    pub name: String,
    /// How the vote reaches the chain.
    pub means: Means,
    /// The person's vote on the joint proposal, or `None` if they don't vote.
    pub choice: Option<Choice>,
    /// The step in which the person votes, from 0 to below [`VOTING`].
    pub step: usize,
}

/// How a person's vote reaches the chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Means {
    /// The person sends a transaction.
    Transaction,
    /// The person signs a ballot, and the relayer submits it.
    Signed(Kind),
}

/// The number of steps in which people vote.
pub const VOTING: usize = 2;

impl Plan {
    /// Generates the plan for a seed. The same seed always gives the same plan.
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
        // One step for the fan-out, then the voting steps, then one for each level's deadline.
        let steps = 2 + VOTING + usize::try_from(levels[0]).unwrap_or_default();
        let troubles = (0..steps).map(|_| Trouble::draw(&mut rng)).collect();
        let funding = Funding::draw(&mut rng);
        Self {
            seed,
            groups,
            troubles,
            second_node: rng.gen_bool(0.2),
            relayers: if rng.gen_bool(0.2) { 2 } else { 1 },
            poor: rng.gen_bool(0.25) && !funding.is_scarce(),
            funding,
        }
    }

    /// Adapts the plan to real nodes, which can't be rolled back or skip days to wait for funds.
    #[must_use]
    pub fn on_real_nodes(self) -> Self {
        Self {
            troubles: self
                .troubles
                .into_iter()
                .map(Trouble::on_real_nodes)
                .collect(),
            poor: false,
            funding: Funding::Ample,
            ..self
        }
    }

    /// Returns the first person who votes by signed ballot, with their group and wallet kind. In their voting step,
    /// this person also opens a proposal with a signed order.
    pub(crate) fn orderer(&self) -> Option<(usize, &Person, Kind)> {
        self.groups.iter().enumerate().find_map(|(group, plan)| {
            plan.people.iter().find_map(|person| match person.means {
                Means::Signed(kind) => Some((group, person, kind)),
                Means::Transaction => None,
            })
        })
    }

    /// Computes a group's outcome, and its vote in the parent group, assuming that every ballot is counted.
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

    /// Returns the distinct names of the run's faults.
    #[must_use]
    pub fn troubles(&self) -> BTreeSet<&'static str> {
        let of_steps = self.troubles.iter().map(Trouble::name);
        of_steps.chain(self.funding.name()).collect()
    }

    /// Returns the indexes of a group's direct member groups.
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
    /// The group's voting period.
    #[must_use]
    pub const fn period(&self) -> Seconds {
        Seconds(DAY * (PERIOD + BUFFER * self.levels))
    }
}

/// Generates the parent of each group. The root has two or three member groups, and some trees have a third level.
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

/// Counts the levels below each group.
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
        let means = if rng.gen_bool(0.2) {
            Means::Transaction
        } else {
            Means::Signed(*KINDS.choose(rng).expect("there are four"))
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
        if let Some(name) = self.funding.name() {
            writeln!(f, "throughout: {name}")?;
        }
        if self.poor {
            writeln!(f, "without coins to pay with, until the end")?;
        }
        Ok(())
    }
}
