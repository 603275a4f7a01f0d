//! Passes a venture's money to a new account holder.

use cosmwasm_std::{Deps, Env, Storage};
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::{
    BooksTerms, Handover, JointBooks, PartnerShare, payment_reference,
};

use crate::error::{BooksError, ContractError, VentureError};
use crate::events::VentureEvent;
use crate::joint_voting::silence::{Presence, presence_of};
use crate::state::joint_books::books_store;
use crate::state::joint_books::venture::Venture;
use crate::state::response::Response;
use crate::state::treasury::{books, ledger};

/// Checks that new terms for running books change only the account holder, and that it can take over now.
pub(super) fn check_account_holder_change(
    deps: Deps,
    env: &Env,
    terms: &BooksTerms,
) -> Result<JointBooks, ContractError> {
    let joint = books_store::load_running(deps.storage)?;
    if terms.denom != joint.denom
        || terms.account_holder == joint.account_holder
        || !terms.shares.is_empty()
    {
        return Err(VentureError::HasBooks.into());
    }
    let seat = books_store::linked_seat(deps.storage, &terms.account_holder)?;
    if presence_of(deps, env, seat) == Presence::Vanished {
        return Err(VentureError::SilentHolder.into());
    }
    // Their money is in the former holder's bank account, but the handover would leave it out.
    if !books::pending_entries(deps.storage).is_empty() {
        return Err(VentureError::HolderHasEntries.into());
    }
    Ok(joint)
}

/// Changes the account holder, although nobody leaves.
pub(super) fn change_account_holder(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    successor: &str,
) -> Result<Response, ContractError> {
    let mut venture = Venture::load_for_update(storage, env, response)?;
    venture.replace_holder_and_record_debt(storage, env, successor);
    venture.save(storage);
    Ok(venture.take_response())
}

impl Venture {
    /// Returns the partner that has paid in the most, among those with the best [`Presence`]. The earlier partner wins a tie.
    pub(super) fn next_account_holder(&self, deps: Deps, env: &Env) -> Option<String> {
        for wanted in [Presence::Active, Presence::Doubtful] {
            let mut largest: Option<&PartnerShare> = None;
            for partner in &self.books.partners {
                if largest.is_none_or(|largest| partner.paid_in > largest.paid_in)
                    && self.accounts.current.partner(&partner.group).is_some()
                    && presence_of(deps, env, partner.seat) == wanted
                {
                    largest = Some(partner);
                }
            }
            if let Some(partner) = largest {
                return Some(partner.group.clone());
            }
        }
        None
    }

    /// The holder owes its successor only the money that it has received. Earlier holders owe the rest directly.
    #[inline(never)]
    pub(super) fn replace_holder_and_record_debt(
        &mut self,
        storage: &dyn Storage,
        env: &Env,
        successor: &str,
    ) {
        let amount = self
            .books
            .coin(self.balance_received_by_holder(storage).u128());
        let former = std::mem::replace(&mut self.books.account_holder, successor.into());
        self.add_event(VentureEvent::AccountHolderChanged {
            from: &former,
            to: successor,
            amount: &amount,
        });
        for handover in &mut self.books.handovers {
            if handover.to == former {
                handover.to = successor.into();
            }
        }
        let entry = Entry {
            amount,
            reference: payment_reference(&former, env.block.height, None),
            reversal: false,
        };
        self.books
            .handovers
            .push(Handover::new(former, successor.into(), entry));
        self.books.drop_paid_debts();
    }

    /// Notes that all or some of a handover has reached the sender's bank account.
    pub(super) fn confirm_handover_received(
        &mut self,
        sender: &str,
        entry: &Entry,
    ) -> Result<(), ContractError> {
        ledger::nonzero_amount_of(&entry.amount)?;
        let reference = &entry.reference;
        let matching = self.books.handovers.iter_mut().find(|handover| {
            handover.to == sender
                && handover.entry.reference == *reference
                && handover.entry.amount.amount >= entry.amount.amount
                && !entry.reversal
        });
        let owed = &mut matching.ok_or(BooksError::NotPending)?.entry.amount.amount;
        *owed = owed.saturating_sub(entry.amount.amount);
        let is_partial = !owed.is_zero();
        self.books.drop_paid_debts();
        self.add_event(VentureEvent::HandoverAccepted { reference });
        if is_partial {
            let amount = &entry.amount;
            self.add_event(VentureEvent::HandoverReduced { reference, amount });
        }
        Ok(())
    }
}
