//! Decides which columns and rows of a table are the statement.

use super::account_rows::{AccountRows, likely_column};
use super::context::{Books, Stop};
use super::layout::{Layout, Role};
use super::outcome::{Doubt, Format, ReadError, Reading, Settled};
use super::table::Table;
use super::{columns, pending, settled, size, tabular};

/// Completes `layout` with what it works out, and lists the answers that it uses, even if it then has to ask.
pub fn read(
    table: &Table,
    format: Format,
    books: Books<'_>,
    layout: &mut Layout,
    answers: &mut Vec<Settled>,
) -> Result<Reading, Stop> {
    settle_roles(table, books, layout)?;
    if layout.column(Role::Account).is_none()
        && !layout.reads_all_accounts
        && let Some(column) = likely_column(table, layout)
    {
        match read_account(table, format, books, &mut layout.clone(), &mut Vec::new()) {
            // One running balance shows that there is one account.
            Ok(whole) if whole.is_balance_checked => {}
            Err(Stop::Ask(Doubt::DateOrder { .. } | Doubt::DecimalMark { .. })) => {}
            _ => layout.roles[column] = Role::Account,
        }
    }
    let accounts = match layout.column(Role::Account) {
        Some(column) => Some(AccountRows::by_column(table, column)),
        None => AccountRows::by_titles(table),
    };
    let Some(accounts) = accounts else {
        return read_account(table, format, books, layout, answers);
    };
    let choices = accounts.choices();
    let own = match &layout.account {
        _ if layout.reads_all_accounts => table,
        Some(chosen) if choices.contains(chosen) => &accounts.select(table, chosen),
        _ => return Err(Doubt::Account { choices }.into()),
    };
    answers.push(Doubt::Account { choices }.into());
    read_account(own, format, books, layout, answers)
}

fn settle_roles(table: &Table, books: Books<'_>, layout: &mut Layout) -> Result<(), Stop> {
    if table.rows.is_empty() {
        return Err(ReadError::Empty.into());
    }
    let mut is_sure = true;
    if layout.roles.len() != table.headings.len() {
        (layout.roles, is_sure) = columns::infer(table, books);
    } else if !books.is_correction && layout.column(Role::Balance).is_none() {
        // A balance is ignored for one file only.
        let (inferred, _) = columns::infer(table, books);
        for (role, inferred) in layout.roles.iter_mut().zip(inferred) {
            if *role == Role::Ignored && inferred == Role::Balance {
                *role = Role::Balance;
            }
        }
    }
    if !is_sure || !columns::is_complete(&layout.roles) {
        return Err(Doubt::Columns.into());
    }
    Ok(())
}

/// Counts pending rows only if the balances are wrong without them, and right with them.
fn read_account(
    table: &Table,
    format: Format,
    books: Books<'_>,
    layout: &mut Layout,
    answers: &mut Vec<Settled>,
) -> Result<Reading, Stop> {
    size::check_account(table, books)?;
    let given = layout.clone();
    let by_status = tabular::read(table, format, books, layout);
    if !by_status
        .as_ref()
        .is_ok_and(|reading| reading.gaps.is_empty())
    {
        for is_newest_first in [false, true] {
            let Some(counted) = pending::trusting_balance(table, &given, is_newest_first) else {
                continue;
            };
            let mut tried = given.clone();
            let by_balance = tabular::read(&counted, format, books, &mut tried);
            let is_confirmed = match &by_balance {
                Ok(reading) => reading.is_balance_checked,
                // This question follows the check of the balances.
                Err(stop) => matches!(stop, Stop::Ask(Doubt::Fees { .. })),
            };
            if is_confirmed {
                *layout = tried;
                answers.extend(settled::in_table(&counted, layout));
                return by_balance;
            }
        }
    }
    answers.extend(settled::in_table(table, layout));
    by_status
}
