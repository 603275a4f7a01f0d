//! The bank account for a bookkeeper: a row for each amount that has really moved.
//!
//! The ledger has a payment once, on the day of its approval. This list has each of its transfers, and includes the
//! money that the account holds for joint groups and committees. Its rows therefore add up to the bank's balance.

use cosmwasm_std::Coin;
use folkmoot_journal::Group;
use folkmoot_protocol::site_api::Route;
use folkmoot_words::say;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::books::common::access::require_statement;
use crate::books::common::custody::is_same;
use crate::books::common::input::date_of;
use crate::books::common::names::{named, quoted};
use crate::books::common::types::{Money, NamedGroup};
use crate::books::ledger::dated::ALL_TIMES;
use crate::books::ledger::movements;
use crate::books::ledger::records::Party;
use crate::books::obligations::list as obligations;
use crate::books::statements::expected::{self, Expected};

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
    let mut all = Box::pin(internal_rows(cx, bank, &denom)).await?;
    for mut transaction in expected::in_account(cx, bank, &denom, ALL_TIMES)
        .await?
        .transactions
    {
        if transaction.is_confirmed {
            transaction.anonymise(cx, bank);
            let id = transaction.id();
            all.push(with_cursor(&id, row(cx, bank, &denom, transaction)));
        }
    }
    all.sort_by(|(first, _), (second, _)| first.cmp(second));
    Ok(all)
}

/// Sorts a day's receipts before its payments, because the books don't know the bank's order.
fn with_cursor(id: &str, row: BankLedgerRow) -> (String, BankLedgerRow) {
    let direction = if row.is_incoming { "in" } else { "out" };
    (format!("{}-{direction}-{id}", row.date), row)
}

/// Returns two rows that cancel out for each payment within the account, such as the account holder's own share.
async fn internal_rows(
    cx: Context<'_>,
    bank: &Group,
    denom: &str,
) -> Result<Vec<(String, BankLedgerRow)>, Error> {
    let readable = &cx.readable.including_former();
    let cx = Context { readable, ..cx };
    let mut all = Vec::new();
    for obligation in obligations::all(cx, bank).await? {
        let Some(payment) = &obligation.between else {
            continue;
        };
        let payer = obligation.debtor();
        let payee = payment.payee;
        let amount = match obligation.earlier_own_refund() {
            Some(_) => payment.due,
            None => payment.booked.saturating_sub(payment.booked_elsewhere),
        };
        let changes_owner = payment.is_internal() && !is_same(payer, payee);
        if !changes_owner || amount <= 0 || obligation.amount.denom != denom {
            continue;
        }
        let at = payment
            .confirmation
            .map_or(obligation.at, |index| movements::at(payee, index).at);
        for (books, other, is_incoming) in [(payer, payee, false), (payee, payer, true)] {
            let row = BankLedgerRow {
                date: date_of(cx, at).to_string(),
                books: named(books),
                is_incoming,
                party: quoted(cx, other),
                description: say!(cx.words, "transfer-within-account"),
                money: (&obligation.coin(amount)).into(),
                bank_reference: String::new(),
            };
            all.push(with_cursor(&obligation.id(), row));
        }
    }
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
            None if transaction.description.is_empty() => say!(cx.words, "transfer-undescribed"),
            None => transaction.description,
        },
        money: (&Coin::new(transaction.amount.unsigned_abs(), denom)).into(),
        bank_reference: transaction.reference,
    }
}
