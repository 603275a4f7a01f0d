//! Money enters a joint group's books when one partner records it and another confirms it.

use cosmwasm_std::{DepsMut, Env, MessageInfo, Storage, Uint128};
use folkmoot_api::accounts::{Exit, add, take};
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::{EntryStep, JointBooks, ShareDue, units};

use crate::error::{BooksError, ContractError, VentureError};
use crate::events::{BooksEvent, VentureEvent};
use crate::joint_books::partner;
use crate::msg::SeatId;
use crate::state::joint_books::venture::Venture;
use crate::state::joint_books::{books_store, payments};
use crate::state::response::Response;
use crate::state::seats::registry;
use crate::state::treasury::books;

/// Message from a partner: takes a step in these books, or passes it on to the first group of `path`.
#[inline(never)]
pub(crate) fn take_or_forward_partner_entry(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    path: &[String],
    step: EntryStep,
    entry: Entry,
) -> Result<Response, ContractError> {
    let sender = info.sender.as_str();
    let seat = books_store::current_or_former_seat(deps.storage, sender)?;
    let mut venture = Venture::load_for_update(deps.storage, env, Response::new())?;
    if !path.is_empty() {
        // This group has no people, so its account holder does a treasurer's work for it.
        if sender != venture.books.account_holder {
            return Err(VentureError::NotAccountHolder.into());
        }
        return partner::send_step_to_joint_group(deps.as_ref(), env, path, step, entry);
    }
    books_store::check_denom(&venture.books, &entry.amount.denom)?;
    venture.end_period_if_partners_changed(deps.storage, env, Exit::Left)?;
    if step != EntryStep::AcceptHandover {
        venture.check_account_holder_or_period_partner(sender, &entry)?;
    }
    match step {
        EntryStep::AcceptHandover => venture.confirm_handover_received(sender, &entry)?,
        EntryStep::Record => venture.add_pending_entry(deps.storage, env, seat, entry)?,
        EntryStep::Confirm => {
            let recorded_by = books::take_pending_entry(deps.storage, &entry)?.seat;
            let recorder = registry::load(deps.storage, recorded_by)?;
            check_two_partners_one_is_holder(
                &venture.books,
                recorder.group().unwrap_or_default(),
                sender,
            )?;
            venture.confirm_entry(deps.storage, seat, &entry)?;
        }
        _ => {
            books::take_pending_entry(deps.storage, &entry)?;
            venture.remove_entry_from_period(&entry);
            venture.add_discarded_event(seat, &entry);
        }
    }
    venture.settle_due_periods_and_save(&mut deps, env)
}

/// Only the account holder sees the bank account. Two other partners could invent money that it would have to pay out.
fn check_two_partners_one_is_holder(
    joint: &JointBooks,
    recorder: &str,
    confirmer: &str,
) -> Result<(), VentureError> {
    if recorder == confirmer {
        return Err(VentureError::OwnEntry);
    }
    if recorder != joint.account_holder && confirmer != joint.account_holder {
        return Err(VentureError::NotAccountHolder);
    }
    Ok(())
}

/// Checks that a decision can confirm this entry, which it can only if the account holder is the sole partner of the
/// entry's period.
pub(crate) fn check_decision_may_confirm(
    storage: &dyn Storage,
    env: &Env,
    entry: &Entry,
) -> Result<JointBooks, ContractError> {
    let joint = books_store::load_running(storage)?;
    if let Some(mut venture) = Venture::load_refreshed_if_started(storage, env)? {
        let index = venture.period_index_of_entry(&entry.reference);
        for account in &venture.accounts.period_mut(index).accounts {
            if !account.is_withheld && account.group != joint.account_holder {
                return Err(VentureError::OwnEntry.into());
            }
        }
    }
    if !books::is_pending(storage, entry) {
        return Err(BooksError::NotPending.into());
    }
    Ok(joint)
}

/// Action: confirms an entry for a sole partner.
pub(crate) fn confirm_by_decision(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    entry: &Entry,
) -> Result<Response, ContractError> {
    check_decision_may_confirm(deps.storage, env, entry)?;
    let mut venture = Venture::load_for_update(deps.storage, env, response)?;
    let seat = books::take_pending_entry(deps.storage, entry)?.seat;
    venture.confirm_entry(deps.storage, seat, entry)?;
    // The rest of the decision may still pay, so nothing is settled yet.
    venture.save(deps.storage);
    Ok(venture.take_response())
}

impl Venture {
    /// Checks that a group holds the money, or was a partner in the entry's period.
    fn check_account_holder_or_period_partner(
        &mut self,
        group: &str,
        entry: &Entry,
    ) -> Result<(), VentureError> {
        let period = self
            .accounts
            .period_mut(self.period_index_of_entry(&entry.reference));
        if period.partner(group).is_some() || group == self.books.account_holder {
            return Ok(());
        }
        Err(VentureError::NotAPartner {
            group: group.into(),
        })
    }

    fn add_pending_entry(
        &mut self,
        storage: &mut dyn Storage,
        env: &Env,
        seat: SeatId,
        entry: Entry,
    ) -> Result<(), ContractError> {
        if self.account_holder_has_left() {
            return Err(VentureError::HolderLeft.into());
        }
        let period = &mut self.accounts.current;
        if period.shared_out.is_some() {
            if entry.reversal && books_store::find_or_restore_share(storage, &entry).is_some() {
                return Err(VentureError::Ended.into());
            }
            if period.entries.is_empty() {
                period.ended_at = Some(env.block.time.seconds());
            }
        }
        let recorded = books::add_pending(storage, seat, entry)?;
        self.response.events.extend(recorded.into_inner().events);
        Ok(())
    }

    /// Removes an entry from its period, and returns that period's position.
    fn remove_entry_from_period(&mut self, entry: &Entry) -> usize {
        let index = self.period_index_of_entry(&entry.reference);
        let entries = &mut self.accounts.period_mut(index).entries;
        entries.retain(|reference| *reference != entry.reference);
        index
    }

    pub(super) fn add_discarded_event(&mut self, seat: SeatId, entry: &Entry) {
        let reference = &entry.reference;
        self.response
            .events
            .push(BooksEvent::EntryDiscarded { seat, reference }.into());
    }

    /// Changes the balance by an entry that has been taken from the waiting ones. Under a share's reference, it changes
    /// that partner's debt. Any other entry is income or a cost of its own period.
    #[inline(never)]
    pub(super) fn confirm_entry(
        &mut self,
        storage: &mut dyn Storage,
        seat: SeatId,
        entry: &Entry,
    ) -> Result<(), ContractError> {
        let index = self.remove_entry_from_period(entry);
        if entry.reversal {
            // Closed books have no money left. Sites turn a late cost into the account holder's claims on the others.
            if self.accounts.current.shared_out.is_some() {
                self.add_discarded_event(seat, entry);
                return Ok(());
            }
            self.check_unreserved_money_covers(storage, index, entry)?;
        }
        let mut counted = entry.clone();
        let total = &mut self.accounts.period_mut(index).total;
        match books_store::find_or_restore_share(storage, entry) {
            Some(share) => {
                counted.amount.amount = self.apply_entry_to_share_due(share, index, entry)?.into()
            }
            None if entry.reversal => {
                payments::check_amount_covers(take(total, units(&entry.amount)), &entry.amount)?
            }
            None => add(total, units(&entry.amount)),
        }
        if counted.amount.amount.is_zero() {
            self.add_discarded_event(seat, entry);
            return Ok(());
        }
        books::apply_entry_to_balance(storage, &mut self.response, seat, &counted)
    }

    /// Returns true if the entry is an ordinary cost, and the oldest period has the money for it. The reversal of a share
    /// gives false. After true, confirming the entry can't fail.
    pub(super) fn is_cost_oldest_period_can_pay(
        &self,
        storage: &mut dyn Storage,
        entry: &Entry,
    ) -> bool {
        books_store::find_or_restore_share(storage, entry).is_none()
            && units(&entry.amount) <= self.accounts.oldest().total
            && self
                .check_unreserved_money_covers(storage, 0, entry)
                .is_ok()
    }

    /// A reversal can't defeat a passed payment, or take an earlier period's money.
    fn check_unreserved_money_covers(
        &self,
        storage: &dyn Storage,
        index: usize,
        entry: &Entry,
    ) -> Result<(), ContractError> {
        books::check_common_fund_covers(storage, &entry.amount)?;
        let mut there = self.balance_received_by_holder(storage);
        take(
            &mut there,
            self.reserved_for_earlier_periods(storage, index),
        );
        payments::check_amount_covers(there, &entry.amount)?;
        if index == 0 {
            take(&mut there, self.total_of_passed_payments());
        } else {
            for payment in &self.accounts.current.payments {
                take(&mut there, payment.amount);
            }
        }
        if units(&entry.amount) > there {
            let denom = entry.amount.denom.clone();
            return Err(BooksError::Promised {
                there: there.into(),
                denom,
            }
            .into());
        }
        Ok(())
    }

    /// Changes what is due of a share, and returns how much of the entry counts. An excess stays outside the books.
    #[inline(never)]
    fn apply_entry_to_share_due(
        &mut self,
        share: ShareDue,
        index: usize,
        entry: &Entry,
    ) -> Result<Uint128, ContractError> {
        let group = share.group.as_str();
        let mut all = self.books.due.iter_mut();
        let due = all.find(|due| due.entry.reference == entry.reference);
        let mut unpaid = due
            .as_ref()
            .map_or(Uint128::zero(), |due| units(&due.entry.amount));
        let mut excess = units(&entry.amount);
        let mut counted = excess;
        if entry.reversal {
            // A former partner's share has been refunded, so it now owes a bounced transfer to the account holder.
            let partner = self.accounts.period_mut(index).partner(group);
            let paid = partner.map_or(Uint128::zero(), |_| {
                units(&share.entry.amount).saturating_sub(unpaid)
            });
            if counted > paid {
                let paid = self.books.coin(paid.u128()).to_string();
                return Err(VentureError::NotPaid {
                    paid,
                    amount: entry.amount.to_string(),
                }
                .into());
            }
            add(&mut unpaid, counted);
        } else {
            counted = take(&mut unpaid, counted);
        }
        match due {
            Some(due) => due.entry.amount.amount = unpaid.into(),
            None => {
                let mut reopened = share.clone();
                reopened.entry.amount.amount = unpaid.into();
                self.books.due.push(reopened);
            }
        }
        self.books.drop_paid_debts();
        if let Ok(partner) = books_store::partner_mut(&mut self.books, group) {
            if entry.reversal {
                take(&mut partner.paid_in, counted);
            } else {
                add(&mut partner.paid_in, counted);
            }
        }
        take(&mut excess, counted);
        if !excess.is_zero() {
            let event = VentureEvent::ShareOverpaid {
                group,
                account_holder: &self.books.account_holder,
                amount: &self.books.coin(excess.u128()),
                reference: &entry.reference,
            };
            self.response.events.push(event.into());
        }
        Ok(counted)
    }
}
