//! Cancels a payment from the books that was approved, and will not be transferred.

use cosmwasm_std::{Coin, Storage};
use folkmoot_api::books::Cancellation;

use crate::error::{BooksError, ContractError};
use crate::events::FundingEvent;
use crate::limits::MAX_TITLE;
use crate::state::response::Response;
use crate::state::table::Table;
use crate::state::treasury::{books, ledger, stakes};

/// The amounts of the cancelled payments, so that two decisions about one payment return its money once.
const CANCELLED: Table<&str, Coin> = Table::new("!");

/// Runs the checks that need no state. The ID can't hold a sentence, because it is public even in a private group.
pub(crate) fn check_cancellation_without_state(
    cancellation: &Cancellation,
) -> Result<(), ContractError> {
    books::check_denom(&cancellation.amount.denom)?;
    ledger::nonzero_amount_of(&cancellation.amount)?;
    let id = cancellation.payment.as_bytes();
    let is_plain = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'-';
    if (1..=MAX_TITLE).contains(&id.len()) && id.iter().all(is_plain) {
        return Ok(());
    }
    Err(BooksError::NoPayment.into())
}

/// Checks that the payment hasn't been cancelled, and that its fund has paid out at least that much.
pub(crate) fn check_cancellable(
    storage: &dyn Storage,
    cancellation: &Cancellation,
) -> Result<(), ContractError> {
    let amount = &cancellation.amount;
    let sums = ledger::sums_of(storage, &amount.denom);
    let latest = sums.reserved.unwrap_or_default().cycles;
    let mut paid = sums.paid;
    if let Some(number) = cancellation.cycle {
        let cycle = stakes::load_cycle(storage, &amount.denom, number)?;
        paid = paid.min(cycle.pledges.saturating_sub(cycle.pool).into());
    } else {
        for number in 1..=latest {
            let cycle = stakes::load_cycle(storage, &amount.denom, number)?;
            paid = paid.saturating_sub(cycle.pledges.saturating_sub(cycle.pool).into());
        }
    }
    let earlier = CANCELLED.may_load(storage, &cancellation.payment);
    if earlier.is_none() && amount.amount <= paid {
        return Ok(());
    }
    Err(BooksError::NoPayment.into())
}

/// Action: cancels a payment. A joint group or a committee doesn't get the money back by its own decision: it could
/// cancel a payment that has been transferred, and spend another group's money a second time.
#[inline(never)]
pub(crate) fn cancel_payment(
    storage: &mut dyn Storage,
    response: Response,
    cancellation: &Cancellation,
) -> Result<Response, ContractError> {
    check_cancellable(storage, cancellation)?;
    let amount = &cancellation.amount;
    CANCELLED.save(storage, &cancellation.payment, amount);
    let returned = books::check_has_own_bank_account(storage).is_ok();
    if returned {
        ledger::reverse_payment(storage, amount)?;
        if let Some(cycle) = cancellation.cycle {
            let units = ledger::nonzero_amount_of(amount)?;
            stakes::refill_pool_and_credit_funders(storage, &amount.denom, cycle, units)?;
        }
    }
    Ok(response.add_event(FundingEvent::PaymentCancelled {
        payment: &cancellation.payment,
        amount,
        returned,
    }))
}
