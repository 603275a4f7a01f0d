//! Divides the periods again, with each amount in the period to which it belongs.

use std::collections::BTreeMap;

use folkmoot_api::accounts::Period;

use crate::facts::{HeldPeriod, Item, total};

/// One group's sums over all its memberships.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Figures {
    /// Whether it has been settled with at least once.
    pub has_left: bool,
    /// Its refunds according to the contract, before unpaid shares.
    pub booked_refunds: i64,
    /// How much higher its fair refunds are.
    pub adjustment: i64,
    /// The costs above all parts that it was left with as account holder.
    pub borne: i64,
    /// How much less its bank account received as account holder than the contract assumes.
    pub advanced: i64,
}

impl Figures {
    /// Returns how much more its own books should end with than the contract gives it.
    pub const fn gain(self) -> i64 {
        self.adjustment.saturating_sub(self.borne)
    }

    /// Returns how much more its bank account should receive than the contract gives it.
    pub const fn difference(self) -> i64 {
        self.gain().saturating_add(self.advanced)
    }
}

/// The accounts as they would be if everything had been recorded on time.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Fair {
    /// One for each of the contract's periods.
    pub periods: Vec<Period>,
    pub groups: BTreeMap<String, Figures>,
    /// The amount by which refunds that are still waiting will exceed the contract's.
    pub waiting: i64,
    /// The costs above all current parts, which later income or shares pay first.
    pub shortfall: i64,
}

/// How much more each seat brings into the next period than the contract says.
type Carried = BTreeMap<u32, i64>;

fn signed(amount: impl Into<u128>) -> i64 {
    amount.into().try_into().unwrap_or(i64::MAX)
}

fn add(sum: &mut i64, amount: i64) {
    *sum = sum.saturating_add(amount);
}

impl Fair {
    /// `periods` are oldest first. The `heir` gets whatever the last period keeps.
    pub fn replay(periods: &[HeldPeriod], items: &[Item], heir: Option<&str>) -> Self {
        let mut fair = Self::default();
        let mut carried = Carried::new();
        for (index, held) in periods.iter().enumerate() {
            let late = total(items.iter().map(|item| item.effect_on(index)));
            let period = fair.open(&held.period, &carried, late);
            carried = fair.divide(held, &period);
            fair.periods.push(period);
            if let Some(heir) = heir.filter(|_| held.is_last() && held.is_settled) {
                let figures = fair.figures_mut(heir);
                figures.has_left = true;
                add(&mut figures.adjustment, total(carried.values().copied()));
            }
        }
        for (holder, amount) in items.iter().filter_map(Item::advance) {
            add(&mut fair.figures_mut(holder).advanced, amount);
        }
        fair
    }

    pub fn figures(&self, group: &str) -> Figures {
        self.groups.get(group).copied().unwrap_or_default()
    }

    pub fn figures_mut(&mut self, group: &str) -> &mut Figures {
        self.groups.entry(group.to_owned()).or_default()
    }

    /// Returns a period with its fair opening figures and total.
    ///
    /// It changes the contract's opening figures, and doesn't replace them. They already lack whatever a leaver with
    /// unpaid shares owes a partner directly.
    fn open(&mut self, booked: &Period, carried: &Carried, late: i64) -> Period {
        let mut period = booked.clone();
        for account in &mut period.accounts {
            let change = carried.get(&account.seat.0).copied().unwrap_or(0);
            let opening = signed(account.opening).saturating_add(change);
            account.opening = opening.max(0).unsigned_abs().into();
            // The partner was paid more directly than its fair part, so it has some of the venture's money.
            add(
                &mut self.figures_mut(&account.group).adjustment,
                opening.min(0),
            );
        }
        let result = signed(booked.total) - signed(booked.capital());
        let sum = total([signed(period.capital()), result, late, -self.shortfall]);
        self.shortfall = sum.saturating_neg().max(0);
        period.total = sum.max(0).unsigned_abs().into();
        period
    }

    /// Compares a period's fair parts with the contract's.
    fn divide(&mut self, held: &HeldPeriod, period: &Period) -> Carried {
        let mut carried = Carried::new();
        let parts = period.parts().into_iter().zip(held.period.parts());
        for (account, (fair, booked)) in period.accounts.iter().zip(parts) {
            carried.insert(account.seat.0, signed(fair.kept) - signed(booked.kept));
            let adjustment = signed(fair.refund) - signed(booked.refund);
            if !held.is_settled {
                add(&mut self.waiting, adjustment.max(0));
            } else if account.exit.is_some() {
                let figures = self.figures_mut(&account.group);
                figures.has_left = true;
                add(&mut figures.booked_refunds, signed(booked.refund));
                add(&mut figures.adjustment, adjustment);
            }
        }
        let holder = period.partner(&held.holder);
        if held.is_last() || holder.is_some_and(|account| account.exit.is_some()) {
            let shortfall = std::mem::take(&mut self.shortfall);
            if held.is_settled {
                add(&mut self.figures_mut(&held.holder).borne, shortfall);
            }
        }
        carried
    }
}
