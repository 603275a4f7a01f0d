//! Converts the setting in which release 0.1.1 kept a group's dues and its bank account. That release computed every
//! debt on each view.

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use jiff::civil::Date;
use serde::Deserialize;
use sqlx::AnyConnection;

use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::books::account_lines::ledger::Ledger;
use crate::books::account_lines::line::{Batch, Event, Line};
use crate::books::account_lines::load::{Purpose, load};
use crate::books::account_lines::opening::{callers_offset, leave_out_before, reassign};
use crate::books::account_lines::rates::Rates;
use crate::books::account_lines::row::VOID;
use crate::books::account_lines::store;
use crate::books::account_lines::types::{AccountChange, DuesRate};
use crate::books::bank_account::{self, Account, normalise};
use crate::books::common::store::read_setting;
use crate::books::common::{time_zone, unreadable};

/// The name of its row in `books_settings`. It is also the ID of the bank account, which signatures may already name.
const SETTING: &str = "dues";

#[derive(Deserialize)]
struct Plan {
    rates: Vec<DuesRate>,
    /// Earlier payments didn't count.
    counts_from: String,
    set_by: SeatId,
    set_at: u64,
}

/// Where members were told to pay. It counts only if the group hasn't saved a bank account since.
#[derive(Deserialize)]
struct PlansAccount {
    bank_details: String,
    set_by: SeatId,
}

pub(super) async fn groups_with_plans(db: &Database) -> sqlx::Result<Vec<String>> {
    let query = sqlx::query_scalar("SELECT grp FROM books_settings WHERE name = $1");
    query.bind(SETTING).fetch_all(db.readers()).await
}

async fn plans_account(db: &mut AnyConnection, group: &str) -> sqlx::Result<Option<PlansAccount>> {
    let stored = read_setting(db, group, SETTING).await?;
    let parsed =
        stored.and_then(|json| serde_json::from_slice::<PlansAccount>(json.as_bytes()).ok());
    let normalised = parsed.map(|account| PlansAccount {
        bank_details: normalise(&account.bank_details),
        ..account
    });
    Ok(normalised.filter(|account| !account.bank_details.is_empty()))
}

/// The member who set the dues counts as the first of the two who confirm the account.
pub(super) async fn convert_bank_accounts(db: &Database) -> sqlx::Result<()> {
    for group in groups_with_plans(db).await? {
        let mut transaction = db.begin_write().await?;
        if let Some(old) = plans_account(transaction.connection(), &group).await? {
            let account = Account {
                id: SETTING.to_owned(),
                is_vouched_for: true,
                ..Account::new(old.bank_details, Some(old.set_by), 0)
            };
            bank_account::store_first(transaction.connection(), &group, account).await?;
        }
        transaction.commit().await?;
    }
    Ok(())
}

/// Nobody vouches for an archive's account, because the member who carries the file could have changed it.
pub(super) async fn convert_imported_bank_account(
    db: &mut AnyConnection,
    group: &str,
    now: u64,
) -> sqlx::Result<()> {
    let Some(old) = plans_account(db, group).await? else {
        return Ok(());
    };
    bank_account::store_first(db, group, Account::new(old.bank_details, None, now)).await
}

/// Replaces the plan with lines, and deletes it. Its bank account must have been converted.
pub(super) async fn convert_plan(cx: Context<'_>, group: &Group) -> Result<(), Error> {
    let address = group.address();
    let Some(json) = read_setting(cx.db.readers(), address, SETTING).await? else {
        return Ok(());
    };
    let place = format!("books_settings/{SETTING}");
    if let Some(plan) = unreadable::parse::<Plan>(cx.db, address, &place, &json).await {
        let words = &time_zone::words(cx, group).await?;
        let cx = Context { words, ..cx };
        // Releases 0.1.2 to 0.1.4 wrote the lines, and kept the plan. Another process may also write them first.
        while !has_lines(cx.db, address).await? {
            let ledger = load(cx, group, Purpose::Payments).await?;
            let lines = lines_of(cx, group, &ledger, &plan);
            if ledger.has_dues() || store::append(cx.db, address, &ledger, &lines).await? {
                break;
            }
        }
    }
    let delete = sqlx::query("DELETE FROM books_settings WHERE grp = $1 AND name = $2");
    delete
        .bind(address)
        .bind(SETTING)
        .execute(cx.db.writer())
        .await?;
    Ok(())
}

async fn has_lines(db: &Database, group: &str) -> sqlx::Result<bool> {
    let query = sqlx::query("SELECT id FROM account_lines WHERE grp = $1 AND kind != $2 LIMIT 1");
    let row = query
        .bind(group)
        .bind(VOID)
        .fetch_optional(db.readers())
        .await?;
    Ok(row.is_some())
}

/// Returns lines by which everybody owes what release 0.1.1 shows now, and a prepared correction for each overlap.
fn lines_of(cx: Context<'_>, group: &Group, ledger: &Ledger, plan: &Plan) -> Vec<Line> {
    let now = cx.now();
    let mut rates = Rates::default();
    let mut lines = Vec::new();
    for rate in &plan.rates {
        let from = rate.first();
        rates.set(None, from, Some(rate.clone()));
        let mut line = Line::new(
            Event::Rate {
                from,
                rate: Some(rate.clone()),
            },
            plan.set_at,
        );
        line.by = Some(plan.set_by);
        lines.push(line);
    }
    lines.extend(charges(cx, group, &rates));
    let counts_from = plan.counts_from.parse().unwrap_or(Date::MIN);
    lines.extend(leave_out_before(ledger, counts_from, now));
    // Former members and member groups had no account. A member who came back kept her payments.
    let seats = &group.state.seats;
    for item in ledger.items.iter().filter(|item| item.date >= counts_from) {
        let Some(payer) = item.payer.and_then(|payer| seats.get(payer)) else {
            continue;
        };
        let current = payer.holder.keys().first().and_then(|key| seats.of(key));
        let current = current.filter(|seat| !seat.holder.is_group() && item.amount > 0);
        let current = current.map(|seat| seat.seat);
        if current != item.payer {
            lines.extend(reassign(ledger, item, current, false, now));
        }
    }
    lines.push(Line::new(Event::Billed(callers_offset(cx)), now));
    lines
}

/// Charges today's members by today's standing, and in full for a period that the next rate cut short.
fn charges(cx: Context<'_>, group: &Group, rates: &Rates) -> Vec<Line> {
    let now = cx.now();
    let today = callers_offset(cx).day_of(now);
    let mut batch = Batch::default();
    let mut prepared = Vec::new();
    for stretch in rates.stretches(None) {
        let voters_only = stretch.rate.is_some_and(|rate| rate.voters_only);
        for (period, amount) in stretch
            .charges()
            .take_while(|(period, _)| period.first <= today)
        {
            let end = period.end.min(stretch.days.end);
            let ends_at = cx.words.read_date(&end.to_string()).unwrap_or(u64::MAX);
            let mut is_charged = false;
            for member in group.state.seats.held() {
                if !member.holder.is_group()
                    && member.since < ends_at
                    && (!voters_only || member.standing.is_core())
                {
                    batch.add(
                        member.seat,
                        Event::Charge {
                            period,
                            is_own: false,
                        },
                        amount,
                    );
                    is_charged = true;
                }
            }
            if is_charged && end < period.end && end <= today {
                let change = AccountChange::Overlap {
                    first_day: period.first.to_string(),
                    from: end.to_string(),
                };
                prepared.push(Line::new(
                    Event::Requested {
                        change,
                        concerns: Vec::new(),
                        is_import: false,
                    },
                    now,
                ));
            }
        }
    }
    [batch.into_lines(now), prepared].concat()
}
