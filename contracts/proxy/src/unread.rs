//! Statements of a later release: finds what this release can't read, and acts on it after an upgrade.

use cosmwasm_std::{Addr, HexBinary, Storage};
use folkmoot_api::msg::ExecuteMsg;
use serde_json::Value;

use crate::error::ProxyError;
use crate::limits::MAX_PAGE;
use crate::state::{ACCEPTED, Context, RECEIVED, STATE};
use crate::statement::{Answer, Body, Refusal, Statement};
use crate::{events, incoming};

/// Whether a statement has a body, a field or a code that this release doesn't know.
pub fn has_unknown_parts(text: &str) -> bool {
    let Ok(known) = serde_json::from_str::<Statement>(text) else {
        return true;
    };
    let mut sent = serde_json::from_str::<Value>(text).unwrap_or_default();
    match (&known.body, sent.as_object_mut()) {
        (
            Body::Result(Answer::Refused {
                code: Refusal::Other,
                ..
            }),
            _,
        ) => return true,
        // A message is parsed strictly, and may spell out defaults that this release would omit.
        (Body::Message(_) | Body::ProposeUnder(_), Some(fields)) => drop(fields.remove("body")),
        _ => {}
    }
    !is_within(&sent, &serde_json::to_value(known).unwrap_or_default())
}

/// Whether `known` has every field and element of `sent`.
fn is_within(sent: &Value, known: &Value) -> bool {
    let has = |part, found: Option<&Value>| found.is_some_and(|found| is_within(part, found));
    match sent {
        Value::Object(fields) => fields.iter().all(|(name, part)| has(part, known.get(name))),
        Value::Array(parts) => {
            let mut parts = parts.iter().enumerate();
            parts.all(|(index, part)| has(part, known.get(index)))
        }
        _ => true,
    }
}

/// Searches [`MAX_PAGE`] of the partner's statements, and returns the numbers that [`reread`] would act on.
pub(crate) fn readable(storage: &dyn Storage, start_after: u64) -> Result<Vec<u64>, ProxyError> {
    let accepted = STATE.load(storage)?.position.accepted.number;
    let last = start_after.saturating_add(MAX_PAGE.into()).min(accepted);
    let mut numbers = Vec::new();
    for number in start_after.saturating_add(1)..=last {
        if now_readable(storage, &ACCEPTED.load(storage, number)?)?.is_some() {
            numbers.push(number);
        }
    }
    Ok(numbers)
}

pub(crate) fn reread(cx: &mut Context, sender: &Addr, number: u64) -> Result<(), ProxyError> {
    cx.refuse_contract(sender)?;
    // A higher number belongs to a history that the partner has abandoned.
    if number > cx.state.position.accepted.number {
        return Ok(());
    }
    let hash = ACCEPTED.load(cx.storage(), number)?;
    let Some(statement) = now_readable(cx.storage(), &hash)? else {
        return Ok(());
    };
    let mut received = RECEIVED.load(cx.storage(), &hash)?;
    received.answer = None;
    RECEIVED.save(cx.deps.storage, &hash, &received)?;
    cx.emit(events::about(events::ACCEPTED, number, &hash));
    incoming::apply(cx, &hash, statement)
}

fn now_readable(
    storage: &dyn Storage,
    hash: &HexBinary,
) -> Result<Option<Statement<Option<Body>>>, ProxyError> {
    let received = RECEIVED.load(storage, hash)?;
    let was_unknown = matches!(
        received.answer,
        Some(Answer::Refused {
            code: Refusal::UnknownBody,
            ..
        })
    );
    let Some(signed) = received.signed.filter(|_| was_unknown) else {
        return Ok(None);
    };
    let statement = Statement::parse(&signed.statement)?;
    let is_wanted = statement.body.as_ref().is_some_and(outlasts_refusal);
    Ok(is_wanted.then_some(statement))
}

/// False if the sender has acted on the refusal, as by taking its share back, or sends a newer statement by itself.
fn outlasts_refusal(body: &Body) -> bool {
    match body {
        Body::Message(message) => !matches!(
            **message,
            ExecuteMsg::PromiseShare(_) | ExecuteMsg::OpenMirror(_) | ExecuteMsg::TakeNotice(_)
        ),
        Body::Profile(_) | Body::Turnout { .. } => false,
        Body::Result(_) | Body::Cleared {} | Body::Declined(_) | Body::ProposeUnder(_) => true,
    }
}
