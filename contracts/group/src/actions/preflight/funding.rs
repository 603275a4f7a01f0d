//! Predicts obstacles for stakes, budgets and cancelled payments in the books.

use cosmwasm_std::Coin;
use folkmoot_api::books::{Cancellation, is_booked};
use folkmoot_api::funding::StakeEntry;

use crate::action::{Action, ActionKind, Bill};
use crate::actions::preflight::{Preflight, PreflightResult, permanent_obstacle};
use crate::error::BooksError;
use crate::state::querier;
use crate::treasury::{cancelling, pending_stakes};

impl Preflight<'_> {
    /// Fails if an office would decide the action. It adds money to the books, which one person must not be able to do.
    fn check_members_decide(&self, otherwise: BooksError) -> PreflightResult {
        let charter = self.current_charter();
        let deciding = charter
            .spec()
            .procedure_for(Some(ActionKind::Cycles), &Bill::default());
        if deciding.is_some_and(|(_, procedure)| procedure.electorate.is_office()) {
            return Err(permanent_obstacle(otherwise));
        }
        Ok(())
    }

    pub(crate) fn check_payment_cancellation(
        &self,
        cancellation: &Cancellation,
    ) -> PreflightResult {
        self.check_members_decide(BooksError::CancelNeedsMembers)?;
        cancelling::check_cancellable(self.deps.storage, cancellation).map_err(permanent_obstacle)
    }

    /// Checks that the stake is waiting, and that the members would be the ones to decide on it.
    pub(crate) fn check_stake_acceptance(&self, stake: &StakeEntry) -> PreflightResult {
        self.check_members_decide(BooksError::StakeNeedsDecision)?;
        pending_stakes::load_exact(self.deps.storage, stake)
            .map(drop)
            .map_err(permanent_obstacle)
    }

    /// Whether an earlier action brings a pledge for the cycle. In a currency that gives weight, that pledge comes too late.
    pub(super) fn earlier_action_accepts_pledge(&self, index: usize, denom: &str) -> bool {
        let pledges = |action: &Action| matches!(action, Action::AcceptStake(stake) if stake.amount.denom == denom && !stake.pledge.is_zero());
        let weighs = self.current_charter().spec().weighs_by() == Some(denom);
        !weighs && self.actions_before(index).any(pledges)
    }

    /// Checks that money in the books is given only to a group that this one founded.
    pub(crate) fn check_budget_goes_to_subgroup(
        &self,
        group: &str,
        amount: &[Coin],
    ) -> PreflightResult {
        let Some(coin) = amount.iter().find(|coin| is_booked(coin)) else {
            return Ok(());
        };
        match querier::founder(&self.deps.querier, group) {
            Ok(founder) if founder == self.own_address() => Ok(()),
            _ => Err(permanent_obstacle(BooksError::NotCoins {
                denom: coin.denom.clone(),
            })),
        }
    }
}
