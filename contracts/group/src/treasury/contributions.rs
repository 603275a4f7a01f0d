//! Contributions to a group that is waiting for its voters, which stay their givers' until the wait ends.
//!
//! They are in the common fund, which a waiting group can't spend. Ending the wait therefore moves nothing, and only makes
//! these records obsolete.

use cosmwasm_std::{Coin, Env, MessageInfo, Order, Storage, SubMsg};

use crate::client::GroupClient;
use crate::error::TreasuryError;
use crate::events::FoundingEvent;
use crate::limits::{MAX_RETURNED_CONTRIBUTIONS, NEIGHBOUR_GAS};
use crate::msg::{Awaited, Claimant, ExecuteMsg};
use crate::state::abort::OrAbort;
use crate::state::lifecycle::group::Group;
use crate::state::response::Response;
use crate::state::seats::seat::Seat;
use crate::state::table::Table;
use crate::state::treasury::ledger;

/// The amounts by giver's address and denomination.
const CONTRIBUTIONS: Table<(&[u8], &str), u128> = Table::new("#");

/// Notes who gave the coins that are attached to a message.
pub(crate) fn record(storage: &mut dyn Storage, info: &MessageInfo) -> Result<(), TreasuryError> {
    for coin in &info.funds {
        let key = (info.sender.as_bytes(), coin.denom.as_str());
        let earlier = CONTRIBUTIONS.may_load(storage, key).unwrap_or_default();
        let total = earlier.saturating_add(ledger::nonzero_amount_of(coin)?);
        CONTRIBUTIONS.save(storage, key, &total);
    }
    Ok(())
}

/// Returns the contributions from the wallets or the contract of a seat that is ending, if the group is waiting.
#[inline(never)]
pub(crate) fn return_to_leaver(
    storage: &mut dyn Storage,
    env: &Env,
    response: &mut Response,
    seat: &Seat,
) {
    if Group::load(storage).current_wait().is_none() {
        return;
    }
    for giver in seat.keys() {
        let given: Vec<(String, u128)> = CONTRIBUTIONS
            .range_with_key_prefix(storage, giver.as_bytes(), None)
            .collect();
        for (denom, amount) in given {
            return_one(storage, env, response, giver, denom, amount);
        }
    }
}

/// Returns as many contributions as fit in one transaction, and says whether that was all of them. The caller must check
/// that the group is waiting.
pub(crate) fn return_to_all(storage: &mut dyn Storage, env: &Env, response: &mut Response) -> bool {
    let mut returned = 0_u32;
    loop {
        let next = CONTRIBUTIONS
            .range::<(Vec<u8>, String)>(storage, None, None, Order::Ascending)
            .next();
        let Some(((giver, denom), amount)) = next else {
            return true;
        };
        if returned == MAX_RETURNED_CONTRIBUTIONS {
            return false;
        }
        let giver = str::from_utf8(&giver).unwrap_or_default();
        return_one(storage, env, response, giver, denom, amount);
        returned = returned.saturating_add(1);
    }
}

/// Makes a contribution its giver's claim, and tries to pay that. If the transfer fails, the claim stays.
#[inline(never)]
fn return_one(
    storage: &mut dyn Storage,
    env: &Env,
    response: &mut Response,
    giver: &str,
    denom: String,
    amount: u128,
) {
    CONTRIBUTIONS.remove(storage, (giver.as_bytes(), &denom));
    let claimant = Claimant::Address(giver.into());
    // Anybody can create a denomination whose totals overflow, and that must not hold up the other givers.
    if ledger::move_into_claim(storage, None, &claimant, &denom, amount).is_err() {
        return;
    }
    let amount = &Coin::new(amount, denom.as_str());
    let event = FoundingEvent::ContributionReturned { to: giver, amount };
    response.events.push(event.into());
    let own = GroupClient::new(env.contract.address.as_str());
    let payment = own.execute(&ExecuteMsg::PayClaim { claimant, denom }, vec![]);
    let payment = SubMsg::reply_on_error(payment.or_abort(), 0)
        .with_gas_limit(NEIGHBOUR_GAS)
        .with_payload(Awaited::ReturnedContribution {}.payload());
    response.messages.push(payment);
}
