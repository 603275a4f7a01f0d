//! Which groups the relayer serves, which account signs for each, and whose budget pays for each.

use std::collections::{BTreeMap, BTreeSet};

use crate::settings::Fees;

/// The most budgets that are tried for one neighbour.
const MAX_SPONSORS: usize = 8;

/// How a group came to be served.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Service {
    /// The configuration names the group, and the account at this address.
    Configured(String),
    /// The program that embeds the engine has added the group with this account.
    Added(String),
    /// The carrier signs for the group. A subgroup shares the budget of the group at this address.
    Hosted(Option<String>),
}

/// A daily budget that may pay for a group.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Budget {
    /// The served group that owns the budget.
    pub group: String,
    pub amount: u128,
    /// Whether it pays for a group that is only linked to its owner.
    pub is_for_neighbour: bool,
}

#[derive(Debug)]
pub(super) struct Served {
    pub fees: Fees,
    pub groups: BTreeMap<String, Service>,
    /// The carrier's address.
    pub carrier: Option<String>,
    /// For each neighbour, the served groups that brought it in.
    pub sponsors: BTreeMap<String, BTreeSet<String>>,
}

impl Served {
    /// Returns the address of a served group's own account.
    pub(super) fn account_of(&self, group: &str) -> Option<&str> {
        match self.groups.get(group)? {
            Service::Configured(account) | Service::Added(account) => Some(account),
            Service::Hosted(_) => self.carrier.as_deref(),
        }
    }

    /// Returns the addresses that sign for anything, some of them more than once.
    pub(super) fn accounts(&self) -> impl Iterator<Item = &str> {
        let own = self
            .groups
            .keys()
            .filter_map(|group| self.account_of(group));
        own.chain(self.carrier.as_deref())
    }

    /// Records which groups a served group is linked to. A former neighbour is still followed, so it keeps its last
    /// sponsor.
    pub(super) fn set_neighbours(&mut self, group: &str, neighbours: &BTreeSet<String>) {
        for (neighbour, sponsors) in &mut self.sponsors {
            if sponsors.len() > 1 && !neighbours.contains(neighbour) {
                sponsors.remove(group);
            }
        }
        for neighbour in neighbours {
            let sponsors = self.sponsors.entry(neighbour.clone()).or_default();
            sponsors.insert(group.to_owned());
        }
    }

    /// Returns the budgets that may pay for a group, at least one. The relayer's own expenses, such as uploads, have a
    /// budget under their own name.
    pub(super) fn budgets_of(&self, group: &str) -> Vec<Budget> {
        let budget = |group: &str, is_for_neighbour| {
            let owner = match self.groups.get(group) {
                Some(Service::Hosted(Some(parent))) => parent.as_str(),
                _ => group,
            };
            Budget {
                group: owner.to_owned(),
                amount: self.fees.budget_of(owner),
                is_for_neighbour,
            }
        };
        let sponsors = self.sponsors.get(group);
        let Some(sponsors) = sponsors.filter(|_| self.account_of(group).is_none()) else {
            return vec![budget(group, false)];
        };
        let (current, former): (Vec<&String>, Vec<&String>) =
            (sponsors.iter()).partition(|sponsor| self.groups.contains_key(*sponsor));
        let sponsors = if current.is_empty() { former } else { current };
        let budgets = sponsors.into_iter().take(MAX_SPONSORS);
        let mut budgets: Vec<Budget> = budgets.map(|sponsor| budget(sponsor, true)).collect();
        budgets.sort_by(|one, other| one.group.cmp(&other.group));
        budgets.dedup();
        budgets
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_group_gets_no_further_budget_by_founding_or_joining_others() {
        let groups = [
            ("club", Service::Hosted(None)),
            ("committee", Service::Hosted(Some("club".to_owned()))),
            ("shop", Service::Configured("account".to_owned())),
        ];
        let mut served = Served {
            fees: Fees::at("1ustake".parse().unwrap()),
            groups: groups.map(|(group, how)| (group.to_owned(), how)).into(),
            carrier: Some("carrier".to_owned()),
            sponsors: BTreeMap::new(),
        };
        let owners = |served: &Served, group| -> Vec<String> {
            let budgets = served.budgets_of(group).into_iter();
            budgets.map(|budget| budget.group).collect()
        };
        let neighbours = ["joint", "shop"].map(str::to_owned).into();
        for group in ["club", "committee", "shop"] {
            served.set_neighbours(group, &neighbours);
        }
        assert_eq!(owners(&served, "committee"), ["club"]);
        assert_eq!(owners(&served, "shop"), ["shop"]);
        assert_eq!(owners(&served, "joint"), ["club", "shop"]);
        for group in ["shop", "committee", "club"] {
            served.set_neighbours(group, &BTreeSet::new());
        }
        assert_eq!(owners(&served, "joint"), ["club"]);
    }
}
