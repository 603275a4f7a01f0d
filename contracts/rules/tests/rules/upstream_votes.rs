//! How a parent counts a member group's vote, for every pair of their rules. This checks a table of expected results,
//! and compares every small group with a tiny model.

use folkmoot_rules::{
    BallotOptions, Base, Choice, Consent, Count, Counted, Electorate, Measure, Outcome,
    QuorumMissed, Ratio, Rule, Signal, Silence, Tally, Threshold, ThresholdMissed, Translation,
    UNITS_PER_WEIGHT, Voter, outcome, upstream_ballot,
};

const SPLIT: Translation = Translation::Split {};
/// The seat's weight in the parent. It is not a multiple of any group's size, so that remainders matter.
const WEIGHT: u64 = 7;

const fn spoken(threshold_missed: ThresholdMissed, no_quorum: QuorumMissed) -> Translation {
    Translation::Signal {
        threshold_missed,
        no_quorum,
    }
}

/// A group's ballots, one letter per seat: `y` yes, `n` no, `a` abstain, `s` stand aside, `b` block, `x` left, `-`
/// silent. The first seat is the proposer.
#[derive(Clone, Debug)]
struct Below {
    seats: Vec<(u64, char)>,
}

impl Below {
    fn of(weights: &[u64], told: &str) -> Self {
        Self {
            seats: weights.iter().copied().zip(told.chars()).collect(),
        }
    }

    fn equal(told: &str) -> Self {
        Self::of(&vec![1; told.len()], told)
    }

    fn electorate(&self) -> Electorate {
        Electorate {
            weight: self.seats.iter().map(|seat| seat.0).sum(),
            seats: self.seats.len().try_into().unwrap(),
        }
    }

    fn tally(&self) -> Tally {
        let mut tally = Tally::default();
        for (at, (weight, letter)) in self.seats.iter().enumerate() {
            let choice = match letter {
                'y' => Choice::Yes,
                'n' => Choice::No,
                'a' => Choice::Abstain,
                's' => Choice::StandAside,
                'b' => Choice::Block,
                'x' => {
                    tally.add_absent(*weight, 1).unwrap();
                    continue;
                }
                _ => continue,
            };
            let voter = Voter {
                is_proposer: at == 0,
                is_concerned: false,
            };
            let ballot = Counted::own(choice, *weight);
            tally.cast(voter, None, ballot).unwrap();
        }
        tally
    }

    /// Sums the weights of the seats with these letters, or counts the seats.
    fn sum(&self, letters: &str, in_seats: bool) -> u128 {
        let these = self.seats.iter().filter(|seat| letters.contains(seat.1));
        these
            .map(|seat| if in_seats { 1 } else { u128::from(seat.0) })
            .sum()
    }

    /// Returns what the parent counts, as (weight, seats), each split into yes, no, abstain, not cast and block.
    fn counted(
        &self,
        rule: &Rule,
        translation: &Translation,
        above: BallotOptions,
    ) -> ([u128; 5], [u128; 5]) {
        let (electorate, tally) = (self.electorate(), self.tally());
        let decided = outcome(rule, &electorate, &tally);
        let ballot = upstream_ballot(rule, translation, &electorate, &tally, decided).unwrap();
        let mut joint = Tally::default();
        joint
            .add_upstream_on(above, Voter::default(), &ballot, WEIGHT)
            .unwrap();
        let parts = |measure: Measure| {
            assert_eq!(measure.stand_aside, 0);
            let Measure {
                yes,
                no,
                abstain,
                not_cast,
                block,
                ..
            } = measure;
            [yes, no, abstain, not_cast, block]
        };
        (parts(joint.weight), parts(joint.seats))
    }
}

/// Returns a signal's index among the parts. Under a consent rule, a no is a block.
fn place(signal: Signal, above: BallotOptions) -> usize {
    match (signal, above) {
        (Signal::Yes, _) => 0,
        (Signal::No, BallotOptions::Vote) => 1,
        (Signal::No, _) => 4,
        (Signal::Abstain, BallotOptions::Vote | BallotOptions::Consensus) => 2,
        (Signal::Abstain, BallotOptions::Circle) | (Signal::NotCast, _) => 3,
    }
}

fn all_at(place: usize, of: u128) -> [u128; 5] {
    let mut parts = [0; 5];
    parts[place] = of;
    parts
}

fn whole() -> u128 {
    u128::from(WEIGHT) * UNITS_PER_WEIGHT
}

fn three_quarters_of(count: Count) -> Rule {
    Rule::Threshold(Threshold {
        quorum: Ratio::HALF,
        threshold: Ratio::THREE_QUARTERS,
        strict: false,
        base: Base::Cast,
        count,
    })
}

/// Builds a consent rule that everybody must answer and that tolerates no block, with or without abstentions.
fn all_answer(abstain: bool) -> Rule {
    Rule::Consent(Consent {
        max_objections: 0,
        max_stand_asides: Some(1),
        quorum: None,
        silence: Silence::AllMustAnswer,
        min_yes: None,
        min_seats: 0,
        abstain,
    })
}

/// Each row has the member group's rule, its ballots, and what the parent counts under consensus, a circle and a
/// threshold of seats. The first result is for a group that votes as one, and the second for a group that splits.
#[test]
fn each_pair_of_member_and_parent_rules_counts_as_in_the_table() {
    let majority = Rule::majority();
    let minus_one = Rule::consensus_minus_one();
    let circle = Rule::sociocratic_circles();
    let quarters = three_quarters_of(Count::Weight);
    let table = [
        // A passed mirror is a yes everywhere.
        (majority, "yyn", ["yes yes yes", "yes yes yes"]),
        (quarters, "yyyn", ["yes yes yes", "yes yes yes"]),
        (circle, "yyy-", ["yes yes yes", "yes yes yes"]),
        // Passed over one block, with more yes than no.
        (minus_one, "yyyb", ["yes yes yes", "yes yes yes"]),
        // A blocked mirror is a no, and so a block, however many said yes. Only a count of seats looks at the shares.
        (circle, "yyyb", ["block block no", "block block yes"]),
        (
            Rule::consensus(),
            "yyyb",
            ["block block no", "block block yes"],
        ),
        (
            Rule::consensus(),
            "yyab",
            ["block block no", "block block yes"],
        ),
        (
            Rule::consensus(),
            "ybbb",
            ["block block no", "block block no"],
        ),
        (
            Rule::consensus(),
            "ybas",
            ["block block no", "block block abstain"],
        ),
        (minus_one, "yybb", ["block block no", "block block abstain"]),
        (minus_one, "yyybb", ["block block no", "block block yes"]),
        (
            all_answer(false),
            "yyyb",
            ["block block no", "block block yes"],
        ),
        // A missed threshold is an abstention, or not cast where abstaining isn't possible.
        (
            quarters,
            "yyn",
            ["abstain not_cast abstain", "abstain not_cast yes"],
        ),
        (
            quarters,
            "yyna",
            ["abstain not_cast abstain", "abstain not_cast yes"],
        ),
        (
            minus_one,
            "yyaa",
            ["abstain not_cast abstain", "abstain not_cast yes"],
        ),
        (
            minus_one,
            "yyab",
            ["abstain not_cast abstain", "abstain not_cast yes"],
        ),
        (
            all_answer(true),
            "yss",
            ["abstain not_cast abstain", "abstain not_cast yes"],
        ),
        // A rejection with yes ≤ no is a no.
        (majority, "ynn", ["block block no", "block block no"]),
        (majority, "yn", ["block block no", "block block abstain"]),
        (quarters, "yynn", ["block block no", "block block abstain"]),
        (minus_one, "yaab", ["block block no", "block block abstain"]),
        (minus_one, "aaab", ["block block no", "block block no"]),
        // A rejection with neither yes nor no is an abstention.
        (
            majority,
            "aaa",
            ["abstain not_cast abstain", "abstain not_cast abstain"],
        ),
        (
            Rule::consensus(),
            "aas",
            ["abstain not_cast abstain", "abstain not_cast abstain"],
        ),
        // Without a quorum, the vote is not cast, whatever the ballots say.
        (
            majority,
            "y--",
            ["not_cast not_cast not_cast", "not_cast not_cast not_cast"],
        ),
        (
            majority,
            "n--",
            ["not_cast not_cast not_cast", "not_cast not_cast not_cast"],
        ),
        (
            majority,
            "xx-",
            ["not_cast not_cast not_cast", "not_cast not_cast not_cast"],
        ),
        (
            circle,
            "ybb",
            ["not_cast not_cast not_cast", "not_cast not_cast not_cast"],
        ),
        (
            all_answer(true),
            "yyx",
            ["not_cast not_cast not_cast", "not_cast not_cast not_cast"],
        ),
    ];
    let slates = [
        BallotOptions::Consensus,
        BallotOptions::Circle,
        BallotOptions::Vote,
    ];
    let words = ["yes", "no", "abstain", "not_cast", "block"];
    for (rule, told, expected) in table {
        for (translation, expected) in [Translation::default(), SPLIT].iter().zip(expected) {
            let found = slates.map(|above| {
                let (_, seats) = Below::equal(told).counted(&rule, translation, above);
                words[seats.iter().position(|part| *part == 1).unwrap()]
            });
            assert_eq!(found.join(" "), expected, "{told} {translation:?} {rule:?}");
        }
    }
}

/// The weight is split as the members voted, whatever the outcome. Without a quorum, none of it is cast.
#[test]
fn a_parents_threshold_splits_the_weight_as_in_the_table() {
    let table = [
        (Rule::consensus(), "yyyb", [5_250_000, 1_750_000, 0, 0]),
        (
            Rule::consensus_minus_one(),
            "yyyb",
            [5_250_000, 1_750_000, 0, 0],
        ),
        (
            three_quarters_of(Count::Weight),
            "yyn",
            [4_666_667, 2_333_333, 0, 0],
        ),
        (
            Rule::majority(),
            "yyn-",
            [3_500_000, 1_750_000, 0, 1_750_000],
        ),
        (
            Rule::consensus(),
            "yasx",
            [1_750_000, 0, 3_500_000, 1_750_000],
        ),
        (Rule::majority(), "y--", [0, 0, 0, 7_000_000]),
    ];
    for (rule, told, [yes, no, abstain, not_cast]) in table {
        let (weight, _) = Below::equal(told).counted(&rule, &SPLIT, BallotOptions::Vote);
        assert_eq!(weight, [yes, no, abstain, not_cast, 0], "{told} {rule:?}");
    }
}

/// Returns the member group's rules: thresholds for every base and count, and consent rules with and without each
/// option.
fn rules_below() -> Vec<Rule> {
    let mut rules = vec![
        Rule::consensus(),
        Rule::consensus_minus_one(),
        Rule::sociocratic_circles(),
        all_answer(true),
        all_answer(false),
        Rule::unanimity(),
    ];
    for count in [Count::Weight, Count::Seats, Count::Both] {
        rules.push(three_quarters_of(count));
        for base in [Base::Cast, Base::Eligible] {
            rules.push(Rule::Threshold(Threshold {
                quorum: Ratio::HALF,
                threshold: Ratio::HALF,
                strict: true,
                base,
                count,
            }));
        }
    }
    rules
}

/// Returns every combination of ballots for this many seats.
fn all_ballots(letters: &str, seats: usize) -> Vec<String> {
    let mut all = vec![String::new()];
    for _ in 0..seats {
        let longer = |told: &String| letters.chars().map(|one| format!("{told}{one}")).collect();
        all = all.iter().flat_map::<Vec<String>, _>(longer).collect();
    }
    all
}

/// The model's signal for an outcome, from a group that doesn't split.
fn word(
    below: &Below,
    rule: &Rule,
    decided: Outcome,
    (missed, unmet): (ThresholdMissed, QuorumMissed),
) -> Signal {
    let measures: &[bool] = match rule {
        Rule::Threshold(rule) => match rule.count {
            Count::Weight => &[false],
            Count::Seats => &[true],
            Count::Both => &[false, true],
        },
        Rule::Consent(_) => &[true],
    };
    let (yes, no): (Vec<u128>, Vec<u128>) = measures
        .iter()
        .map(|in_seats| (below.sum("y", *in_seats), below.sum("nb", *in_seats)))
        .unzip();
    let nobody = yes.iter().chain(&no).all(|part| *part == 0);
    match decided {
        Outcome::Passed => Signal::Yes,
        Outcome::Blocked => Signal::No,
        Outcome::NoQuorum if unmet == QuorumMissed::NotCast => Signal::NotCast,
        Outcome::NoQuorum => Signal::Abstain,
        _ if nobody => Signal::Abstain,
        _ if yes.iter().zip(&no).any(|(yes, no)| yes <= no) => Signal::No,
        _ if missed == ThresholdMissed::No => Signal::No,
        _ => Signal::Abstain,
    }
}

/// Divides by largest remainder. Ties go to not cast, abstain, no and yes, in that order.
fn divided(below: &Below) -> [u128; 5] {
    let all = below.sum("ynasbx-", false);
    let shares = ["x-", "as", "nb", "y"].map(|letters| below.sum(letters, false));
    let mut parts = shares.map(|share| share * whole() / all);
    let mut left = whole() - parts.iter().sum::<u128>();
    let mut order = [0, 1, 2, 3];
    order.sort_by(|a, b| (shares[*b] * whole() % all).cmp(&(shares[*a] * whole() % all)));
    for at in order {
        let one = left.min(1);
        parts[at] += one;
        left -= one;
    }
    [parts[3], parts[2], parts[1], parts[0], 0]
}

/// Returns the side that a split seat takes in a count of seats.
fn stand(below: &Below) -> Signal {
    match below.sum("y", false).cmp(&below.sum("nb", false)) {
        std::cmp::Ordering::Greater => Signal::Yes,
        std::cmp::Ordering::Less => Signal::No,
        std::cmp::Ordering::Equal => Signal::Abstain,
    }
}

#[test]
fn every_small_groups_upstream_vote_matches_its_outcome() {
    let voices = [ThresholdMissed::Abstain, ThresholdMissed::No]
        .into_iter()
        .flat_map(|missed| {
            [QuorumMissed::NotCast, QuorumMissed::Abstain].map(|unmet| (missed, unmet))
        });
    let translations: Vec<_> = voices
        .map(|voice| (spoken(voice.0, voice.1), Some(voice)))
        .chain([(SPLIT, None)])
        .collect();
    for rule in rules_below() {
        let letters = match rule.ballot_options() {
            BallotOptions::Vote => "yna-x",
            BallotOptions::Consensus => "yasb-",
            BallotOptions::Circle => "ybx-",
        };
        for weights in [&[1, 1, 1, 1][..], &[5, 1, 2, 1], &[1, 3, 1]] {
            for told in all_ballots(letters, weights.len()) {
                let below = Below::of(weights, &told);
                let decided = outcome(&rule, &below.electorate(), &below.tally());
                for (translation, voice) in &translations {
                    let usual = (ThresholdMissed::Abstain, QuorumMissed::NotCast);
                    let word = word(&below, &rule, decided, voice.unwrap_or(usual));
                    for above in [
                        BallotOptions::Vote,
                        BallotOptions::Consensus,
                        BallotOptions::Circle,
                    ] {
                        let in_parts = voice.is_none()
                            && above == BallotOptions::Vote
                            && decided != Outcome::NoQuorum;
                        let expected = if in_parts {
                            (divided(&below), all_at(place(stand(&below), above), 1))
                        } else {
                            let at = place(word, above);
                            (all_at(at, whole()), all_at(at, 1))
                        };
                        assert_eq!(
                            below.counted(&rule, translation, above),
                            expected,
                            "{told} of {weights:?}, {decided}, {translation:?}, {above:?}, {rule:?}"
                        );
                    }
                }
            }
        }
    }
}
