//! Splits a member group's weight in proportion to its members' votes.

use folkmoot_wire::{Coded, Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::decimal;
use crate::vocabulary::{BallotOptions, Choice, Signal, UNITS_PER_WEIGHT};

/// The largest possible electorate, in tally units. This bound also keeps the division in `portion` within 128 bits.
const MAX_OF: u128 = (u64::MAX as u128).saturating_mul(UNITS_PER_WEIGHT);

/// The proportions in which a member group's electorate voted, as parts of `of`.
///
/// The parent group splits the seat's weight by these proportions, so the member group doesn't need to know that weight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Shares {
    /// The part that voted Yes.
    #[serde(with = "decimal")]
    #[schemars(with = "String")]
    pub yes: u128,
    /// The part that voted against.
    #[serde(with = "decimal")]
    #[schemars(with = "String")]
    pub no: u128,
    /// The part that took part but voted neither for nor against.
    #[serde(with = "decimal")]
    #[schemars(with = "String")]
    pub abstain: u128,
    /// The part that didn't vote.
    #[serde(with = "decimal")]
    #[schemars(with = "String")]
    pub not_cast: u128,
    /// The sum of the four parts.
    #[serde(with = "decimal")]
    #[schemars(with = "String")]
    pub of: u128,
}

/// The reason that a set of shares is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error, Coded)]
pub enum SharesError {
    /// The total, `of`, is 0.
    #[code("shares.zero_total")]
    #[error("the shares are of nothing")]
    OfNothing,
    /// The total is larger than any electorate can be.
    #[code("shares.total_too_large")]
    #[error("the shares are of {of}, the limit is {max}", max = MAX_OF)]
    TooLarge {
        /// The total as submitted.
        of: u128,
    },
    /// The four parts don't add up to the total.
    #[code("shares.wrong_sum")]
    #[error("the shares do not add up to the {of} they are of")]
    Sum {
        /// The total as submitted.
        of: u128,
    },
}

/// A seat's weight divided among the choices, in tally units. A weight of 1 is [`UNITS_PER_WEIGHT`] units.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct SplitUnits {
    /// The part that counts as Yes.
    #[serde(with = "decimal")]
    #[schemars(with = "String")]
    pub yes: u128,
    /// The part that counts as No.
    #[serde(with = "decimal")]
    #[schemars(with = "String")]
    pub no: u128,
    /// The part that counts towards the quorum, but neither for nor against.
    #[serde(with = "decimal")]
    #[schemars(with = "String")]
    pub abstain: u128,
    /// The part that counts as not voting.
    #[serde(with = "decimal")]
    #[schemars(with = "String")]
    pub not_cast: u128,
}

impl Shares {
    /// Checks that the parts add up to a valid total. Shares come from another contract, so they can't be trusted.
    pub fn check(&self) -> Result<(), SharesError> {
        let of = self.of;
        if of == 0 {
            return Err(SharesError::OfNothing);
        }
        if of > MAX_OF {
            return Err(SharesError::TooLarge { of });
        }
        let sum = [self.yes, self.no, self.abstain, self.not_cast]
            .into_iter()
            .try_fold(0_u128, u128::checked_add);
        if sum == Some(of) {
            Ok(())
        } else {
            Err(SharesError::Sum { of })
        }
    }

    /// Returns the seat's vote when seats are counted: the larger of Yes and No. A tie abstains, unless nobody voted.
    #[must_use]
    pub fn stands_with(&self) -> Signal {
        if self.yes > self.no {
            Signal::Yes
        } else if self.no > self.yes {
            Signal::No
        } else if self.not_cast < self.of {
            Signal::Abstain
        } else {
            Signal::NotCast
        }
    }
}

/// Splits a seat's weight by the largest remainder method. Ties go to not cast, Abstain, No and Yes in that order, so
/// that they never favour the proposal.
pub fn split(shares: &Shares, seat_weight: u64) -> Result<SplitUnits, SharesError> {
    shares.check()?;
    let whole = u128::from(seat_weight).saturating_mul(UNITS_PER_WEIGHT);
    let mut parts = [shares.not_cast, shares.abstain, shares.no, shares.yes]
        .map(|s| portion(s, whole, shares.of));
    let given = parts
        .iter()
        .fold(0_u128, |sum, part| sum.saturating_add(part.0));

    // Each remainder is below `of`, and together they equal `left * of`, so no part gets more than one extra unit.
    let mut order = [0_usize, 1, 2, 3];
    // The sort is stable, so parts with equal remainders keep their order.
    order.sort_by_key(|&at| core::cmp::Reverse(parts.get(at).map_or(0, |part| part.1)));
    let mut left = whole.saturating_sub(given);
    for at in order {
        if let Some(part) = parts.get_mut(at).filter(|_| left > 0) {
            part.0 = part.0.saturating_add(1);
            left = left.saturating_sub(1);
        }
    }
    let [not_cast, abstain, no, yes] = parts.map(|part| part.0);
    Ok(SplitUnits {
        yes,
        no,
        abstain,
        not_cast,
    })
}

/// Returns the quotient and remainder of `share * whole / of`. The product has up to 168 bits, so this uses long
/// division with 32-bit digits.
///
/// Because `share` ≤ `of` < 2^84, no step exceeds 2^117. `whole` < 2^84 has three digits, and bounds the quotient.
fn portion(share: u128, whole: u128, of: u128) -> (u128, u128) {
    const DIGIT: u128 = u32::MAX as u128;
    let mut quotient = 0_u128;
    let mut remainder = 0_u128;
    for shift in [64_u32, 32, 0] {
        let digit = whole.wrapping_shr(shift) & DIGIT;
        let value = remainder
            .wrapping_shl(32)
            .wrapping_add(share.wrapping_mul(digit));
        quotient = quotient
            .wrapping_shl(32)
            .wrapping_add(value.checked_div(of).unwrap_or(0));
        remainder = value.checked_rem(of).unwrap_or(0);
    }
    (quotient, remainder)
}

/// A member group's vote, as sent to the parent group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum UpstreamBallot {
    /// The seat's whole weight goes to one choice.
    Signal(Signal),
    /// The seat's weight is split by these shares, which agree with the group's own decision.
    Split(Shares),
    /// The seat's weight is split by these shares, but the group's own decision differs from them. For example, a block stopped
    /// the proposal, or a majority missed the threshold.
    SplitAs {
        /// The group's own decision, which counts where a vote can't be split.
        word: Signal,
        /// The proportions in which the members voted.
        shares: Shares,
    },
}

impl UpstreamBallot {
    /// Builds a split ballot for a group whose own decision was `word`.
    #[must_use]
    pub fn split(word: Signal, shares: Shares) -> Self {
        if word == shares.stands_with() {
            Self::Split(shares)
        } else {
            Self::SplitAs { word, shares }
        }
    }

    /// Returns the group's own decision, which counts wherever a vote can't be split.
    #[must_use]
    pub fn signal(&self) -> Signal {
        match self {
            Self::Signal(word) | Self::SplitAs { word, .. } => *word,
            Self::Split(shares) => shares.stands_with(),
        }
    }

    /// Returns the proportions in which the members voted, or `None` if the ballot isn't split.
    #[must_use]
    pub const fn shares(&self) -> Option<&Shares> {
        match self {
            Self::Signal(_) => None,
            Self::Split(shares) | Self::SplitAs { shares, .. } => Some(shares),
        }
    }

    /// Returns the seat's vote when a threshold rule counts seats. A split ballot counts as the larger of Yes and No.
    #[must_use]
    pub fn stands_with(&self) -> Signal {
        self.shares()
            .map_or_else(|| self.signal(), Shares::stands_with)
    }

    /// Maps the group's decision to one of `ballot_options`, or returns `None` if it counts as not cast.
    #[must_use]
    pub fn choice_on(&self, ballot_options: BallotOptions) -> Option<Choice> {
        ballot_options.choice_of(self.signal())
    }
}
