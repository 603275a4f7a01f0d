//! The founder's drafts of a new group's balance, bank account, dues, shares and arrears.
//!
//! A draft has no effect. The treasurer checks it and enters it with the usual operations, so a second member confirms the
//! balance, the bank account, the shares and the arrears. Each operation can be repeated safely after an interruption.

use cosmwasm_std::Uint256;
use folkmoot_api::books::TREASURER_ROLE;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sqlx::AnyConnection;

use super::income::record_income;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::notices::notice::Notice;
use crate::base::paths;
use crate::base::people::invited;
use crate::base::permissions::Operation;
use crate::base::register::members;
use crate::base::secret::random_token;
use crate::books::accounts::{self, AccountAmount, DuesRate, Fund, ImportState, NewDues};
use crate::books::bank_account;
use crate::books::common::access::require_statement;
use crate::books::common::input::{
    check_amount, check_bank_details, checked_date, first_day_of_dues, invalid,
};
use crate::books::common::second_member::require_session;
use crate::books::common::store::Setting;
use crate::books::common::types::{DraftEntry, NewIncome};
use crate::books::history::movements::was_confirmed;
use crate::books::ledger::opening_entry;

#[derive(Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
pub struct OpeningMoney {
    /// The money in the bank, in the currency's smallest unit.
    pub balance: u64,
    /// The day of that balance, such as `2027-01-04`. By default, today.
    pub balance_day: Option<String>,
    pub bank_details: String,
    pub dues: Option<DuesRate>,
}

/// The drafts that have yet to be entered.
#[derive(Default, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "OpeningDrafts")]
pub struct Opening {
    pub money: OpeningMoney,
    /// The members' shares and arrears. They return here if a second member discards them.
    pub accounts: Vec<AccountAmount>,
    /// The amount that each member pays for a period of the usual dues, if the founder's list says.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub own_dues: Vec<AccountAmount>,
}

#[derive(Default, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
pub struct OpeningChanges {
    /// Replaces the draft's. By default, the draft is entered as it is.
    pub money: Option<OpeningMoney>,
    /// Each replaces one of the draft's amounts. 0 removes it.
    pub accounts: Vec<AccountAmount>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Progress {
    Drafted,
    /// The balance waits for a second member.
    BalanceWaits,
    /// Shares or arrears wait for a second member.
    Waiting,
    Done,
}

#[derive(Serialize, Deserialize)]
struct Stored {
    draft: Opening,
    /// The corrections that have been requested.
    submitted: Vec<Vec<AccountAmount>>,
    /// The references of the entries that have been prepared for the balance.
    entries: Vec<String>,
    /// The balance while its entry waits for a second member, and otherwise 0.
    #[serde(default)]
    waiting_balance: u64,
    /// The secret from which those references are derived.
    key: String,
}

impl OpeningMoney {
    pub const fn is_empty(&self) -> bool {
        self.balance == 0 && self.bank_details.is_empty() && self.dues.is_none()
    }

    pub(crate) fn check(&self, cx: Context<'_>) -> Result<(), Error> {
        check_amount(self.balance.max(1))?;
        checked_date(cx, self.balance_day.as_deref())?;
        if let Some(rate) = &self.dues {
            check_amount(rate.amount)?;
            first_day_of_dues(cx, &rate.first_day).map_err(invalid)?;
        }
        check_bank_details(cx, &self.bank_details)
    }
}

pub(crate) fn check_part(part: AccountAmount) -> Result<(), Error> {
    if part.fund == Fund::Capital && part.amount < 0 {
        return Err(Error::invalid("negative-share").because(part.amount));
    }
    check_amount(part.amount.unsigned_abs().max(1))
}

impl Stored {
    /// Leaves out whatever has reached the books, and deletes the record once everything has.
    async fn load(cx: Context<'_>, group: &Group) -> Result<Option<Self>, Error> {
        let Some(mut stored) = Setting::Opening
            .load::<Self>(cx.db, group.address())
            .await?
        else {
            return Ok(None);
        };
        stored.follow_balance(cx, group);
        for parts in std::mem::take(&mut stored.submitted) {
            match accounts::import_state(cx, group, &parts).await? {
                ImportState::Absent => stored.draft.accounts.extend(parts),
                ImportState::Waiting => stored.submitted.push(parts),
                ImportState::Applied => {}
            }
        }
        if stored.progress() == Progress::Done {
            Setting::Opening
                .delete(cx.db.writer(), group.address())
                .await?;
            return Ok(None);
        }
        Ok(Some(stored))
    }

    /// Takes the balance out of the draft once it has an entry, and puts it back if that entry is discarded.
    fn follow_balance(&mut self, cx: Context<'_>, group: &Group) {
        let drafted = std::mem::take(&mut self.draft.money.balance);
        let waiting = std::mem::take(&mut self.waiting_balance);
        let balance = if drafted > 0 { drafted } else { waiting };
        let entries = group.history.entries().iter();
        let kept =
            entries.filter(|recorded| recorded.ended.is_none() || was_confirmed(group, recorded));
        let found = kept.enumerate().find(|(index, recorded)| {
            // The treasurer may have recorded the balance under Bookkeeping instead, or taken it from a statement.
            let is_by_hand = *index == 0 && recorded.entry.amount.amount == Uint256::from(balance);
            is_by_hand
                || self.entries.contains(&recorded.entry.reference)
                || (balance > 0 && opening_entry::is_in_entry(cx, group, &recorded.entry))
        });
        match found {
            None => self.draft.money.balance = balance,
            Some((_, recorded)) if recorded.ended.is_none() => self.waiting_balance = balance,
            Some(_) => {}
        }
    }

    async fn drafted(cx: Context<'_>, group: &Group) -> Result<Self, Error> {
        require_keeper(cx, group)?;
        let stored = Self::load(cx, group).await?;
        stored
            .filter(|stored| stored.progress() == Progress::Drafted)
            .ok_or_else(|| Error::missing("no-drafts"))
    }

    async fn save(&self, cx: Context<'_>, group: &Group) -> sqlx::Result<()> {
        Setting::Opening
            .save(cx.db, group.address(), json!(self))
            .await
    }

    const fn progress(&self) -> Progress {
        if !self.draft.money.is_empty() || !self.draft.accounts.is_empty() {
            Progress::Drafted
        } else if self.waiting_balance > 0 {
            Progress::BalanceWaits
        } else if self.submitted.is_empty() {
            Progress::Done
        } else {
            Progress::Waiting
        }
    }
}

pub(crate) async fn store(
    cx: Context<'_>,
    db: &mut AnyConnection,
    group: &str,
    money: &OpeningMoney,
    accounts: &[AccountAmount],
    own_dues: &[AccountAmount],
) -> Result<(), Error> {
    let mut money = money.clone();
    money.balance_day = Some(checked_date(cx, money.balance_day.as_deref())?.to_string());
    let stored = Stored {
        draft: Opening {
            money,
            accounts: accounts.to_vec(),
            own_dues: own_dues.to_vec(),
        },
        submitted: Vec::new(),
        entries: Vec::new(),
        waiting_balance: 0,
        key: random_token(),
    };
    match stored.progress() {
        // An earlier attempt to create the group may have left drafts.
        Progress::Done => Setting::Opening.delete(db, group).await?,
        _ => Setting::Opening.save_in(db, group, json!(stored)).await?,
    }
    Ok(())
}

/// Admits the treasurer, or another officer if there is none. A founder who is still alone needs no second member, and
/// so has to wait for the others.
pub(crate) fn require_keeper(cx: Context<'_>, group: &Group) -> Result<(), Error> {
    cx.require(group, Operation::ReadBooks)?;
    let waits = group
        .founding()
        .waits_until
        .is_some_and(|until| !cx.has_reached(until));
    let is_vacant = group.holders_of(TREASURER_ROLE, cx.now()).is_empty();
    if waits || group.awaits_voters() || is_vacant && group.is_reserved(TREASURER_ROLE, cx.now()) {
        return Err(Error::conflict("drafts-wait"));
    }
    require_statement(cx, group)?;
    cx.require(group, Operation::ReadArrears)
}

pub(crate) async fn progress(cx: Context<'_>, group: &Group) -> Result<Progress, Error> {
    let stored = Stored::load(cx, group).await?;
    Ok(stored.map_or(Progress::Done, |stored| stored.progress()))
}

/// Whether the founder's list has shares or arrears that the treasurer has yet to enter.
pub async fn has_drafted_accounts(cx: Context<'_>, group: &Group) -> Result<bool, Error> {
    cx.require(group, Operation::ReadArrears)?;
    let stored = Stored::load(cx, group).await?;
    Ok(stored.is_some_and(|stored| !stored.draft.accounts.is_empty()))
}

/// Explains why the books lack the founder's balance. Also returns the path of the next step, if the caller can open it.
pub async fn missing_balance(
    cx: Context<'_>,
    group: &Group,
) -> Result<Option<(String, Option<String>)>, Error> {
    if !cx.may(group, Operation::ReadBooks) {
        return Ok(None);
    }
    let (key, page) = match Stored::load(cx, group).await? {
        Some(stored) if stored.waiting_balance > 0 => ("opening-balance-waits", Some("books")),
        Some(stored) if stored.draft.money.balance > 0 => {
            let is_keeper = require_keeper(cx, group).is_ok();
            ("opening-balance-drafted", is_keeper.then_some("opening"))
        }
        _ => return Ok(None),
    };
    let path = page.map(|page| paths::below(group.address(), page));
    Ok(Some((say!(cx.words, key), path)))
}

/// Returns the drafts about one member, for their own download.
pub(crate) async fn of_member(
    cx: Context<'_>,
    group: &Group,
    seat: SeatId,
) -> Result<Vec<AccountAmount>, Error> {
    let stored: Option<Stored> = Setting::Opening.load(cx.db, group.address()).await?;
    let mut parts = stored
        .map(|stored| stored.draft.accounts)
        .unwrap_or_default();
    parts.retain(|part| members::account(cx, group, part.account) == seat);
    Ok(parts)
}

/// Describes the dues, or else their draft. It checks no permission, so the reader must have been invited.
pub async fn dues_for_invitee(cx: Context<'_>, group: &Group) -> Result<Option<String>, Error> {
    let mut rate = accounts::stored_rate(cx.db, group.address()).await?;
    if rate.is_none() {
        let stored: Option<Stored> = Setting::Opening.load(cx.db, group.address()).await?;
        rate = stored.and_then(|stored| stored.draft.money.dues);
    }
    Ok(rate.map(|rate| accounts::usual_rate(cx, group, &rate)))
}

pub async fn show(cx: Context<'_>, group: &Group) -> Result<Opening, Error> {
    Ok(Stored::drafted(cx, group).await?.draft)
}

/// Returns the dues that already apply. Discarding the balance or the shares doesn't undo them.
pub async fn entered_dues(cx: Context<'_>, group: &Group) -> Result<Option<DuesRate>, Error> {
    require_keeper(cx, group)?;
    accounts::latest_rate(cx, group, None).await
}

/// Says why the shares were discarded, and which figures the draft lacks because they already apply.
pub async fn notes(
    cx: Context<'_>,
    group: &Group,
    drafted: &OpeningMoney,
    entered: Option<&DuesRate>,
) -> Result<Vec<String>, Error> {
    require_keeper(cx, group)?;
    let words = cx.words;
    let mut all: Vec<_> = accounts::why_import_was_discarded(cx, group)
        .await?
        .into_iter()
        .collect();
    if let Some(rate) = entered.filter(|_| drafted.dues.is_none()) {
        all.push(say!(
            words,
            "opening-dues-kept",
            rate = accounts::usual_rate(cx, group, rate)
        ));
    }
    let (bank_details, _) = bank_account::for_dues(cx, group).await?;
    if drafted.bank_details.is_empty() && !bank_details.is_empty() {
        all.push(say!(words, "opening-bank-kept"));
    }
    Ok(all)
}

pub async fn discard(cx: Context<'_>, group: &Group) -> Result<(), Error> {
    require_keeper(cx, group)?;
    require_session(cx)?;
    Ok(Setting::Opening
        .delete(cx.db.writer(), group.address())
        .await?)
}

fn apply(
    cx: Context<'_>,
    group: &Group,
    accounts: &mut Vec<AccountAmount>,
    change: AccountAmount,
) -> Result<(), Error> {
    check_part(change)?;
    if !invited::is_known(group, change.account) {
        return Err(Error::missing("no-such-account").because(change.account));
    }
    let account = members::account(cx, group, change.account);
    accounts.retain(|part| part.fund != change.fund || part.account != account);
    accounts.extend((change.amount != 0).then_some(AccountAmount { account, ..change }));
    Ok(())
}

/// Enters the drafts. Returns the entry of the balance, which stays a draft until the caller has signed it.
pub async fn enter(
    cx: Context<'_>,
    group: &Group,
    changes: OpeningChanges,
) -> Result<Option<DraftEntry>, Error> {
    require_session(cx)?;
    let mut stored = Stored::drafted(cx, group).await?;
    let Opening {
        money,
        mut accounts,
        own_dues,
    } = std::mem::take(&mut stored.draft);
    let money = changes.money.unwrap_or(money);
    money.check(cx)?;
    for part in &mut accounts {
        part.account = members::account(cx, group, part.account);
    }
    for change in changes.accounts {
        apply(cx, group, &mut accounts, change)?;
    }
    if let Some(rate) = money.dues {
        let dues = NewDues {
            rate: rate.clone(),
            bank_details: money.bank_details,
        };
        Box::pin(accounts::set_dues(cx, group, dues)).await?;
        Box::pin(accounts::set_listed_rates(cx, group, &rate, &own_dues)).await?;
    } else {
        bank_account::set_with_dues(cx, group, &money.bank_details).await?;
    }
    let mut entry = None;
    if money.balance > 0 {
        let income = NewIncome {
            amount: money.balance,
            description: say!(cx.words, "opening-entry"),
            payer: None,
            date: money.balance_day.clone(),
            opening: Some(true),
            unrelated: false,
        };
        let prepared = record_income(cx, group, income, &stored.key).await?;
        stored.entries.push(prepared.entry.reference.clone());
        stored.entries.dedup();
        entry = Some(prepared);
    }
    stored.draft.money.balance = money.balance;
    stored.draft.money.balance_day = money.balance_day;
    stored
        .submitted
        .extend((!accounts.is_empty()).then_some(accounts));
    stored.save(cx, group).await?;
    for parts in stored.submitted {
        accounts::import(cx, group, parts, say!(cx.words, "opening-reason")).await?;
    }
    Ok(entry)
}

pub(crate) async fn task(cx: Context<'_>, group: &Group) -> Result<Option<Notice>, Error> {
    if require_keeper(cx, group).is_err() || progress(cx, group).await? != Progress::Drafted {
        return Ok(None);
    }
    let path = paths::below(group.address(), "opening");
    Ok(Some(Notice::need(
        cx,
        group,
        "opening",
        "",
        say!(cx.words, "opening-from-founder"),
        path,
    )))
}
