//! The days on which members joined an organisation before it used this site.
//!
//! They are only shown. The contract never learns them, so they give no right to vote, and no dues are charged from them.

use std::collections::BTreeMap;

use folkmoot_input::members::days_in;
use folkmoot_input::statement::DateOrder;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;
use jiff::ToSpan;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sqlx::AnyConnection;

use super::types::JoiningDate;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::base::register::members::{MemberList, note_change};
use crate::books::{Setting, date_of};

const FIRST_DAY: Date = Date::constant(1900, 1, 1);

/// By any number of each person's entry. The list of members reads them.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct JoiningDates(BTreeMap<u32, String>);

/// Reads a day, a month or a year as a list writes it, and returns a day such as `2019-05-01`. The error is a sentence.
pub fn read_joining_date(cx: Context<'_>, cell: &str, order: DateOrder) -> Result<String, String> {
    let (mut day, _) = days_in(cell, order)
        .ok_or_else(|| say!(cx.words, "fault-listed-day", cell = cx.words.quoted(cell)))?;
    // In a joining date, the year `85` is 1985.
    let has_century = cell.contains(&day.year().to_string()) || cell.parse::<u32>().is_ok();
    if !has_century && day.year() > date_of(cx, cx.now()).year() + 1 {
        day = day.saturating_sub(100.years());
    }
    check_joining_date(cx, &day.to_string()).map(|day| day.to_string())
}

/// Refuses a day that is in the future, or before 1900. The error is a sentence.
fn check_joining_date(cx: Context<'_>, day: &str) -> Result<Date, String> {
    let today = date_of(cx, cx.now());
    let parsed = day.parse::<Date>().ok();
    parsed
        .filter(|day| (FIRST_DAY..=today).contains(day))
        .ok_or_else(|| {
            say!(
                cx.words,
                "fault-joining-date",
                day = cx.words.quoted(day),
                today = today.to_string()
            )
        })
}

impl JoiningDates {
    pub(super) fn insert(
        &mut self,
        cx: Context<'_>,
        account: SeatId,
        day: &str,
    ) -> Result<(), Error> {
        let day = check_joining_date(cx, day)
            .map_err(|fault| Error::invalid("refused").because(fault))?;
        self.0.insert(account.0, day.to_string());
        Ok(())
    }

    pub(super) async fn save_in(&self, db: &mut AnyConnection, group: &str) -> sqlx::Result<()> {
        note_change(db, group).await?;
        if self.0.is_empty() {
            Setting::JoiningDates.delete(db, group).await
        } else {
            Setting::JoiningDates.save_in(db, group, json!(self)).await
        }
    }
}

/// Adds, corrects or removes some members' dates.
pub async fn set_joining_dates(
    cx: Context<'_>,
    group: &Group,
    changes: Vec<JoiningDate>,
) -> Result<(), Error> {
    cx.require(group, Operation::DownloadRegister)?;
    cx.require_active(group.address())?;
    let stored = Setting::JoiningDates.load(cx.db, group.address()).await?;
    let mut dates: JoiningDates = stored.unwrap_or_default();
    let list = MemberList::of(cx, group);
    for JoiningDate { member, day } in changes {
        let entry = list.get(list.account(member));
        let entry = entry.ok_or_else(|| Error::missing("no-such-account").because(member))?;
        dates.0.remove(&entry.account.0);
        dates.0.remove(&entry.number.0);
        if let Some(day) = day {
            dates.insert(cx, entry.number, &day)?;
        } else if list.index.figures().contains_key(&entry.number) {
            dates.0.insert(entry.number.0, String::new());
        }
    }
    let mut transaction = cx.db.begin_write().await?;
    dates
        .save_in(transaction.connection(), group.address())
        .await?;
    Ok(transaction.commit().await?)
}
