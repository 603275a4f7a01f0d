//! A slow model of the threshold rule. It works seat by seat, and shares no code with the crate.

use folkmoot_rules::{
    Base, Choice, Count, Counted, Electorate, Outcome, Ratio, Rule, Shares, Signal, Tally,
    Threshold, UpstreamBallot, Voter,
};

/// What a seat did.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Did {
    /// Nothing yet.
    Silent,
    Yes,
    No,
    Abstain,
    /// A delegate chose this for the seat, which can still vote itself.
    Carried(Choice),
    /// The seat left, wasn't asked in time, or signalled not cast.
    Absent,
    /// The seat's group voted yes, no and abstain in these twelfths. The rest is not cast.
    Split(u8, u8, u8),
}

/// One seat of the model.
#[derive(Clone, Copy, Debug)]
pub struct Seat {
    pub weight: u64,
    pub did: Did,
}

/// Builds the crate's electorate and tally for these seats.
pub fn tally(seats: &[Seat]) -> (Electorate, Tally) {
    let mut tally = Tally::default();
    for seat in seats {
        let counted = match seat.did {
            Did::Silent => Ok(()),
            Did::Yes => tally.add_ballot(Choice::Yes, seat.weight),
            Did::No => tally.add_upstream(&UpstreamBallot::Signal(Signal::No), seat.weight),
            Did::Abstain => tally.add_ballot(Choice::Abstain, seat.weight),
            Did::Carried(choice) => tally.cast(
                Voter::default(),
                None,
                Counted::carried(choice, seat.weight),
            ),
            Did::Absent => tally.add_absent(seat.weight, 1),
            Did::Split(yes, no, abstain) => {
                let (yes, no, abstain) = (u128::from(yes), u128::from(no), u128::from(abstain));
                let shares = Shares {
                    yes,
                    no,
                    abstain,
                    not_cast: 12 - yes - no - abstain,
                    of: 12,
                };
                tally.add_upstream(&UpstreamBallot::Split(shares), seat.weight)
            }
        };
        counted.expect("small figures fit");
    }
    let count = seats.len().try_into().expect("few seats");
    (
        Electorate {
            weight: seats.iter().map(|seat| seat.weight).sum(),
            seats: count,
        },
        tally,
    )
}

/// The amounts of yes, no, abstain and the total, in one measure.
type Sums = (u128, u128, u128, u128);

/// Sums the weight in twelfths, so that the parts of a split seat are integers.
fn by_weight(seats: &[Seat]) -> Sums {
    let mut sums = (0, 0, 0, 0);
    for seat in seats {
        let weight = u128::from(seat.weight);
        sums.3 += 12 * weight;
        match seat.did {
            Did::Silent | Did::Absent => {}
            Did::Yes | Did::Carried(Choice::Yes) => sums.0 += 12 * weight,
            Did::No | Did::Carried(Choice::No) => sums.1 += 12 * weight,
            Did::Abstain | Did::Carried(_) => sums.2 += 12 * weight,
            Did::Split(yes, no, abstain) => {
                sums.0 += u128::from(yes) * weight;
                sums.1 += u128::from(no) * weight;
                sums.2 += u128::from(abstain) * weight;
            }
        }
    }
    sums
}

fn by_seats(seats: &[Seat]) -> Sums {
    let mut sums = (0, 0, 0, 0);
    for seat in seats {
        sums.3 += 1;
        match seat.did {
            Did::Silent | Did::Absent | Did::Split(0, 0, 0) => {}
            Did::Yes | Did::Carried(Choice::Yes) => sums.0 += 1,
            Did::No | Did::Carried(Choice::No) => sums.1 += 1,
            Did::Abstain | Did::Carried(_) => sums.2 += 1,
            Did::Split(yes, no, _) if yes > no => sums.0 += 1,
            Did::Split(yes, no, _) if yes < no => sums.1 += 1,
            Did::Split(..) => sums.2 += 1,
        }
    }
    sums
}

/// Whether `part / whole >= ratio`, by cross-multiplying.
fn at_least(part: u128, whole: u128, ratio: Ratio) -> bool {
    part * u128::from(ratio.denominator()) >= whole * u128::from(ratio.numerator())
}

/// Returns the outcome at the deadline.
pub fn outcome(rule: &Threshold, seats: &[Seat]) -> Outcome {
    let measures = match rule.count {
        Count::Weight => vec![(by_weight(seats), rule.base)],
        Count::Seats => vec![(by_seats(seats), rule.base)],
        Count::Both => vec![
            (by_weight(seats), rule.base),
            (by_seats(seats), Base::Eligible),
        ],
    };
    let mut passes = true;
    for ((yes, no, abstain, all), base) in measures {
        let ballots = yes + no + abstain;
        if ballots == 0 || !at_least(ballots, all, rule.quorum) {
            return Outcome::NoQuorum;
        }
        let base = match base {
            Base::Cast => yes + no,
            Base::Eligible => all,
        };
        let reached = at_least(yes, base, rule.threshold);
        // A strict threshold also excludes an exact tie.
        let tie = yes * u128::from(rule.threshold.denominator())
            == base * u128::from(rule.threshold.numerator());
        passes &= yes > 0 && reached && !(rule.strict && tie);
    }
    if passes {
        Outcome::Passed
    } else {
        Outcome::Rejected
    }
}

/// Returns a seat's possible final states. A silent seat can do anything, and a delegator can make any choice.
pub fn ends(did: Did) -> Vec<Did> {
    match did {
        Did::Silent => vec![Did::Absent, Did::Yes, Did::No, Did::Abstain],
        Did::Carried(_) => vec![Did::Yes, Did::No, Did::Abstain],
        _ => vec![did],
    }
}

/// Enumerates all completions. In the first one, every silent seat stays silent.
pub fn completions(seats: &[Seat]) -> Vec<Vec<Seat>> {
    let mut all = vec![Vec::new()];
    for seat in seats {
        let with = |before: &Vec<Seat>| {
            let before = before.clone();
            ends(seat.did).into_iter().map(move |did| {
                let mut next = before.clone();
                next.push(Seat { did, ..*seat });
                next
            })
        };
        all = all.iter().flat_map(with).collect();
    }
    all
}

/// Returns the outcome that all completions share, by trying each one.
pub fn early_outcome(rule: &Threshold, seats: &[Seat]) -> Outcome {
    let mut outcomes = completions(seats)
        .into_iter()
        .map(|seats| outcome(rule, &seats));
    let first = outcomes.next().expect("there is always one");
    if outcomes.all(|other| other == first) {
        first
    } else {
        Outcome::Undecided
    }
}

/// Returns the crate's outcomes for the same seats, as (early, at the deadline).
pub fn answers(rule: &Threshold, seats: &[Seat]) -> (Outcome, Outcome) {
    let (electorate, tally) = tally(seats);
    let rule = Rule::Threshold(*rule);
    (
        folkmoot_rules::early_outcome(&rule, &electorate, &tally),
        folkmoot_rules::outcome(&rule, &electorate, &tally),
    )
}

/// Returns every satisfiable rule with these ratios, for each count, base and strictness.
pub fn rules(quorum: Ratio, threshold: Ratio) -> Vec<Threshold> {
    let mut rules = Vec::new();
    for count in [Count::Weight, Count::Seats, Count::Both] {
        for base in [Base::Cast, Base::Eligible] {
            for strict in [false, true] {
                let rule = Threshold {
                    quorum,
                    threshold,
                    strict,
                    base,
                    count,
                };
                if Rule::Threshold(rule).check().is_ok() {
                    rules.push(rule);
                }
            }
        }
    }
    rules
}

/// A model of consent rules that counts ballots one by one. The first seat is the proposer.
pub mod consent {
    use folkmoot_rules::{
        Choice, Consent, Counted, Electorate, Outcome, Silence, Tally, UpstreamBallot, Voter,
    };

    /// One seat.
    #[derive(Clone, Copy, Debug)]
    pub struct Seat {
        pub weight: u64,
        pub concerned: bool,
        /// The seat's ballot, or `None` while it is silent.
        pub did: Option<Did>,
    }

    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Did {
        Chose(Choice),
        /// A group's vote, interpreted under the round's ballot options.
        Told(UpstreamBallot),
        Absent,
    }

    impl Seat {
        /// Returns the choice that counts.
        fn choice(&self, rule: &Consent) -> Option<Choice> {
            match self.did? {
                Did::Chose(choice) => Some(choice),
                Did::Told(ballot) => {
                    ballot.choice_on(folkmoot_rules::Rule::Consent(*rule).ballot_options())
                }
                Did::Absent => None,
            }
        }
    }

    /// Builds the crate's electorate and tally for these seats.
    pub fn tally(rule: &Consent, seats: &[Seat]) -> (Electorate, Tally) {
        let ballot_options = folkmoot_rules::Rule::Consent(*rule).ballot_options();
        let mut tally = Tally::default();
        for (at, seat) in seats.iter().enumerate() {
            let voter = Voter {
                is_proposer: at == 0,
                is_concerned: seat.concerned,
            };
            match seat.did {
                None => {}
                Some(Did::Absent) => tally.add_absent(seat.weight, 1).expect("few seats"),
                Some(Did::Chose(choice)) => {
                    let ballot = Counted::own(choice, seat.weight);
                    tally.cast(voter, None, ballot).expect("few seats");
                }
                Some(Did::Told(ballot)) => {
                    tally
                        .add_upstream_on(ballot_options, voter, &ballot, seat.weight)
                        .expect("few seats");
                }
            }
        }
        let electorate = Electorate {
            weight: seats.iter().map(|seat| seat.weight).sum(),
            seats: seats.len().try_into().expect("few seats"),
        };
        (electorate, tally)
    }

    /// Returns the outcome at the deadline.
    pub fn outcome(rule: &Consent, seats: &[Seat]) -> Outcome {
        let choices: Vec<(usize, &Seat, Choice)> = seats
            .iter()
            .enumerate()
            .filter_map(|(at, seat)| Some((at, seat, seat.choice(rule)?)))
            .collect();
        let count = |wanted: Choice| choices.iter().filter(|(_, _, c)| *c == wanted).count();
        let all: u128 = seats.iter().map(|seat| u128::from(seat.weight)).sum();
        let weight = |of: &dyn Fn(Choice) -> bool| -> u128 {
            let these = choices.iter().filter(|(_, _, choice)| of(*choice));
            these.map(|(_, seat, _)| u128::from(seat.weight)).sum()
        };
        let unheard = match rule.silence {
            Silence::AllMustAnswer => choices.len() < seats.len(),
            Silence::MinBallots(least) => choices.len() < seats.len().min(least as usize),
            Silence::Lazy => !choices
                .iter()
                .any(|(at, _, c)| (*at != 0 || seats.len() == 1) && *c == Choice::Yes),
        };
        let thin = rule.quorum.is_some_and(|quorum| {
            weight(&|_| true) * u128::from(quorum.denominator())
                < all * u128::from(quorum.numerator())
        });
        if choices.is_empty() || unheard || thin {
            return Outcome::NoQuorum;
        }
        let passed_over = if seats.len() < rule.min_seats as usize {
            0
        } else {
            rule.max_objections as usize
        };
        let expelled = choices
            .iter()
            .any(|(_, seat, choice)| seat.concerned && *choice == Choice::Block);
        if expelled || count(Choice::Block) > passed_over {
            return Outcome::Blocked;
        }
        let too_many_aside = rule
            .max_stand_asides
            .is_some_and(|allowed| count(Choice::StandAside) > allowed as usize);
        let too_few_yes = rule.min_yes.is_some_and(|share| {
            weight(&|choice| choice == Choice::Yes) * u128::from(share.denominator())
                <= all * u128::from(share.numerator())
        });
        if too_many_aside || too_few_yes || count(Choice::Yes) == 0 {
            Outcome::Rejected
        } else {
            Outcome::Passed
        }
    }
}
