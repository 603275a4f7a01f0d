//! Finds the next message that the books are waiting for, so that a relayer needs one query to keep them up to date.

use cosmwasm_std::{Deps, Env, Storage};
use folkmoot_api::books::currency;
use folkmoot_api::funding::StakeStage;

use crate::error::ContractError;
use crate::joint_books::settlement;
use crate::msg::{BooksStep, Claimant, ExecuteMsg};
use crate::state::charter::charter_store::charter_in_force;
use crate::state::lifecycle::ended::has_ended;
use crate::state::lifecycle::group::Group;
use crate::state::querier;
use crate::state::recovery::freeze;
use crate::state::treasury::{books, budgets, ledger, stakes};
use crate::treasury::pending_stakes;

/// The earliest of the steps that have been offered.
struct EarliestStep(Option<BooksStep>);

impl EarliestStep {
    #[inline(never)]
    fn keep_if_earlier(&mut self, at: u64, message: ExecuteMsg) {
        if self.0.as_ref().is_none_or(|step| at < step.at) {
            self.0 = Some(BooksStep::new(at, message));
        }
    }
}

pub(crate) fn next_books_step(deps: Deps, env: &Env) -> Result<Option<BooksStep>, ContractError> {
    let storage = deps.storage;
    let mut earliest = EarliestStep(settlement::next_settle_or_unlink_step(storage, env)?);
    for (denom, sums) in ledger::books_denoms(storage) {
        let reserved = sums.reserved.unwrap_or_default();
        if reserved.claims > 0 {
            consider_first_claim(storage, env, &mut earliest);
        }
        if reserved.pools > 0 {
            for unsettled in stakes::unsettled_shares(storage, &denom, reserved.cycles) {
                let (seat, cycle) = unsettled;
                let at = stakes::load_cycle(storage, &denom, cycle)?.ends_at;
                let denom = denom.clone();
                earliest.keep_if_earlier(at, ExecuteMsg::Settle { seat, denom });
            }
        }
    }
    consider_pending_stakes(storage, &mut earliest);
    if let Some(budget) = budgets::own_budget(storage)
        && !ledger::books_balance(storage, &budget.received.denom).is_zero()
    {
        let end = if has_ended(storage, env) {
            Some(0)
        } else {
            Group::load(storage).sunset
        };
        let from_cycle = querier::cycle_budget(&deps.querier, &budget.parent, env);
        for at in [end, from_cycle.map(|part| part.returns_at)]
            .into_iter()
            .flatten()
        {
            let denoms = vec![budget.received.denom.clone()];
            earliest.keep_if_earlier(at, ExecuteMsg::WindUp { denoms });
        }
    }
    Ok(earliest.0)
}

/// Offers the stakes that will count without a decision. The charter is large, so all of them share one copy.
fn consider_pending_stakes(storage: &dyn Storage, earliest: &mut EarliestStep) {
    if pending_stakes::list(storage, None).next().is_none()
        || books::check_has_own_bank_account(storage).is_err()
    {
        return;
    }
    let (_, charter) = charter_in_force(storage);
    for pending in pending_stakes::list(storage, None) {
        if let StakeStage::Confirmed { counts_at } = pending.stage
            && !charter.spec().stake_needs_decision(&pending.stake.amount)
        {
            let seat = pending.stake.seat;
            earliest.keep_if_earlier(counts_at, ExecuteMsg::CountStake { seat });
        }
    }
}

/// Offers the first claim in the books that can be paid now.
fn consider_first_claim(storage: &dyn Storage, env: &Env, earliest: &mut EarliestStep) {
    for claim in ledger::all_claims(storage) {
        let ((key, denom), _) = claim;
        if let Some(seat) = ledger::claimant_seat(&key)
            && currency(&denom).is_some()
            && freeze::check_not_frozen(storage, env, seat).is_ok()
        {
            let claimant = Claimant::Seat(seat);
            earliest.keep_if_earlier(0, ExecuteMsg::PayClaim { claimant, denom });
            break;
        }
    }
}
