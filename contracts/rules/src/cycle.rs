//! Arithmetic for funding cycles: a pledge's share of the remaining pool, and its voting weight. It uses only integers,
//! and never hands out more than the pool holds.

/// The maximum weight of a contribution. Larger totals are scaled down, so that any electorate's total weight fits.
const MOST_WEIGHT: u64 = 1_000_000_000_000;

/// Returns a pledge's share of the money left in its cycle, ⌊pledge · rest / pledges⌋, or 0 if nothing was pledged. The
/// shares never add up to more than `rest`, and rounding loses less than one coin per pledge.
///
/// ```
/// use folkmoot_rules::share;
/// assert_eq!(share(6_000, 10_000, 30_000), 2_000);
/// assert_eq!(share(1, 10, 3), 3);
/// ```
#[must_use]
pub const fn share(pledge: u128, rest: u128, pledges: u128) -> u128 {
    if pledges == 0 {
        return 0;
    }
    let (mut quotient, mut remainder) = (0_u128, 0_u128);
    let mut bit = u128::BITS;
    // Long division, one bit of `rest` at a time, which avoids computing the 256-bit product.
    while bit > 0 {
        bit = bit.saturating_sub(1);
        let (carry, doubled) = add_within(remainder, remainder, pledges);
        quotient = quotient.saturating_mul(2).saturating_add(carry);
        remainder = doubled;
        if rest.wrapping_shr(bit) & 1 == 1 {
            let (carry, added) = add_within(remainder, pledge, pledges);
            quotient = quotient.saturating_add(carry);
            remainder = added;
        }
    }
    quotient
}

/// Adds modulo `bound`, and returns the carry and the remainder. `one` must be below `bound`. `other` is capped at
/// `bound`, because a pledge larger than the total of all pledges would claim coins that don't exist.
const fn add_within(one: u128, other: u128, bound: u128) -> (u128, u128) {
    let room = bound.saturating_sub(other);
    if one >= room {
        (1, one.saturating_sub(room))
    } else {
        (0, one.saturating_add(other))
    }
}

/// Returns a contribution's voting weight. This is its amount, scaled down to a share of 10^12 if `all` contributions
/// together exceed that. Any contribution above 0 has a weight of at least 1.
#[must_use]
pub fn contribution_weight(contribution: u128, all: u128) -> u64 {
    let whole = u128::from(MOST_WEIGHT);
    let weight = if all <= whole {
        contribution
    } else {
        share(contribution, whole, all).max(u128::from(contribution > 0))
    };
    u64::try_from(weight).unwrap_or(MOST_WEIGHT)
}
