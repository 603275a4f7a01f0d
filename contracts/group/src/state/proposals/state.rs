//! The stored form of the part of a proposal that ballots rewrite: its tally and its progress. It is a separate record,
//! in which the fields that most proposals never need take one byte.

use folkmoot_rules::{Carried, Electorate, Measure, Tally};
use folkmoot_wire::{Decode, Encode};

use crate::state::proposals::proposal::{Contested, FallbackRound, Progress, Proposal};

/// The tally by weight (in millionths), the tally by seats, and the progress. Each tally is yes, no, abstain and not
/// cast.
#[derive(Encode, Decode, Default)]
pub(crate) struct ProposalState(
    [u128; 4],
    [u128; 4],
    Progress,
    #[serde(default)] Option<Box<RareState>>,
);

/// The rarely used state, in order: stand-asides and blocks (each by weight and seats), whether the proposer voted yes,
/// the number of blocks by affected seats, the progress after blocks, and the fallback round. The last field holds any
/// delegated votes, by weight and seats, for the deciding round and then the fallback round.
#[derive(Encode, Decode, Default, PartialEq, Eq)]
struct RareState(
    [u128; 2],
    [u128; 2],
    bool,
    u32,
    Contested,
    Option<([u128; 4], [u128; 4], Electorate)>,
    Vec<[u128; 4]>,
);

impl ProposalState {
    // Not inlined into callers, because the chain rejects functions with more than 100 local variables.
    #[inline(never)]
    pub(crate) fn from_proposal(proposal: &Proposal) -> Self {
        let Tally {
            weight,
            seats,
            proposer_yes,
            concerned_objections,
            carried,
        } = proposal.tally;
        let FallbackRound { tally, asked } = *proposal.contested.fallback;
        let fallback = (tally != Tally::default() || asked != Electorate::default()).then(|| {
            (
                encode_counts(tally.weight),
                encode_counts(tally.seats),
                asked,
            )
        });
        let consent = RareState(
            [weight.stand_aside, seats.stand_aside],
            [weight.block, seats.block],
            proposer_yes,
            concerned_objections,
            proposal.contested.clone(),
            fallback,
            encode_delegated_votes(carried, tally.carried),
        );
        Self(
            encode_counts(weight),
            encode_counts(seats),
            proposal.progress.clone(),
            (consent != RareState::default()).then(|| Box::new(consent)),
        )
    }

    #[inline(never)]
    pub(crate) fn apply_to(self, proposal: &mut Proposal) {
        let mut tally = Tally {
            weight: decode_counts(self.0),
            seats: decode_counts(self.1),
            ..Tally::default()
        };
        if let Some(consent) = self.3 {
            let RareState(
                aside,
                block,
                proposer_yes,
                concerned_objections,
                after,
                fallback,
                carried,
            ) = *consent;
            [tally.weight.stand_aside, tally.seats.stand_aside] = aside;
            [tally.weight.block, tally.seats.block] = block;
            tally.proposer_yes = proposer_yes;
            tally.concerned_objections = concerned_objections;
            proposal.contested = after;
            let mut carried = carried.into_iter();
            tally.carried = decode_delegated_votes(&mut carried);
            if let Some((weight, seats, asked)) = fallback {
                *proposal.contested.fallback = FallbackRound {
                    tally: Tally {
                        weight: decode_counts(weight),
                        seats: decode_counts(seats),
                        carried: decode_delegated_votes(&mut carried),
                        ..Tally::default()
                    },
                    asked,
                };
            }
        }
        proposal.tally = tally;
        proposal.progress = self.2;
    }
}

/// Encodes the delegated votes of the deciding round and the fallback round. Empty if there are none.
#[inline(never)]
fn encode_delegated_votes(now: Carried, later: Carried) -> Vec<[u128; 4]> {
    if now.is_nothing() && later.is_nothing() {
        return Vec::new();
    }
    vec![
        encode_counts(now.weight),
        encode_counts(now.seats),
        encode_counts(later.weight),
        encode_counts(later.seats),
    ]
}

/// Decodes the delegated votes of the next round.
#[inline(never)]
fn decode_delegated_votes(stored: &mut impl Iterator<Item = [u128; 4]>) -> Carried {
    let mut next = || stored.next().map(decode_counts).unwrap_or_default();
    Carried {
        weight: next(),
        seats: next(),
    }
}

/// Encodes the four counts that a threshold rule uses.
const fn encode_counts(measure: Measure) -> [u128; 4] {
    [measure.yes, measure.no, measure.abstain, measure.not_cast]
}

fn decode_counts([yes, no, abstain, not_cast]: [u128; 4]) -> Measure {
    Measure {
        yes,
        no,
        abstain,
        not_cast,
        ..Measure::default()
    }
}
