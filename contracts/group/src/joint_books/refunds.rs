//! Books the refunds of a settlement.

use cosmwasm_std::{Coin, Env, Storage, SubMsg};
use folkmoot_api::accounts::{Debt, Refund};
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::{ShareDue, payment_reference};

use crate::client::GroupClient;
use crate::error::ContractError;
use crate::events::{Event, VentureEvent};
use crate::limits::NEIGHBOUR_GAS;
use crate::msg::{Awaited, ExecuteMsg};
use crate::state::joint_books::books_store;
use crate::state::joint_books::venture::Venture;
use crate::state::response::Response;
use crate::state::treasury::{books, ledger};

impl Venture {
    #[inline(never)]
    pub(super) fn book_refund_or_assign_debt(
        &mut self,
        storage: &mut dyn Storage,
        env: &Env,
        refund: &Refund,
    ) -> Result<(), ContractError> {
        let group = refund.group.as_str();
        let amount = &self.books.coin(refund.amount.u128());
        if group == env.contract.address.as_str() {
            return self.record_debt_to_individual_members(
                storage,
                env,
                refund.debt.as_ref(),
                amount,
            );
        }
        match &refund.debt {
            None => self.add_event(VentureEvent::PartnerSettled { group, amount }),
            Some(Debt {
                debtor,
                reference,
                is_share,
            }) => {
                if *is_share {
                    if let Some(share) = books_store::load_share(storage, reference)
                        && debtor == group
                        && share.entry.amount == *amount
                    {
                        return cancel_and_return_share(&mut self.response, share);
                    }
                    ledger::record_income(storage, amount, false)?;
                }
                self.add_event(VentureEvent::DebtAssigned {
                    debtor,
                    creditor: group,
                    amount,
                    reference,
                    is_share: *is_share,
                });
            }
        }
        if !refund.amount.is_zero() {
            ledger::record_payment(storage, amount, |_, _| Ok(()))?;
            let coins = std::slice::from_ref(amount);
            self.response
                .events
                .push(Event::CoinsPaid { to: group, coins }.into());
        }
        Ok(())
    }

    /// Turns money that a former partner owes to the group's people into an entry, which they confirm when it arrives.
    #[inline(never)]
    fn record_debt_to_individual_members(
        &mut self,
        storage: &mut dyn Storage,
        env: &Env,
        debt: Option<&Debt>,
        amount: &Coin,
    ) -> Result<(), ContractError> {
        let holder = &self.books.account_holder;
        let (debtor, reference) = match debt {
            Some(debt) => (&debt.debtor, debt.reference.clone()),
            None => (holder, payment_reference(holder, env.block.height, None)),
        };
        let seat = books_store::current_or_former_seat(storage, debtor)?;
        let mut entry = Entry {
            amount: amount.clone(),
            reference,
            reversal: true,
        };
        if !amount.amount.is_zero() && debt.is_none_or(|debt| !debt.is_share) {
            books::apply_entry_to_balance(storage, &mut self.response, seat, &entry)?;
        }
        entry.reversal = false;
        // If too many entries wait, the treasurer can record this one later.
        if let Ok(recorded) = books::add_pending(storage, seat, entry) {
            self.response.events.extend(recorded.into_inner().events);
        }
        Ok(())
    }
}

/// Returns an unpaid share to its partner's books. A partner that fails to take it back holds nobody else up.
pub(super) fn cancel_and_return_share(
    response: &mut Response,
    share: ShareDue,
) -> Result<(), ContractError> {
    let Entry {
        amount, reference, ..
    } = share.entry;
    let event = VentureEvent::ShareCancelled {
        group: &share.group,
        amount: &amount,
        reference: &reference,
    };
    response.events.push(event.into());
    let msg =
        GroupClient::new(share.group).execute(&ExecuteMsg::ReturnShare { reference }, vec![])?;
    let call = SubMsg::reply_on_error(msg, 0)
        .with_gas_limit(NEIGHBOUR_GAS)
        .with_payload(Awaited::ReturnedShare {}.payload());
    response.messages.push(call);
    Ok(())
}
