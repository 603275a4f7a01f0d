//! The bank account for a bookkeeper: a row for each amount that has really moved.
//!
//! The ledger has a payment once, on the day of its approval. This list has each of its transfers, and includes the
//! money that the account holds for joint groups and committees. Its rows therefore add up to the bank's balance.

use cosmwasm_std::Coin;
use folkmoot_journal::Group;
use folkmoot_protocol::site_api::Route;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::access::require_statement;
use super::dated::ALL_TIMES;
use super::expected::{self, Expected};
use super::names::named;
use super::records::Party;
use super::types::{Money, NamedGroup};
use crate::context::Context;
use crate::error::Error;
use crate::paging::{PageQuery, PageRequest, Paged};

pub const LIST: Route<PageQuery, Paged<BankLedgerRow>> = Route::get(
    "/api/v1/groups/{group}/books/bank-ledger",
    "bankLedger",
    "List the amounts that have moved in the group's bank account, oldest first",
);

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct BankLedgerRow {
    /// The day that the treasurer recorded, such as `2027-01-04`.
    pub date: String,
    /// The group whose money it is.
    pub books: NamedGroup,
    pub is_incoming: bool,
    /// The payer's or payee's name. Empty if the books have none, or the caller may not see it.
    pub party: String,
    pub description: String,
    #[serde(flatten)]
    pub money: Money,
    pub bank_reference: String,
}

/// Leaves out the entries that nobody has confirmed yet.
pub async fn rows(cx: Context<'_>, bank: &Group) -> Result<Vec<BankLedgerRow>, Error> {
    let all = with_cursors(cx, bank).await?;
    Ok(all.into_iter().map(|(_, row)| row).collect())
}

pub async fn page(
    cx: Context<'_>,
    bank: &Group,
    query: &PageQuery,
) -> Result<Paged<BankLedgerRow>, Error> {
    let page = PageRequest::<String>::new(query)?;
    let all = with_cursors(cx, bank).await?.into_iter();
    let rest = all.filter(|(cursor, _)| Some(cursor) > page.after.as_ref());
    let found = page.take(rest, |(cursor, _)| cursor.clone());
    Ok(found.map(|(_, row)| row))
}

async fn with_cursors(
    cx: Context<'_>,
    bank: &Group,
) -> Result<Vec<(String, BankLedgerRow)>, Error> {
    let denom = require_statement(cx, bank)?;
    let mut all = Vec::new();
    for mut transaction in expected::in_account(cx, bank, &denom, ALL_TIMES)
        .await?
        .transactions
    {
        if transaction.is_confirmed {
            transaction.anonymise(cx, bank);
            let cursor = format!("{}-{}", transaction.date, transaction.id());
            all.push((cursor, row(cx, bank, &denom, transaction)));
        }
    }
    all.sort_by(|(first, _), (second, _)| first.cmp(second));
    Ok(all)
}

fn row(cx: Context<'_>, bank: &Group, denom: &str, transaction: Expected) -> BankLedgerRow {
    let party = match transaction.payer() {
        Some(seat) => Party::Member(seat).name(cx, bank),
        None => transaction.party,
    };
    BankLedgerRow {
        date: transaction.date.to_string(),
        books: named(cx.chain.group(&transaction.books).unwrap_or(bank)),
        is_incoming: transaction.amount > 0,
        party,
        description: match transaction.item {
            Some(item) => item.description,
            None => transaction.description,
        },
        money: (&Coin::new(transaction.amount.unsigned_abs(), denom)).into(),
        bank_reference: transaction.reference,
    }
}
