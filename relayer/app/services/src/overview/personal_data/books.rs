//! A member's bank details, and the parts of the books that name them.

use std::collections::HashMap;

use cosmwasm_std::Uint256;
use folkmoot_api::action::Action;
use folkmoot_journal::Group;
use serde_json::{Value, json};
use sqlx::AnyConnection;

use super::subject::Subject;
use super::types::{BooksMention, BooksMentionKind, rfc3339};
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::register::Reference;
use crate::books::funding::{OwnMoney, own_money};
use crate::books::{accounts, erase_payee_names, payee_name_of};

pub(super) async fn bank_details(db: &Database, subject: Subject<'_>) -> sqlx::Result<Vec<String>> {
    sqlx::query_scalar(
        "SELECT details FROM bank_details WHERE grp = $1 AND seat = $2 AND holds_from >= $3 AND details != '' ORDER BY holds_from",
    )
    .bind(subject.address())
    .bind(subject.number())
    .bind(subject.since())
    .fetch_all(db.readers())
    .await
}

/// Returns `None` for a group without books, and for a membership that a later one has followed.
pub(super) async fn money(
    cx: Context<'_>,
    subject: Subject<'_>,
) -> Result<Option<OwnMoney>, Error> {
    let latest = subject.group.state.seats.last_of(cx.wallet()?);
    if latest.is_none_or(|latest| latest.seat != subject.seat.seat) {
        return Ok(None);
    }
    match own_money(cx, subject.address()).await {
        Err(error) if error.status < 500 => Ok(None),
        found => found.map(Some),
    }
}

/// Returns the amounts that a group has proposed or paid, by the hash of each payment's record.
fn payment_amounts(group: &Group) -> HashMap<String, Uint256> {
    let group = group.on_chain();
    let movements = group.history.movements.iter();
    let paid = movements.map(|movement| (&movement.other, &movement.coin));
    let actions = group
        .proposals()
        .flat_map(|proposal| &proposal.content.actions);
    let proposed = actions.filter_map(|action| match action {
        Action::Spend { to, amount, .. } => Some((to, amount.first()?)),
        _ => None,
    });
    let amounts = proposed
        .chain(paid)
        .filter_map(|(payee, coin)| Some((Reference::from_address(payee)?.hex(), coin.amount)));
    amounts.collect()
}

/// Returns the payments to the member, also by joint groups, and the income and bank transactions from them.
pub(super) async fn mentions(
    cx: Context<'_>,
    subject: Subject<'_>,
) -> sqlx::Result<Vec<BooksMention>> {
    let db = cx.db;
    let records: Vec<(String, String, String, i64)> = sqlx::query_as(
        "SELECT grp, hash, body, at FROM private_texts WHERE kind = 'record' AND hidden = 0 AND at >= $2 \
         AND (grp = $1 AND (body LIKE '%\"member\":%' OR body LIKE '%\"payer\":%') OR body LIKE $3) ORDER BY at",
    )
    .bind(subject.address())
    .bind(subject.since())
    .bind(format!("%\"home\":\"{}\"%", subject.address()))
    .fetch_all(db.readers())
    .await?;
    let mut mentions = Vec::new();
    let mut amounts = HashMap::new();
    for (register, hash, body, at) in records {
        let record: Value = serde_json::from_slice(body.as_bytes()).unwrap_or_default();
        let seat = subject.seat.seat;
        let mut connection = db.readers().acquire().await?;
        let in_joint_books =
            payee_name_of(&mut connection, &register, &body, subject.address(), seat).await?;
        if in_joint_books.is_some() || record["payee"]["member"] == json!(seat) {
            let payer = cx.chain.group(&register);
            let of_payer = amounts
                .entry(register)
                .or_insert_with(|| payer.map(payment_amounts).unwrap_or_default());
            mentions.push(payment(&record, at, of_payer.get(&hash)));
        }
        mentions.extend(paid_in(subject, &record["items"], BooksMentionKind::Income));
    }
    let statement: Option<String> =
        sqlx::query_scalar("SELECT lines FROM bank_statements WHERE grp = $1")
            .bind(subject.address())
            .fetch_optional(db.readers())
            .await?;
    let lines: Value =
        serde_json::from_slice(statement.unwrap_or_default().as_bytes()).unwrap_or_default();
    mentions.extend(paid_in(subject, &lines, BooksMentionKind::BankStatement));
    Ok(mentions)
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

fn date(at: i64) -> String {
    let time = rfc3339(at.cast_unsigned());
    time.split('T').next().unwrap_or_default().to_owned()
}

fn payment(record: &Value, at: i64, amount: Option<&Uint256>) -> BooksMention {
    BooksMention {
        kind: BooksMentionKind::Payment,
        date: date(at),
        description: text(&record["description"]),
        amount: amount.and_then(|amount| amount.to_string().parse().ok()),
    }
}

fn paid_in(subject: Subject<'_>, items: &Value, kind: BooksMentionKind) -> Vec<BooksMention> {
    let seat = json!(subject.seat.seat);
    let first_day = date(subject.since());
    let items = items.as_array().into_iter().flatten();
    let own = items.filter(|item| item["payer"] == seat && text(&item["date"]) >= first_day);
    let mention = |item: &Value| BooksMention {
        kind,
        date: text(&item["date"]),
        description: text(&item["description"]),
        amount: item["amount"].as_i64(),
    };
    own.map(mention).collect()
}

pub(super) async fn erase(db: &mut AnyConnection, subject: Subject<'_>) -> Result<(), Error> {
    // The empty rows make the next details wait for the notice, like any other change.
    sqlx::query("UPDATE bank_details SET details = '', proof = '' WHERE grp = $1 AND seat = $2")
        .bind(subject.address())
        .bind(subject.number())
        .execute(&mut *db)
        .await?;
    accounts::erase_reasons(db, subject.group, &[subject.seat.seat]).await?;
    erase_payee_names(db, subject.address(), subject.seat.seat, subject.since()).await
}
