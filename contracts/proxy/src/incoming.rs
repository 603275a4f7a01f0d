//! Acts on a statement that has been accepted. Nothing that the partner writes makes this fail, so the queue moves on.

use cosmwasm_std::HexBinary;
use folkmoot_api::msg::{ExecuteMsg, HouseSays, LinkSide};
use serde_json::Value;

use crate::error::ProxyError;
use crate::msg::{Received, Sent};
use crate::requests::{self, Request};
use crate::state::{Context, DECLINED, RECEIVED};
use crate::statement::{Answer, Body, Refusal, SignedStatement, Statement};
use crate::{group, outbox, profiles, quotas, results, turnout};

pub(crate) fn handle(
    cx: &mut Context,
    hash: &HexBinary,
    statement: Statement<Option<Body>>,
    signed: SignedStatement,
) -> Result<(), ProxyError> {
    let ours = outbox::find(cx.storage(), statement.reply_to.as_ref())?;
    let is_admitted = quotas::admit(
        cx,
        statement.body.as_ref(),
        ours.as_ref(),
        signed.statement.len(),
    )?;
    let is_unknown_result = statement.body.is_none() && is_result(&signed.statement);
    let received = Received {
        number: statement.number,
        signed: is_admitted.then_some(signed),
        answer: is_unknown_result.then(|| Answer::refused(Refusal::UnknownBody)),
        proposal: None,
    };
    RECEIVED.save(cx.deps.storage, hash, &received)?;
    if is_unknown_result {
        return Ok(());
    }
    if !is_admitted && !matches!(statement.body, Some(Body::Result(_))) {
        return outbox::answer(cx, hash, Answer::refused(Refusal::Quota));
    }
    dispatch(cx, hash, statement, ours)
}

/// Acts on a statement that was refused when it arrived. The new result replaces the refusal.
pub(crate) fn apply(
    cx: &mut Context,
    hash: &HexBinary,
    statement: Statement<Option<Body>>,
) -> Result<(), ProxyError> {
    let ours = outbox::find(cx.storage(), statement.reply_to.as_ref())?;
    dispatch(cx, hash, statement, ours)
}

fn dispatch(
    cx: &mut Context,
    hash: &HexBinary,
    statement: Statement<Option<Body>>,
    ours: Option<Sent>,
) -> Result<(), ProxyError> {
    let request = |ours| Request {
        hash,
        number: statement.number,
        time: statement.time,
        reply_to: statement.reply_to,
        ours,
    };
    let answer = match statement.body {
        Some(Body::Result(answer)) => {
            return ours.map_or(Ok(()), |sent| results::handle(cx, sent, answer));
        }
        None => Answer::refused(Refusal::UnknownBody),
        Some(Body::Profile(profile)) => profiles::receive(cx, hash, &profile)?,
        Some(Body::Cleared {}) => cleared(cx, ours.as_ref())?,
        Some(Body::Declined(declined)) if cx.config.side == LinkSide::Above => {
            DECLINED.save(cx.deps.storage, declined.proposal.0, &declined)?;
            Answer::Done {}
        }
        Some(Body::Turnout {
            mirror,
            has_ballots,
        }) if cx.config.side == LinkSide::Above => turnout::receive(cx, mirror, has_ballots)?,
        Some(Body::Declined(_) | Body::Turnout { .. }) => Answer::refused(Refusal::NotAllowed),
        Some(Body::Message(msg)) => return requests::handle(cx, &request(ours), *msg),
        Some(Body::ProposeUnder(under)) => {
            return requests::propose_under(cx, &request(ours), *under);
        }
    };
    outbox::answer(cx, hash, answer)
}

/// Whether a statement is a result, of any kind.
fn is_result(text: &str) -> bool {
    let json = serde_json::from_slice::<Value>(text.as_bytes()).unwrap_or_default();
    json.pointer("/body/result").is_some()
}

fn cleared(cx: &mut Context, ours: Option<&Sent>) -> Result<Answer, ProxyError> {
    let Some(ExecuteMsg::TakeNotice(notice)) = ours.map(Sent::message).transpose()?.flatten()
    else {
        return Ok(Answer::refused(Refusal::UnknownSubject));
    };
    let release = ExecuteMsg::HearHouse {
        proposal: notice.proposal,
        says: HouseSays::Release {},
    };
    group::notify(cx, &release)?;
    Ok(Answer::Done {})
}
