//! Where a member is repaid. A change is signed, and waits for the group's key notice, so that a thief with a signed-in
//! phone can't redirect a payment.

use folkmoot_api::msg::{SeatView, WalletSignature};
use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_protocol::site::BankDetails;
use folkmoot_rules::SeatId;
use serde_json::json;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::proposer;
use crate::base::permissions::Operation;
use crate::base::register::PrivateText;
use crate::books::common::custody::bank_of;
use crate::books::common::input::{check_bank_details, invalid};
use crate::books::common::second_member::require_session;

struct Row {
    announced_at: i64,
    holds_from: i64,
    details: String,
    wallet: String,
}

/// Returns the Unix time at which stored details apply, once any outage in their wait is made up for.
fn applies_at(cx: Context<'_>, group: &Group, announced_at: i64, holds_from: i64) -> u64 {
    let wait = announced_at.cast_unsigned()..holds_from.cast_unsigned();
    cx.registers
        .restrictions
        .end_of_wait(group.address(), &wait)
}

async fn rows(cx: Context<'_>, group: &Group, seat: SeatId) -> sqlx::Result<Vec<Row>> {
    let select = sqlx::query_as(
        "SELECT announced_at, holds_from, details, wallet FROM bank_details WHERE grp = $1 AND seat = $2 \
         ORDER BY holds_from",
    );
    let select = select.bind(group.address()).bind(i64::from(seat.0));
    let rows = select.fetch_all(cx.db.readers()).await?;
    let row = |(announced_at, holds_from, details, wallet)| Row {
        announced_at,
        holds_from,
        details,
        wallet,
    };
    Ok(rows.into_iter().map(row).collect())
}

/// Returns the details that a current key of the seat has signed. A recovery therefore clears what a thief has set.
pub(crate) async fn load(
    cx: Context<'_>,
    group: &Group,
    seat: &SeatView,
) -> Result<BankDetails, Error> {
    let mut rows = rows(cx, group, seat.seat).await?;
    rows.retain(|row| seat.holder.keys().contains(&row.wallet.as_str()));
    let mut saved = BankDetails::default();
    for row in rows {
        match applies_at(cx, group, row.announced_at, row.holds_from) {
            from if from <= cx.now() => saved.current = Some(row.details),
            from => (saved.changes_at, saved.announced) = (Some(from), row.details),
        }
    }
    Ok(saved)
}

/// Returns the Unix time at which a member's announced details take effect. A round of mail reads the group's few
/// changes once.
pub(crate) async fn announced_change(
    cx: Context<'_>,
    group: &Group,
    seat: &SeatView,
) -> Result<Option<u64>, Error> {
    let address = group.address();
    let select = sqlx::query_as::<_, (i64, i64, i64)>(
        "SELECT seat, announced_at, holds_from FROM bank_details WHERE grp = $1 AND announced_at < holds_from",
    );
    let select = select.bind(address).fetch_all(cx.db.readers());
    let key = format!("bank-details/{address}");
    let changes = cx.db.cached(key, Box::pin(select)).await?;
    let is_waiting = |&(number, announced_at, holds_from): &(i64, i64, i64)| {
        number == i64::from(seat.seat.0)
            && applies_at(cx, group, announced_at, holds_from) > cx.now()
    };
    if !changes.iter().any(is_waiting) {
        return Ok(None);
    }
    Ok(load(cx, group, seat).await?.changes_at)
}

/// Returns the seat whose details apply. A committee's member who has given it none is repaid as a member of its parent.
pub(crate) async fn seat_to_repay<'a>(
    cx: Context<'a>,
    group: &'a Group,
    seat: &'a SeatView,
) -> Result<(&'a Group, &'a SeatView), Error> {
    let parent = group
        .budget()
        .and_then(|budget| cx.chain.group(&budget.parent));
    let in_parent = parent.and_then(|parent| {
        let mut keys = seat.holder.keys().into_iter();
        Some((parent, keys.find_map(|key| parent.state.seats.of(key))?))
    });
    match in_parent {
        Some(found) if load(cx, group, seat).await?.current.is_none() => Ok(found),
        _ => Ok((group, seat)),
    }
}

/// Stores signed details. A member's first details hold at once, and later ones replace any that are only announced.
/// The signatures must have been verified.
pub async fn save(
    cx: Context<'_>,
    group: &str,
    seat: SeatId,
    details: &str,
    (text, signatures): (&str, &[WalletSignature]),
) -> Result<(), Error> {
    let group = cx.chain.group(group).ok_or_else(Error::members_only)?;
    let signer = signatures.first().map_or("", |one| one.wallet.key());
    let member = group
        .state
        .seats
        .of(signer)
        .filter(|member| member.seat == seat);
    let member = member.ok_or_else(Error::members_only)?;
    if group.is_frozen(seat, cx.now()) {
        return Err(Error::conflict("frozen"));
    }
    cancel(cx, group, seat).await?;
    // A committee's first details replace those in its parent, so they wait too.
    let (home, repaid) = seat_to_repay(cx, group, member).await?;
    let from = match load(cx, home, repaid).await?.current {
        Some(_) => group.state.about.charter.charter.key_notice.after(cx.now()),
        None => cx.now(),
    };
    let insert = sqlx::query(
        "INSERT INTO bank_details (grp, seat, holds_from, details, wallet, proof, announced_at) \
         VALUES ($1, $2, $3, $4, $5, $6, $7) ON CONFLICT (grp, seat, holds_from) DO UPDATE SET details = $4, wallet = $5, proof = $6",
    );
    let insert = insert
        .bind(group.address())
        .bind(i64::from(seat.0))
        .bind(from.cast_signed())
        .bind(details);
    let insert = insert
        .bind(signer)
        .bind(json!({ "text": text, "signatures": signatures }).to_string())
        .bind(cx.now().cast_signed());
    insert.execute(cx.db.writer()).await?;
    Ok(())
}

async fn cancel(cx: Context<'_>, group: &Group, seat: SeatId) -> Result<(), Error> {
    for row in rows(cx, group, seat).await? {
        if applies_at(cx, group, row.announced_at, row.holds_from) > cx.now() {
            let delete = sqlx::query(
                "DELETE FROM bank_details WHERE grp = $1 AND seat = $2 AND holds_from = $3",
            );
            let delete = delete
                .bind(group.address())
                .bind(i64::from(seat.0))
                .bind(row.holds_from);
            delete.execute(cx.db.writer()).await?;
        }
    }
    Ok(())
}

/// Checks the caller's new details, and returns the seat whose keys must sign them.
pub fn check_change<'g>(
    cx: Context<'_>,
    group: &'g Group,
    details: &str,
) -> Result<&'g SeatView, Error> {
    let seat = own_seat(cx, group)?;
    if details.trim().is_empty() {
        return Err(invalid(detail!("bank-details-empty")));
    }
    check_bank_details(cx, details)?;
    Ok(seat)
}

fn own_seat<'g>(cx: Context<'_>, group: &'g Group) -> Result<&'g SeatView, Error> {
    cx.require(group, Operation::ManageOwnBankDetails)?;
    let seat = group.state.seats.of(cx.wallet()?);
    seat.ok_or_else(Error::members_only)
}

/// Returns the caller's details.
pub async fn own(cx: Context<'_>, group: &Group) -> Result<BankDetails, Error> {
    load(cx, group, own_seat(cx, group)?).await
}

/// Cancels an announced change of the caller's details.
pub async fn cancel_change(cx: Context<'_>, group: &Group) -> Result<(), Error> {
    cancel(cx, group, own_seat(cx, group)?.seat).await
}

/// Whether a group's payments are made on another site, which can't read the details that members have saved here.
pub fn is_paid_elsewhere(cx: Context<'_>, payer: &Group) -> bool {
    bank_of(cx.chain, payer).remote().is_some()
}

/// Returns the caller's details as a record for their request, if it will be paid on another site.
pub(crate) async fn copy_for_holder(
    cx: Context<'_>,
    payer: &Group,
) -> Result<Option<PrivateText>, Error> {
    let caller =
        proposer(cx.model, cx.wallet()?, payer.address()).ok_or_else(Error::members_only)?;
    // A token may not read the details, and erasure finds them only in the request of a partner's member.
    let may_copy = require_session(cx).is_ok()
        && !caller.is_direct()
        && cx.may(caller.home, Operation::ManageOwnBankDetails);
    if !may_copy || !is_paid_elsewhere(cx, payer) {
        return Ok(None);
    }
    let saved = own(cx, caller.home).await?.current;
    Ok(saved
        .filter(|details| !details.is_empty())
        .map(|details| PrivateText::record(&details)))
}
