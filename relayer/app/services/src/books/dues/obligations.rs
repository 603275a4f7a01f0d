//! Each account's dues as an obligation: its charges are the amount, and its payments are the transfers.

use std::collections::BTreeSet;

use cosmwasm_std::Coin;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::books::account_lines::directory::{accounts_of_group, own_accounts, with_ventures};
use crate::books::account_lines::ledger::Ledger;
use crate::books::account_lines::line::Event;
use crate::books::account_lines::load::{Purpose, load};
use crate::books::account_lines::received;
use crate::books::account_lines::types::{
    AccountChange, Fund, MemberAccount, NewCorrection, PaymentCredit,
};
use crate::books::bank_transfers::side::Side;
use crate::books::bank_transfers::transfers::{Transfer, TransferKind};
use crate::books::bank_transfers::types::{ObligationKind, Role};
use crate::books::common::access::denom;
use crate::books::corrections::steps::correct;
use crate::books::obligations::obligation::{Debtor, Obligation};

/// The start of an obligation's key and ID. The account's number follows, padded so that IDs sort by it.
const KEY: &str = "dues-";

/// Returns the account that an obligation's ID or a page's cursor names.
pub(in crate::books) fn account_in(id: &str) -> Option<SeatId> {
    let (_, rest) = id.split_once(KEY)?;
    rest.split('-').next()?.parse().ok().map(SeatId)
}

/// A returned payment is negative.
fn transfer(cx: Context<'_>, number: usize, date: &str, amount: i64) -> Transfer {
    let at = cx.words.read_date(date).unwrap_or_default();
    Transfer {
        number: u32::try_from(number).unwrap_or(u32::MAX),
        kind: TransferKind::Moved,
        amount,
        ..Transfer::mark("", "", false, at)
    }
}

fn owed_to<'a>(
    cx: Context<'_>,
    group: &'a Group,
    member: Debtor,
    due: i64,
    transfers: Vec<Transfer>,
) -> Obligation<'a> {
    let key = format!("{KEY}{:010}", member.account.0);
    let amount = Coin::new(
        due.max(0).unsigned_abs(),
        denom(cx, group).unwrap_or_default(),
    );
    let due_from = member
        .due_from
        .as_deref()
        .and_then(|day| cx.words.read_date(day));
    let mut dues = Obligation::new(
        ObligationKind::Dues,
        group,
        key,
        amount,
        due_from.unwrap_or(cx.now()),
    );
    dues.member = Some(member);
    dues.sides
        .push(Side::new(cx, Role::Payee, (group, group), due, transfers));
    dues
}

/// Each transfer has the index of its item as its number, so no correction changes what a number means.
fn of_account<'a>(
    cx: Context<'_>,
    group: &'a Group,
    ledger: &Ledger,
    account: SeatId,
) -> Obligation<'a> {
    let charges = ledger.charges(account);
    let latest = charges.iter().map(|charge| charge.period.first).max();
    let mut member = Debtor {
        account,
        due_from: latest.map(|day| day.to_string()),
        returned: None,
        reference: ledger.reference(group, account),
    };
    let mut transfers = Vec::new();
    for item in ledger.items_of(account) {
        if item.returns.is_some() {
            member.returned = Some(item.id.clone());
        }
        for part in ledger.parts(item) {
            if part.account == account && part.fund == Fund::Dues {
                transfers.push(transfer(
                    cx,
                    ledger.index_of(item),
                    &item.date.to_string(),
                    part.amount,
                ));
            }
        }
    }
    let mut dues = owed_to(cx, group, member, ledger.balance(account).due, transfers);
    let is_waiting = ledger
        .waiting
        .values()
        .any(|index| match &ledger.lines[*index].event {
            Event::Requested { concerns, .. } => concerns.contains(&account),
            _ => false,
        });
    dues.explanation = is_waiting.then(|| say!(cx.words, "dues-correction-waiting"));
    dues
}

fn of_received<'a>(cx: Context<'_>, copy: &'a Group, view: &MemberAccount) -> Obligation<'a> {
    let mut member = Debtor {
        account: view.account,
        due_from: None,
        returned: None,
        reference: view.reference.clone(),
    };
    let mut due = 0_i64;
    let mut transfers = Vec::new();
    for line in view.lines.iter().filter(|line| line.fund == Fund::Dues) {
        if line.amount > 0 {
            member.due_from = Some(line.date.clone());
        }
        match line.payment {
            Some(_) => transfers.push(transfer(
                cx,
                transfers.len(),
                &line.date,
                line.amount.saturating_neg(),
            )),
            None => due = due.saturating_add(line.amount),
        }
    }
    owed_to(cx, copy, member, due, transfers)
}

/// Returns the dues that the caller's group owes as a member of others.
async fn of_group<'a>(cx: Context<'a>, member: &Group) -> Result<Vec<Obligation<'a>>, Error> {
    let mut all = Vec::new();
    for (parent, account) in accounts_of_group(cx, member) {
        let parent = cx.model.group(parent.address()).unwrap_or(parent);
        if parent.remote().is_some() {
            let views = received::own(cx, parent).await?;
            let own = views.iter().find(|view| view.account == account);
            all.extend(own.map(|view| of_received(cx, parent, view)));
        } else if own_accounts(cx, parent).contains(&account) {
            let ledger = load(cx, parent, Purpose::Balances).await?;
            all.extend(
                ledger
                    .has_dues()
                    .then(|| of_account(cx, parent, &ledger, account)),
            );
        }
    }
    Ok(all)
}

/// Returns the dues that the caller has to pay: her own, and her group's if she keeps its books.
pub(in crate::books) async fn payable_dues<'a>(
    cx: Context<'a>,
    home: &'a Group,
) -> Result<Vec<Obligation<'a>>, Error> {
    let seat = cx.member_of(home)?.seat;
    let ledger = load(cx, home, Purpose::Balances).await?;
    let mut all = Vec::new();
    if ledger.balance(seat).owed() > 0 {
        all.push(of_account(cx, home, &ledger, seat));
    }
    if cx.may(home, Operation::KeepBooks) {
        for member in with_ventures(cx, home) {
            all.extend(of_group(cx, member).await?);
        }
    }
    Ok(all)
}

/// Returns the caller's own dues and her group's. An officer also gets `count` accounts, from `last` downwards.
pub(in crate::books) async fn visible_dues<'a>(
    cx: Context<'a>,
    group: &'a Group,
    last: SeatId,
    count: usize,
) -> Result<Vec<Obligation<'a>>, Error> {
    let mut all = of_group(cx, group).await?;
    if group.remote().is_some() {
        let views = received::own(cx, group).await?;
        all.extend(views.iter().map(|view| of_received(cx, group, view)));
        return Ok(all);
    }
    let ledger = load(cx, group, Purpose::Balances).await?;
    if !ledger.has_dues() {
        return Ok(all);
    }
    let mut accounts = BTreeSet::from_iter(own_accounts(cx, group));
    if cx.may(group, Operation::ReadArrears) {
        let earlier = ledger.accounts.range(..=last).rev();
        let used = earlier
            .filter(|(number, own)| **number == last || own.dues.due != 0 || own.dues.paid != 0);
        accounts.extend(used.map(|(number, _)| *number).take(count));
    }
    for account in accounts {
        all.push(of_account(cx, group, &ledger, account));
    }
    Ok(all)
}

/// Takes a transfer out of a member's dues. The money stays in the books, and the payment's other parts stay credited.
pub(in crate::books) async fn take_back(
    cx: Context<'_>,
    group: &Group,
    account: SeatId,
    number: u32,
    reason: &str,
) -> Result<(), Error> {
    let ledger = load(cx, group, Purpose::Change).await?;
    let item = ledger
        .items
        .get(number as usize)
        .ok_or_else(|| Error::missing("no-such-payment"))?;
    let mut parts = ledger.parts(item);
    parts.retain(|part| (part.account, part.fund) != (account, Fund::Dues));
    for part in &mut parts {
        part.amount = part.amount.saturating_abs();
    }
    let id = item.id.clone();
    let new = NewCorrection {
        change: AccountChange::Credit(vec![PaymentCredit { id, parts }]),
        reason: reason.to_owned(),
        version: Some(ledger.version),
    };
    drop(ledger);
    correct(cx, group, new).await.map(drop)
}
