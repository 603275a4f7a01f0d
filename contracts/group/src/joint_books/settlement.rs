//! Settles with partners. Leaving, removal, closing and the end date all end a period at once. The periods are then
//! settled in order, each as soon as nothing of it is waiting, or at its time limit.

use cosmwasm_std::{Deps, DepsMut, Env, Storage, Uint128};
use folkmoot_api::accounts::{Exit, add};
use folkmoot_api::books::currency;
use folkmoot_api::joint_books::{JointBooks, VentureStage};

use crate::action::Action;
use crate::error::{ContractError, VentureError};
use crate::events::VentureEvent;
use crate::joint_books::refunds;
use crate::json::binary;
use crate::limits::MAX_PARTNERS_AT_ONCE;
use crate::links::unlink;
use crate::msg::{BooksStep, ExecuteMsg, ProposalId, SeatId};
use crate::proposals::rescind::{check_rescindable, rescind};
use crate::seats::membership;
use crate::state::bylaws::settings::check_range;
use crate::state::joint_books::venture::{Venture, ensure_accounts_exist};
use crate::state::joint_books::{books_store, payments};
use crate::state::lifecycle::ended::has_ended;
use crate::state::lifecycle::group::Group;
use crate::state::links::uplinks;
use crate::state::proposals::proposal_store;
use crate::state::querier;
use crate::state::response::Response;
use crate::state::seats::registry;
use crate::state::treasury::books;
use crate::treasury::staking;

/// Ends the period if the partners have changed or the group has ended, and settles whatever is due. `exit` says how any
/// seats ended. Call it after ending a group seat, and after a decision's payments.
#[inline(never)]
pub(crate) fn settle_or_cancel_venture(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    exit: Exit,
) -> Result<Response, ContractError> {
    let Some(joint) = books_store::may_load(deps.storage) else {
        return Ok(response);
    };
    match joint.stage {
        VentureStage::Forming { .. } => cancel_venture(deps, env, response, joint, None),
        VentureStage::CalledOff {} => Ok(response),
        _ => {
            let mut venture = Venture::load_for_update(deps.storage, env, response)?;
            venture.end_period_if_partners_changed(deps.storage, env, exit)?;
            venture.settle_due_periods_and_save(deps, env)
        }
    }
}

/// Returns the way to [`settle_or_cancel_venture`] after a decision, if it can end a seat or a period's wait.
pub(crate) fn exit_if_settlement_needed(actions: &[Action]) -> Option<Exit> {
    let mut may_settle = payments::pays_from_books(actions);
    for action in actions {
        match action {
            Action::CloseVenture {} => return Some(Exit::Closed),
            Action::RemoveSeat { .. } | Action::ConfirmEntry(_) => may_settle = true,
            _ => {}
        }
    }
    may_settle.then_some(Exit::Removed)
}

/// Message from anybody: settles the joint books' periods that are due, or otherwise a seat's stake.
#[inline(never)]
pub(crate) fn settle_periods_or_stake(
    mut deps: DepsMut,
    env: &Env,
    seat: SeatId,
    denom: &str,
) -> Result<Response, ContractError> {
    let is_due = |step: BooksStep| step.at <= env.block.time.seconds();
    if currency(denom).is_some()
        && next_settle_or_unlink_step(deps.storage, env)?.is_some_and(is_due)
    {
        return settle_or_cancel_venture(&mut deps, env, Response::new(), Exit::Left);
    }
    staking::turn_cycle_share_into_claim(deps, env, seat, denom)
}

/// Returns when the joint books will next need a message because time has passed.
#[inline(never)]
pub(crate) fn next_settle_or_unlink_step(
    storage: &dyn Storage,
    env: &Env,
) -> Result<Option<BooksStep>, ContractError> {
    let Some(venture) = Venture::load_refreshed_if_started(storage, env)? else {
        return Ok(next_unlink_step(storage));
    };
    let ends_at = if venture.is_closed() {
        // An earlier contract stayed in its federations.
        (has_ended(storage, env) && !uplinks::all(storage).is_empty()).then_some(0)
    } else {
        Group::load(storage).sunset
    };
    let at = ends_at
        .into_iter()
        .chain(venture.next_settlement_time())
        .min();
    let message = ExecuteMsg::Settle {
        seat: SeatId(1),
        denom: venture.books.denom.clone(),
    };
    Ok(at.map(|at| BooksStep::new(at, message)))
}

/// Returns when a group without joint books must give up its next seat: at once if it has no voter left, or at a joint
/// group's end date.
fn next_unlink_step(storage: &dyn Storage) -> Option<BooksStep> {
    let (group, _) = uplinks::all(storage).pop()?;
    let totals = registry::totals(storage);
    let at = match (totals.all.seats, totals.groups.seats) {
        (0, _) => Some(0),
        (_, 0) => None,
        _ => Group::load(storage).sunset,
    };
    at.map(|at| BooksStep::new(at, ExecuteMsg::LetGo { group }))
}

/// Gives up an ended joint group's seats in other groups, where it could never vote again.
pub(crate) fn leave_parents_if_ended(
    deps: &mut DepsMut,
    env: &Env,
    mut response: Response,
) -> Result<Response, ContractError> {
    if has_ended(deps.storage, env) {
        for (federation, _) in uplinks::all(deps.storage) {
            response = unlink::leave_parent(deps, response, &federation)?;
        }
    }
    Ok(response)
}

impl Venture {
    /// Ends the period for the partners that have left, and for each that has joined.
    #[inline(never)]
    pub(super) fn end_period_if_partners_changed(
        &mut self,
        storage: &mut dyn Storage,
        env: &Env,
        exit: Exit,
    ) -> Result<(), ContractError> {
        if self.is_closed() {
            return Ok(());
        }
        let now = env.block.time.seconds();
        let is_over = Group::load(storage).is_past_sunset(env);
        books_store::add_new_partners(storage, &mut self.books);
        let mut leavers = Vec::new();
        for account in &self.accounts.current.accounts {
            if account.stays() && (is_over || registry::load(storage, account.seat)?.has_left()) {
                leavers.push(account.seat);
            }
        }
        if !leavers.is_empty() {
            self.accounts.end_period(&leavers, exit, now);
            self.add_period_ended_event();
        }
        if self.is_closed() {
            self.books.stage = VentureStage::Closed {};
            for partner in &mut self.books.partners {
                partner.requested = Uint128::zero();
            }
            return books_store::remove_partners_not_joined(storage, &mut self.books);
        }
        for &leaver in &leavers {
            self.withdraw_payments_backed_by(storage, env, leaver)?;
        }
        for partner in std::mem::take(&mut self.books.partners) {
            let seat = registry::load(storage, partner.seat)?;
            if seat.has_left() {
                continue;
            }
            if seat.has_joined() && self.accounts.current.partner(&partner.group).is_none() {
                self.accounts.join(partner.seat, &partner.group, now);
                self.add_period_ended_event();
            }
            self.books.partners.push(partner);
        }
        Ok(())
    }

    pub(super) fn add_period_ended_event(&mut self) {
        let account_holder = &self.books.account_holder;
        self.response
            .events
            .push(VentureEvent::PeriodEnded { account_holder }.into());
    }

    /// Whether a sole partner has ended the venture, and gets all its money. Nobody could confirm its waiting entries
    /// any more, and they affect no other group.
    fn is_ended_by_sole_partner(&self) -> bool {
        let period = self.accounts.oldest();
        self.accounts.waiting.is_empty()
            && period.accounts.len() == 1
            && !period.is_capped
            && period.shared_out.is_none()
    }

    fn next_settlement_time(&self) -> Option<u64> {
        let period = self.accounts.oldest();
        if self.is_ended_by_sole_partner()
            && period.payments.is_empty()
            && self.books.handovers.is_empty()
        {
            return period.ended_at;
        }
        let is_done = period.shared_out >= Some(period.total)
            && period.entries.is_empty()
            && period.payments.is_empty();
        period.settles_at(&self.books).filter(|_| !is_done)
    }

    /// Settles the periods that are due, and saves the venture.
    #[inline(never)]
    pub(super) fn settle_due_periods_and_save(
        &mut self,
        deps: &mut DepsMut,
        env: &Env,
    ) -> Result<Response, ContractError> {
        self.refresh_accounts(deps.storage, env)?;
        while self
            .next_settlement_time()
            .is_some_and(|at| at <= env.block.time.seconds())
        {
            self.settle_oldest_period(deps, env)?;
            let own = env.contract.address.as_str();
            if self.accounts.current.shared_out.is_some()
                && self.accounts.heir.as_deref() == Some(own)
            {
                let from = &self.books.account_holder.clone();
                let amount = &self.books.coin(0);
                self.add_event(VentureEvent::AccountHolderChanged {
                    from,
                    to: own,
                    amount,
                });
                Self::remove(deps.storage);
                return Ok(self.take_response());
            }
            self.refresh_accounts(deps.storage, env)?;
            self.replace_departed_holder_or_close(deps, env)?;
        }
        self.save(deps.storage);
        leave_parents_if_ended(deps, env, self.take_response())
    }

    #[inline(never)]
    fn settle_oldest_period(&mut self, deps: &mut DepsMut, env: &Env) -> Result<(), ContractError> {
        self.clear_oldest_entries_and_payments(deps, env)?;
        let period = binary(self.accounts.oldest());
        let event = VentureEvent::PeriodSettled {
            account_holder: &self.books.account_holder,
            period: str::from_utf8(&period).unwrap_or_default(),
        };
        self.response.events.push(event.into());
        let mut total = Uint128::zero();
        for refund in &self.accounts.settle_oldest(&mut self.books) {
            self.book_refund_or_assign_debt(deps.storage, env, refund)?;
            if refund.debt.is_none() {
                add(&mut total, refund.amount);
            }
        }
        if self.accounts.current.shared_out.is_some() {
            let amount = &self.books.coin(total.u128());
            self.add_event(VentureEvent::VentureClosed { amount });
        }
        Ok(())
    }

    /// Ends what is left of the oldest period. Its payments lapse. Money counts if the account holder has recorded its
    /// arrival, which is against the holder's own interest. So do the costs of a partner that [ends
    /// alone](Self::is_ended_by_sole_partner). The other entries are dropped, and stay listed in the period.
    #[inline(never)]
    fn clear_oldest_entries_and_payments(
        &mut self,
        deps: &mut DepsMut,
        env: &Env,
    ) -> Result<(), ContractError> {
        for payment in std::mem::take(&mut self.accounts.period_mut(0).payments) {
            add(&mut self.accounts.period_mut(0).total, payment.amount);
            let id = payment.proposal;
            let proposal = proposal_store::load(deps.storage, id)?;
            if check_rescindable(deps.storage, env, id, &proposal, false).is_ok() {
                self.response = rescind(deps, env, self.take_response(), id)?;
            }
        }
        for pending in books::pending_entries(deps.storage) {
            let entry = &pending.entry;
            if self.period_index_of_entry(&entry.reference) > 0 {
                continue;
            }
            let recorder = registry::load(deps.storage, pending.seat)?;
            books::take_pending_entry(deps.storage, entry)?;
            let may_count = !entry.reversal
                || self.is_ended_by_sole_partner()
                    && self.is_cost_oldest_period_can_pay(deps.storage, entry);
            if may_count && recorder.group() == Some(&self.books.account_holder) {
                self.confirm_entry(deps.storage, pending.seat, entry)?;
            } else {
                self.add_discarded_event(pending.seat, entry);
            }
        }
        Ok(())
    }

    /// Hands the money over once a former holder is settled with. If only vanished partners remain, the venture ends
    /// instead, and that holder owes them their refunds.
    fn replace_departed_holder_or_close(
        &mut self,
        deps: &mut DepsMut,
        env: &Env,
    ) -> Result<(), ContractError> {
        let is_settled = self
            .accounts
            .oldest()
            .partner(&self.books.account_holder)
            .is_none();
        if !(self.account_holder_has_left() && is_settled) {
            return Ok(());
        }
        if let Some(successor) = self.next_account_holder(deps.as_ref(), env) {
            return {
                self.replace_holder_and_record_debt(deps.storage, env, &successor);
                Ok(())
            };
        }
        self.response = remove_partners(deps, env, self.take_response())?;
        self.end_period_if_partners_changed(deps.storage, env, Exit::Left)
    }
}

/// Checks that the venture can close now.
pub(crate) fn check_can_close(storage: &dyn Storage) -> Result<JointBooks, ContractError> {
    let mut joint = books_store::load_running(storage)?;
    books_store::add_new_partners(storage, &mut joint);
    check_partner_count(&joint)?;
    Ok(joint)
}

/// Action: ends every partner's link. The execution then [settles](settle_or_cancel_venture) with them all.
pub(crate) fn close_venture(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
) -> Result<Response, ContractError> {
    check_can_close(deps.storage)?;
    ensure_accounts_exist(deps.storage, env)?;
    remove_partners(deps, env, response)
}

fn remove_partners(
    deps: &mut DepsMut,
    env: &Env,
    mut response: Response,
) -> Result<Response, ContractError> {
    for (seat, _) in registry::group_seats(deps.storage, None, usize::MAX) {
        response = membership::remove(deps, env, response, seat)?;
    }
    Ok(response)
}

/// Message: ends a venture that can no longer start, and returns all shares.
#[inline(never)]
pub(crate) fn call_off_venture(
    mut deps: DepsMut,
    env: &Env,
    refusal: Option<(SeatId, ProposalId)>,
) -> Result<Response, ContractError> {
    let joint = books_store::load(deps.storage)?;
    let VentureStage::Forming { agree_by } = joint.stage else {
        return Err(VentureError::NotForming.into());
    };
    let refused_by = refusal.and_then(|(seat, proposal)| {
        partner_that_refused(deps.as_ref(), env, &joint, seat, proposal)
    });
    if refused_by.is_none() && env.block.time.seconds() < agree_by {
        return Err(VentureError::MayStillAgree { until: agree_by }.into());
    }
    cancel_venture(
        &mut deps,
        env,
        Response::new(),
        joint,
        refused_by.as_deref(),
    )
}

/// Returns a partner's address if it hasn't joined, and this proposal to join on the venture's terms was turned down.
fn partner_that_refused(
    deps: Deps,
    env: &Env,
    joint: &JointBooks,
    seat: SeatId,
    proposal: ProposalId,
) -> Option<String> {
    let partner = joint.partners.iter().find(|partner| partner.seat == seat)?;
    let (status, outcome) =
        querier::proposal_status_and_outcome(&deps.querier, &partner.group, proposal).ok()?;
    let actions = querier::proposal_actions(&deps.querier, &partner.group, proposal).ok()?;
    let has_joined = registry::load(deps.storage, seat).ok()?.has_joined();
    let venture = env.contract.address.as_str();
    let has_refused = !has_joined
        && partner.has_refused(venture, status, outcome, &actions)
        && !partner
            .may_still_join(&deps.querier, venture)
            .unwrap_or(false);
    has_refused.then(|| partner.group.clone())
}

fn cancel_venture(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    mut joint: JointBooks,
    refused_by: Option<&str>,
) -> Result<Response, ContractError> {
    joint.stage = VentureStage::CalledOff {};
    let mut response = response.add_event(VentureEvent::VentureCalledOff { group: refused_by });
    for share in std::mem::take(&mut joint.due) {
        refunds::cancel_and_return_share(&mut response, share)?;
    }
    books_store::save(deps.storage, &joint);
    remove_partners(deps, env, response)
}

/// Checks that all links can be ended in one transaction.
pub(super) fn check_partner_count(joint: &JointBooks) -> Result<(), ContractError> {
    let count = joint.partners.len() as u64;
    check_range("the number of partners", count, 1, MAX_PARTNERS_AT_ONCE)?;
    Ok(())
}
