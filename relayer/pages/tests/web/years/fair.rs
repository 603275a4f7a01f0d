//! What each club should be worth, in cents. This model knows nothing of entries, transfers or delays, because none of
//! them may change a fair amount.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::clubs::ClubName;

#[derive(Debug)]
struct Partner {
    club: ClubName,
    /// Its first share.
    ratio: i64,
    /// Its part at the last change of partners, and the shares that it has approved since.
    capital: i64,
}

#[derive(Debug)]
pub(super) struct Fair {
    /// Each club's money outside the venture.
    own: BTreeMap<ClubName, i64>,
    /// In the order in which they joined.
    partners: Vec<Partner>,
    /// The venture's income less its costs since the last change of partners.
    result: i64,
}

/// Rounds down, also for a loss, and gives the spare cents to the largest remainders.
fn add_by_ratio(parts: &mut [i64], amount: i64, ratio: &[i64]) {
    let total: i64 = ratio.iter().sum();
    assert!(total > 0, "the venture has spent more than its parts");
    let mut spare = amount;
    for (part, weight) in parts.iter_mut().zip(ratio) {
        let piece = (amount * weight).div_euclid(total);
        *part += piece;
        spare -= piece;
    }
    let mut order: Vec<_> = (0..ratio.len()).collect();
    order.sort_by_key(|index| Reverse((amount * ratio[*index]).rem_euclid(total)));
    for index in order.into_iter().take(spare.try_into().unwrap()) {
        parts[index] += 1;
    }
}

impl Fair {
    pub(super) fn new(opening_balance: i64, shares: &[(ClubName, i64)]) -> Self {
        let mut fair = Self {
            own: ClubName::ALL.map(|club| (club, opening_balance)).into(),
            partners: Vec::new(),
            result: 0,
        };
        for (club, share) in shares {
            fair.join(*club, *share);
        }
        fair
    }

    pub(super) fn partners(&self) -> Vec<ClubName> {
        self.partners.iter().map(|partner| partner.club).collect()
    }

    pub(super) fn own(&self, club: ClubName) -> i64 {
        self.own[&club]
    }

    pub(super) fn part(&self, club: ClubName) -> i64 {
        self.parts()[self.place_of(club)]
    }

    pub(super) fn add_own(&mut self, club: ClubName, amount: i64) {
        *self.own.get_mut(&club).unwrap() += amount;
    }

    /// A cost is negative.
    pub(super) const fn add_joint(&mut self, amount: i64) {
        self.result += amount;
    }

    pub(super) fn pay_in(&mut self, club: ClubName, amount: i64) {
        let place = self.place_of(club);
        self.partners[place].capital += amount;
        self.add_own(club, -amount);
    }

    pub(super) fn join(&mut self, club: ClubName, share: i64) {
        self.end_period();
        self.partners.push(Partner {
            club,
            ratio: share,
            capital: 0,
        });
        self.pay_in(club, share);
    }

    pub(super) fn leave(&mut self, club: ClubName) {
        self.end_period();
        let partner = self.partners.remove(self.place_of(club));
        self.add_own(club, partner.capital);
    }

    pub(super) fn close(&mut self) {
        self.end_period();
        for partner in std::mem::take(&mut self.partners) {
            self.add_own(partner.club, partner.capital);
        }
    }

    fn place_of(&self, club: ClubName) -> usize {
        self.partners
            .iter()
            .position(|partner| partner.club == club)
            .unwrap()
    }

    /// Nobody loses more than it approved, so the others bear a partner's deficit.
    fn parts(&self) -> Vec<i64> {
        let mut parts: Vec<_> = self
            .partners
            .iter()
            .map(|partner| partner.capital)
            .collect();
        let mut ratio: Vec<_> = self.partners.iter().map(|partner| partner.ratio).collect();
        let mut to_share = self.result;
        while to_share != 0 {
            add_by_ratio(&mut parts, to_share, &ratio);
            to_share = 0;
            for (part, weight) in parts.iter_mut().zip(&mut ratio) {
                if *part <= 0 {
                    to_share += std::mem::take(part);
                    *weight = 0;
                }
            }
        }
        parts
    }

    fn end_period(&mut self) {
        let parts = self.parts();
        for (partner, part) in self.partners.iter_mut().zip(parts) {
            partner.capital = part;
        }
        self.result = 0;
    }
}
