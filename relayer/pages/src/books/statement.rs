//! Imports a bank statement, and compares it with the books.

use std::collections::{HashMap, HashSet};

use cosmwasm_std::{Coin, Uint128};
use folkmoot_api::books::currency;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_input::statement::{Statement, StatementError};
use folkmoot_input::{DecodeError, decode};
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use super::income::date_of;
use super::lines::{Line, Source};
use super::payments::{self, Made};
use super::records::{Income, IncomeItem};
use crate::error::Refusal;
use crate::query::words_of;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, Page};

/// The most transactions in one statement. The comparison takes time in proportion to their square.
const MAX_ROWS: usize = 2_000;
/// How many days the bank's date for some income may differ from the recorded one.
const TOLERANCE: i32 = 5;

/// A transaction of the stored statement. Amounts are in the currency's smallest unit.
#[derive(Serialize, Deserialize)]
struct Row {
    date: String,
    amount: i64,
    description: String,
    balance: Option<i64>,
    /// The only member whose name is in the description.
    payer: Option<SeatId>,
}

/// Something in the books that the bank should show.
struct Expected<'a> {
    date: Date,
    amount: i64,
    item: Option<&'a IncomeItem>,
    is_confirmed: bool,
}

pub(super) struct Comparison {
    pub(super) agrees: bool,
    pub(super) summary: String,
    /// The income that the bank shows and the books lack.
    pub(super) missing: Income,
    /// The payments that the bank shows and the books lack.
    pub(super) unexplained: Vec<String>,
    /// What the books have for the statement's period, and the bank lacks.
    pub(super) absent: Vec<String>,
}

/// Handles and returns the form that replaces the stored statement.
pub(super) async fn import_form<'a>(page: &mut Page<'a>, group: &Group, denom: &str) -> Form<'a> {
    let (req, mut form) = (page.req, Form::new(page.req, "import-statement"));
    let name = form.file(MAX_TITLE);
    form.describe_as("statement");
    if form.submitted(name).is_some() {
        match read(req, group, denom) {
            Ok(rows) => page.attempt(store(req, group, &rows).await),
            Err(error) => form.add_error("file", error),
        }
    }
    page.check(&form);
    form
}

fn read(req: &RequestContext, group: &Group, denom: &str) -> Result<Vec<Row>, String> {
    let words = &req.words;
    let file = decode(&req.file).map_err(|error| match error {
        DecodeError::NotText => req.t("fault-not-text"),
        _ => req.t("fault-encoding"),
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
            StatementError::Empty => req.t("fault-statement-empty"),
            _ => req.t("fault-statement-headings"),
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

async fn store(req: &RequestContext, group: &Group, rows: &[Row]) -> Reply {
    let insert = sqlx::query(
        "INSERT INTO bank_statements (grp, lines) VALUES ($1, $2) ON CONFLICT (grp) DO UPDATE SET lines = $2",
    );
    let insert = insert
        .bind(group.address())
        .bind(serde_json::json!(rows).to_string());
    insert.execute(req.site.db.writer()).await?;
    Ok(Answer::redirect(format!("{}#bank", req.uri.path())))
}

/// Compares the stored statement, if there is one, with the lines that are in force.
pub(super) async fn compare(
    req: &RequestContext,
    group: &Group,
    denom: &str,
    lines: &[Line<'_>],
    made: &HashMap<String, Made>,
) -> Result<Option<Comparison>, Refusal> {
    let rows = load(req, group).await?;
    let waiting = group
        .history
        .pending_entries()
        .filter(|one| !one.entry.reversal);
    let waiting =
        waiting.filter_map(|one| Income::find(req, group, &one.entry.reference, &one.entry.amount));
    let waiting: Vec<IncomeItem> = waiting.flat_map(|income| income.items).collect();
    let booked = lines
        .iter()
        .filter(|line| line.movement.coin.denom == denom);
    let mut expected: Vec<_> = booked
        .filter_map(|line| Expected::of_line(req, line, made))
        .collect();
    expected.extend(waiting.iter().map(|item| Expected::of_item(item, false)));
    Ok(comparison(req, group, denom, &rows, &expected))
}

async fn load(req: &RequestContext, group: &Group) -> Result<Vec<Row>, Refusal> {
    let stored = sqlx::query_scalar("SELECT lines FROM bank_statements WHERE grp = $1");
    let stored = stored.bind(group.address());
    let stored: Option<String> = stored.fetch_optional(req.site.db.readers()).await?;
    let rows = stored.and_then(|json| serde_json::from_str(&json).ok());
    Ok(rows.unwrap_or_default())
}

fn comparison(
    req: &RequestContext,
    group: &Group,
    denom: &str,
    rows: &[Row],
    expected: &[Expected<'_>],
) -> Option<Comparison> {
    let (words, first, last) = (&req.words, rows.first()?, rows.last()?);
    let [start, end]: [Date; 2] = [first, last].map(|row| row.date.parse().unwrap_or_default());
    let money = |units| words.price(units, words.decimals(denom), &words.denomination(denom));
    let (unmatched, is_matched) = pair(rows, expected);
    let (mut books, mut absent) = (0_i64, Vec::new());
    for (one, is_matched) in expected.iter().zip(is_matched) {
        if !one.is_confirmed || !is_matched && one.date > end {
            continue;
        }
        books = books.saturating_add(one.amount);
        // Near either end, the transaction may be on the neighbouring statement.
        let margin = (one.date - start)
            .get_days()
            .min((end - one.date).get_days());
        if !is_matched && margin > TOLERANCE {
            let item = one.item.map(|item| item.in_words(req, group, denom));
            absent.push(item.unwrap_or_else(|| money(one.amount)));
        }
    }
    let is_complete = unmatched.is_empty() && absent.is_empty();
    let day = words.day(words.read_date(&last.date).unwrap_or_default(), req.now());
    let summary = match last.balance {
        Some(bank) if bank == books => say!(words, "bank-agrees", day = day, amount = money(bank)),
        Some(bank) => say!(
            words,
            "bank-differs",
            day = day,
            bank = money(bank),
            books = money(books)
        ),
        None if is_complete => say!(words, "bank-all-found", day = day),
        None => say!(words, "bank-some-missing", day = day),
    };
    let (incoming, outgoing): (Vec<&Row>, Vec<&Row>) =
        unmatched.into_iter().partition(|row| row.amount > 0);
    let opening = first.opening_balance(req).filter(|_| expected.is_empty());
    let items = opening
        .into_iter()
        .chain(incoming.into_iter().map(Row::item));
    let unexplained = outgoing
        .into_iter()
        .map(|row| row.item().in_words(req, group, denom));
    Some(Comparison {
        agrees: is_complete && last.balance.is_none_or(|bank| bank == books),
        summary,
        absent,
        missing: Income {
            items: items.collect(),
            reverses: None,
        },
        unexplained: unexplained.collect(),
    })
}

impl Row {
    /// Returns the balance before this transaction as income, with which empty books can begin.
    fn opening_balance(&self, req: &RequestContext) -> Option<IncomeItem> {
        let amount = self.balance?.saturating_sub(self.amount);
        (amount > 0).then(|| IncomeItem {
            amount: amount.unsigned_abs(),
            payer: None,
            description: req.t("opening-balance"),
            ..self.item()
        })
    }

    fn item(&self) -> IncomeItem {
        IncomeItem {
            date: self.date.clone(),
            amount: self.amount.unsigned_abs(),
            payer: self.payer,
            description: self.description.clone(),
            is_imported: true,
        }
    }
}

fn units(coin: &Coin) -> i64 {
    let units = Uint128::try_from(coin.amount).ok();
    units
        .and_then(|units| units.u128().try_into().ok())
        .unwrap_or(i64::MAX)
}

impl<'a> Expected<'a> {
    fn of_item(item: &'a IncomeItem, is_confirmed: bool) -> Self {
        Self {
            date: item.date.parse().unwrap_or_default(),
            amount: item.amount.try_into().unwrap_or(i64::MAX),
            item: Some(item),
            is_confirmed,
        }
    }

    /// Returns `None` for a payment that hasn't been made, because its money is still in the bank.
    fn of_line(
        req: &RequestContext,
        line: &'a Line<'_>,
        made: &HashMap<String, Made>,
    ) -> Option<Self> {
        let movement = line.movement.as_ref();
        let at = match &line.source {
            Source::Item { item, .. } if movement.is_incoming => {
                return Some(Self::of_item(item, true));
            }
            _ if payments::is_payment(movement) => {
                made.get(&payments::key(movement, line.repeat))?.at
            }
            _ => movement.at,
        };
        let sign = if movement.is_incoming { 1 } else { -1 };
        Some(Self {
            date: date_of(req, at),
            amount: sign * units(&movement.coin),
            item: None,
            is_confirmed: true,
        })
    }
}

/// Says whether a row is the transaction that the books expect, given that their amounts are equal.
type Test<'t> = &'t dyn Fn(&Row, &Expected<'_>) -> bool;

/// Pairs rows with what the books expect, the surest matches first. Returns the rows that are left, and which expectations
/// were met.
fn pair<'r>(rows: &'r [Row], expected: &[Expected<'_>]) -> (Vec<&'r Row>, Vec<bool>) {
    let is_near = |row: &Row, one: &Expected<'_>| {
        // A treasurer may mark a payment as made long after making it.
        let before = if one.amount < 0 {
            12 * TOLERANCE
        } else {
            TOLERANCE
        };
        let days = row
            .date
            .parse()
            .map(|date: Date| (date - one.date).get_days());
        // An imported item has the bank's own date and words, so a row that is merely close is another transaction.
        !one.item.is_some_and(|item| item.is_imported)
            && days.is_ok_and(|days| (-before..=TOLERANCE).contains(&days))
    };
    let payer = |one: &Expected<'_>| one.item.and_then(|item| item.payer);
    let tests: [Test<'_>; 3] = [
        &|row, one| {
            one.item
                .is_some_and(|item| item.date == row.date && item.description == row.description)
        },
        &|row, one| row.payer.is_some() && row.payer == payer(one) && is_near(row, one),
        &|row, one| row.payer.and(payer(one)).is_none() && is_near(row, one),
    ];
    let mut left: Vec<&Row> = rows.iter().filter(|row| row.amount != 0).collect();
    let mut is_matched = vec![false; expected.len()];
    for test in tests {
        left.retain(|row| {
            let mut free = expected
                .iter()
                .zip(&mut is_matched)
                .filter(|(_, is_matched)| !**is_matched);
            let found = free.find(|(one, _)| one.amount == row.amount && test(row, one));
            found.map(|(_, is_matched)| *is_matched = true).is_none()
        });
    }
    (left, is_matched)
}
