//! The treasurer's review of a statement: she reads its rows, answers for them one by one, and records the new ones.

use std::collections::HashSet;

use folkmoot_api::books::currency;
use folkmoot_input::statement::{Role, Signs};
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;
use serde_json::json;

use super::doubts::{self, DATE_ORDERS, SIGNS, name_in, price};
use super::reconcile::{Checked, Comparison};
use super::statement::{Choice, Statement};
use super::types::{
    RowChange, RowSelection, RowState, RowUpdate, StatementColumn, StatementRow, StatementTotals,
    StatementView,
};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::accounts::Directory;
use crate::books::common::access::{is_running, require_statement};
use crate::books::common::custody::{bank_of, is_same, with_held};
use crate::books::common::input::invalid;
use crate::books::common::names::named;
use crate::books::common::payer::{by_reference, words_in_order};
use crate::books::common::store;
use crate::books::common::types::{DraftEntry, NamedGroup};
use crate::books::dues::review::protect;
use crate::books::ledger::records::{EntryKind, Income, IncomeItem};
use crate::books::recording::income::{self, check_payer};

fn totals(statement: &Statement) -> Option<StatementTotals> {
    let (first_day, last_day) = statement.period()?;
    let sum = |sign: i64| {
        let amounts = statement
            .own_rows()
            .map(|row| row.amount.saturating_mul(sign).max(0));
        amounts.fold(0, i64::saturating_add)
    };
    Some(StatementTotals {
        first_day,
        last_day,
        opening_balance: statement.opening_balance(),
        money_in: sum(1),
        money_out: sum(-1),
        closing_balance: statement.own_rows().next_back()?.balance,
        is_balance_checked: statement.understood.is_balance_checked,
    })
}

/// Includes the direction of amounts without signs, so that the treasurer can change it.
fn signs(statement: &Statement) -> Option<Signs> {
    let layout = &statement.understood.layout;
    let is_unsigned = layout.has_minus_signs
        && layout.roles.contains(&Role::Amount)
        && statement.understood.doubt.is_none()
        && statement.own_rows().all(|row| row.amount > 0);
    let mixed = (!layout.directions.is_empty()).then_some(Signs::Mixed);
    let assumed = is_unsigned.then_some(Signs::PositiveIsIn);
    layout.signs.or(mixed).or(assumed)
}

/// Returns the joint groups in whose books a row of this group's statement can be recorded.
pub fn held_ventures(cx: Context<'_>, bank: &Group) -> Vec<NamedGroup> {
    let held = with_held(cx.chain, bank).into_iter().skip(1);
    held.filter(|group| {
        group.joint_books().is_some()
            && is_running(group)
            && is_same(bank_of(cx.chain, group), bank)
    })
    .map(named)
    .collect()
}

/// Finds the joint group that a new row names. Banks shorten texts, so the first two words of a name are enough.
fn named_venture<'v>(ventures: &'v [NamedGroup], checked: &Checked) -> Option<&'v NamedGroup> {
    let is_open = checked.state == RowState::New
        && checked.row.payer.is_none()
        && checked.obligation.is_none();
    ventures.iter().filter(|_| is_open).find(|venture| {
        let mut name = words_in_order(&venture.name);
        name.truncate(2);
        !name.is_empty()
            && words_in_order(&checked.row.description)
                .windows(name.len())
                .any(|words| words == name)
    })
}

fn suggested_payer(group: &Group, directory: &Directory<'_>, checked: &Checked) -> Option<SeatId> {
    let row = &checked.row;
    let is_open = checked.state == RowState::New && row.amount > 0 && !row.is_payer_chosen;
    if !is_open || !by_reference(group, &row.description).is_empty() {
        return None;
    }
    row.payer
        .or_else(|| match directory.named_in(&row.description).as_slice() {
            [only] => Some(*only),
            _ => None,
        })
}

fn shown(comparison: &Comparison<'_>, ventures: &[NamedGroup], checked: &Checked) -> StatementRow {
    let item = checked.row.item();
    let credited = match checked.entries.as_slice() {
        [index] if checked.state == RowState::Matched => comparison.expected[*index].payer(),
        _ => item.payer,
    };
    StatementRow {
        id: checked.row.id.clone(),
        heading: comparison.heading(&checked.row),
        date: item.date,
        amount: checked.row.amount,
        description: item.description,
        payer: credited.or(checked.row.sender()),
        is_credited: credited.is_some(),
        suggested_payer: None,
        warning: None,
        state: checked.state,
        is_in_opening: comparison.is_in_opening(checked),
        obligation: checked.obligation.clone(),
        venture: named_venture(ventures, checked).cloned(),
        entries: checked
            .entries
            .iter()
            .map(|index| comparison.entry_of_row(checked, *index))
            .collect(),
    }
}

fn shown_rows(cx: Context<'_>, group: &Group, comparison: &Comparison<'_>) -> Vec<StatementRow> {
    let ventures = held_ventures(cx, group);
    let directory = Directory::new(cx, group);
    let rows = comparison.rows.iter().map(|checked| StatementRow {
        suggested_payer: suggested_payer(group, &directory, checked),
        warning: checked
            .row
            .gap_line
            .map(|line| say!(cx.words, "statement-gap", line = line)),
        ..shown(comparison, &ventures, checked)
    });
    rows.collect()
}

/// Returns the last statement. It has neither rows nor a question until one has been imported.
pub async fn statement_view(cx: Context<'_>, group: &Group) -> Result<StatementView, Error> {
    let denom = require_statement(cx, group)?;
    let statement = Statement::open(cx, group).await?;
    let comparison = Comparison::new(cx, group, &denom, &statement).await?;
    let (words, understood) = (cx.words, &statement.understood);
    let layout = &understood.layout;
    let columns = understood
        .columns
        .iter()
        .enumerate()
        .map(|(place, column)| StatementColumn {
            name: doubts::column_name(words, &understood.columns, place),
            examples: column.examples.clone(),
            role: layout
                .roles
                .get(place)
                .map_or("ignored", |role| role.name())
                .to_owned(),
        });
    let open = comparison.iter().flat_map(|comparison| {
        comparison
            .open_entries()
            .map(move |index| comparison.entry(index))
    });
    let report = comparison.as_ref().map(Comparison::report);
    let differs = report
        .as_ref()
        .is_some_and(|report| report.bank_balance != Some(report.expected_balance));
    let counted_twice = comparison
        .as_ref()
        .filter(|_| differs)
        .and_then(Comparison::counted_twice);
    Ok(StatementView {
        currency: currency(&denom).unwrap_or_default().to_owned(),
        question: understood
            .doubt
            .as_ref()
            .map(|doubt| doubts::question(words, &denom, doubt, &understood.columns, layout)),
        answers: doubts::settled(words, &denom, understood),
        columns: columns.collect(),
        date_order: layout
            .date_order
            .map(|order| name_in(&DATE_ORDERS, &order).to_owned()),
        signs: signs(&statement).map(|signs| name_in(&SIGNS, &signs).to_owned()),
        left_out: understood
            .left_out
            .iter()
            .map(|row| doubts::left_out(words, row))
            .collect(),
        warnings: understood
            .gaps
            .iter()
            .map(|line| say!(words, "statement-gap", line = line))
            .chain(counted_twice)
            .collect(),
        totals: totals(&statement),
        rows: comparison
            .as_ref()
            .map(|comparison| shown_rows(cx, group, comparison))
            .unwrap_or_default(),
        open_entries: open.collect(),
        comparison: report,
    })
}

/// Checks a match by hand, and returns the entries' IDs.
fn checked_match(
    cx: Context<'_>,
    denom: &str,
    comparison: &Comparison<'_>,
    checked: &Checked,
    ids: &[String],
) -> Result<Vec<String>, Error> {
    let wanted: HashSet<&String> = ids.iter().collect();
    let open: HashSet<usize> = comparison
        .open_entries()
        .chain(checked.entries.iter().copied())
        .collect();
    let entries = open.into_iter().map(|index| &comparison.expected[index]);
    let chosen: Vec<_> = entries
        .filter(|entry| wanted.contains(&entry.id()))
        .collect();
    if chosen.len() != wanted.len() {
        return Err(Error::missing("not-waiting"));
    }
    let total = chosen
        .iter()
        .map(|entry| entry.amount)
        .fold(0, i64::saturating_add);
    if total != checked.row.amount {
        let total = price(cx.words, denom, total);
        let amount = price(cx.words, denom, checked.row.amount);
        return Err(invalid(say!(
            cx.words,
            "fault-match-total",
            total = total,
            amount = amount
        )));
    }
    Ok(wanted.into_iter().cloned().collect())
}

/// Gives the same answer to all the rows that add up to one entry.
fn answer_batch(
    statement: &mut Statement,
    comparison: &Comparison<'_>,
    answered: &Checked,
    choice: Option<&Choice>,
) {
    let batch = comparison
        .rows
        .iter()
        .filter(|checked| checked.entries == answered.entries);
    let ids: HashSet<&String> = batch.map(|checked| &checked.row.id).collect();
    for row in &mut statement.rows {
        if !row.is_earlier && ids.contains(&row.id) {
            row.choice = choice.cloned();
        }
    }
}

/// Stores the treasurer's answer about one row. It applies to the same row in later statements too.
pub async fn update_row(cx: Context<'_>, group: &Group, update: &RowUpdate) -> Result<(), Error> {
    const ATTEMPTS: usize = 5;
    for _ in 0..ATTEMPTS {
        if Box::pin(try_to_update_row(cx, group, update)).await? {
            return Ok(());
        }
    }
    Err(Error::try_later())
}

/// Returns false if another request has changed the statement meanwhile.
async fn try_to_update_row(
    cx: Context<'_>,
    group: &Group,
    update: &RowUpdate,
) -> Result<bool, Error> {
    let denom = require_statement(cx, group)?;
    let mut statement = Statement::open(cx, group).await?;
    let comparison = Comparison::new(cx, group, &denom, &statement).await?;
    let comparison = comparison.ok_or_else(|| Error::missing("no-statement"))?;
    let checked = comparison
        .rows
        .iter()
        .find(|checked| checked.row.id == update.id);
    let row = statement
        .rows
        .iter_mut()
        .find(|row| !row.is_earlier && row.id == update.id);
    let (checked, row) = checked
        .zip(row)
        .ok_or_else(|| Error::missing("no-such-row"))?;
    match &update.change {
        RowChange::Payer(_) if checked.state == RowState::Matched || row.amount < 0 => {
            return Err(Error::conflict("row-has-no-payer"));
        }
        RowChange::Payer(payer) => {
            check_payer(group, *payer)?;
            row.payer = *payer;
            row.is_payer_chosen = true;
        }
        RowChange::Same if checked.entries.is_empty() => return Err(Error::missing("not-waiting")),
        RowChange::Same => {
            let ids = checked
                .entries
                .iter()
                .map(|index| comparison.expected[*index].id());
            row.choice = Some(Choice::Matches(ids.collect()));
        }
        RowChange::Matches(ids) => {
            row.choice = Some(Choice::Matches(checked_match(
                cx,
                &denom,
                &comparison,
                checked,
                ids,
            )?));
        }
        RowChange::New => row.choice = Some(Choice::New),
        RowChange::LeaveOut => row.choice = Some(Choice::LeftOut),
        RowChange::Reset => row.choice = None,
    }
    if matches!(update.change, RowChange::Same) && !comparison.is_in_opening(checked) {
        let choice = row.choice.clone();
        answer_batch(&mut statement, &comparison, checked, choice.as_ref());
    }
    let rows = json!(statement.rows).to_string();
    Ok(store::update_rows(cx.db, group.address(), &statement.json, rows).await?)
}

/// Records new rows as one entry in the group's own books, or in those of a joint group whose money it holds.
pub async fn record_rows(
    cx: Context<'_>,
    group: &Group,
    selection: &RowSelection,
    key: &str,
) -> Result<DraftEntry, Error> {
    let denom = require_statement(cx, group)?;
    let statement = Statement::open(cx, group).await?;
    if statement.understood.doubt.is_some() {
        return Err(Error::conflict("statement-unconfirmed"));
    }
    let comparison = Comparison::new(cx, group, &denom, &statement).await?;
    let mut new = comparison
        .map(|comparison| comparison.rows)
        .unwrap_or_default();
    new.retain(|checked| {
        matches!(checked.state, RowState::New | RowState::OpeningBalance)
            && (checked.row.amount < 0) == selection.charges
    });
    let ventures = held_ventures(cx, group);
    let wanted_books = selection
        .books
        .as_ref()
        .filter(|address| *address != group.address());
    let books = match wanted_books {
        Some(address) if ventures.iter().any(|venture| venture.address == *address) => {
            cx.group(address)?
        }
        Some(_) => return Err(Error::conflict("books-not-held")),
        None => group,
    };
    match &selection.rows {
        Some(ids) => {
            let wanted: HashSet<&String> = ids.iter().collect();
            new.retain(|checked| wanted.contains(&checked.row.id));
            if new.len() != wanted.len() {
                return Err(Error::missing("no-such-row"));
            }
        }
        // Money out is usually a payment, which needs a vote. Each charge must be picked.
        None if selection.charges => new.clear(),
        None => new.retain(|checked| {
            checked.obligation.is_none()
                && named_venture(&ventures, checked).map(|venture| &venture.address) == wanted_books
        }),
    }
    new.retain(|checked| !selection.except.contains(&checked.row.id));
    if new.is_empty() {
        return Err(Error::missing("no-rows-chosen"));
    }
    let kind = if selection.charges {
        EntryKind::Charge
    } else {
        EntryKind::Income
    };
    let items = items_of(cx, books, &new, selection.charges).await?;
    income::draft_with_advance(cx, books, Income::of(kind, items), key).await
}

async fn items_of(
    cx: Context<'_>,
    books: &Group,
    rows: &[Checked],
    are_charges: bool,
) -> Result<Vec<IncomeItem>, Error> {
    let mut items: Vec<_> = rows.iter().map(|checked| checked.row.item()).collect();
    let mut unanswered = Vec::new();
    for (item, checked) in items.iter_mut().zip(rows) {
        if books.joint_books().is_some() {
            // A member's number means a partner in joint books, which have no dues.
            item.payer = None;
            item.may_be_dues = false;
        } else if checked.state == RowState::New && !checked.row.is_payer_chosen {
            unanswered.push(item);
        }
    }
    protect(cx, books, unanswered, are_charges).await?;
    Ok(items)
}
