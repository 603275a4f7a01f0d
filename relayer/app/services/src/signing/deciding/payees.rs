//! Recognises a payment to an office's only holder. The contract can't, because a payee in the books is a hash.

use folkmoot_api::action::Action;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;
use serde::Deserialize;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::member_names::member_name;
use crate::base::register::{Reference, members};

/// The part of a payment's record that names a member. The record of any other payee doesn't parse as this.
#[derive(Deserialize)]
struct PaymentToMember {
    payee: Payee,
}

#[derive(Deserialize)]
struct Payee {
    member: SeatId,
}

/// Explains why an office isn't asked, if its only holder would approve a payment to herself.
pub(super) async fn obstacle(
    cx: Context<'_>,
    group: &Group,
    office: &str,
    actions: &[Action],
) -> Result<Option<String>, Error> {
    let [holder] = group.holders_of(office, cx.now())[..] else {
        return Ok(None);
    };
    for action in actions {
        if let Action::Spend { to, .. } = action
            && member_at(cx, group, to).await? == Some(holder)
        {
            let name = member_name(cx.words, group, holder);
            let office = cx.words.preset_label(office);
            return Ok(Some(say!(
                cx.words,
                "board-own-money",
                name = name,
                office = office
            )));
        }
    }
    Ok(None)
}

/// Returns the member whom a payment to this address is known to reach.
async fn member_at(cx: Context<'_>, group: &Group, address: &str) -> Result<Option<SeatId>, Error> {
    if let Some(seat) = group.state.seats.of(address) {
        return Ok(Some(seat.seat));
    }
    let Some(reference) = Reference::from_address(address) else {
        return Ok(None);
    };
    // The request that stored the record still has the register from before that.
    cx.registers.refresh(cx.db).await?;
    let register = cx.registers.load(cx.db, group.address()).await?;
    let payment: Option<PaymentToMember> = register.record_for(cx.readable.reader(), reference);
    Ok(payment.map(|payment| members::account(cx, group, payment.payee.member)))
}
