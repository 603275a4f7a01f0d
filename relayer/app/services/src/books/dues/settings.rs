//! Sets the group's dues, and lists the accounts for its officers.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use cosmwasm_std::Uint256;
use folkmoot_api::books::currency;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;
use jiff::civil::Date;

use super::review::open_questions;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::member_names::member_name;
use crate::base::membership::stands_for_coop;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::base::people::invited;
use crate::base::permissions::Operation;
use crate::base::query::Query;
use crate::base::register::members;
use crate::books::account_lines::directory::Directory;
use crate::books::account_lines::effects::Effects;
use crate::books::account_lines::ledger::Ledger;
use crate::books::account_lines::line::{Event, Line};
use crate::books::account_lines::load::{Purpose, load};
use crate::books::account_lines::types::{
    AccountChange, Corrected, DuesAccount, DuesRate, DuesTerms, Fund, NewCorrection, NewDues,
    OwnDues,
};
use crate::books::account_lines::{store, unconfirmed, wording};
use crate::books::bank_account;
use crate::books::common::access::{require_books, require_statement};
use crate::books::corrections::steps::correct;

/// The most periods that a form offers.
const MAX_PERIODS: usize = 120;

/// Whether the group has dues or share capital, so that its records show who is behind.
pub async fn has_dues(cx: Context<'_>, group: &Group) -> Result<bool, Error> {
    let revision = store::revision(cx.db.readers(), group.address()).await?;
    Ok(revision > 0)
}

/// Returns which of dues and share capital the group has yet to start.
pub async fn unused_funds(cx: Context<'_>, group: &Group) -> Result<Vec<Fund>, Error> {
    let ledger = load(cx, group, Purpose::Balances).await?;
    let mut unused = Vec::new();
    unused.extend((!ledger.has_dues()).then_some(Fund::Dues));
    unused.extend((!ledger.has_capital).then_some(Fund::Capital));
    Ok(unused)
}

/// Returns an account's own latest rate, or else the group's. It checks no permission.
pub(crate) async fn latest_rate(
    cx: Context<'_>,
    group: &Group,
    account: Option<SeatId>,
) -> Result<Option<DuesRate>, Error> {
    let ledger = load(cx, group, Purpose::Balances).await?;
    let usual = ledger.rates.set_for(None, Date::MAX);
    Ok(ledger.rates.set_for(account, Date::MAX).or(usual).cloned())
}

/// Returns the Unix time at which the group's rate was last set. It checks no permission.
pub(crate) async fn rate_set_at(cx: Context<'_>, group: &Group) -> Result<Option<u64>, Error> {
    let ledger = load(cx, group, Purpose::Balances).await?;
    Ok(ledger.last_rate.map(|index| ledger.lines[index].at))
}

/// Sets the dues from a day on. Every member is then reminded whenever they owe anything.
pub async fn set_dues(cx: Context<'_>, group: &Group, new: NewDues) -> Result<Corrected, Error> {
    require_statement(cx, group)?;
    let change = AccountChange::Rate {
        account: None,
        rate: new.rate,
    };
    // A rate that is refused must leave the bank account alone.
    let ledger = load(cx, group, Purpose::Change).await?;
    Effects {
        cx,
        group,
        ledger: &ledger,
    }
    .of(&change, None, "")?;
    drop(ledger);
    bank_account::set_with_dues(cx, group, &new.bank_details).await?;
    correct(
        cx,
        group,
        NewCorrection {
            change,
            reason: String::new(),
            version: None,
        },
    )
    .await
}

/// The choices in the forms for corrections. They show nobody's debt.
pub struct CorrectionChoices {
    pub version: u32,
    /// The first day and the label of each period that has been charged, newest first.
    pub periods: Vec<(String, String)>,
}

/// Only an officer is offered the periods of a member's own rate.
pub async fn correction_choices(
    cx: Context<'_>,
    group: &Group,
    account: Option<SeatId>,
) -> Result<CorrectionChoices, Error> {
    require_statement(cx, group)?;
    let ledger = load(cx, group, Purpose::Balances).await?;
    let periods = match account.filter(|_| cx.may(group, Operation::ReadArrears)) {
        Some(account) => {
            let charges = ledger
                .charges(members::account(cx, group, account))
                .into_iter();
            charges
                .map(|charge| (charge.period.first, charge.period))
                .collect::<BTreeMap<_, _>>()
        }
        None => ledger
            .lines
            .iter()
            .filter_map(|line| match line.event {
                Event::Charge {
                    period,
                    is_own: false,
                } => Some((period.first, period)),
                _ => None,
            })
            .collect::<BTreeMap<_, _>>(),
    };
    let newest = periods.into_values().rev().take(MAX_PERIODS);
    let labelled = newest.map(|period| {
        (
            period.first.to_string(),
            wording::period(cx, "dues-line-charge", period),
        )
    });
    Ok(CorrectionChoices {
        version: ledger.version,
        periods: labelled.collect(),
    })
}

/// The accounts of all of a group's members.
pub struct DuesAccounts<'a> {
    pub directory: Directory<'a>,
    group: &'a Group,
    ledger: Arc<Ledger>,
    unconfirmed: BTreeMap<SeatId, i64>,
}

impl<'a> DuesAccounts<'a> {
    async fn load(cx: Context<'a>, group: &'a Group) -> Result<Self, Error> {
        require_books(cx, group)?;
        let ledger = load(cx, group, Purpose::Balances).await?;
        Ok(Self {
            directory: Directory::new(cx, group),
            unconfirmed: unconfirmed::by_account(cx, group),
            group,
            ledger,
        })
    }

    /// Only officers may read them.
    pub async fn of_all(cx: Context<'a>, group: &'a Group) -> Result<Self, Error> {
        cx.require(group, Operation::ReadArrears)?;
        Self::load(cx, group).await
    }

    /// Returns the accounts that owe dues, and their total.
    pub fn behind(&self) -> (&BTreeSet<SeatId>, i64) {
        static NOBODY: BTreeSet<SeatId> = BTreeSet::new();
        if self.ledger.has_dues() {
            (&self.ledger.behind, self.ledger.arrears)
        } else {
            (&NOBODY, 0)
        }
    }

    /// Returns the accounts that have share capital, in order, and their total.
    pub fn shareholders(&self) -> (Vec<SeatId>, i64) {
        let mut found = Vec::new();
        let mut total = 0_i64;
        for (number, account) in &self.ledger.accounts {
            if account.capital != 0 {
                found.push(*number);
                total = total.saturating_add(account.capital);
            }
        }
        (found, total)
    }

    /// Counts the people who are members now, and the other accounts that are behind.
    pub fn count(&self) -> usize {
        let (behind, _) = self.behind();
        let seats = &self.group.state.seats;
        let list = &self.directory.list;
        if self.group.is_federation() {
            let coops = seats
                .held()
                .filter(|seat| stands_for_coop(self.group, seat));
            let listed = list.without_seats().filter(|entry| entry.is_voter());
            let accounts = coops
                .map(|seat| seat.seat)
                .chain(listed.map(|entry| entry.account));
            return behind.len() + accounts.filter(|account| !behind.contains(account)).count();
        }
        let others = seats.ended_since(0).chain(seats.held_by_groups());
        let others = others.filter(|seat| behind.contains(&seat.seat));
        let outsiders = list
            .index
            .outsiders
            .iter()
            .filter(|number| behind.contains(number));
        list.counts().members - seats.held_by_groups().count() + others.count() + outsiders.count()
    }

    pub fn payments_to_review(&self) -> usize {
        open_questions(&self.ledger).len()
    }

    /// Returns the accounts whose names match a search, in order.
    pub fn search(&self, typed: &str) -> Vec<SeatId> {
        let query = Query::new(typed);
        let mut all = self.directory.all();
        all.retain(|(_, name)| query.is_empty() || query.matches(&[*name]));
        let mut found: Vec<_> = all.into_iter().map(|(number, _)| number).collect();
        if query.is_empty() {
            // An account stays when its name is lost or erased.
            found.extend(
                self.ledger
                    .accounts
                    .range(invited::FIRST..)
                    .map(|(number, _)| *number),
            );
            found.sort_unstable();
            found.dedup();
        }
        found
    }

    /// Returns an account's own or usual rate at a Unix time.
    pub(crate) fn rate(&self, number: SeatId, now: u64) -> Option<DuesRate> {
        let today = self.ledger.offset.day_of(now);
        self.ledger.rates.current(number, today).cloned()
    }

    /// Negative if the member has paid in advance.
    pub fn owed(&self, number: SeatId) -> i64 {
        self.ledger.balance(number).owed()
    }

    pub fn account(&self, number: SeatId) -> DuesAccount {
        let balance = self.ledger.balance(number);
        let capital = self.ledger.capital(number);
        let unsigned = |amount: i64| Uint256::from(amount.max(0).unsigned_abs());
        DuesAccount {
            member: number,
            name: self.directory.plain_name(number).to_owned(),
            reference: self.ledger.reference(self.group, number),
            due: unsigned(balance.due),
            paid: unsigned(balance.paid),
            owed: unsigned(balance.owed()),
            capital: (capital != 0).then_some(capital),
            unconfirmed: self.unconfirmed.get(&number).copied(),
        }
    }

    fn page(
        &self,
        numbers: impl IntoIterator<Item = SeatId>,
        query: &PageQuery,
    ) -> Result<Paged<DuesAccount>, Error> {
        let page = PageRequest::<u32>::new(query)?;
        let rest = numbers
            .into_iter()
            .filter(|number| Some(number.0) > page.after);
        Ok(page
            .take(rest, |number| number.0)
            .map(|number| self.account(number)))
    }
}

fn sentences(cx: Context<'_>, group: &Group, ledger: &Ledger, own: Option<SeatId>) -> Vec<String> {
    let words = cx.words;
    let today = ledger.offset.day_of(cx.now());
    let mut all = Vec::new();
    if let Some(account) = own.filter(|account| ledger.rates.latest_own(*account, today).is_some())
    {
        all = own_sentences(cx, group, ledger, account);
        // The usual rates don't apply to her, so she needs them only to keep the books.
        if !cx.may(group, Operation::ReadArrears) && !cx.may(group, Operation::KeepBooks) {
            let mut lines = ledger.lines_of(account).into_iter();
            let last = lines.rfind(|line| matches!(line.event, Event::Rate { .. }));
            all.extend(
                last.filter(|line| line.by.is_some())
                    .map(|line| set_by(cx, group, line)),
            );
            return all;
        }
    }
    let rates = ledger.rates.usual();
    let current = rates
        .iter()
        .rposition(|rate| rate.first() <= today)
        .unwrap_or(0);
    for rate in &rates[current..] {
        let sentence = wording::usual_rate(cx, group, rate);
        if !all.contains(&sentence) {
            all.push(sentence);
        }
    }
    for index in ledger.waiting.values() {
        if let Event::Requested {
            change:
                AccountChange::Rate {
                    account: None,
                    rate,
                },
            ..
        } = &ledger.lines[*index].event
        {
            all.push(say!(
                words,
                "dues-rate-waiting",
                rate = wording::usual_rate(cx, group, rate)
            ));
        }
    }
    let last = ledger.last_rate.map(|index| &ledger.lines[index]);
    all.extend(last.map(|line| set_by(cx, group, line)));
    all
}

/// Describes the rate that an account pays today, and those that follow it.
fn own_sentences(cx: Context<'_>, group: &Group, ledger: &Ledger, account: SeatId) -> Vec<String> {
    if ledger.awaiting_rate.contains(&account) {
        return vec![say!(cx.words, "dues-await-rate")];
    }
    let today = ledger.offset.day_of(cx.now());
    let stretches = ledger.rates.stretches(Some(account)).into_iter();
    let remaining = stretches.filter(|stretch| stretch.days.end > today);
    let sentences = remaining.filter_map(|stretch| {
        let mut rate = stretch.rate?.clone();
        if stretch.is_own {
            return Some(wording::own_rate(cx, group, &rate));
        }
        rate.first_day = stretch.days.first.to_string();
        Some(wording::usual_rate(cx, group, &rate))
    });
    sentences.collect()
}

fn set_by(cx: Context<'_>, group: &Group, line: &Line) -> String {
    let name = member_name(cx.words, group, line.by.unwrap_or_default());
    let day = cx.words.full_date(line.at);
    say!(cx.words, "dues-set-by", name = name, day = day)
}

pub async fn own_dues(cx: Context<'_>, group: &Group) -> Result<OwnDues, Error> {
    let denom = require_books(cx, group)?;
    let mut dues = OwnDues {
        currency: currency(&denom).unwrap_or_default().to_owned(),
        terms: None,
        own: None,
    };
    let accounts = DuesAccounts::load(cx, group).await?;
    let ledger = &accounts.ledger;
    if ledger.has_dues() {
        let (bank_details, bank_warning) = bank_account::for_dues(cx, group).await?;
        let own = cx.member_of(group).ok().map(|member| member.seat);
        let next_day = ledger.rates.next_day(None, ledger.offset.day_of(cx.now()));
        dues.own = own.map(|seat| accounts.account(seat));
        dues.terms = Some(DuesTerms {
            sentences: sentences(cx, group, ledger, own),
            rates: ledger.rates.usual().into_iter().cloned().collect(),
            bank_details,
            bank_warning,
            next_day: next_day.map(|day| day.to_string()),
        });
    }
    Ok(dues)
}

/// Returns a page of the accounts that owe anything, by number. A former member's stays until it is paid or waived.
pub async fn arrears_page(
    cx: Context<'_>,
    group: &Group,
    query: &PageQuery,
) -> Result<Paged<DuesAccount>, Error> {
    let accounts = DuesAccounts::of_all(cx, group).await?;
    let (behind, _) = accounts.behind();
    accounts.page(behind.iter().copied(), query)
}

pub async fn accounts_page(
    cx: Context<'_>,
    group: &Group,
    query: &PageQuery,
) -> Result<Paged<DuesAccount>, Error> {
    let accounts = DuesAccounts::of_all(cx, group).await?;
    accounts.page(accounts.search(""), query)
}
