//! Helpers for stakes, pledges, cycles and claims.

use cosmwasm_std::{Addr, Coin};
use folkmoot_api::funding::PendingStake;
use folkmoot_group::action::Action;
use folkmoot_group::msg::{
    ClaimView, Claimant, CycleView, ExecuteMsg, PayOutView, QueryMsg, SeatId, StakeView,
    TreasurySum, TreasuryView,
};

use super::{Attempt, DENOM, Group, Person, World, money, units};

/// A treasury's money in the native denomination.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Funds {
    /// The total.
    pub balance: u128,
    /// The common fund.
    pub common: u128,
    /// The stakes that seats can withdraw.
    pub free: u128,
    /// The money left in cycle pools.
    pub pools: u128,
    pub claims: u128,
    pub deposits: u128,
}

fn coin(amount: u128) -> Coin {
    cosmwasm_std::coin(amount, DENOM)
}

/// Pays from the pool of a cycle.
pub fn spend_from_pool(to: &Addr, amount: u128, cycle: u32) -> Action {
    Action::Spend {
        to: to.to_string(),
        amount: money(amount),
        cycle: Some(cycle),
    }
}

/// Opens a cycle in the native denomination.
pub fn open_cycle(ends_at: u64) -> Action {
    Action::OpenCycle {
        denom: DENOM.into(),
        ends_at,
    }
}

impl Group {
    /// Returns the treasury's money in the native denomination, and asserts that the parts add up to the balance.
    #[track_caller]
    pub fn funds(&self) -> Funds {
        let Some(sum) = self.sum_of(DENOM) else {
            return Funds::default();
        };
        let funds = Funds {
            balance: units(&sum.balance),
            common: units(&sum.common_fund),
            free: units(&sum.free_stakes),
            pools: units(&sum.pools),
            claims: units(&sum.claims),
            deposits: units(&sum.deposits),
        };
        let parts = funds.common + funds.free + funds.pools + funds.claims + funds.deposits;
        assert_eq!(parts, funds.balance, "{funds:?}");
        funds
    }

    /// Returns the treasury's totals for a denomination.
    pub fn sum_of(&self, denom: &str) -> Option<TreasurySum> {
        let treasury: TreasuryView = self.ask(&QueryMsg::Treasury {});
        let mut sums = treasury.sums.into_iter();
        sums.find(|sum| sum.balance.denom == denom)
    }

    pub fn stakes(&self, seat: impl Into<SeatId>) -> Vec<StakeView> {
        let seat = seat.into();
        self.ask(&QueryMsg::Stakes { seat })
    }

    /// Returns a seat's free stake in the native denomination, and the pledged part of it.
    pub fn free_and_pledged(&self, seat: impl Into<SeatId>) -> (u128, u128) {
        let seat = seat.into();
        let stakes = self.stakes(seat);
        let stake = stakes.iter().find(|stake| stake.denom == DENOM);
        stake.map_or((0, 0), |stake| (stake.free.u128(), stake.pledged.u128()))
    }

    /// Returns the stakes that are recorded in the books but don't count yet.
    pub fn pending_stakes(&self) -> Vec<PendingStake> {
        self.ask(&QueryMsg::PendingStakes {
            start_after: None,
            limit: None,
        })
    }

    /// Returns the cycles in the native denomination.
    pub fn cycles(&self) -> Vec<CycleView> {
        self.ask(&QueryMsg::Cycles {
            denom: DENOM.into(),
            start_after: None,
            limit: Some(100),
        })
    }

    pub fn claims(&self) -> Vec<ClaimView> {
        self.ask(&QueryMsg::Claims {
            start_after: None,
            limit: Some(100),
        })
    }

    /// Returns a claimant's claim in the native denomination.
    pub fn due_to(&self, claimant: &Claimant) -> u128 {
        let claims = self.claims();
        let due = |claim: &&ClaimView| &claim.claimant == claimant && claim.amount.denom == DENOM;
        claims
            .iter()
            .find(due)
            .map_or(0, |claim| units(&claim.amount))
    }

    /// Returns a seat's pay-out address.
    pub fn pay_out(&self, seat: impl Into<SeatId>) -> PayOutView {
        let seat = seat.into();
        self.ask(&QueryMsg::PayOut { seat })
    }

    /// Settles a seat's share of an ended cycle.
    pub fn settles(&self, world: &World, seat: impl Into<SeatId>) -> Attempt {
        let seat = seat.into();
        let msg = ExecuteMsg::Settle {
            seat,
            denom: DENOM.into(),
        };
        world.attempt(&world.account("anybody"), &self.address, &msg)
    }

    /// Pays a claimant's claim.
    pub fn pays(&self, world: &World, claimant: &Claimant) -> Attempt {
        let msg = ExecuteMsg::PayClaim {
            claimant: claimant.clone(),
            denom: DENOM.into(),
        };
        world.attempt(&world.account("anybody"), &self.address, &msg)
    }
}

impl Person {
    /// Mints coins and stakes them in a group.
    #[track_caller]
    pub fn stakes(&self, world: &World, group: &Group, amount: u128) {
        self.tries_to_stake(world, group, &money(amount)).ok();
    }

    /// Mints coins and tries to stake them in a group.
    pub fn tries_to_stake(&self, world: &World, group: &Group, coins: &[Coin]) -> Attempt {
        world.mint_coins(&self.address, coins.to_vec());
        world.attempt_raw(&self.address, &group.address, &ExecuteMsg::Stake {}, coins)
    }

    /// Withdraws free stake.
    pub fn takes_back(&self, group: &Group, amount: u128) -> Attempt {
        let amount = coin(amount);
        self.sends(group, &ExecuteMsg::TakeStake { amount })
    }

    /// Sets the pledge for the next cycle.
    pub fn pledges(&self, group: &Group, amount: u128) -> Attempt {
        let amount = coin(amount);
        self.sends(group, &ExecuteMsg::Pledge { amount })
    }

    /// Gives up the seat.
    pub fn leaves(&self, group: &Group) -> Attempt {
        self.sends(group, &ExecuteMsg::Leave {})
    }

    /// Announces the seat's pay-out address.
    pub fn names_pay_out(&self, group: &Group, address: &Addr) -> Attempt {
        let address = address.to_string();
        self.sends(group, &ExecuteMsg::NamePayOut { address })
    }
}

impl Person {
    /// Has a group decide to open a proposal in its parent. The person must be its only member.
    #[track_caller]
    pub fn proposes_upstream_by_decision(
        &self,
        group: &Group,
        above: &Group,
        title: &str,
        actions: Vec<Action>,
    ) -> super::Proposal {
        let proposal = Box::new(super::spec(title, actions));
        let upstream = Action::ProposeUpstream {
            group: above.address.to_string(),
            proposal,
        };
        group.decides(&[self], title, vec![upstream]);
        above.newest()
    }
}
