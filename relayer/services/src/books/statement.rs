//! Imports a bank statement.

use std::collections::HashSet;

use folkmoot_api::books::currency;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_input::statement::{Statement, StatementError};
use folkmoot_input::{DecodeError, decode};
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;
use serde::{Deserialize, Serialize};

use super::access::require_statement;
use super::records::IncomeItem;
use super::store;
use crate::context::Context;
use crate::error::Error;
use crate::query::words_of;

/// The most transactions in one statement. The comparison takes time in proportion to their square.
const MAX_ROWS: usize = 2_000;
/// The code of an error whose detail says, in the caller's language, what is wrong with the file.
pub const UNREADABLE_STATEMENT: &str = "statement-unreadable";

/// A transaction of the stored statement. Amounts are in the currency's smallest unit.
#[derive(Serialize, Deserialize)]
pub(super) struct Row {
    pub(super) date: String,
    pub(super) amount: i64,
    pub(super) description: String,
    pub(super) balance: Option<i64>,
    /// The only member whose name is in the description.
    pub(super) payer: Option<SeatId>,
}

impl Row {
    /// Returns the balance before this transaction as income, with which empty books can begin.
    pub(super) fn opening_balance(&self, cx: Context<'_>) -> Option<IncomeItem> {
        let amount = self.balance?.saturating_sub(self.amount);
        (amount > 0).then(|| IncomeItem {
            amount: amount.unsigned_abs(),
            payer: None,
            description: say!(cx.words, "opening-balance"),
            ..self.item()
        })
    }

    pub(super) fn item(&self) -> IncomeItem {
        IncomeItem {
            date: self.date.clone(),
            amount: self.amount.unsigned_abs(),
            payer: self.payer,
            description: self.description.clone(),
            is_imported: true,
        }
    }
}

/// Replaces the stored statement with a CSV file. It changes nothing in the books.
pub async fn import_statement(cx: Context<'_>, group: &Group, file: &[u8]) -> Result<(), Error> {
    let denom = require_statement(cx, group)?;
    let rows = read(cx, group, &denom, file);
    let rows = rows.map_err(|fault| Error::new(422, UNREADABLE_STATEMENT).because(fault))?;
    let json = serde_json::json!(rows).to_string();
    Ok(store::replace_statement(cx.db, group.address(), json).await?)
}

fn read(cx: Context<'_>, group: &Group, denom: &str, file: &[u8]) -> Result<Vec<Row>, String> {
    let words = cx.words;
    let file = decode(file).map_err(|error| match error {
        DecodeError::NotText => say!(cx.words, "fault-not-text"),
        _ => say!(cx.words, "fault-encoding"),
    })?;
    let statement = Statement::parse(
        &file.text,
        currency(denom).unwrap_or_default(),
        words.decimals(denom),
    );
    let transactions = statement
        .map(|one| one.transactions)
        .map_err(|error| match error {
            StatementError::Cells { line } => say!(words, "fault-statement-cells", line = line),
            StatementError::Date { line, cell } => say!(
                words,
                "fault-statement-date",
                line = line,
                cell = words.quoted(&cell)
            ),
            StatementError::Amount { line, cell } => {
                say!(
                    words,
                    "fault-statement-amount",
                    line = line,
                    cell = words.quoted(&cell),
                    currency = words.denomination(denom)
                )
            }
            StatementError::Empty => say!(cx.words, "fault-statement-empty"),
            _ => say!(cx.words, "fault-statement-headings"),
        })?;
    if transactions.len() > MAX_ROWS {
        return Err(say!(
            words,
            "fault-rows",
            limit = MAX_ROWS,
            count = transactions.len()
        ));
    }
    let members = Vec::from_iter(
        group
            .state
            .seats
            .held()
            .map(|seat| (seat.seat, words_of(&seat.name))),
    );
    let payer = |description: &str| {
        let words: HashSet<String> = words_of(description);
        let mut named = members
            .iter()
            .filter(|(_, name)| !name.is_empty() && name.is_subset(&words));
        named
            .next()
            .filter(|_| named.next().is_none())
            .map(|(seat, _)| *seat)
    };
    let rows = transactions.into_iter().map(|one| Row {
        date: one.date.to_string(),
        amount: one.amount,
        payer: payer(&one.description),
        description: one.description.chars().take(MAX_TITLE).collect(),
        balance: one.balance,
    });
    Ok(rows.collect())
}

pub(super) async fn load(cx: Context<'_>, group: &Group) -> Result<Vec<Row>, Error> {
    let stored = store::statement(cx.db, group.address()).await?;
    let rows = stored.and_then(|json| serde_json::from_str(&json).ok());
    Ok(rows.unwrap_or_default())
}
