//! Decides when a share that has only partly arrived can be entered in the joint books.

use cosmwasm_std::Uint256;

use crate::base::context::Context;
use crate::books::bank_transfers::side::Side;
use crate::books::common::custody::{bank_of, is_same};
use crate::books::history::periods::spendable;
use crate::books::ledger::group_payment::GroupPayment;

/// Returns the part of a share that has arrived and isn't in the books, or a negative amount if it has bounced.
pub(super) fn part_to_enter(
    cx: Context<'_>,
    share: &GroupPayment<'_>,
    received: &Side<'_>,
) -> Option<i64> {
    let joint = share.payee;
    joint
        .accounts()
        .filter(|_| received.is_stated && share.is_divisible && share.is_from_partner())?;
    let part = received
        .paid()
        .min(received.due)
        .saturating_sub(received.booked);
    let is_possible = match part {
        0 => false,
        1.. => part < share.rest(),
        // Money that has been spent stays in the books, and is owed to the account holder.
        _ => {
            is_same(received.bank, bank_of(cx.chain, joint))
                && (share.waiting().is_some()
                    || spendable(joint, &share.payment.coin.denom)
                        >= Uint256::from(part.unsigned_abs()))
        }
    };
    is_possible.then_some(part)
}
