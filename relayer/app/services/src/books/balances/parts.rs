//! Each partner's account as a sum, and what it would get back.

use cosmwasm_std::{Uint128, Uint256};
use folkmoot_api::accounts::{Account, Accounts, Exit, Period, Refund};
use folkmoot_journal::Group;

use super::load::balances_of;
use super::types::Balances;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::common::access::is_running;
use crate::books::common::names::partner_named;
use crate::books::common::types::{AccountingPeriod, CapitalAccount, JointSummary, PartnerSummary};
use crate::books::history::amounts::signed;
use crate::books::history::periods::{self, unspent};
use crate::books::joint::shares::with_all_partners;

fn describe(
    cx: Context<'_>,
    joint: &Group,
    balances: &Balances,
    booked: &Period,
) -> AccountingPeriod {
    let period = balances.fair(booked);
    let ratio = periods::ratio(period);
    let results = booked.results();
    let mut accounts = Vec::new();
    for (index, (account, part)) in period.accounts.iter().zip(period.parts()).enumerate() {
        if account.is_withheld && account.opening.is_zero() {
            continue;
        }
        let part = signed(part.kept.saturating_add(part.refund));
        let result = i64::try_from(results[index]).unwrap_or_default();
        let capital = signed(account.opening.saturating_add(account.shares));
        accounts.push(CapitalAccount {
            group: partner_named(cx, joint, &account.group),
            ratio: ratio[index],
            opening: signed(account.opening),
            shares: signed(account.shares),
            result,
            adjustment: (part - capital).saturating_sub(result),
            part,
        });
    }
    // The contract moves the end of closed books to each late entry, in order to time its wait.
    let closing =
        periods::settled(joint).find(|settled| !settled.accounts.iter().any(Account::stays));
    let closing = closing.filter(|_| period.shared_out.is_some());
    AccountingPeriod {
        ended_at: closing.unwrap_or(period).ended_at,
        accounts,
    }
}

/// Returns the wanted periods, oldest first. A period in which nothing happened is left out once it has ended.
pub(crate) fn history(
    cx: Context<'_>,
    joint: &Group,
    balances: &Balances,
    is_wanted: impl Fn(&Period) -> bool,
) -> Vec<AccountingPeriod> {
    // The last period of closed books is among the live ones.
    let earlier =
        periods::settled(joint).filter(|period| period.accounts.iter().any(Account::stays));
    let shown = earlier.chain(periods::live(joint)).filter(|period| {
        let has_changes = period.total != period.capital()
            || balances.fair(period).total != balances.fair(period).capital()
            || period
                .accounts
                .iter()
                .any(|account| account.exit.is_some() || !account.shares.is_zero());
        is_wanted(period) && (has_changes || period.ended_at.is_none())
    });
    shown
        .map(|period| describe(cx, joint, balances, period))
        .collect()
}

/// Returns the settlement that would end a partner's account today, or the one that it is waiting for.
pub(crate) fn settlement(joint: &Group, partner: &str, exit: Exit) -> Option<Vec<Refund>> {
    settle(joint, joint.accounts()?, partner, exit)
}

fn settle(joint: &Group, accounts: &Accounts, partner: &str, exit: Exit) -> Option<Vec<Refund>> {
    let books = joint.joint_books()?;
    if accounts.current.partner(partner).is_some() {
        let staying = accounts
            .current
            .accounts
            .iter()
            .filter(|account| account.stays());
        let leavers = staying.filter(|account| exit == Exit::Closed || account.group == partner);
        return Some(accounts.preview(
            books,
            &leavers.map(|account| account.seat).collect::<Vec<_>>(),
            exit,
        ));
    }
    let last = accounts
        .waiting
        .iter()
        .rposition(|period| period.partner(partner).is_some())?;
    let mut accounts = accounts.clone();
    let mut books = books.clone();
    for _ in 0..last {
        accounts.settle_oldest(&mut books);
    }
    Some(accounts.settle_oldest(&mut books))
}

/// Returns the contract's figure for a partner's part less its unpaid shares, or 0.
pub(crate) fn refund(joint: &Group, partner: &str, exit: Exit) -> Uint128 {
    fair_refund(joint, &Balances::default(), partner, exit)
}

/// Like [`refund`], with each late entry in its own period.
pub(crate) fn fair_refund(
    joint: &Group,
    balances: &Balances,
    partner: &str,
    exit: Exit,
) -> Uint128 {
    let Some(booked) = joint.accounts() else {
        return old_refund(joint, partner, exit).unwrap_or_default();
    };
    let mut accounts = balances.fair_accounts(booked);
    // Once closed books are shared out, any difference is in the partners' balances.
    if booked.current.shared_out.is_some() {
        accounts.clone_from(booked);
    }
    let refunds = settle(joint, &accounts, partner, exit)
        .unwrap_or_default()
        .into_iter();
    let own = refunds.filter(|refund| {
        refund.group == partner
            && refund
                .debt
                .as_ref()
                .is_none_or(|debt| debt.debtor != partner)
    });
    own.map(|refund| refund.amount)
        .fold(Uint128::zero(), Uint128::saturating_add)
}

/// Contracts before 0.4.2 divide the unspent money by all the shares that were ever confirmed.
pub(crate) fn old_refund(joint: &Group, partner: &str, exit: Exit) -> Option<Uint128> {
    let books = with_all_partners(joint)?;
    let available = Uint128::try_from(unspent(joint, &books.denom)).unwrap_or(Uint128::MAX);
    let mut refunds = books.partners.iter().zip(books.split(available.u128()));
    let (share, refund) = refunds.find(|(share, _)| share.group == partner)?;
    // If nobody has paid in, the income stays with the group until it closes.
    let is_closing = exit == Exit::Closed || books.partners.len() == 1;
    (is_closing || !share.paid_in.is_zero()).then_some(refund.into())
}

/// Leaves `reserved` to `figures::joint_summary`. Entries' dates are private, so an outsider gets the contract's figures.
pub(crate) async fn summary(cx: Context<'_>, joint: &Group) -> Result<Option<JointSummary>, Error> {
    if !cx.readable.contains_key(joint.address()) {
        return Ok(summarise(cx, joint, &Balances::default()));
    }
    let balances = balances_of(cx, joint).await?;
    Ok(summarise(cx, joint, &balances))
}

fn summarise(cx: Context<'_>, joint: &Group, balances: &Balances) -> Option<JointSummary> {
    let books = with_all_partners(joint)?;
    let available = unspent(joint, &books.denom);
    let current = books
        .partners
        .iter()
        .filter(|partner| !is_running(joint) || joint.state.seats.of(&partner.group).is_some());
    let partners = current.map(|partner| PartnerSummary {
        group: partner_named(cx, joint, &partner.group),
        paid_in: partner.paid_in.into(),
        refund: fair_refund(joint, balances, &partner.group, Exit::Left).into(),
        unpaid: Uint256::from(books.unpaid(&partner.group)),
    });
    Some(JointSummary {
        stage: books.stage,
        account_holder: partner_named(cx, joint, &books.account_holder),
        available,
        reserved: Uint256::zero(),
        partners: partners.collect(),
        periods: history(cx, joint, balances, |_| true),
    })
}
