//! Requests a payment from the books, by a vote or from an allowance.

use cosmwasm_std::{Binary, Coin};
use folkmoot_api::action::Action;
use folkmoot_api::limits::{MAX_NAME, MAX_TITLE};
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use sqlx::AnyConnection;

use super::repeats;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::proposer;
use crate::base::photos;
use crate::base::register::{PrivateText, TextKind, add_texts};
use crate::books::common::access::{denom, is_running, own_order, require_running};
use crate::books::common::custody::{is_same, share_budget};
use crate::books::common::decisions::propose;
use crate::books::common::input::{
    MAX_RECEIPT, MAX_TEXT, check_amount, check_bank_details, check_line, check_text, invalid,
};
use crate::books::common::store;
use crate::books::common::types::{NewReceipt, Order, Payee, PaymentRequest};
use crate::books::funding::running_round;
use crate::books::joint_steps::figures::require_free;
use crate::books::ledger::payee_seat::{WITHHELD, payee_name_of};
use crate::books::ledger::records::{Party, PayeeSeat, Payment};
use crate::links::minimum_release::require_for_payment;
use crate::signing::preflight::require_proposer;

/// Whether a payment to another group would appear in that group's books as a debt, or as its budget.
fn can_pay_group(cx: Context<'_>, payer: &Group, address: &str) -> bool {
    let payee = cx.chain.group(address);
    payee.is_some_and(|payee| {
        let can_receive = payee.budget().is_none() || share_budget(payer, payee);
        !is_same(payer, payee)
            && can_receive
            && is_running(payee)
            && denom(cx, payee) == denom(cx, payer)
    })
}

/// Returns the caller's roles that have an allowance in the books, each with the amount that is left.
pub fn allowances<'g>(cx: Context<'_>, group: &'g Group) -> Vec<(&'g str, &'g Coin)> {
    let Some((own, denom)) = cx.member_of(group).ok().zip(denom(cx, group)) else {
        return Vec::new();
    };
    let roles = group.state.about.roles.iter();
    roles
        .filter(|view| {
            group
                .holders_of(&view.role.name, cx.now())
                .contains(&own.seat)
        })
        .filter_map(|view| Some((view.role.name.as_str(), &view.allowance.as_ref()?.left)))
        .filter(|(_, left)| left.denom == denom)
        .collect()
}

/// Stores a request and its receipt, and returns the proposal or the payment from an allowance.
pub async fn request_payment(
    cx: Context<'_>,
    group: &Group,
    request: PaymentRequest,
) -> Result<Order, Error> {
    let Some(role) = request.role.clone() else {
        require_proposer(cx, group)?;
        return propose(cx, group, payment_proposal(cx, group, request).await?);
    };
    if request.from_round {
        return Err(Error::conflict("allowance-from-round"));
    }
    let amount = Coin::new(request.amount, require_running(cx, group)?);
    check_allowance(cx, group, &role, &amount)?;
    let to = store_request(cx, group, &request).await?;
    let reason = request.description;
    Ok(own_order(
        group,
        ExecuteMsg::SpendAllowance {
            role,
            to,
            amount,
            reason,
        },
    ))
}

fn check_allowance(cx: Context<'_>, group: &Group, role: &str, amount: &Coin) -> Result<(), Error> {
    let own = allowances(cx, group);
    let left = match own.into_iter().find(|(name, _)| *name == role) {
        Some((_, left)) if left.amount >= amount.amount => return Ok(()),
        Some((_, left)) => left.clone(),
        None => Coin::new(0_u64, &amount.denom),
    };
    Err(invalid(detail!(
        "allowance-exceeded",
        role = format!("{role:?}"),
        needed = cx.words.money(amount),
        left = cx.words.money(&left)
    )))
}

/// Warns if a request that is about to be made has a receipt that was used before.
pub fn receipt_warning(cx: Context<'_>, group: &Group, request: &PaymentRequest) -> Option<String> {
    require_running(cx, group).ok()?;
    let content = photos::without_location(&request.receipt.as_ref()?.content).ok()?;
    repeats::of_receipt(cx, group, &repeats::digest(&content))
}

/// Stores a request and its receipt, and returns a proposal to submit or to share as a draft.
pub async fn payment_proposal(
    cx: Context<'_>,
    group: &Group,
    request: PaymentRequest,
) -> Result<ProposalSpec, Error> {
    let amount = vec![Coin::new(request.amount, require_running(cx, group)?)];
    // A shared draft's receipt takes up the group's space without a signature.
    if request.receipt.is_some() {
        require_proposer(cx, group)?;
    }
    let round = running_round(cx, group).filter(|_| request.from_round);
    let cycle = round.map(|round| round.cycle);
    if request.from_round && cycle.is_none() {
        return Err(Error::conflict("no-round"));
    }
    let to = store_request(cx, group, &request).await?;
    let text = request.text.filter(|text| !text.is_empty());
    Ok(ProposalSpec {
        title: request.description,
        text: text.map_or(Text::None, Text::Stored),
        actions: vec![Action::Spend { to, amount, cycle }],
        parties: Vec::new(),
    })
}

/// Returns the address to pay: the hash of the stored record, or a group's own address so that it can see the debt.
async fn store_request(
    cx: Context<'_>,
    group: &Group,
    request: &PaymentRequest,
) -> Result<String, Error> {
    check_amount(request.amount)?;
    require_for_payment(cx, group)?;
    let amount = Coin::new(request.amount, denom(cx, group).unwrap_or_default());
    require_free(cx, group, &amount).await?;
    check_line("description", &request.description, MAX_TITLE)?;
    check_text(
        "text",
        request.text.as_deref().unwrap_or_default(),
        MAX_TEXT,
    )?;
    let mut texts = Vec::new();
    let mut details = String::new();
    let payee = match &request.payee {
        Payee::Me => member(cx, group, None, &mut texts)?,
        Payee::Member(seat) => member(cx, group, Some(*seat), &mut texts)?,
        Payee::Supplier { name, bank_details } => {
            check_line("supplier's name", name, MAX_NAME)?;
            check_bank_details(cx, bank_details)?;
            details.clone_from(bank_details);
            Party::Named(name.clone())
        }
        Payee::Group(_) if request.receipt.is_some() => {
            return Err(invalid(detail!("receipt-for-group")));
        }
        Payee::Group(address) if can_pay_group(cx, group, address) => return Ok(address.clone()),
        Payee::Group(address) => {
            return Err(invalid(detail!(
                "payee-without-books",
                group = format!("{address:?}"),
                currency = cx.words.denomination(&amount.denom)
            )));
        }
    };
    let mut payment = Payment {
        payee,
        description: request.description.clone(),
        bank_details: details,
        member_details: None,
        receipt: None,
        receipt_digest: None,
        is_write_off: false,
    };
    if matches!(request.payee, Payee::Me)
        && let Some(copy) = super::bank_details::copy_for_holder(cx, group).await?
    {
        payment.member_details = Some(copy.reference());
        texts.push(copy);
    }
    if let Some(receipt) = &request.receipt {
        check_receipt(cx, receipt)?;
        let content = Binary::new(photos::without_location(&receipt.content)?);
        let file = PrivateText::new(TextKind::File, content.to_base64());
        payment.receipt_digest = Some(repeats::digest(&content));
        payment.receipt = Some((receipt.name.clone(), file.reference()));
        texts.push(file);
    }
    let record = PrivateText::record(&payment);
    let address = record.reference().address(cx.prefix);
    texts.push(record);
    cx.keep_private(group.address(), &texts).await?;
    Ok(address.unwrap_or_default())
}

/// Names the caller, or another member of their own group. A joint group can't read its partners' registers, so it
/// gets a copy of the name.
fn member(
    cx: Context<'_>,
    group: &Group,
    seat: Option<SeatId>,
    texts: &mut Vec<PrivateText>,
) -> Result<Party, Error> {
    let caller =
        proposer(cx.model, cx.wallet()?, group.address()).ok_or_else(Error::members_only)?;
    let seat = seat.unwrap_or(caller.seat.seat);
    let payee = caller
        .home
        .state
        .seats
        .get(seat)
        .filter(|payee| payee.left_at.is_none());
    let payee = payee.ok_or_else(|| invalid(detail!("no-such-member", member = seat)))?;
    if caller.is_direct() {
        return Ok(Party::Member(seat));
    }
    let copy = PrivateText::record(&payee.name);
    let name = copy.reference();
    let number = PrivateText::record(&PayeeSeat { payee_seat: seat });
    let private_seat = Some(number.reference());
    texts.extend([copy, number]);
    let home = caller.home.address().to_owned();
    Ok(Party::PartnerMember {
        home,
        seat: WITHHELD,
        name,
        private_seat,
    })
}

fn check_receipt(cx: Context<'_>, receipt: &NewReceipt) -> Result<(), Error> {
    check_line("receipt's name", &receipt.name, MAX_TITLE)?;
    let bytes = receipt.content.len();
    if !(1..=MAX_RECEIPT).contains(&bytes) {
        return Err(invalid(detail!(
            "receipt-size",
            bytes,
            most = MAX_RECEIPT,
            is_empty = bytes == 0,
            size = cx.words.size(bytes as u64),
            limit = cx.words.size(MAX_RECEIPT as u64)
        )));
    }
    Ok(())
}

/// Deletes the copies of a member's name and bank details that joint groups have received since a Unix time.
pub(crate) async fn erase_payee_names(
    db: &mut AnyConnection,
    group: &str,
    member: SeatId,
    since: i64,
) -> Result<(), Error> {
    for (joint, record) in store::records_naming(db, group, since).await? {
        if let Some(name) = payee_name_of(db, &joint, &record, group, member).await? {
            store::delete_name(db, &joint, name).await?;
            let payment = serde_json::from_slice::<Payment>(record.as_bytes()).ok();
            if let Some(details) = payment.and_then(|payment| payment.member_details) {
                store::delete_name(db, &joint, details).await?;
            }
            // Raises the register's version, so that cached copies are dropped.
            add_texts(db, &joint, &[], 0).await?;
        }
    }
    Ok(())
}
