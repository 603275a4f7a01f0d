//! Imports a bank statement, and reads it again when the treasurer corrects the reading.

use std::collections::HashMap;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use folkmoot_api::books::currency;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_input::statement::{
    Doubt, Layout, Meaning, Outcome, ReadError, Reader, Reading, Role,
};
use folkmoot_journal::Group;
use folkmoot_words::say;
use serde_json::json;

use super::bank_balances;
use super::doubts::{self, DATE_ORDERS, SIGNS};
use super::matched_dates;
use super::statement::{KEEP_DAYS, Row, Statement, Understood, assign_ids, day_number};
use super::types::Correction;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::books::common::access::require_statement;
use crate::books::common::input::{date_of, invalid};
use crate::books::common::names::short_id;
use crate::books::common::payer::Payers;
use crate::books::common::store::{self, Setting};

/// The most transactions in one statement, and the most that are kept of earlier ones.
const MAX_ROWS: usize = 2_000;
/// The most lines that are listed as left out.
const MAX_LEFT_OUT: usize = 50;
/// The most layouts that a group remembers.
const MAX_LAYOUTS: usize = 10;
/// The code of an error whose detail says, in the caller's language, what is wrong with the file.
pub const UNREADABLE_STATEMENT: &str = "statement-unreadable";

fn unreadable(fault: String) -> Error {
    Error::new(422, UNREADABLE_STATEMENT).because(fault)
}

/// The advice that the file's parser gets about its layout.
enum Guidance {
    Remembered(Vec<Layout>),
    Corrected(Layout),
}

async fn read(
    cx: Context<'_>,
    denom: &str,
    file: Vec<u8>,
    guidance: Guidance,
) -> Result<Outcome, Error> {
    let code = currency(denom).unwrap_or_default().to_owned();
    let decimals = cx.words.decimals(denom);
    let today = date_of(cx, cx.now());
    // Unpacking a workbook can take a while.
    let reading = tokio::task::spawn_blocking(move || {
        let reader = Reader::new(&code, decimals, today).at_most(MAX_ROWS);
        match guidance {
            Guidance::Remembered(layouts) => reader.read(&file, &layouts).or_else(|error| {
                if layouts.is_empty() || matches!(error, ReadError::TooManyRows { .. }) {
                    return Err(error);
                }
                // A layout that was remembered wrongly must not lock the bank's files out.
                reader.read(&file, &[]).or(Err(error))
            }),
            Guidance::Corrected(layout) => reader.correcting().read(&file, &[layout]),
        }
    });
    let outcome = reading
        .await
        .map_err(|_| unreadable(say!(cx.words, "fault-statement-format")))?;
    outcome.map_err(|error| unreadable(doubts::fault(cx.words, denom, &error)))
}

async fn layouts(cx: Context<'_>, group: &Group) -> Result<Vec<Layout>, Error> {
    Ok(Setting::Layouts
        .load(cx.db, group.address())
        .await?
        .unwrap_or_default())
}

/// Replaces the stored statement with a bank's file. It changes nothing in the books.
pub async fn import_statement(cx: Context<'_>, group: &Group, file: &[u8]) -> Result<(), Error> {
    let denom = require_statement(cx, group)?;
    let remembered = layouts(cx, group).await?;

    let outcome = read(cx, &denom, file.to_vec(), Guidance::Remembered(remembered)).await?;
    let previous = Statement::load(cx, group).await?;
    let encoded = BASE64_STANDARD.encode(file);
    let stored = store::statement_file(cx.db, group.address()).await?;
    // The same file is read again, and doesn't count as a statement that follows itself.
    if stored.as_ref() == Some(&encoded) && previous.require_reader(cx, group).is_ok() {
        return save(cx, group, outcome, previous.rows, encoded).await;
    }
    bank_balances::keep(cx, group, &previous).await?;
    matched_dates::keep(cx, group, &denom, &previous).await?;
    let mut earlier: Vec<_> = previous.known_rows().into_iter().cloned().collect();
    earlier.sort_by_cached_key(Row::day);
    earlier.iter_mut().for_each(|row| row.is_earlier = true);
    save(cx, group, outcome, earlier, encoded).await
}

/// Reads the last file again with the treasurer's answer or columns.
pub async fn correct_reading(
    cx: Context<'_>,
    group: &Group,
    correction: &Correction,
) -> Result<(), Error> {
    let denom = require_statement(cx, group)?;
    let encoded = store::statement_file(cx.db, group.address()).await?;
    let encoded = encoded.filter(|file| !file.is_empty());
    let encoded = encoded.ok_or_else(|| Error::missing("no-statement"))?;
    let file = BASE64_STANDARD.decode(&encoded).unwrap_or_default();
    let statement = Statement::open(cx, group).await?;
    let layout = corrected(cx, &statement.understood, correction)?;
    let outcome = read(cx, &denom, file, Guidance::Corrected(layout)).await?;
    if correction.forget {
        remember(cx, group, &statement.understood.layout.forgotten()).await?;
    }
    save(cx, group, outcome, statement.rows, encoded).await
}

fn corrected(
    cx: Context<'_>,
    understood: &Understood,
    correction: &Correction,
) -> Result<Layout, Error> {
    if correction.forget {
        return Ok(understood.layout.forgotten());
    }
    let mut layout = understood.layout.clone();
    if let Some(answer) = &correction.answer {
        let doubt = answered_doubt(cx, understood, correction.question.as_deref(), answer);
        let doubt = doubt.ok_or_else(|| Error::missing("not-waiting"))?;
        let answers = doubts::answers(cx.words, doubt, &layout);
        let options = answers
            .iter()
            .map(|(option, answered)| (answered, option.id.as_str()));
        layout = named(cx, options, answer)?.clone();
    }
    if let Some(roles) = &correction.roles {
        let (count, found) = (understood.columns.len(), roles.len());
        if found != count {
            return Err(invalid(say!(
                cx.words,
                "fault-role-count",
                count = count,
                found = found
            )));
        }
        let known = Role::ALL.map(|role| (role, role.name()));
        let roles = roles.iter().map(|role| named(cx, known, role));
        let had_accounts = layout.roles.contains(&Role::Account);
        layout.roles = roles.collect::<Result<_, _>>()?;
        if had_accounts != layout.roles.contains(&Role::Account) {
            layout.reads_all_accounts = had_accounts;
        }
    }
    if let Some(order) = &correction.date_order {
        layout.date_order = Some(named(cx, DATE_ORDERS, order)?);
    }
    if let Some(signs) = &correction.signs {
        layout.signs = Some(named(cx, SIGNS, signs)?);
    }
    if let Some(money_out) = &correction.money_out {
        let Some(Doubt::Directions { rows }) = &understood.doubt else {
            return Err(Error::missing("not-waiting"));
        };
        layout.signs = None;
        layout.directions = rows.iter().map(|row| (row.line, Meaning::In)).collect();
        for id in money_out {
            let line = id.parse::<usize>().ok();
            let direction = line.and_then(|line| layout.directions.get_mut(&line));
            *direction.ok_or_else(|| Error::missing("no-such-row"))? = Meaning::Out;
        }
    }
    Ok(layout)
}

/// Finds the question that an answer is for, whether it is open or was answered before.
fn answered_doubt<'u>(
    cx: Context<'_>,
    understood: &'u Understood,
    question: Option<&str>,
    answer: &str,
) -> Option<&'u Doubt> {
    let mut earlier = understood.settled.iter().map(|settled| &settled.doubt);
    if let Some(id) = question {
        return earlier.find(|doubt| doubts::question_id(doubt) == id);
    }
    let offers_it = |doubt: &Doubt| {
        let options = doubts::answers(cx.words, doubt, &understood.layout);
        options.iter().any(|(option, _)| option.id == answer)
    };
    let open = understood.doubt.as_ref();
    let offering: Vec<_> = earlier.filter(|doubt| offers_it(doubt)).collect();
    match offering[..] {
        [only] if !open.is_some_and(offers_it) => Some(only),
        _ => open,
    }
}

fn named<'n, T>(
    cx: Context<'_>,
    options: impl IntoIterator<Item = (T, &'n str)>,
    wanted: &str,
) -> Result<T, Error> {
    let mut names = Vec::new();
    for (option, name) in options {
        if name == wanted {
            return Ok(option);
        }
        names.push(name);
    }
    let found = cx.words.quoted(wanted);
    Err(invalid(say!(
        cx.words,
        "fault-not-an-option",
        found = found,
        options = names.join(", ")
    )))
}

/// `before` has the rows whose answers carry over. Those of earlier imports are kept.
async fn save(
    cx: Context<'_>,
    group: &Group,
    outcome: Outcome,
    before: Vec<Row>,
    file: String,
) -> Result<(), Error> {
    let mut rows: Vec<_> = before
        .iter()
        .filter(|row| row.is_earlier)
        .cloned()
        .collect();
    let importer = if cx.may(group, Operation::ReadArrears) {
        None
    } else {
        Some(cx.member_of(group)?.seat)
    };
    if let Outcome::Ask(question) = &outcome
        && let Doubt::Income { count, .. } = question.doubt
    {
        check_row_count(cx, count)?;
    }
    let understood = match outcome {
        Outcome::Ask(question) => Understood {
            columns: question.columns,
            layout: question.layout,
            doubt: Some(question.doubt),
            settled: question.settled,
            importer,
            ..Understood::default()
        },
        Outcome::Read(mut reading) => {
            let own = rows_of(cx, group, &reading)?;
            let near = day_number(reading.first_day) - KEEP_DAYS
                ..=day_number(reading.last_day) + KEEP_DAYS;
            rows.retain(|row| near.contains(&row.day()));
            rows.drain(..rows.len().saturating_sub(MAX_ROWS));
            rows.extend(own);
            remember(cx, group, &reading.layout).await?;
            reading.left_out.truncate(MAX_LEFT_OUT);
            reading.gaps.truncate(MAX_LEFT_OUT);
            Understood {
                columns: reading.columns,
                layout: reading.layout,
                doubt: reading.to_confirm,
                settled: reading.settled,
                left_out: reading.left_out,
                period: Some((reading.first_day.to_string(), reading.last_day.to_string())),
                is_balance_checked: reading.is_balance_checked,
                gaps: reading.gaps,
                importer,
            }
        }
    };
    let mut statement = Statement {
        rows,
        understood,
        ..Statement::default()
    };
    carry_answers_over(&mut statement, &before);
    let texts = (
        json!(statement.rows).to_string(),
        json!(statement.understood).to_string(),
    );
    Ok(store::replace_statement(cx.db, group.address(), texts, file).await?)
}

async fn remember(cx: Context<'_>, group: &Group, layout: &Layout) -> Result<(), Error> {
    let mut all = layouts(cx, group).await?;
    all.retain(|known| known.id != layout.id);
    all.insert(0, layout.clone());
    all.truncate(MAX_LAYOUTS);
    Ok(Setting::Layouts
        .save(cx.db, group.address(), json!(all))
        .await?)
}

fn check_row_count(cx: Context<'_>, count: usize) -> Result<(), Error> {
    if count > MAX_ROWS {
        return Err(unreadable(say!(
            cx.words,
            "fault-rows",
            limit = MAX_ROWS,
            count = count
        )));
    }
    Ok(())
}

fn rows_of(cx: Context<'_>, group: &Group, reading: &Reading) -> Result<Vec<Row>, Error> {
    check_row_count(cx, reading.transactions.len())?;
    let payers = Payers::new(group);
    let rows = reading.transactions.iter().map(|transaction| {
        let description: String = transaction.description.chars().take(MAX_TITLE).collect();
        Row {
            id: String::new(),
            date: transaction.date.to_string(),
            amount: transaction.amount,
            payer: payers.find(&description),
            description: if transaction.is_fee {
                say!(cx.words, "statement-fee", description = description)
            } else {
                description
            },
            balance: transaction.balance,
            bank_id: (!transaction.bank_id.is_empty()).then(|| short_id(&transaction.bank_id)),
            is_payer_chosen: false,
            choice: None,
            is_earlier: false,
            gap_line: transaction.gap_line,
        }
    });
    let mut rows: Vec<_> = rows.collect();
    assign_ids(&mut rows);
    Ok(rows)
}

/// Gives each row the answers about the same row of an earlier reading. Officers' answers aren't given to other members.
fn carry_answers_over(statement: &mut Statement, before: &[Row]) {
    let split_day = statement.split_day();
    let is_by_officer = statement.understood.importer.is_none();
    let applies =
        |row: &&Row| !row.is_earlier || is_by_officer && split_day.as_ref() != Some(&row.date);
    let answered: HashMap<&str, &Row> = before
        .iter()
        .filter(applies)
        .map(|row| (row.id.as_str(), row))
        .collect();
    for row in statement.rows.iter_mut().filter(|row| !row.is_earlier) {
        if let Some(same) = answered.get(row.id.as_str()) {
            row.choice.clone_from(&same.choice);
            row.is_payer_chosen = same.is_payer_chosen;
            if same.is_payer_chosen {
                row.payer = same.payer;
            }
        }
    }
}
