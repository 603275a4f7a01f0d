//! One account, as its member and the officers see it.

use std::collections::BTreeMap;

use folkmoot_api::books::currency;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;
use jiff::civil::Date;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::member_names::member_name;
use crate::base::membership::stands_for_coop;
use crate::base::paths;
use crate::base::permissions::Operation;
use crate::books::account_lines::directory::{Directory, own_accounts, require_account};
use crate::books::account_lines::item::{Basis, Item};
use crate::books::account_lines::ledger::Ledger;
use crate::books::account_lines::line::{Event, Line};
use crate::books::account_lines::load::{Purpose, load};
use crate::books::account_lines::types::{AccountLine, Fund, MemberAccount};
use crate::books::account_lines::{received, unconfirmed, wording};
use crate::books::bank_account;
use crate::books::common::access::denom;

pub fn account_path(group: &Group, account: SeatId) -> String {
    paths::below(group.address(), &format!("dues/accounts/{account}"))
}

/// A payment lowers the debt, and raises the share capital.
const fn effect_of_payment(fund: Fund, amount: i64) -> i64 {
    match fund {
        Fund::Dues => amount.saturating_neg(),
        Fund::Capital => amount,
    }
}

fn of_line(cx: Context<'_>, group: &Group, ledger: &Ledger, line: &Line) -> Option<AccountLine> {
    let words = cx.words;
    let mut shown = AccountLine {
        date: ledger.offset.day_of(line.at).to_string(),
        fund: line.fund,
        heading: String::new(),
        note: None,
        amount: line.amount,
        balance: 0,
        payment: None,
    };
    shown.heading = match &line.event {
        Event::Charge { period, .. } => {
            shown.date = period.first.to_string();
            wording::period(cx, "dues-line-charge", *period)
        }
        Event::Overlap { from, .. } if line.amount != 0 => {
            shown.date = from.to_string();
            say!(words, "dues-line-overlap", day = wording::day(cx, from))
        }
        Event::Changed { period, .. } => wording::period(cx, "dues-line-changed", *period),
        Event::Added if line.amount > 0 => {
            say!(words, "dues-line-added", fund = line.fund.as_str())
        }
        Event::Added => say!(words, "dues-line-lowered"),
        Event::Rate {
            rate: Some(rate), ..
        } => wording::own_rate(cx, group, rate),
        Event::Rate { from, .. } => say!(words, "dues-rate-usual", day = wording::day(cx, from)),
        Event::Credit(id) if line.by.is_some() => {
            let item = ledger.item(id)?;
            shown.amount = effect_of_payment(line.fund, line.amount);
            shown.payment = Some(id.clone());
            let key = match (item.amount > 0, line.amount > 0) {
                (true, true) => "dues-line-credited",
                (true, false) => "dues-line-moved",
                (false, false) => "dues-line-return-added",
                (false, true) => "dues-line-return-moved",
            };
            say!(words, key, day = wording::day(cx, item.date))
        }
        _ => return None,
    };
    if let Some(by) = line.by.filter(|_| !line.reason.is_empty()) {
        let reason = words.quoted(&line.reason);
        // Lines without a reader go to another site, which isn't told who the members are.
        shown.note = Some(match cx.caller.wallet() {
            Some(_) => format!("{}: {reason}", member_name(words, group, by)),
            None => reason,
        });
    }
    Some(shown)
}

/// Returns an item as it was credited before anybody corrected it.
fn of_item(cx: Context<'_>, ledger: &Ledger, account: SeatId, item: &Item) -> Option<AccountLine> {
    let mut opening = ledger.lines_about(item);
    opening.retain(|line| line.by.is_none());
    let part = ledger
        .parts_after(item, &opening)
        .into_iter()
        .find(|part| part.account == account)?;
    let key = match item.basis {
        Basis::Repaid(_) => "dues-line-repaid",
        _ if item.amount < 0 => "dues-line-returned",
        _ => "dues-line-payment",
    };
    Some(AccountLine {
        date: item.date.to_string(),
        fund: part.fund,
        heading: say!(cx.words, key),
        note: None,
        amount: effect_of_payment(part.fund, part.amount),
        balance: 0,
        payment: Some(item.id.clone()),
    })
}

pub(super) fn lines(
    cx: Context<'_>,
    group: &Group,
    ledger: &Ledger,
    account: SeatId,
) -> Vec<AccountLine> {
    // The account goes with the membership, but the reasons concern its previous holder.
    let succession = group
        .successions()
        .remove(&account)
        .filter(|_| !cx.may(group, Operation::ReadArrears));
    // On one day, credits for a new rate come first, and then charges, payments and corrections.
    let mut ranked = Vec::new();
    for line in ledger.lines_of(account) {
        let Some(mut shown) = of_line(cx, group, ledger, line) else {
            continue;
        };
        if succession.is_some_and(|succession| line.at < succession.at) {
            shown.note = None;
        }
        let rank = match line.event {
            Event::Overlap { first, from } if first < from => 0,
            Event::Overlap { .. } | Event::Charge { .. } => 1,
            _ => 3,
        };
        ranked.push((rank, shown));
    }
    ranked.extend(
        ledger
            .items_of(account)
            .into_iter()
            .filter_map(|item| Some((2, of_item(cx, ledger, account, item)?))),
    );
    ranked.retain(|(_, line)| ledger.has_dues() || line.fund == Fund::Capital);
    ranked.sort_by_cached_key(|(rank, line)| (line.date.clone(), *rank));
    let mut balances: BTreeMap<Fund, i64> = BTreeMap::new();
    let with_balance = ranked.into_iter().map(|(_, line)| {
        let balance = balances.entry(line.fund).or_default();
        *balance = balance.saturating_add(line.amount);
        AccountLine {
            balance: *balance,
            ..line
        }
    });
    with_balance.collect()
}

pub(super) async fn view(
    cx: Context<'_>,
    group: &Group,
    ledger: &Ledger,
    account: SeatId,
) -> Result<MemberAccount, Error> {
    let denom = denom(cx, group).ok_or_else(|| Error::missing("no-books"))?;
    let (bank_details, bank_warning) = bank_account::for_dues(cx, group).await?;
    let lines = lines(cx, group, ledger, account);
    let today = ledger.offset.day_of(cx.now());
    let entry = ledger.list.entry(group, account);
    let has_left = entry.is_some_and(|entry| entry.left_at.is_some());
    let next_day = ledger
        .rates
        .next_day(Some(account), today)
        .filter(|_| !has_left);
    let is_coop = group.is_federation()
        && !has_left
        && entry.is_some_and(|entry| {
            entry
                .seat
                .map_or(entry.is_voter(), |seat| stands_for_coop(group, seat))
        });
    let rate = ledger.rates.current(account, today).filter(|_| is_coop);
    let awaits_rate = ledger.awaiting_rate.contains(&account);
    let own_rate = ledger.rates.set_for(Some(account), Date::MAX);
    Ok(MemberAccount {
        account,
        name: Directory::new(cx, group).name(account),
        currency: currency(&denom).unwrap_or_default().to_owned(),
        reference: ledger.reference(group, account),
        owed: ledger.balance(account).owed(),
        capital: ledger.capital(account),
        unconfirmed: unconfirmed::by_account(cx, group).remove(&account),
        next_day: next_day.map(|day| day.to_string()),
        rate: rate.cloned(),
        awaits_rate,
        own_rate: own_rate.filter(|_| !awaits_rate).cloned(),
        lines,
        bank_details,
        bank_warning,
        version: ledger.version,
    })
}

/// It takes the group's address, because a former member may read her account but not the group.
pub async fn account(
    cx: Context<'_>,
    address: &str,
    number: SeatId,
) -> Result<MemberAccount, Error> {
    let group = cx.model.group(address).or_else(|| cx.chain.group(address));
    let group = group.ok_or_else(Error::members_only)?;
    let account = require_account(cx, group, number)?;
    if group.remote().is_some() {
        let mut all = received::own(cx, group).await?.into_iter();
        return all
            .find(|view| view.account == account)
            .ok_or_else(|| Error::missing("no-such-account"));
    }
    let ledger = load(cx, group, Purpose::Balances).await?;
    view(cx, group, &ledger, account).await
}

/// Returns the caller's accounts that have a balance, and her current one if the group has dues.
pub async fn own_views(cx: Context<'_>, group: &Group) -> Result<Vec<MemberAccount>, Error> {
    if group.remote().is_some() {
        return received::own(cx, group).await;
    }
    let accounts = own_accounts(cx, group);
    let mut all = Vec::new();
    if accounts.is_empty() || denom(cx, group).is_none() {
        return Ok(all);
    }
    let ledger = load(cx, group, Purpose::Balances).await?;
    for account in accounts {
        let is_current = match group.state.seats.get(account) {
            Some(seat) if group.is_federation() => {
                seat.left_at.is_none() && stands_for_coop(group, seat)
            }
            _ => cx.member_of(group).is_ok_and(|own| own.seat == account),
        };
        if !ledger.is_settled(account) || is_current && ledger.has_dues() {
            all.push(view(cx, group, &ledger, account).await?);
        }
    }
    Ok(all)
}
