//! The site's part in changing a co-op's delegate: who is offered the handover, and the delegates' names. The contract
//! decides whether it happens.

use folkmoot_api::msg::{Initiator, SeatView};
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::coops::own_coop;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::people::delegates::{tenure_at, tenure_of};
use crate::base::permissions::{Office, Operation};
use crate::base::register::add_texts;
use crate::governance::founding::check_name;

/// Every earlier spelling stays in the register until the delegate erases her data.
const MAX_SPELLINGS: usize = 20;

/// Returns a co-op's seat, if the caller is its voting delegate or an officer.
pub fn seat_to_hand_over<'g>(
    cx: Context<'_>,
    group: &'g Group,
    seat: SeatId,
) -> Result<&'g SeatView, Error> {
    cx.require(group, Operation::CorrectOwnName)?;
    let own = cx.member_of(group)?.seat;
    let coop = group.state.seats.get(seat).filter(|coop| {
        let is_delegate = coop.standing.is_core() && !coop.holder.is_group();
        group.is_federation() && is_delegate && coop.left_at.is_none()
    });
    let coop = coop.ok_or_else(|| Error::missing("coop-has-no-delegate"))?;
    if own != seat && !Office::Any.serving(cx, group).contains(&own) {
        return Err(Error::forbidden("handover-not-yours"));
    }
    Ok(coop)
}

/// Returns the officers who have approved a successor, while that hasn't started the waiting period.
pub fn approving_officers(group: &Group, seat: SeatId, now: u64) -> Vec<SeatId> {
    let keys = group.state.seats.keys(seat).into_iter();
    let approvals = keys.flat_map(|keys| &keys.handovers);
    let current = approvals.filter(|approval| approval.until > now);
    current.map(|approval| approval.seat).collect()
}

/// Whether two officers have started the waiting period for a seat's next delegate.
pub fn is_being_handed_over(group: &Group, seat: SeatId) -> bool {
    let recovery = group
        .state
        .seats
        .keys(seat)
        .and_then(|keys| keys.recovery.as_ref());
    recovery.is_some_and(|recovery| recovery.initiator == Initiator::Officers)
}

/// Stores the name under which a successor appears once she has the seat.
pub async fn name_successor(
    cx: Context<'_>,
    group: &Group,
    seat: SeatId,
    successor: &Wallet,
    name: &str,
) -> Result<(), Error> {
    seat_to_hand_over(cx, group, seat)?;
    let tenure = tenure_of(seat, successor.key());
    // Only the sitting delegate corrects her name.
    if tenure == tenure_at(group, seat, cx.now()) {
        return Err(Error::conflict("already-joined"));
    }
    store_name(cx, group, &tenure, name).await
}

/// Stores the caller's own name, which appears beside her co-op's.
pub async fn name_own_delegate(cx: Context<'_>, group: &Group, name: &str) -> Result<(), Error> {
    cx.require(group, Operation::CorrectOwnName)?;
    let own = own_coop(cx, group).ok_or_else(|| Error::forbidden("delegate-only"))?;
    store_name(cx, group, &tenure_at(group, own.seat, cx.now()), name).await
}

async fn store_name(cx: Context<'_>, group: &Group, tenure: &str, name: &str) -> Result<(), Error> {
    check_name(name)?;
    // A register that has texts can no longer be imported.
    if cx.registers.is_missing(group.address()) {
        return Err(Error::conflict("name-awaits-import"));
    }
    let register = cx.registers.load(cx.db, group.address()).await?;
    let earlier = register.delegate_names(tenure);
    if earlier.last().and_then(|last| register.text(None, *last)) == Some(name) {
        return Ok(());
    }
    if earlier.len() >= MAX_SPELLINGS {
        return Err(Error::conflict("delegate-renamed-often").because(MAX_SPELLINGS));
    }
    let text = register.new_delegate_name(tenure, name);
    let mut transaction = cx.db.begin_write().await?;
    add_texts(transaction.connection(), group.address(), &[text], cx.now()).await?;
    transaction.commit().await?;
    Ok(cx.registers.refresh(cx.db).await?)
}
