//! Tallies in which every voter has one vote. Votes are given as the numbers of Yes, No and Abstain.

use folkmoot_rules::{Electorate, Outcome, Rule, Tally, UNITS_PER_WEIGHT, outcome};

#[inline(never)]
pub(crate) fn tally_from_counts([yes, no, abstain]: [u32; 3]) -> Tally {
    let mut tally = Tally::default();
    for (measure, unit) in [(&mut tally.seats, 1), (&mut tally.weight, UNITS_PER_WEIGHT)] {
        let scaled = |votes: u32| u128::from(votes).wrapping_mul(unit);
        measure.yes = scaled(yes);
        measure.no = scaled(no);
        measure.abstain = scaled(abstain);
    }
    tally
}

#[inline(never)]
pub(crate) fn passes(rule: &Rule, voters: u32, votes: [u32; 3]) -> bool {
    let electorate = Electorate {
        weight: voters.into(),
        seats: voters,
    };
    outcome(rule, &electorate, &tally_from_counts(votes)) == Outcome::Passed
}
