//! How a parent counts a group that splits its weight. If the parent decides by consent or needs every party's yes, it
//! counts the group's decision, at any depth. Under a threshold rule it splits the weight.

use folkmoot_group::action::Action;
use folkmoot_group::charter::Round;
use folkmoot_group::msg::{ProposalSpec, Verdict};
use folkmoot_rules::{
    Choice, Consent, Outcome, Ratio, Rule, Seconds, Signal, Silence, Translation, UNITS_PER_WEIGHT,
    UpstreamBallot,
};

use crate::world::{CharterBuilder, Group, Person, Proposal, World, actions, charter, spec};

const LEAD: Seconds = Seconds::days(3);
const WEEK: Seconds = Seconds::days(7);
const LONG: Seconds = Seconds::days(14);

/// A consent rule under which everybody must answer and nobody may object.
const fn all_answer() -> Rule {
    Rule::Consent(Consent {
        max_objections: 0,
        max_stand_asides: None,
        quorum: Some(Ratio::HALF),
        silence: Silence::AllMustAnswer,
        min_yes: None,
        min_seats: 0,
        abstain: false,
    })
}

fn splitting(rule: Rule) -> CharterBuilder {
    charter()
        .upstream(rule, LEAD)
        .translation(Translation::Split {})
}

fn above(rule: Rule, period: Seconds) -> CharterBuilder {
    charter()
        .decides_in(Round::new(rule, period))
        .upstream(rule, period)
        .buffer(Seconds::days(4))
}

/// A joint group with two members: a group of four that splits its weight, and a one-person group.
struct Joint {
    world: World,
    four: Vec<Person>,
    one: Person,
    splits: Group,
    single: Group,
    joint: Group,
}

impl Joint {
    fn of(below: Rule, above_it: Rule) -> Self {
        let world = World::new();
        let four = world.crowd("one of four", 4);
        let one = world.cosmos("somebody");
        let splits = world.group("Four").people(&four);
        let splits = splits.charter(&splitting(below)).found();
        let single = world.group("Single").people([&one]).found();
        let joint = world
            .group("Joint")
            .group_seat(&splits, LEAD)
            .group_seat(&single, LEAD)
            .charter(&above(above_it, WEEK))
            .found();
        let together = || vec![actions::join(&joint, LEAD), Action::appoint(1)];
        let people: Vec<&Person> = four.iter().collect();
        splits.decides(&people, "Join", together());
        single.decides(&[&one], "Join", together());
        Self {
            world,
            four,
            one,
            splits,
            single,
            joint,
        }
    }

    fn opens(&self, proposal: ProposalSpec) -> Proposal {
        self.one
            .tries_to_propose_upstream(&self.single, &self.joint, proposal)
            .ok();
        let joint = self.joint.newest();
        joint.fan_out().ok();
        let mirror = self.single.mirror_of(&joint);
        self.one.votes(&mirror, Choice::Yes);
        mirror.roll_up().ok();
        joint
    }

    /// Casts the four members' ballots, one letter each, and rolls the result up once it is final.
    fn say(&self, joint: &Proposal, told: &str) -> Proposal {
        let mirror = self.splits.mirror_of(joint);
        for (person, letter) in self.four.iter().zip(told.chars()) {
            match letter {
                'y' => person.votes(&mirror, Choice::Yes),
                'n' => person.votes(&mirror, Choice::No),
                'a' => person.votes(&mirror, Choice::Abstain),
                's' => person.votes(&mirror, Choice::StandAside),
                'b' => person.blocks(&mirror, "not so"),
                _ => {}
            }
        }
        if told.contains('-') {
            mirror.roll_up().refused("undecided");
            self.world.advance_to(mirror.deadline());
        }
        mirror.roll_up().ok();
        assert_eq!(mirror.rolled_up().1, Verdict::Counted);
        mirror
    }
}

/// Each row has the member group's rule, its ballots, its translated signal, and the parent's outcome under consensus.
#[test]
fn a_parents_consent_round_counts_a_split_groups_outcome() {
    let table = [
        (all_answer(), "yyyb", Signal::No, Outcome::Blocked),
        (Rule::consensus(), "yyab", Signal::No, Outcome::Blocked),
        (
            Rule::consensus_minus_one(),
            "yyaa",
            Signal::Abstain,
            Outcome::Passed,
        ),
        (
            Rule::three_quarters(),
            "yyna",
            Signal::Abstain,
            Outcome::Passed,
        ),
        (Rule::three_quarters(), "yynn", Signal::No, Outcome::Blocked),
        (Rule::three_quarters(), "yyyn", Signal::Yes, Outcome::Passed),
        (Rule::majority(), "n---", Signal::NotCast, Outcome::Passed),
    ];
    for (below, told, word, outcome) in table {
        // A rule that overrides a block needs a resolving phase, which this test doesn't use.
        let below_it = if below == Rule::consensus_minus_one() {
            Rule::Consent(Consent {
                max_objections: 0,
                ..consent(below)
            })
        } else {
            below
        };
        let venture = Joint::of(below_it, Rule::consensus());
        let joint = venture.opens(spec("Together", vec![]));
        let mirror = venture.say(&joint, told);
        assert_eq!(mirror.rolled_up().0.signal(), word, "{told}");
        let seats = joint.view().tally.seats;
        let found = [seats.yes - 1, seats.block, seats.abstain, seats.not_cast];
        let expected = [Signal::Yes, Signal::No, Signal::Abstain, Signal::NotCast];
        assert_eq!(found, expected.map(|one| u128::from(one == word)), "{told}");
        assert_eq!(joint.view().outcome, outcome, "{told}");
    }
}

fn consent(rule: Rule) -> Consent {
    match rule {
        Rule::Consent(consent) => consent,
        Rule::Threshold(_) => panic!("no consent"),
    }
}

/// The seat itself counts for the larger side.
#[test]
fn a_parents_threshold_vote_splits_a_split_groups_weight() {
    let venture = Joint::of(all_answer(), Rule::double_majority());
    let joint = venture.opens(spec("Together", vec![]));
    let mirror = venture.say(&joint, "yyyb");
    assert_eq!(mirror.view().outcome, Outcome::Blocked);
    let tally = joint.view().tally;
    let quarter = UNITS_PER_WEIGHT / 4;
    assert_eq!(tally.weight.yes, UNITS_PER_WEIGHT + 3 * quarter);
    assert_eq!((tally.weight.no, tally.seats.yes), (quarter, 2));
    assert_eq!(joint.view().outcome, Outcome::Passed);
}

/// A party whose own rule was not met hasn't said yes, however its members' shares are split.
#[test]
fn a_split_party_agrees_only_if_its_own_rule_is_met() {
    for (below, told, outcome) in [
        (all_answer(), "yyyb", Outcome::Rejected),
        (Rule::three_quarters(), "yyna", Outcome::Rejected),
        (Rule::three_quarters(), "yyyn", Outcome::Passed),
    ] {
        let venture = Joint::of(below, Rule::majority());
        let parties = [&venture.splits, &venture.single]
            .map(|group| venture.joint.seat_of_group(group).seat)
            .to_vec();
        let deal = venture.opens(ProposalSpec {
            parties,
            ..spec("A deal", vec![])
        });
        venture.say(&deal, told);
        assert_eq!(deal.view().outcome, outcome, "{told}");
    }
}

/// There are three levels, and the middle one splits. Two of its three groups agree, which is too few for its rule.
#[test]
fn a_split_middle_group_sends_its_own_outcome_to_the_top_group() {
    let world = World::new();
    let people = world.crowd("person", 3);
    let leaves: Vec<Group> = people
        .iter()
        .map(|person| {
            world
                .group(&format!("of {}", person.name))
                .people([person])
                .found()
        })
        .collect();
    let middle = leaves
        .iter()
        .fold(world.group("Middle"), |founding, leaf| {
            founding.group_seat(leaf, LEAD)
        })
        .charter(&above(Rule::three_quarters(), WEEK).translation(Translation::Split {}))
        .found();
    for (leaf, person) in leaves.iter().zip(&people) {
        let join = vec![actions::join(&middle, LEAD), Action::appoint(1)];
        leaf.decides(&[person], "Join", join);
    }
    let ranger = world.cosmos("the ranger");
    let rangers = world.group("Rangers").people([&ranger]).found();
    let top = world
        .group("Top")
        .group_seat(&middle, WEEK)
        .group_seat(&rangers, LEAD)
        .charter(&above(Rule::consensus(), LONG))
        .found();
    let join = vec![actions::join(&top, LEAD), Action::appoint(1)];
    rangers.decides(&[&ranger], "Join", join);
    let all_say = |joint: &Proposal, choices: [Choice; 3]| {
        joint.fan_out().ok();
        for ((leaf, person), choice) in leaves.iter().zip(&people).zip(choices) {
            let mirror = leaf.mirror_of(joint);
            person.votes(&mirror, choice);
            mirror.roll_up().ok();
        }
    };
    let join = vec![actions::join(&top, WEEK)];
    people[0].proposes_upstream(&leaves[0], &middle, "Join", join);
    let joining = middle.newest();
    all_say(&joining, [Choice::Yes; 3]);
    joining.executes();

    for (choices, word) in [
        ([Choice::Yes, Choice::Yes, Choice::No], Signal::Abstain),
        ([Choice::Yes, Choice::No, Choice::No], Signal::No),
        ([Choice::Yes, Choice::Yes, Choice::Abstain], Signal::Yes),
    ] {
        let trail = ranger.proposes_upstream(&rangers, &top, "A trail", vec![]);
        trail.fan_out().ok();
        let in_middle = middle.mirror_of(&trail);
        all_say(&in_middle, choices);
        in_middle.roll_up().ok();
        assert_eq!(in_middle.rolled_up().0.signal(), word, "{choices:?}");
        assert!(!matches!(
            in_middle.rolled_up().0,
            UpstreamBallot::Signal(_)
        ));
        let seats = trail.view().tally.seats;
        let found = (seats.yes, seats.block, seats.abstain);
        let at = |signal| u128::from(word == signal);
        let expected = (at(Signal::Yes), at(Signal::No), at(Signal::Abstain));
        assert_eq!(found, expected, "{choices:?}");
    }
}
