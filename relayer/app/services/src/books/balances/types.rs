//! The result of the calculation, which the venture's site sends to its partners.
//!
//! Amounts are in the currency's smallest unit, times in Unix seconds, and groups are named by address.

use folkmoot_api::accounts::{Accounts, Period};
use serde::{Deserialize, Serialize};

use crate::books::bank_transfers::claim::Claim;

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Balances {
    /// Only the periods whose figures differ from the contract's.
    pub(crate) periods: Vec<FairPeriod>,
    pub(crate) items: Vec<DatedItem>,
    pub(crate) partners: Vec<Standing>,
    pub(crate) changes: Vec<Change>,
    pub(crate) claims: Vec<Claim>,
    /// The entry that would bring running books to the free money.
    pub(crate) correction: i64,
    /// The part of the contract's spendable money that isn't free.
    pub(crate) reserved: i64,
    /// How much more the holder's bank account has than the books, once every balance is paid.
    pub(crate) unbooked: i64,
    /// Only in the figures that another site receives. The venture's own site reads the creditors' accounts.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) unpaid_dues: Vec<UnpaidDues>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct FairPeriod {
    pub(crate) booked: Period,
    pub(crate) fair: Period,
}

/// Money that counts in another way than the contract says, or an entry that never counted.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct DatedItem {
    /// Such as `2027-01-04`.
    pub(crate) date: String,
    pub(crate) recorded_at: u64,
    pub(crate) description: String,
    /// Negative for a cost.
    pub(crate) amount: i64,
    /// The partners of its period, with their numbers in the ratio.
    pub(crate) ratio: Vec<(String, i64)>,
    /// The partners of that period and of every later one.
    pub(crate) readers: Vec<String>,
    pub(crate) outcome: Outcome,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Outcome {
    Late,
    /// Closed books can't take a cost, so only this item says that it has left the holder's bank account.
    PaidAfterClosing {
        holder: String,
    },
    Discarded {
        reason: String,
    },
    Lapsed,
}

impl DatedItem {
    pub(crate) const fn counts(&self) -> bool {
        matches!(
            self.outcome,
            Outcome::Late | Outcome::PaidAfterClosing { .. }
        )
    }

    pub(crate) fn concerns(&self, group: &str) -> bool {
        self.readers.iter().any(|reader| reader == group)
    }
}

#[derive(Debug, Clone, Hash, Serialize, Deserialize)]
pub(crate) struct UnpaidDues {
    /// The creditor's name, because a partner's site may have no copy of that group.
    pub(crate) creditor: String,
    pub(crate) owed: u64,
    /// The creditor's currency, which may differ from the venture's.
    pub(crate) denom: String,
}

/// One group's figures.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Standing {
    pub(crate) group: String,
    pub(crate) has_left: bool,
    pub(crate) booked_refunds: i64,
    pub(crate) adjustment: i64,
    pub(crate) borne: i64,
    /// The amount that has yet to be transferred to it. Negative if it owes money.
    pub(crate) owed: i64,
    /// Whether a claim has replaced the unpaid part of the contract's refunds.
    pub(crate) is_netted: bool,
    /// The amount that its own books must enter without a transfer, because it holds or held the money.
    pub(crate) own_gain: i64,
    /// The amount that it has received for old claims, which counts once it leaves.
    pub(crate) deferred: i64,
    /// A debt that only the upgrade created, and that doesn't count yet.
    pub(crate) unconfirmed: i64,
    /// The two treasurers confirm that debt under this claim's key.
    pub(crate) confirmation: Option<Claim>,
    /// Set if the upgrade changed how its money is counted.
    pub(crate) upgraded_at: Option<u64>,
}

/// How much more is due for one of the contract's refunds or handovers.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Change {
    pub(crate) key: String,
    pub(crate) from: String,
    pub(crate) to: String,
    pub(crate) amount: i64,
}

impl Balances {
    pub(crate) fn standing(&self, group: &str) -> Option<&Standing> {
        self.partners
            .iter()
            .find(|standing| standing.group == group)
    }

    pub(crate) fn fair<'p>(&'p self, booked: &'p Period) -> &'p Period {
        let found = self.periods.iter().find(|period| period.booked == *booked);
        found.map_or(booked, |period| &period.fair)
    }

    pub(crate) fn fair_accounts(&self, booked: &Accounts) -> Accounts {
        let mut accounts = booked.clone();
        for period in accounts.waiting.iter_mut().chain([&mut accounts.current]) {
            *period = self.fair(period).clone();
        }
        accounts
    }

    /// Whether another site's figures are safe to calculate with.
    pub(crate) fn is_plausible(&self) -> bool {
        const MAX_DEBTS: usize = 2_000;
        [self.partners.len(), self.claims.len(), self.changes.len()]
            .iter()
            .all(|count| *count <= MAX_DEBTS)
            && self.unpaid_dues.len() <= MAX_DEBTS
            && self
                .periods
                .iter()
                .all(|period| period.fair.accounts.len() == period.booked.accounts.len())
    }

    /// Keeps only what a former or an invited partner may read.
    pub(crate) fn keep_own(&mut self, partner: &str, is_invited: bool) {
        self.periods.retain(|period| {
            period.booked.partner(partner).is_some()
                || (is_invited && period.booked.ended_at.is_none())
        });
        self.items.retain(|item| item.concerns(partner));
        for item in &mut self.items {
            item.readers.retain(|reader| reader == partner);
        }
        self.partners.retain(|standing| standing.group == partner);
        self.changes
            .retain(|change| change.from == partner || change.to == partner);
        self.claims.retain(|claim| claim.involves(partner));
        self.unpaid_dues.retain(|_| is_invited);
        self.correction = 0;
        self.reserved = 0;
        self.unbooked = 0;
    }
}
