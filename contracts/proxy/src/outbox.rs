//! Stores this site's statements, and finds them again when the partner replies.

use cosmwasm_std::{HexBinary, StdResult, Storage};
use folkmoot_api::msg::ExecuteMsg;

use crate::error::ProxyError;
use crate::events;
use crate::msg::{Sent, Subject};
use crate::state::{Context, RECEIVED, SENT, SENT_NUMBERS, SUBJECTS, subject_key};
use crate::statement::{Answer, Body, Statement, check_size, hash};

/// Stores the next statement, and returns its number.
pub(crate) fn send(
    cx: &mut Context,
    reply_to: Option<HexBinary>,
    body: Body,
) -> Result<u64, ProxyError> {
    let time = cx.now();
    let position = &mut cx.state.position;
    if !matches!(body, Body::Result(_)) {
        position.unanswered_since.get_or_insert(time);
    }
    let number = position.sent.number.saturating_add(1);
    let statement = serde_json::to_string(&Statement {
        number,
        previous: position.sent.hash.take(),
        time,
        height: cx.env.block.height,
        reply_to,
        body,
    })?;
    check_size(&statement)?;
    let hash = hash(&statement);
    position.sent.number = number;
    position.sent.hash = Some(hash.clone());
    let signers = cx.state.own_accounts.clone();
    let sent = Sent {
        number,
        statement,
        signers,
        answer: None,
    };
    SENT.save(cx.deps.storage, number, &sent)?;
    SENT_NUMBERS.save(cx.deps.storage, &hash, &number)?;
    cx.emit(events::about(events::STORED, number, &hash));
    Ok(number)
}

pub(crate) fn send_message(
    cx: &mut Context,
    reply_to: Option<HexBinary>,
    msg: ExecuteMsg,
) -> Result<u64, ProxyError> {
    send(cx, reply_to, Body::Message(Box::new(msg)))
}

/// Sends the result of one of the partner's statements.
pub(crate) fn answer(cx: &mut Context, hash: &HexBinary, answer: Answer) -> Result<(), ProxyError> {
    let mut received = RECEIVED.load(cx.storage(), hash)?;
    received.answer = Some(answer.clone());
    RECEIVED.save(cx.deps.storage, hash, &received)?;
    send(cx, Some(hash.clone()), Body::Result(answer))?;
    Ok(())
}

pub(crate) fn set_latest(cx: &mut Context, subject: Subject, number: u64) -> StdResult<()> {
    SUBJECTS.save(cx.deps.storage, subject_key(subject), &number)
}

pub(crate) fn latest(storage: &dyn Storage, subject: Subject) -> StdResult<Option<Sent>> {
    let number = SUBJECTS.may_load(storage, subject_key(subject))?;
    number.map(|number| SENT.load(storage, number)).transpose()
}

pub(crate) fn find(storage: &dyn Storage, hash: Option<&HexBinary>) -> StdResult<Option<Sent>> {
    let Some(hash) = hash else {
        return Ok(None);
    };
    let number = SENT_NUMBERS.may_load(storage, hash)?;
    number.map(|number| SENT.load(storage, number)).transpose()
}

impl Sent {
    pub fn hash(&self) -> HexBinary {
        hash(&self.statement)
    }

    pub fn parse(&self) -> Result<Statement, ProxyError> {
        Ok(serde_json::from_slice(self.statement.as_bytes())?)
    }

    /// Returns the group's message, or `None` for any other body.
    pub fn message(&self) -> Result<Option<ExecuteMsg>, ProxyError> {
        Ok(self.parse()?.body.into_message())
    }
}
