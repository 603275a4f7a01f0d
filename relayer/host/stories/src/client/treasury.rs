//! Payments, stakes, cycles and claims in a group's treasury.

use cosmwasm_std::{Coin, Uint128, Uint256, coin};
use folkmoot_api::action::Action;
use folkmoot_api::msg::{
    ClaimKey, ClaimView, Claimant, ExecuteMsg, QueryMsg, SeatId, StakeView, TreasurySum,
    TreasuryView,
};

use super::group::Group;
use crate::error::{Context, StoryResult, expect};
use crate::host::Message;
use crate::people::Person;

/// The parts of a treasury's balance.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Funds {
    /// The coins that a proposal spends unless it names a cycle.
    pub common_fund: u64,
    /// The stakes that members may withdraw.
    pub free_stakes: u64,
    /// The coins left in the cycle.
    pub pool: u64,
    /// The coins that are owed but not yet paid.
    pub claims: u64,
}

impl Funds {
    /// Returns the sum of all parts.
    pub const fn balance(self) -> u64 {
        self.common_fund + self.free_stakes + self.pool + self.claims
    }
}

/// Converts an amount to the type that steps report, saturating at the maximum.
pub(crate) fn to_u64(amount: impl Into<Uint256>) -> u64 {
    let amount = Uint128::try_from(amount.into()).map_or(u128::MAX, |amount| amount.u128());
    u64::try_from(amount).unwrap_or(u64::MAX)
}

impl Group<'_> {
    /// Returns an amount in the story's denomination.
    pub fn coin(&self, amount: u128) -> Coin {
        coin(amount, &self.host.setting().denom)
    }

    /// Returns an action that pays an address.
    pub(crate) fn spend_action(&self, to: &str, amount: u128, cycle: Option<u32>) -> Action {
        Action::Spend {
            to: to.to_owned(),
            amount: vec![self.coin(amount)],
            cycle,
        }
    }

    /// Returns an action that contributes to another group.
    pub(crate) fn contribute_action(
        &self,
        to: &Group<'_>,
        amount: u128,
        cycle: Option<u32>,
    ) -> Action {
        Action::Contribute {
            group: to.address.clone(),
            amount: vec![self.coin(amount)],
            cycle,
        }
    }

    /// Returns the parts of the treasury, and checks that they add up to its balance.
    pub async fn funds(&self) -> StoryResult<Funds> {
        let view: TreasuryView = self.query(&QueryMsg::Treasury {}).await?;
        let denom = &self.host.setting().denom;
        let mut sums = view.sums.into_iter();
        let Some(sum) = sums.find(|sum| sum.balance.denom == *denom) else {
            return Ok(Funds::default());
        };
        let funds = self.parts(&sum);
        expect(
            format!("whether the parts of the treasury of {} add up", self.name),
            &funds.balance(),
            &to_u64(sum.balance.amount),
        )?;
        Ok(funds)
    }

    fn parts(&self, sum: &TreasurySum) -> Funds {
        Funds {
            common_fund: to_u64(sum.common_fund.amount),
            free_stakes: to_u64(sum.free_stakes.amount),
            pool: to_u64(sum.pools.amount),
            claims: to_u64(sum.claims.amount),
        }
    }

    /// Fails unless the treasury has these funds.
    pub(crate) async fn expect_funds(&self, expected: Funds) -> StoryResult<()> {
        let what = format!("the treasury of {}", self.name);
        expect(what, &self.funds().await?, &expected)
    }

    /// Has a person deposit a stake, and pledge part of it to the next cycle.
    pub(crate) async fn stake_and_pledge(
        &self,
        of: &Person,
        stake: u128,
        pledge: u128,
    ) -> StoryResult<()> {
        let account = of.own_account()?;
        let stake = Message::Call {
            group: self.address.clone(),
            msg: Box::new(ExecuteMsg::Stake {}),
            amount: stake,
        };
        let amount = self.coin(pledge);
        let pledge = Message::call(&self.address, ExecuteMsg::Pledge { amount });
        let done = self.host.submit(account, vec![stake, pledge]).await;
        done.context(format!("{} stakes in {}", of.name, self.name))?;
        Ok(())
    }

    /// Returns a claimant's unpaid claim, if there is one.
    pub async fn claim_of(&self, claimant: &Claimant) -> StoryResult<Option<ClaimView>> {
        let mut start_after: Option<ClaimKey> = None;
        loop {
            let limit = None;
            let page: Vec<ClaimView> = self.query(&QueryMsg::Claims { start_after, limit }).await?;
            let Some(last) = page.last() else {
                return Ok(None);
            };
            start_after = Some(ClaimKey {
                claimant: last.claimant.clone(),
                denom: last.amount.denom.clone(),
            });
            if let Some(found) = page.into_iter().find(|claim| claim.claimant == *claimant) {
                return Ok(Some(found));
            }
        }
    }

    /// Waits for the relayer to pay a claim. If none serves the group, the host's own account has it paid.
    pub async fn have_claim_paid(&self, claimant: Claimant) -> StoryResult<()> {
        let what = format!("paying what {} owes {claimant}", self.name);
        self.host.settle().await.context(&what)?;
        if let Some(due) = self.claim_of(&claimant).await? {
            let denom = due.amount.denom;
            let msg = ExecuteMsg::PayClaim { claimant, denom };
            self.call(self.host.purse(), msg).await.context(&what)?;
        }
        Ok(())
    }

    /// Like [`Self::have_claim_paid`], for a seat's share of an ended cycle.
    pub(crate) async fn have_share_paid(&self, seat: SeatId) -> StoryResult<()> {
        let what = format!("settling the share of member {seat} of {}", self.name);
        self.host.settle().await.context(&what)?;
        let stakes: Vec<StakeView> = self.query(&QueryMsg::Stakes { seat }).await?;
        for stake in stakes.into_iter().filter(|stake| stake.committed.is_some()) {
            let denom = stake.denom;
            let msg = ExecuteMsg::Settle { seat, denom };
            self.call(self.host.purse(), msg).await.context(&what)?;
        }
        self.have_claim_paid(Claimant::Seat(seat)).await
    }
}
