//! One member's own money. It needs nothing from the group's register, so that a former member can read it.

use cosmwasm_std::Uint256;
use folkmoot_api::books::currency;
use folkmoot_api::funding::payee_seat;
use folkmoot_api::msg::Claimant;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::rounds::{stake_of, waiting_of};
use super::types::{OwnMoney, RoundShare};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::base::register::Reference;
use crate::books::common::access::denom;
use crate::books::common::store;
use crate::books::debts::list as obligations;

pub async fn own_money(cx: Context<'_>, address: &str) -> Result<OwnMoney, Error> {
    let group = cx.chain.group(address).ok_or_else(Error::members_only)?;
    cx.require(group, Operation::ReadOwnMoney)?;
    let seat = group.state.seats.last_of(cx.wallet()?);
    let seat = seat.ok_or_else(Error::members_only)?.seat;
    let denom = denom(cx, group).ok_or_else(|| Error::missing("no-books"))?;
    let mut own = OwnMoney {
        currency: currency(&denom).unwrap_or_default().to_owned(),
        owed: owed_to(cx, group, seat, &denom).await?,
        ..OwnMoney::default()
    };
    for claim in &group.state.treasury.claims {
        if claim.claimant == Claimant::Seat(seat) && claim.amount.denom == denom {
            own.owed = own.owed.saturating_add(claim.amount.amount);
        }
    }
    let waiting = waiting_of(group, seat).map(|pending| &pending.stake.amount);
    own.waiting = waiting
        .filter(|coin| coin.denom == denom)
        .map_or(Uint256::zero(), |coin| coin.amount);
    if let Some(stake) = stake_of(group, seat, &denom) {
        own.free = stake.free.into();
        own.next_round = stake.pledged.into();
        own.in_round = stake.committed.as_ref().map(|part| RoundShare {
            ends_at: part.ends_at,
            committed: part.pledge.into(),
            unspent: part.share.into(),
        });
    }
    Ok(own)
}

/// Returns the total that the treasurer has yet to transfer to one member: repayments, and approved expenses.
async fn owed_to(
    cx: Context<'_>,
    group: &Group,
    seat: SeatId,
    denom: &str,
) -> Result<Uint256, Error> {
    let mut unpaid = obligations::open(cx, group).await?;
    unpaid.retain(|obligation| {
        obligation.payer.address() == group.address() && obligation.amount.denom == denom
    });
    if unpaid.is_empty() {
        return Ok(Uint256::zero());
    }
    let requests = store::requests_for(cx.db, group.address(), seat).await?;
    let is_own = |to: &str| {
        payee_seat(to) == Some(seat)
            || Reference::from_address(to).is_some_and(|record| requests.contains(&record.hex()))
    };
    let own = unpaid
        .iter()
        .filter(|obligation| is_own(obligation.payee_address()));
    Ok(own
        .map(|obligation| Uint256::from(obligation.to_pay().unsigned_abs()))
        .sum())
}
