//! Sets the dues, and reports who has paid them. Payments are cached until the group's money, seats or private texts change.

use std::ops::Range;
use std::sync::Arc;

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::{currency, is_booked};
use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;
use jiff::civil::Date;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::access::{require_books, require_statement};
use super::dues_plan::{DuesRate, Plan, Schedule};
use super::input::{check_amount, date_of, invalid};
use super::lines::{Line, Source, in_force, itemise, payer_key};
use super::names::member_name;
use super::store::Setting;
use super::{bank_account, dues_reference};
use crate::context::Context;
use crate::dues_cache::{DuesKey, DuesReport};
use crate::error::Error;
use crate::paging::{PageQuery, PageRequest, Paged};
use crate::permissions::Operation;

/// The most changes of the amount that are kept.
const MAX_RATES: usize = 100;

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewDues {
    /// It replaces the rates that begin on its first day or later.
    pub rate: DuesRate,
    /// Sets the group's first bank account, or requests a change of it. Empty details leave it alone.
    #[serde(default)]
    pub bank_details: String,
}

/// A group's dues, as one member sees them.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct OwnDues {
    pub currency: String,
    /// `None` until the treasurer has set them.
    pub terms: Option<DuesTerms>,
    /// `None` for somebody who isn't a member of the group itself.
    pub own: Option<DuesAccount>,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct DuesTerms {
    /// The amounts, and who set them, in the caller's language.
    pub sentences: Vec<String>,
    /// Oldest first.
    pub rates: Vec<DuesRate>,
    pub bank_details: String,
    /// Set if the group's bank account is unconfirmed, new or about to change.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bank_warning: Option<String>,
    /// The next day on which dues fall due, such as `2027-01-01`.
    pub next_day: Option<String>,
}

/// One member's dues up to today, in the currency's smallest unit.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct DuesAccount {
    pub member: SeatId,
    pub name: String,
    /// For the member to put on a transfer.
    pub reference: String,
    pub due: Uint256,
    /// The confirmed income that names the member as its payer.
    pub paid: Uint256,
    pub owed: Uint256,
}

/// Compares each member's payments in a period of Unix seconds with the amount that each owes.
pub fn dues(
    cx: Context<'_>,
    group: &Group,
    amount: &Coin,
    period: &Range<u64>,
) -> Result<Arc<DuesReport>, Error> {
    // Only the register says who paid what into the books. Coins are public.
    if is_booked(amount) {
        cx.require(group, Operation::ReadArrears)?;
    }
    Ok(payments(cx, group, amount, period))
}

/// The report names every payer, whoever the caller is, because the cache is shared.
fn payments(cx: Context<'_>, group: &Group, amount: &Coin, period: &Range<u64>) -> Arc<DuesReport> {
    let register = cx.readable.current_or_former(group.address());
    let key = DuesKey {
        movements: Arc::downgrade(&group.history.movements),
        seats: Arc::downgrade(&group.state.seats),
        register: register.map(Arc::downgrade).unwrap_or_default(),
        zone: cx.words.zone.clone(),
        amount: amount.clone(),
        period: period.clone(),
    };
    let with_payer = |line: Line<'_>| {
        let mut movement = line.movement.into_owned();
        if let Source::Item { item, .. } = line.source {
            movement.other = payer_key(group, item.payer);
        }
        movement
    };
    let compute = || {
        let lines = in_force(itemise(cx, group)).into_iter();
        let movements = Vec::from_iter(lines.filter(|line| !line.is_return()).map(with_payer));
        DuesReport::new(&group.state.seats, &movements, amount, period)
    };
    cx.ledgers.dues.get(key, compute)
}

/// Whether the treasurer has set dues, so that members can be behind.
pub(crate) async fn has_dues(cx: Context<'_>, group: &Group) -> Result<bool, Error> {
    let plan: Option<Plan> = Setting::Dues.load(cx.db, group.address()).await?;
    Ok(plan.is_some())
}

/// Sets the dues from a day on. Every member is then reminded whenever they owe anything.
pub async fn set_dues(cx: Context<'_>, group: &Group, mut new: NewDues) -> Result<(), Error> {
    require_statement(cx, group)?;
    if new.rate.amount > 0 {
        check_amount(new.rate.amount)?;
    }
    let today = date_of(cx, cx.now());
    let years = today.year() - 10..=today.year() + 2;
    let first_day = new.rate.first_day.parse::<Date>().ok();
    let first_day = first_day
        .filter(|day| years.contains(&day.year()))
        .ok_or_else(|| {
            let (first, last) = (years.start().to_string(), years.end().to_string());
            let day = cx.words.quoted(&new.rate.first_day);
            invalid(say!(
                cx.words,
                "fault-dues-day",
                day = day,
                first = first,
                last = last
            ))
        })?;
    new.rate.first_day = first_day.to_string();
    let earlier: Option<Plan> = Setting::Dues.load(cx.db, group.address()).await?;
    let mut counts_from = first_day.min(today).to_string();
    let mut rates = Vec::new();
    if let Some(earlier) = earlier {
        rates = earlier.rates;
        rates.retain(|rate| rate.first_day < new.rate.first_day);
        // Correcting the first rate must not lose the payments that were made for it.
        let set_on = date_of(cx, earlier.set_at).to_string();
        counts_from = counts_from.min(if rates.is_empty() {
            set_on
        } else {
            earlier.counts_from
        });
    }
    if rates.len() >= MAX_RATES {
        return Err(invalid(say!(
            cx.words,
            "fault-dues-changes",
            limit = MAX_RATES
        )));
    }
    bank_account::set_with_dues(cx, group, &new.bank_details).await?;
    rates.push(new.rate);
    let plan = Plan {
        rates,
        bank_details: String::new(),
        counts_from,
        set_by: cx.member_of(group)?.seat,
        set_at: cx.now(),
    };
    Ok(Setting::Dues
        .save(cx.db, group.address(), json!(plan))
        .await?)
}

/// The dues of all of a group's members.
pub struct DuesAccounts<'a> {
    group: &'a Group,
    denom: String,
    plan: Plan,
    schedule: Schedule,
    payments: Arc<DuesReport>,
}

impl<'a> DuesAccounts<'a> {
    async fn load(cx: Context<'_>, group: &'a Group) -> Result<Option<Self>, Error> {
        let denom = require_books(cx, group)?;
        let Some(plan) = Setting::Dues.load::<Plan>(cx.db, group.address()).await? else {
            return Ok(None);
        };
        let since = cx.words.read_date(&plan.counts_from).unwrap_or_default();
        Ok(Some(Self {
            group,
            schedule: Schedule::new(cx, &plan, date_of(cx, cx.now())),
            payments: payments(cx, group, &Coin::new(0_u8, &denom), &(since..u64::MAX)),
            plan,
            denom,
        }))
    }

    /// Returns `None` until the dues have been set. Only officers may read them.
    pub async fn of_all(cx: Context<'_>, group: &'a Group) -> Result<Option<Self>, Error> {
        cx.require(group, Operation::ReadArrears)?;
        Self::load(cx, group).await
    }

    /// Returns the people who are members now, by number.
    pub fn members(&self) -> impl Iterator<Item = &'a SeatView> + use<'a> {
        self.group
            .state
            .seats
            .held()
            .filter(|seat| !seat.holder.is_group())
    }

    pub fn owed_by(&self, member: &SeatView) -> Uint256 {
        let due = Uint256::from(self.schedule.due_from(member));
        due.saturating_sub(self.payments.paid_by(member.seat))
    }

    pub fn account(&self, member: &SeatView) -> DuesAccount {
        DuesAccount {
            member: member.seat,
            name: member.name.clone(),
            reference: dues_reference::of(self.group.address(), member.seat),
            due: self.schedule.due_from(member).into(),
            paid: self.payments.paid_by(member.seat),
            owed: self.owed_by(member),
        }
    }

    fn terms(
        &self,
        cx: Context<'_>,
        bank_details: String,
        bank_warning: Option<String>,
    ) -> DuesTerms {
        let (words, plan) = (cx.words, &self.plan);
        let today = date_of(cx, cx.now()).to_string();
        let current = plan.rates.iter().rposition(|rate| rate.first_day <= today);
        let sentences = plan.rates[current.unwrap_or(0)..].iter().map(|rate| {
            let key = match (rate.amount, rate.voters_only) {
                (0, _) => "dues-rate-none",
                (_, true) => "dues-rate-voters",
                (_, false) => "dues-rate",
            };
            say!(
                words,
                key,
                amount = words.money(&Coin::new(rate.amount, &self.denom)),
                every = rate.every.as_str(),
                day = words.full_date(words.read_date(&rate.first_day).unwrap_or_default())
            )
        });
        let name = member_name(words, self.group, plan.set_by);
        let set_by = say!(
            words,
            "dues-set-by",
            name = name,
            day = words.full_date(plan.set_at)
        );
        DuesTerms {
            sentences: sentences.chain([set_by]).collect(),
            rates: plan.rates.clone(),
            bank_details,
            bank_warning,
            next_day: self.schedule.next_day.map(|day| day.to_string()),
        }
    }
}

pub async fn own_dues(cx: Context<'_>, group: &Group) -> Result<OwnDues, Error> {
    let denom = require_books(cx, group)?;
    let accounts = DuesAccounts::load(cx, group).await?;
    let (details, warning) = bank_account::for_dues(cx, group).await?;
    let own = accounts.as_ref().zip(cx.member_of(group).ok());
    Ok(OwnDues {
        currency: currency(&denom).unwrap_or_default().to_owned(),
        terms: accounts
            .as_ref()
            .map(|accounts| accounts.terms(cx, details, warning)),
        own: own.map(|(accounts, member)| accounts.account(member)),
    })
}

/// Returns a page of the members who owe anything, by number.
pub async fn arrears_page(
    cx: Context<'_>,
    group: &Group,
    query: &PageQuery,
) -> Result<Paged<DuesAccount>, Error> {
    let accounts = DuesAccounts::of_all(cx, group).await?;
    let page = PageRequest::<u32>::new(query)?;
    let behind = accounts.iter().flat_map(|accounts| {
        let rest = accounts
            .members()
            .filter(|member| Some(member.seat.0) > page.after);
        let owing = rest.filter(|member| !accounts.owed_by(member).is_zero());
        owing.map(|member| accounts.account(member))
    });
    Ok(page.take(behind, |account| account.member.0))
}

/// Returns the first day of the current period and the caller's debt, if they owe anything.
pub(super) async fn reminder(
    cx: Context<'_>,
    group: &Group,
) -> Result<Option<(String, Coin)>, Error> {
    let member = cx.member_of(group)?;
    let Some(accounts) = DuesAccounts::load(cx, group).await? else {
        return Ok(None);
    };
    let owed = Coin::new(accounts.owed_by(member), &accounts.denom);
    let period = accounts
        .schedule
        .periods
        .last()
        .filter(|_| !owed.amount.is_zero());
    Ok(period.map(|period| (period.first_day.to_string(), owed)))
}
