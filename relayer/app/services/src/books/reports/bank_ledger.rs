//! The bank account for a bookkeeper: a row for each amount that has really moved.
//!
//! The ledger has a payment once, on the day of its approval. This list has each of its transfers, and includes the
//! money that the account holds for joint groups and committees. Its rows therefore add up to the bank's balance.

use std::collections::BTreeMap;

use cosmwasm_std::Coin;
use folkmoot_journal::{DirectDebtKind, Group};
use folkmoot_protocol::site_api::Route;
use folkmoot_words::say;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::classification::Classifier;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::books::accounts::Directory;
use crate::books::bank_transfers::transfers::TransferKind;
use crate::books::bank_transfers::types::{ObligationKind, Role};
use crate::books::common::access::require_statement;
use crate::books::common::category::{Category, LedgerPart};
use crate::books::common::custody::is_same;
use crate::books::common::input::date_of;
use crate::books::common::names::{named, quoted};
use crate::books::common::time_zone;
use crate::books::common::types::{Money, NamedGroup};
use crate::books::debts::list as obligations;
use crate::books::history::amounts::total;
use crate::books::history::dated::ALL_TIMES;
use crate::books::history::movements;
use crate::books::history::periods::debt_for;
use crate::books::ledger::lines::itemise;
use crate::books::ledger::position::LinePosition;
use crate::books::ledger::records::Party;
use crate::books::obligations::obligation::Obligation;
use crate::books::statements::expected::{self, Expected};
use crate::books::statements::matched_dates;

pub const LIST: Route<PageQuery, Paged<BankLedgerRow>> = Route::get(
    "/api/v1/groups/{group}/books/bank-ledger",
    "bankLedger",
    "List the amounts that have moved in the group's bank account, oldest first",
);

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct BankLedgerRow {
    /// The day on the bank's statement, or else the day that the treasurer recorded, such as `2027-01-04`.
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
    /// How the books count it. The parts add up to the amount.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub parts: Vec<LedgerPart>,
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
    let words = &time_zone::words(cx, bank).await?;
    let cx = Context { words, ..cx };
    let dates = matched_dates::load(cx, bank, &denom).await?;
    let mut all = Box::pin(internal_rows(cx, bank, &denom)).await?;
    let classified = classify(cx, bank).await?;
    for mut transaction in expected::in_account(cx, bank, &denom, ALL_TIMES)
        .await?
        .transactions
    {
        if transaction.is_confirmed {
            transaction.anonymise(cx, bank);
            transaction.date = transaction.date_at_bank(&dates);
            let id = transaction.id();
            let parts = parts_of(bank, &classified, &transaction);
            all.push(with_cursor(&id, row(cx, bank, &denom, transaction, parts)));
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

/// Money that changes its owner without leaving the bank account.
struct Internal<'a> {
    payer: &'a Group,
    payee: &'a Group,
    /// Negative if it went back to the payer.
    amount: i64,
    at: u64,
}

impl<'a> Internal<'a> {
    /// The transfers for a debt that a restore lost count as the venture's money. Returns the part of them that has paid
    /// a refund which `bank` owes from its own unpaid share.
    fn after_restore(
        bank: &Group,
        refund: &Obligation<'a>,
        all: &[Obligation<'_>],
    ) -> Option<Self> {
        let sent = refund.side(Role::Payer)?;
        if !is_same(sent.group, bank) || !is_paid_from_share(refund) {
            return None;
        }
        let is_lost = |id: &str| {
            all.iter().any(|other| {
                other.kind == ObligationKind::Lost
                    && is_same(other.debtor(), refund.payer)
                    && other.id() == id
            })
        };
        let carried = sent
            .rows
            .iter()
            .filter(|row| row.kind == TransferKind::Carried);
        let rows: Vec<_> = carried.filter(|row| is_lost(&row.reference)).collect();
        Some(Self {
            payer: sent.group,
            payee: refund.payer,
            amount: total(rows.iter().map(|row| row.amount)),
            at: rows.last()?.at,
        })
    }

    fn of(obligation: &Obligation<'a>) -> Option<Self> {
        // An account holder's own gain or loss from late entries needs only an entry in its books.
        if let [own] = obligation.sides.as_slice()
            && obligation.is_balance
            && own.role == Role::Payee
            && own.due == 0
            && own.paid() == 0
        {
            return Some(Self {
                payer: obligation.payer,
                payee: own.group,
                amount: own.sum(TransferKind::Entered),
                at: own.rows.last()?.at,
            });
        }
        let payment = obligation
            .between
            .as_ref()
            .filter(|payment| payment.is_internal())?;
        let amount = match obligation.earlier_own_refund() {
            Some(_) => payment.due,
            None => payment.booked.saturating_sub(payment.booked_elsewhere),
        };
        Some(Self {
            payer: obligation.debtor(),
            payee: payment.payee,
            amount: amount.max(0),
            at: payment.confirmation.map_or(obligation.at, |index| {
                movements::at(payment.payee, index).at
            }),
        })
    }
}

/// Whether a refund comes out of an unpaid share. If that is the leaver's own, no money moves, but its books count the
/// share as spending and the refund as income.
fn is_paid_from_share(refund: &Obligation<'_>) -> bool {
    let debt = refund
        .position
        .and_then(|position| debt_for(refund.payer, position.index));
    debt.is_some_and(|debt| debt.kind == DirectDebtKind::Share)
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
    let list = obligations::all(cx, bank).await?;
    for obligation in &list {
        let Some(Internal {
            payer,
            payee,
            amount,
            at,
        }) = Internal::of(obligation).or_else(|| Internal::after_restore(bank, obligation, &list))
        else {
            continue;
        };
        let is_listed =
            !is_same(payer, payee) || (is_same(payee, bank) && is_paid_from_share(obligation));
        if amount == 0 || !is_listed || obligation.amount.denom != denom {
            continue;
        }
        for (books, other, is_payee) in [(payer, payee, false), (payee, payer, true)] {
            let other = if is_same(books, other) {
                obligation.payer
            } else {
                other
            };
            let is_incoming = is_payee == (amount > 0);
            let category = if !is_same(books, bank) {
                Category::Held
            } else if is_payee {
                Category::Income
            } else {
                Category::Spending
            };
            let row = BankLedgerRow {
                date: date_of(cx, at).to_string(),
                books: named(books),
                is_incoming,
                party: quoted(cx, other),
                description: say!(cx.words, "transfer-within-account"),
                money: (&obligation.coin(amount)).into(),
                bank_reference: String::new(),
                parts: whole(category, amount),
            };
            all.push(with_cursor(&obligation.id(), row));
        }
    }
    Ok(all)
}

fn row(
    cx: Context<'_>,
    bank: &Group,
    denom: &str,
    transaction: Expected,
    parts: Vec<LedgerPart>,
) -> BankLedgerRow {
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
        parts,
    }
}

type Classified = BTreeMap<LinePosition, Vec<LedgerPart>>;

async fn classify(cx: Context<'_>, bank: &Group) -> Result<Classified, Error> {
    let classifier = Classifier::load(cx, bank).await?;
    let directory = Directory::new(cx, bank);
    let lines = itemise(cx, bank).into_iter();
    Ok(lines
        .map(|line| {
            (
                LinePosition::of(&line),
                classifier.shown_parts(&line, &directory),
            )
        })
        .collect())
}

fn whole(category: Category, amount: i64) -> Vec<LedgerPart> {
    vec![LedgerPart {
        category,
        amount: amount.unsigned_abs(),
        member: None,
    }]
}

/// A transfer counts like its line in the books, even if it pays only part of it or goes back.
fn parts_of(bank: &Group, classified: &Classified, transaction: &Expected) -> Vec<LedgerPart> {
    let amount = transaction.amount;
    if !transaction.books.is_empty() && transaction.books != bank.address() {
        return whole(Category::Held, amount);
    }
    let parts = transaction
        .line
        .and_then(|line| classified.get(&line))
        .cloned()
        .unwrap_or_default();
    let booked = parts
        .iter()
        .map(|part| part.amount)
        .fold(0, u64::saturating_add);
    match parts.first() {
        Some(_) if booked == amount.unsigned_abs() => parts,
        Some(first) => whole(first.category, amount),
        None if transaction.role == Some(Role::Payer) => whole(Category::Spending, amount),
        None => whole(Category::Income, amount),
    }
}
