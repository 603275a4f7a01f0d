//! Reports the outstanding work in a group's books.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::currency;
use folkmoot_journal::Group;
use folkmoot_protocol::site::{BankComparison, BooksItem, BooksStatus};
use folkmoot_words::{Words, say};

use super::access::{recorder, require_books};
use super::custody::{bank_of, is_same, with_held};
use super::names::named;
use super::types::{HeldBalance, PaymentToMake, Status};
use super::{cancelling, confirmation, debts, entries, handovers, payments, reconcile, shares};
use crate::context::Context;
use crate::error::Error;
use crate::restores;

pub async fn status(cx: Context<'_>, group: &Group) -> Result<Status, Error> {
    let denom = require_books(cx, group)?;
    let restores = restores::all(cx.db).await?;
    let to_pay = payments::list(cx, group, &restores).await?;
    let mut status = Status {
        currency: currency(&denom).unwrap_or_default().to_owned(),
        balance: group.common_fund(&denom),
        may_record: recorder(cx, group).is_some(),
        to_confirm: entries::list(cx, group),
        held: held(cx, group, &denom, &to_pay),
        to_pay,
        unconfirmed: Vec::new(),
        to_check: payments::unconfirmed(cx, group).await?,
        to_return: cancelling::to_return(cx, group).await?,
        debts: debts::list(cx, group, &restores),
        share_requests: shares::requests(cx, group),
        handovers: handovers::list(cx, group, &restores),
        bank: reconcile::report(cx, group, &denom).await?,
        joint: shares::joint_summary(cx, group),
    };
    confirmation::review(cx, group, &mut status).await?;
    Ok(status)
}

/// Returns the joint groups and committees whose money is in this group's bank account.
pub async fn held_balances(cx: Context<'_>, group: &Group) -> Result<Vec<HeldBalance>, Error> {
    let denom = require_books(cx, group)?;
    let to_pay = payments::list(cx, group, &[]).await?;
    Ok(held(cx, group, &denom, &to_pay))
}

/// An approved payment has left the joint books, but stays in the account until it is made.
fn held(cx: Context<'_>, group: &Group, denom: &str, to_pay: &[PaymentToMake]) -> Vec<HeldBalance> {
    let mut all = Vec::new();
    for joint in with_held(cx.chain, group).into_iter().skip(1) {
        let unpaid = to_pay
            .iter()
            .filter(|payment| payment.payer.address == joint.address());
        let amount = unpaid
            .map(|payment| payment.money.amount)
            .fold(joint.common_fund(denom), Uint256::saturating_add);
        if is_same(bank_of(cx.chain, joint), group) && !amount.is_zero() {
            all.push(HeldBalance {
                venture: named(joint),
                money: (&Coin::new(amount, denom)).into(),
            });
        }
    }
    all
}

/// Converts a status to the sentences that the commands of earlier releases expect.
pub fn released_status(words: &Words, status: &Status) -> BooksStatus {
    let to_confirm = status.to_confirm.iter().cloned().map(|entry| BooksItem {
        id: entry.id,
        heading: entry.heading,
        details: entry.details,
    });
    let to_pay = status.to_pay.iter().cloned().map(|payment| {
        let description = Some(words.foreign(&payment.description));
        let receipt = payment
            .receipt
            .map(|file| say!(words, "receipt-file", name = words.foreign(&file.name)));
        let details = [description, receipt, payment.bank_details, payment.warning];
        BooksItem {
            id: payment.id,
            heading: payment.heading,
            details: details.into_iter().flatten().collect(),
        }
    });
    BooksStatus {
        to_confirm: to_confirm.collect(),
        to_pay: to_pay.collect(),
        debts: status
            .debts
            .iter()
            .map(|debt| match &debt.warning {
                Some(warning) => format!("{} {warning}", debt.heading),
                None => debt.heading.clone(),
            })
            .collect(),
        bank: status.bank.clone().map(|bank| BankComparison {
            agrees: bank.agrees,
            summary: bank.summary,
            missing: bank.missing,
            unexplained: bank.unexplained,
            absent: bank.absent,
        }),
    }
}
