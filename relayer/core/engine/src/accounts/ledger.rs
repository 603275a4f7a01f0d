//! Reads what the budgets have spent and promised today, and records new promises.
//!
//! To promise anything, read the ledger in the transaction that stores the message. Two messages then can't be promised the
//! same coins.

use std::collections::BTreeMap;

use folkmoot_plan::Kind;
use folkmoot_store::{Amounts, MAX_PAGE, Repository, StoreError};

use super::funds::{Funds, Payer, Priority, Shortfall};
use super::spending::{NEIGHBOUR, VETO};
use super::tariff::Tariff;
use crate::context::Context;

/// Seconds within which an accepted message is normally paid for.
pub(crate) const PAYMENT_DELAY: u64 = 300;
/// The counter of a member's fan-outs that have been promised, which is followed by the member.
const PROMISED: &str = "promised ";
/// The same for those that have begun.
const BEGUN: &str = "begun ";

/// Why a message can't be promised.
#[derive(Debug)]
pub(crate) enum Unpaid {
    Short(Shortfall),
    Store(StoreError),
}

impl From<Shortfall> for Unpaid {
    fn from(shortfall: Shortfall) -> Self {
        Self::Short(shortfall)
    }
}

impl From<StoreError> for Unpaid {
    fn from(error: StoreError) -> Self {
        Self::Store(error)
    }
}

/// The fee for something that one member has asked for.
#[derive(Debug, Clone)]
pub(crate) struct Claim {
    /// The group in which the fee arises.
    pub group: String,
    /// A seat number, or the address of the joint group whose proposal is passed down.
    pub member: String,
    pub priority: Priority,
    pub fee: u128,
}

impl Claim {
    fn key(&self) -> String {
        format!("{}/{}", self.group, self.member)
    }
}

/// Today's figures, for the budgets that have been loaded.
pub(crate) struct Ledger<'a> {
    context: &'a Context,
    pub tariff: Tariff,
    /// The local Unix time, whose day the budgets follow.
    now: u64,
    /// The estimated fees of pending ballots and orders, by budget.
    queued: Amounts,
    /// The same by the address that pays.
    queued_by_payer: Amounts,
    days: BTreeMap<String, Day>,
}

struct Day {
    spent: Amounts,
    fan_outs: Amounts,
}

fn get(amounts: &Amounts, key: &str) -> u128 {
    amounts.get(key).copied().unwrap_or(0)
}

fn add(amounts: &mut Amounts, key: String, amount: u128) {
    let sum = amounts.entry(key).or_default();
    *sum = sum.saturating_add(amount);
}

impl Day {
    fn spent_on(&self, is_wanted: impl Fn(&str) -> bool) -> u128 {
        let wanted = self.spent.iter().filter(|(kind, _)| is_wanted(kind));
        wanted.fold(0, |sum, (_, amount)| sum.saturating_add(*amount))
    }

    /// Returns what a member has been promised for fan-outs, and what those that have begun cost.
    fn fan_outs_of(&self, member: &str) -> (u128, u128) {
        let counter = |prefix| get(&self.fan_outs, &format!("{prefix}{member}"));
        (counter(PROMISED), counter(BEGUN))
    }

    /// Estimates what today's fan-outs have yet to pay.
    fn unpaid_fan_outs(&self) -> u128 {
        let mut by_member = BTreeMap::new();
        for (key, amount) in &self.fan_outs {
            if let Some(member) = key.strip_prefix(PROMISED).or(key.strip_prefix(BEGUN)) {
                let most = by_member.entry(member).or_insert(0_u128);
                *most = (*most).max(*amount);
            }
        }
        let all = by_member.into_values().fold(0, u128::saturating_add);
        all.saturating_sub(self.spent_on(|kind| kind.ends_with(Kind::FanOut.as_str())))
    }
}

fn fan_out_counters(budget: &str) -> String {
    format!("fan-outs {budget}")
}

fn order_counters(budget: &str) -> String {
    format!("orders {budget}")
}

impl<'a> Ledger<'a> {
    /// Starts a ledger that knows of no pending messages.
    pub(crate) fn new(context: &'a Context, tariff: Tariff) -> Self {
        Self {
            context,
            tariff,
            now: context.clock.now(),
            queued: Amounts::new(),
            queued_by_payer: Amounts::new(),
            days: BTreeMap::new(),
        }
    }

    /// Starts a ledger with all pending ballots and orders.
    pub(crate) async fn read(
        context: &'a Context,
        tariff: Tariff,
        store: &mut dyn Repository,
    ) -> Result<Self, StoreError> {
        let mut ledger = Self::new(context, tariff);
        let mut mark = 0;
        loop {
            let page = store.ballots().waiting(mark, MAX_PAGE).await?;
            for waiting in &page {
                ledger.enqueue(&waiting.group, ledger.tariff.ballots(waiting.ballots));
                mark = waiting.mark;
            }
            if page.len() < MAX_PAGE as usize {
                break;
            }
        }
        let backlogs = store.orders().backlog().await?;
        for backlog in backlogs {
            ledger.enqueue(&backlog.group, ledger.tariff.orders(&backlog));
        }
        Ok(ledger)
    }

    /// Adds the fee of a pending message. A neighbour's counts in every budget that may have to pay it.
    pub(crate) fn enqueue(&mut self, group: &str, fee: u128) {
        let accounts = &self.context.accounts;
        for budget in accounts.budgets_of(group) {
            add(&mut self.queued, budget.group, fee);
        }
        if let Some(address) = accounts.paying_address(group) {
            add(&mut self.queued_by_payer, address, fee);
        }
    }

    /// Reads the budgets that may pay for a group, unless they are loaded.
    pub(crate) async fn load(
        &mut self,
        store: &mut dyn Repository,
        group: &str,
    ) -> Result<(), StoreError> {
        for budget in self.context.accounts.budgets_of(group) {
            if !self.days.contains_key(&budget.group) {
                let mut payments = store.payments();
                let counters = fan_out_counters(&budget.group);
                let day = Day {
                    spent: payments.on_day(&budget.group, self.now).await?,
                    fan_outs: payments.counters(&counters, self.now).await?,
                };
                self.days.insert(budget.group, day);
            }
        }
        Ok(())
    }

    /// Counts the parts of a transaction's fee that other jobs have already recorded in the loaded budgets.
    pub(super) async fn add_signed(
        &mut self,
        store: &mut dyn Repository,
        hash: &str,
    ) -> Result<(), StoreError> {
        for (budget, day) in &mut self.days {
            let signed = store.payments().signed_in(hash, budget).await?;
            for (kind, amount) in signed {
                add(&mut day.spent, kind, amount);
            }
        }
        Ok(())
    }

    /// Returns today's fees of one kind in a loaded budget.
    pub(super) fn spent_on(&self, budget: &str, kind: &str) -> u128 {
        self.days.get(budget).map_or(0, |day| get(&day.spent, kind))
    }

    /// Returns the funds of each budget that may pay for a loaded group, in the order in which they are charged.
    pub(crate) fn funds(&self, group: &str, payer: Option<&Payer>) -> Vec<Funds> {
        let accounts = &self.context.accounts;
        let paying = accounts.paying_address(group).unwrap_or_default();
        let now = self.context.stamp();
        let budgets = accounts.budgets_of(group).into_iter();
        let funds = budgets.filter_map(|budget| {
            let day = self.days.get(&budget.group)?;
            let queued = get(&self.queued, &budget.group);
            let is_reserved = |kind: &str| kind == VETO || kind == Kind::RollUp.as_str();
            Some(Funds {
                budget: budget.amount,
                spent: day.spent_on(|_| true),
                queued: queued.saturating_add(day.unpaid_fan_outs()),
                denom: accounts.denom().to_owned(),
                spent_from_reserve: day.spent_on(is_reserved),
                spent_on_neighbours: (budget.is_for_neighbour)
                    .then(|| day.spent_on(|kind| kind.starts_with(NEIGHBOUR))),
                queued_elsewhere: get(&self.queued_by_payer, &paying).saturating_sub(queued),
                vote_fee: self.tariff.vote(),
                payer: payer.cloned(),
                paid_between: [now, now.saturating_add(PAYMENT_DELAY)],
                group: budget.group,
            })
        });
        funds.collect()
    }

    /// Promises to pay for a member's order, within her share.
    pub(crate) async fn promise_order(
        &mut self,
        store: &mut dyn Repository,
        claim: &Claim,
        payer: &Payer,
    ) -> Result<(), Unpaid> {
        let budget = self.find_share(store, claim, Some(payer)).await?;
        let counters = order_counters(&budget);
        let key = claim.key();
        let mut payments = store.payments();
        payments.count(&counters, &key, claim.fee, self.now).await?;
        self.enqueue(&claim.group, claim.fee);
        Ok(())
    }

    /// Promises to put a member's proposal to all member groups, within her share.
    pub(crate) async fn promise_fan_out(
        &mut self,
        store: &mut dyn Repository,
        claim: &Claim,
        payer: Option<&Payer>,
    ) -> Result<(), Unpaid> {
        let budget = self.find_share(store, claim, payer).await?;
        let key = format!("{PROMISED}{}", claim.key());
        Ok(self.count_fan_out(store, &budget, key, claim.fee).await?)
    }

    /// Approves the whole fan-out of a proposal that is on chain, once for each `round`. If it wasn't promised, it must
    /// fit into its proposer's share.
    pub(crate) async fn begin_fan_out(
        &mut self,
        store: &mut dyn Repository,
        claim: &Claim,
        round: &str,
    ) -> Result<(), Unpaid> {
        self.load(store, &claim.group).await?;
        let round = format!("round {round}");
        if self
            .days
            .values()
            .any(|day| day.fan_outs.contains_key(&round))
        {
            return Ok(());
        }
        let member = claim.key();
        let promised = self.days.iter().find(|(_, day)| {
            let (promised, begun) = day.fan_outs_of(&member);
            begun < promised
        });
        let promised = promised.map(|(budget, _)| budget.clone());
        let budget = match promised {
            Some(budget) => budget,
            None => self.find_share(store, claim, None).await?,
        };
        self.count_fan_out(store, &budget, round, 1).await?;
        let key = format!("{BEGUN}{member}");
        Ok(self.count_fan_out(store, &budget, key, claim.fee).await?)
    }

    async fn count_fan_out(
        &mut self,
        store: &mut dyn Repository,
        budget: &str,
        key: String,
        amount: u128,
    ) -> Result<(), StoreError> {
        let counters = fan_out_counters(budget);
        let mut payments = store.payments();
        payments.count(&counters, &key, amount, self.now).await?;
        if let Some(day) = self.days.get_mut(budget) {
            add(&mut day.fan_outs, key, amount);
        }
        Ok(())
    }

    /// Returns the first budget in which the member's share covers the claim.
    async fn find_share(
        &mut self,
        store: &mut dyn Repository,
        claim: &Claim,
        payer: Option<&Payer>,
    ) -> Result<String, Unpaid> {
        self.load(store, &claim.group).await?;
        let member = claim.key();
        let mut candidates = Vec::new();
        for funds in self.funds(&claim.group, payer) {
            let counters = order_counters(&funds.group);
            let orders = store.payments().counters(&counters, self.now).await?;
            let day = self.days.get(&funds.group);
            let (promised, begun) = day.map_or((0, 0), |day| day.fan_outs_of(&member));
            let used = get(&orders, &member).saturating_add(promised.max(begun));
            candidates.push((funds, used));
        }
        let check =
            |(funds, used): &(Funds, u128)| funds.check_share(claim.priority, claim.fee, *used);
        Ok(first_that_passes(candidates, check)?.0.group)
    }
}

/// Returns the first candidate that passes the check, or else the first one's shortfall.
pub(crate) fn first_that_passes<T>(
    candidates: Vec<T>,
    check: impl Fn(&T) -> Result<(), Shortfall>,
) -> Result<T, Shortfall> {
    let mut first = None;
    for candidate in candidates {
        match check(&candidate) {
            Ok(()) => return Ok(candidate),
            Err(shortfall) => first = first.or(Some(shortfall)),
        }
    }
    Err(first.unwrap_or_else(|| Shortfall {
        limit: super::Limit::Budget,
        detail: "the relayer's groups have just changed; try again".to_owned(),
    }))
}
