//! What a group can still spend, given its budget, its fee grant, the balance and the messages that it has been promised.

use folkmoot_chain::{ChainError, Client, FeeGrant, GasPrice, Node};

/// The gas that an account must be able to pay for: one roll-up, with a margin.
pub const VOTE_GAS: u64 = 500_000;

/// How much of a day's budget a message may use.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Priority {
    /// 60%, for actions of which one member can send many.
    Order,
    /// 80%, for ballots and the relayer's own jobs.
    Vote,
    /// All of it, for roll-ups and vetoes.
    Reserve,
}

impl Priority {
    const fn percent_kept(self) -> u128 {
        match self {
            Self::Order => 40,
            Self::Vote => 20,
            Self::Reserve => 0,
        }
    }
}

/// Why a fee can't be paid.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Shortfall {
    /// The limit that the fee exceeds.
    pub limit: Limit,
    /// A sentence with the amounts.
    pub detail: String,
}

/// Something that limits fees.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Limit {
    /// The group's daily budget.
    Budget,
    /// One member's part of the budget.
    Share,
    /// The setting `max_gas_price`.
    Price,
    /// The balance or the fee grant of this account.
    Account(String),
}

/// An account that signs transactions, and the source of its fees.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Payer {
    /// The signing account's address.
    pub account: String,
    /// The address that should pay through a fee grant, if any.
    pub granter: Option<String>,
    /// The granter's grant, if it exists.
    pub grant: Option<FeeGrant>,
    /// The balance of the granter, or else of the account.
    pub balance: u128,
}

impl Payer {
    /// Queries the grant and the balance. If gas is free, an account that exists counts as having one coin.
    pub async fn read(
        client: &Client,
        account: &str,
        granter: Option<&str>,
        price: &GasPrice,
    ) -> Result<Self, ChainError> {
        let grant = match granter {
            Some(granter) => client.fee_grant(granter, account, price.denom()).await?,
            None => None,
        };
        let paying = granter.unwrap_or(account);
        let balance = match price.fee(VOTE_GAS) {
            0 => u128::from(client.account(paying).await?.is_some()),
            _ => client.balance(paying, price.denom()).await?,
        };
        Ok(Self {
            account: account.to_owned(),
            granter: granter.map(str::to_owned),
            grant,
            balance,
        })
    }

    /// Returns the most that the account can pay at the Unix time `now`.
    pub fn available(&self, now: u64) -> u128 {
        self.balance.min(self.granted(now))
    }

    fn granted(&self, now: u64) -> u128 {
        match self.granter {
            Some(_) => self.grant.map_or(0, |grant| grant.available(now)),
            None => u128::MAX,
        }
    }

    /// Checks that the account can pay an amount at the Unix time `now`. `what` names the messages that cost so much.
    pub fn check(&self, now: u64, needed: u128, what: &str, denom: &str) -> Result<(), Shortfall> {
        if self.available(now) >= needed.max(1) {
            return Ok(());
        }
        let cost = format!("{what} may take {needed}{denom}");
        Err(match &self.granter {
            Some(granter) if self.granted(now) < needed.max(1) => {
                self.grant_shortfall(granter, now, &cost, denom)
            }
            _ => self.balance_shortfall(&cost, denom),
        })
    }

    fn grant_shortfall(&self, granter: &str, now: u64, cost: &str, denom: &str) -> Shortfall {
        let account = &self.account;
        let name = format!("the fee grant from {granter} to account {account}");
        let detail = match self.grant {
            None => format!("account {account} has no fee grant from {granter}"),
            Some(grant) if grant.expires.is_some_and(|expires| expires <= now) => {
                format!("{name} has expired, or is about to")
            }
            Some(grant) if grant.excludes_calls => format!("{name} doesn't cover contract calls"),
            Some(grant) => format!(
                "{name} has {}{denom} left, and {cost}",
                grant.available(now)
            ),
        };
        let limit = Limit::Account(account.clone());
        Shortfall { limit, detail }
    }

    fn balance_shortfall(&self, cost: &str, denom: &str) -> Shortfall {
        let address = self.granter.as_ref().unwrap_or(&self.account);
        let balance = self.balance;
        Shortfall {
            limit: Limit::Account(address.clone()),
            detail: format!("account {address} has {balance}{denom}, and {cost}: send it some"),
        }
    }
}

/// The state of one daily budget, and of the account that pays from it. Amounts are in `denom`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Funds {
    /// The address of the served group that owns the budget.
    pub group: String,
    /// The most that the group may cost in a UTC day.
    pub budget: u128,
    /// The fees paid today.
    pub spent: u128,
    /// The estimated fees of the accepted messages that aren't on chain yet.
    pub queued: u128,
    pub(super) denom: String,
    /// The part of `spent` that paid for roll-ups and vetoes.
    pub(super) spent_from_reserve: u128,
    /// The part of `spent` that paid for neighbours, if these are a neighbour's funds. Together they may use half.
    pub(super) spent_on_neighbours: Option<u128>,
    /// Like `queued`, for the other budgets that are paid from the same balance.
    pub(super) queued_elsewhere: u128,
    /// The fee for [`VOTE_GAS`], which only roll-ups and vetoes may take from an account.
    pub(super) vote_fee: u128,
    /// `None` leaves the grant and the balance to the chain.
    pub(super) payer: Option<Payer>,
    /// The first and last Unix times at which the fee may be paid.
    pub(super) paid_between: [u64; 2],
}

impl Funds {
    /// Returns the most that can still be promised to messages of this priority.
    pub fn spendable(&self, priority: Priority) -> u128 {
        let Some(payer) = self.payer_after_others() else {
            return self.budget_left(priority);
        };
        let available = payer.available(self.worst_time());
        let in_account = available.saturating_sub(self.kept_in_account(priority));
        in_account.min(self.budget_left(priority))
    }

    /// Checks that a fee is [spendable](Self::spendable), and otherwise names the limit that it exceeds.
    pub fn check(&self, priority: Priority, fee: u128) -> Result<(), Shortfall> {
        if let Some(payer) = self.payer_after_others() {
            let needed = fee.saturating_add(self.kept_in_account(priority));
            let what = "this message, with those before it and the reserve,";
            payer.check(self.worst_time(), needed, what, &self.denom)?;
        }
        if fee <= self.budget_left(priority) {
            return Ok(());
        }
        let Self {
            group,
            budget,
            spent,
            queued,
            denom,
            ..
        } = self;
        let kept = match (priority.percent_kept(), self.spent_on_neighbours) {
            (0, _) => String::new(),
            (kept, None) => format!(", {kept}% is kept for more urgent messages"),
            (_, Some(_)) => ", linked groups may use less than half".to_owned(),
        };
        let detail = format!(
            "group {group} has spent {spent}{denom} of its budget of {budget}{denom} today{kept}, and {queued}{denom} \
             are promised, so {fee}{denom} more can't be paid; the budget renews at midnight UTC"
        );
        let limit = Limit::Budget;
        Err(Shortfall { limit, detail })
    }

    /// Like [`Self::check`], for a member who has `used` this much today. After her first message, she must leave the
    /// others at least as much as she uses.
    pub(crate) fn check_share(
        &self,
        priority: Priority,
        fee: u128,
        used: u128,
    ) -> Result<(), Shortfall> {
        self.check(priority, fee)?;
        let left = self.spendable(priority).saturating_sub(fee);
        if used == 0 || used.saturating_add(fee) <= left {
            return Ok(());
        }
        let Self { group, denom, .. } = self;
        let detail = format!(
            "this member has used {used}{denom} of the budget of group {group} today, and {fee}{denom} more would \
             leave only {left}{denom} for all the others; the budget renews at midnight UTC"
        );
        let limit = Limit::Share;
        Err(Shortfall { limit, detail })
    }

    /// Whether half of the budget for ballots is spent.
    pub fn is_low(&self) -> bool {
        self.used(Priority::Vote) > self.level(Priority::Vote) / 2
    }

    /// Returns the same funds for a fee that may be paid as late as this Unix time.
    pub(crate) fn until(mut self, time: u64) -> Self {
        self.paid_between[1] = time;
        self
    }

    /// Returns the same funds after the budget has renewed.
    pub(crate) fn renewed(self) -> Self {
        Self {
            spent: 0,
            spent_from_reserve: 0,
            spent_on_neighbours: self.spent_on_neighbours.map(|_| 0),
            ..self
        }
    }

    fn level(&self, priority: Priority) -> u128 {
        self.budget - self.budget / 100 * priority.percent_kept()
    }

    /// Roll-ups and vetoes use up their reserve before they take anything from other messages.
    fn used(&self, priority: Priority) -> u128 {
        let reserve = self.budget - self.level(Priority::Vote);
        match priority {
            Priority::Reserve => self.spent,
            _ => (self.spent).saturating_sub(self.spent_from_reserve.min(reserve)),
        }
    }

    fn budget_left(&self, priority: Priority) -> u128 {
        let priority = match (priority, self.spent_on_neighbours) {
            (Priority::Reserve, Some(_)) => Priority::Vote,
            _ => priority,
        };
        let level = self.level(priority);
        let mut left = level.saturating_sub(self.used(priority));
        if let Some(spent) = self.spent_on_neighbours {
            left = left.min((level / 2).saturating_sub(spent));
        }
        left.saturating_sub(self.queued)
    }

    fn kept_in_account(&self, priority: Priority) -> u128 {
        match priority {
            Priority::Reserve => self.queued,
            _ => self.queued.saturating_add(self.vote_fee),
        }
    }

    fn payer_after_others(&self) -> Option<Payer> {
        let mut payer = self.payer.clone()?;
        payer.balance = payer.balance.saturating_sub(self.queued_elsewhere);
        Some(payer)
    }

    /// A grant may renew or expire before the fee is paid.
    fn worst_time(&self) -> u64 {
        let [first, last] = self.paid_between;
        match &self.payer {
            Some(payer) if payer.granted(last) < payer.granted(first) => last,
            _ => first,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Priority::{Order, Reserve, Vote};
    use super::*;

    fn funds(spent: u128) -> Funds {
        Funds {
            budget: 1_000,
            spent,
            vote_fee: 10,
            paid_between: [100, 200],
            ..Funds::default()
        }
    }

    fn spendable(funds: &Funds) -> [u128; 3] {
        let amounts = [Order, Vote, Reserve].map(|priority| funds.spendable(priority));
        for (priority, amount) in [Order, Vote, Reserve].into_iter().zip(amounts) {
            assert!(amount == 0 || funds.check(priority, amount).is_ok());
            assert!(funds.check(priority, amount + 1).is_err());
        }
        amounts
    }

    #[test]
    fn each_priority_leaves_a_reserve_for_the_next() {
        assert_eq!(spendable(&funds(0)), [600, 800, 1_000]);
        assert_eq!(spendable(&funds(700)), [0, 100, 300]);
        let queued = Funds {
            queued: 50,
            ..funds(700)
        };
        assert_eq!(spendable(&queued), [0, 50, 250]);
        assert_eq!(spendable(&queued.renewed()), [550, 750, 950]);
    }

    #[test]
    fn roll_ups_take_from_ballots_only_what_exceeds_their_reserve() {
        let after_roll_ups = |spent| Funds {
            spent_from_reserve: spent,
            ..funds(spent)
        };
        assert_eq!(spendable(&after_roll_ups(200)), [600, 800, 800]);
        assert_eq!(spendable(&after_roll_ups(300)), [500, 700, 700]);
    }

    #[test]
    fn neighbours_use_at_most_half_and_never_the_reserve() {
        let neighbour = Funds {
            spent_on_neighbours: Some(100),
            ..funds(100)
        };
        assert_eq!(spendable(&neighbour), [200, 300, 300]);
    }

    #[test]
    fn a_grant_or_a_balance_can_be_the_tighter_limit() {
        let paid_by = |balance, grant| Funds {
            queued: 5,
            queued_elsewhere: 20,
            payer: Some(Payer {
                account: "a".to_owned(),
                granter: Some("g".to_owned()),
                grant,
                balance,
            }),
            ..funds(0)
        };
        let grant = |total, expires| FeeGrant {
            total: Some(total),
            expires: Some(expires),
            ..FeeGrant::default()
        };
        for (balance, grant, amounts, words) in [
            (100, Some(grant(900, 999)), [65, 65, 75], "account g has"),
            (900, Some(grant(100, 999)), [85, 85, 95], "has 100 left"),
            (900, Some(grant(900, 150)), [0; 3], "is about to"),
            (900, None, [0; 3], "account a has no fee grant"),
        ] {
            let funds = paid_by(balance, grant);
            assert_eq!(spendable(&funds), amounts, "{words}");
            let detail = funds.check(Vote, 99).unwrap_err().detail;
            assert!(detail.contains(words), "{detail}");
        }
    }

    #[test]
    fn a_member_leaves_the_others_as_much_as_she_uses() {
        assert!(funds(0).check_share(Order, 600, 0).is_ok());
        assert!(funds(200).check_share(Order, 100, 200).is_ok());
        let refused = funds(200).check_share(Order, 101, 200).unwrap_err();
        assert_eq!(refused.limit, Limit::Share);
    }
}
