//! The claim of a group that has left a venture whose site no longer answers, and so never calculates a refund.

use cosmwasm_std::{Coin, Uint128, Uint256};
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_journal::Group;

use super::access::is_running;
use super::amounts::units;
use super::custody::{bank_of, is_same};
use super::key::{CLAIM, Key};
use super::obligation::Obligation;
use super::obligation_types::{ObligationKind, Role};
use super::shares::unspent;
use super::side::Side;
use super::transfers::Transfers;
use crate::context::Context;

/// How long the venture's site has to answer a departure, in seconds.
const ANSWER_TIME: u64 = 86_400;

/// Returns this site's group and the Unix time of its departure, if a venture's copy still lists it as a partner.
pub(super) fn leaver<'a>(cx: Context<'a>, venture: &Group) -> Option<(&'a Group, u64)> {
    let books = venture.joint_books().filter(|_| is_running(venture))?;
    let proxy = cx.chain.proxy(venture.address())?;
    let leaver = cx.chain.group(&proxy.own().group)?;
    books
        .partners
        .iter()
        .find(|partner| partner.group == leaver.address() && !partner.paid_in.is_zero())?;
    let mut requests = proxy.requests.iter();
    let farewell = requests.find(|request| matches!(request.message, ExecuteMsg::Unlink { .. }))?;
    (farewell.at.saturating_add(ANSWER_TIME) <= cx.now()).then_some((leaver, farewell.at))
}

/// Returns the last known refund as a claim on the account holder.
pub(super) fn of_leaver<'a>(
    cx: Context<'a>,
    venture: &'a Group,
    transfers: &Transfers,
) -> Option<Obligation<'a>> {
    let (leaver, at) = leaver(cx, venture)?;
    let bank = bank_of(cx.chain, leaver);
    let books = venture.joint_books()?;
    let available = Uint128::try_from(unspent(venture, &books.denom)).ok()?;
    let mut parts = books.partners.iter().zip(books.split(available.u128()));
    let (_, part) = parts.find(|(partner, _)| partner.group == leaver.address())?;
    let refund = Uint256::from(part);
    if refund.is_zero() || is_same(bank, bank_of(cx.chain, venture)) {
        return None;
    }
    let key = Key {
        payee: leaver.address(),
        height: 0,
        proposal: None,
        amount: refund,
        suffix: Some(CLAIM),
    };
    let amount = Coin::new(refund, &books.denom);
    let mut claim = Obligation::new(ObligationKind::Claim, venture, key.to_string(), amount, at);
    let stored = transfers.side(&claim.key, bank.address());
    let mut side = Side::new(
        cx,
        Role::Payee,
        (leaver, bank),
        units(&claim.amount),
        stored,
    );
    side.booked = 0;
    claim.sides.push(side);
    Some(claim)
}
