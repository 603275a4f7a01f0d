//! Assigns each passed payment to a period, and limits what a venture can spend.

use cosmwasm_std::{Coin, Env, Storage, Uint128, Uint256};
use folkmoot_api::accounts::{PassedPayment, add, take};
use folkmoot_api::books::is_booked;
use folkmoot_api::joint_books::units;
use folkmoot_rules::{Ended, Outcome, Phase, Signal};

use crate::action::Action;
use crate::error::{ContractError, FundName, TreasuryError, VentureError};
use crate::events::Event;
use crate::msg::{Cast, Height, ProposalId, SeatId};
use crate::state::joint_books::venture::{Venture, ensure_accounts_exist, has_accounts};
use crate::state::joint_books::{books_store, payment_index};
use crate::state::proposals::proposal_store;
use crate::state::proposals::unfinished::is_executed;
use crate::state::treasury::books;

pub(crate) fn pays_from_books(actions: &[Action]) -> bool {
    actions
        .iter()
        .any(|action| action.coins().iter().any(is_booked))
}

/// Adds a proposal to the index, if its new actions pay from joint books.
#[inline(never)]
pub(crate) fn index_if_joint_payment(
    storage: &mut dyn Storage,
    env: &Env,
    id: ProposalId,
    actions: &[Action],
) -> Result<(), ContractError> {
    if !pays_from_books(actions) || books_store::may_load(storage).is_none() {
        return Ok(());
    }
    ensure_accounts_exist(storage, env)?;
    payment_index::add_if_within_limits(storage, env, id)
}

/// Fails if a payment from joint books needs a former partner's money, or money that the account holder hasn't received.
#[inline(never)]
pub(crate) fn check_joint_books_can_pay(
    storage: &dyn Storage,
    env: &Env,
    coin: &Coin,
) -> Result<(), ContractError> {
    if !is_booked(coin) {
        return Ok(());
    }
    let Some(venture) = Venture::load_refreshed_if_started(storage, env)? else {
        return Ok(());
    };
    let mut there = venture.balance_received_by_holder(storage);
    if !venture.pays_for_ended_period {
        // An earlier contract kept only the money of passed payments in closed books.
        if venture.is_closed() && has_accounts(storage) {
            return Err(VentureError::Ended.into());
        }
        if venture.account_holder_has_left() {
            return Err(VentureError::HolderLeft.into());
        }
        take(
            &mut there,
            venture.reserved_for_earlier_periods(storage, venture.accounts.waiting.len()),
        );
    }
    check_amount_covers(there, coin)
}

pub(crate) fn check_amount_covers(there: Uint128, coin: &Coin) -> Result<(), ContractError> {
    if units(coin) <= there {
        return Ok(());
    }
    Err(TreasuryError::TooLittle {
        fund: FundName::CommonWithoutRefunds,
        there: there.into(),
        asked: coin.amount,
        denom: coin.denom.clone(),
    }
    .into())
}

impl Venture {
    /// Adds up the passed payments of all periods.
    pub(crate) fn total_of_passed_payments(&self) -> Uint128 {
        let mut sum = Uint128::zero();
        for period in self.accounts.waiting.iter().chain([&self.accounts.current]) {
            for payment in &period.payments {
                add(&mut sum, payment.amount);
            }
        }
        sum
    }

    /// Ends the undecided payments that a leaver voted for. Its Yes would still count, but it would bear none of the cost.
    #[inline(never)]
    pub(crate) fn withdraw_payments_backed_by(
        &mut self,
        storage: &mut dyn Storage,
        env: &Env,
        leaver: SeatId,
    ) -> Result<(), ContractError> {
        for &(id, outcome) in &payment_index::unfinished_payments(storage, env)? {
            if outcome == Outcome::Undecided
                && let Some(stored) = proposal_store::ballot(storage, id, leaver)
                && let Cast::Upstream { ballot, .. } = &stored.cast
                && (ballot.signal() == Signal::Yes
                    || ballot.shares().is_some_and(|shares| shares.yes > 0))
                && pays_from_books(&proposal_store::actions(storage, id))
            {
                let mut proposal = proposal_store::load(storage, id)?;
                // A ballot on an earlier version has lapsed.
                if stored.turn >= proposal.round_number(Phase::Deciding) {
                    proposal.end(Ended::Withdrawn, Height(env.block.height));
                    proposal_store::save_state(storage, id, &proposal);
                    self.response
                        .events
                        .push(Event::ProposalWithdrawn { proposal: id }.into());
                }
            }
        }
        Ok(())
    }

    /// Gives an ended period back the money of each payment that won't be made. The other passed payments belong to the
    /// open period, as far as its money and its unpaid shares cover them.
    #[inline(never)]
    pub(crate) fn assign_passed_payments_to_periods(
        &mut self,
        storage: &dyn Storage,
        env: &Env,
    ) -> Result<(), ContractError> {
        let mut passed = Vec::new();
        for (proposal, outcome) in payment_index::unfinished_payments(storage, env)? {
            if outcome == Outcome::Passed {
                let cost = books::common_fund_cost_of(storage, proposal, &self.books.denom);
                let amount = Uint128::try_from(cost).unwrap_or(Uint128::MAX);
                passed.push(PassedPayment { proposal, amount });
            }
        }
        let is_open = !self.is_closed();
        if is_open {
            self.accounts.current.payments.clear();
        }
        let current = self.accounts.waiting.len();
        for index in 0..=current {
            let period = self.accounts.period_mut(index);
            for payment in std::mem::take(&mut period.payments) {
                if let Some(matching) = passed.iter_mut().find(|matching| **matching == payment) {
                    matching.amount = Uint128::zero();
                    period.payments.push(payment);
                } else if is_executed(storage, payment.proposal)?
                    && books::common_fund_cost_of(storage, payment.proposal, &self.books.denom)
                        == Uint256::from(payment.amount)
                {
                    self.pays_for_ended_period = true;
                } else {
                    add(&mut period.total, payment.amount);
                }
            }
        }
        self.accounts.carry_forward();
        let mut left = self.balance(storage);
        for due in &self.books.due {
            add(&mut left, units(&due.entry.amount));
        }
        take(
            &mut left,
            self.reserved_for_earlier_periods(storage, current),
        );
        for payment in passed {
            if is_open && !payment.amount.is_zero() && payment.amount <= left {
                take(&mut left, payment.amount);
                self.accounts.current.payments.push(payment);
            }
        }
        Ok(())
    }
}
