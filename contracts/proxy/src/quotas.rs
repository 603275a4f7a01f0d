//! Limits what a partner can ask of this site.

use folkmoot_api::msg::{ExecuteMsg, HouseSays, ProposalId};

use crate::error::ProxyError;
use crate::limits::{MAX_OPEN_QUESTIONS, MAX_REQUEST_BYTES, MAX_REQUESTS_A_DAY};
use crate::msg::{Sent, Stage};
use crate::state::{Context, SETTLED};
use crate::statement::Body;

const DAY: u64 = 86_400;

/// Returns whether a statement is within the quota, and counts it if so. `ours` is the statement that it replies to.
pub(crate) fn admit(
    cx: &mut Context,
    body: Option<&Body>,
    ours: Option<&Sent>,
    bytes: usize,
) -> Result<bool, ProxyError> {
    if is_exempt(cx, body, ours)? {
        return Ok(true);
    }
    let today = cx.now() / DAY;
    let usage = &mut cx.state.usage;
    if usage.day != today {
        usage.day = today;
        usage.requests_today = 0;
    }
    let total = usage.bytes.saturating_add(bytes as u64);
    if usage.requests_today >= MAX_REQUESTS_A_DAY || total > MAX_REQUEST_BYTES {
        return Ok(false);
    }
    usage.requests_today = usage.requests_today.saturating_add(1);
    usage.bytes = total;
    Ok(true)
}

/// A profile, the farewell, and the first result and final reply to each of this site's statements always pass.
fn is_exempt(
    cx: &mut Context,
    body: Option<&Body>,
    ours: Option<&Sent>,
) -> Result<bool, ProxyError> {
    let is_final_reply = match body {
        Some(Body::Result(_)) => return Ok(ours.is_some_and(|sent| sent.answer.is_none())),
        Some(Body::Profile(_)) => return Ok(true),
        Some(Body::Cleared {}) => true,
        Some(Body::Message(msg)) => match **msg {
            ExecuteMsg::Unlink { .. } => return Ok(cx.state.stage != Stage::Ended),
            ExecuteMsg::CountSignal(_)
            | ExecuteMsg::ReturnShare { .. }
            | ExecuteMsg::HearHouse {
                says: HouseSays::Veto { .. } | HouseSays::Ratification(_),
                ..
            } => true,
            _ => false,
        },
        Some(Body::Declined(_) | Body::Turnout { .. } | Body::ProposeUnder(_)) | None => false,
    };
    let Some(sent) = ours.filter(|_| is_final_reply) else {
        return Ok(false);
    };
    // A partner can cause any number of results, so a reply to one is not exempt.
    if SETTLED.has(cx.storage(), sent.number) || sent.message()?.is_none() {
        return Ok(false);
    }
    SETTLED.save(cx.deps.storage, sent.number, &())?;
    Ok(true)
}

/// Whether the partner may ask about this proposal. A new version takes the place of the former one.
pub(crate) fn has_room(cx: &mut Context, proposal: ProposalId) -> bool {
    let now = cx.now();
    let open = &mut cx.state.usage.open;
    open.retain(|(_, deadline)| now < *deadline);
    open.iter().filter(|(other, _)| *other != proposal).count() < MAX_OPEN_QUESTIONS
}
