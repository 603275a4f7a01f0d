//! Stores the local group's messages as statements. The group needs an answer at once, so it gets a provisional one.

use cosmwasm_std::{HexBinary, StdResult, to_json_binary};
use folkmoot_api::limits::MAX_VERSIONS;
use folkmoot_api::msg::LinkSide::{Above, Below, House, Reviewed};
use folkmoot_api::msg::{
    ExecuteMsg, HandshakeAnswer, HouseSays, NoticeAnswer, ProposalId, SignalAnswer, Verdict,
};
use serde::Serialize;

use crate::error::ProxyError;
use crate::limits::{FIRST_HANDLE, RESTORE_OFFSET};
use crate::msg::{Stage, Subject};
use crate::state::{Context, MIRRORS, NOTICE_ROUND, QUESTIONS, SENT, SHARES, round};
use crate::statement::Body;
use crate::{group, link, outbox, shares, turnout};

/// Handles a message from the group. The arms are the complete list of what each side can send.
pub(crate) fn handle(cx: &mut Context, mut msg: ExecuteMsg) -> Result<(), ProxyError> {
    if cx.state.stage == Stage::Ended && starts_something(&msg) {
        return Err(ProxyError::Ended);
    }
    let mut subject = None;
    let reply_to = match (cx.config.side, &mut msg) {
        (_, ExecuteMsg::Link(offer)) => {
            respond(cx, &HandshakeAnswer::Waiting {})?;
            return link::offer(cx, offer.clone());
        }
        (side, ExecuteMsg::Unlink { sender }) if *sender == side => return link::leave(cx),
        (Above, ExecuteMsg::OpenMirror(question)) => {
            subject = Some(Subject::Question(question.proposal));
            None
        }
        (Above, ExecuteMsg::ReturnShare { reference }) => {
            let promise = SHARES.load(cx.storage(), reference)?;
            SHARES.remove(cx.deps.storage, reference);
            Some(promise)
        }
        (Below, ExecuteMsg::CountSignal(vote)) => {
            subject = Some(Subject::Vote(vote.mirror));
            let round = round(vote.version, vote.fallback);
            let question = answer_question(cx, &mut vote.proposal, round)?;
            turnout::send(cx, &question, vote)?;
            Some(question)
        }
        (Below, ExecuteMsg::Amend { proposal, .. } | ExecuteMsg::Withdraw { proposal }) => {
            Some(proposing_statement(cx, *proposal)?)
        }
        (Below, ExecuteMsg::ResolveObjection { proposal, .. }) => {
            let mut rounds = (1..=MAX_VERSIONS)
                .rev()
                .map(|version| round(version, false));
            let latest = rounds.find(|round| QUESTIONS.has(cx.storage(), (proposal.0, *round)));
            Some(answer_question(cx, proposal, latest.unwrap_or_default())?)
        }
        (Below, ExecuteMsg::ProposeUnder(under)) => {
            let body = Body::ProposeUnder(Box::new(under.clone()));
            return outbox::send(cx, None, body).map(drop);
        }
        (Below, ExecuteMsg::Propose { .. } | ExecuteMsg::PromiseShare(_)) => None,
        (Below, ExecuteMsg::PartnerEntry { step, entry, .. }) => {
            shares::note_step(cx, *step, entry)?;
            None
        }
        (Reviewed, ExecuteMsg::TakeNotice(notice)) => {
            // After an error, the group treats its house as broken and eventually goes ahead. That is right only for
            // the decision to end a silent link, which that link would otherwise hold permanently.
            if link::is_dismissal_after_silence(cx, notice.proposal) {
                return Err(ProxyError::Silent);
            }
            subject = Some(Subject::Question(notice.proposal));
            respond(cx, &NoticeAnswer::Held {})?;
            None
        }
        (
            Reviewed,
            ExecuteMsg::DropNotice { proposal } | ExecuteMsg::TakeAnswer { proposal, .. },
        ) => {
            let notice = outbox::latest(cx.storage(), Subject::Question(*proposal))?;
            Some(notice.ok_or(unknown(*proposal))?.hash())
        }
        (House, ExecuteMsg::HearHouse { proposal, says }) => {
            if let HouseSays::Ratification(_) = says {
                let notice = group::notice(cx, *proposal)?;
                subject = notice.and_then(|notice| notice.mirror).map(Subject::Vote);
            }
            Some(answer_question(cx, proposal, NOTICE_ROUND)?)
        }
        _ => return Err(ProxyError::NotCarried),
    };
    store(cx, reply_to, msg, subject)
}

fn store(
    cx: &mut Context,
    reply_to: Option<HexBinary>,
    msg: ExecuteMsg,
    subject: Option<Subject>,
) -> Result<(), ProxyError> {
    let number = outbox::send_message(cx, reply_to, msg)?;
    if let Some(subject) = subject {
        outbox::set_latest(cx, subject, number)?;
    }
    if let Some(Subject::Vote(mirror)) = subject {
        MIRRORS.save(cx.deps.storage, number, &mirror)?;
        respond(
            cx,
            &SignalAnswer {
                verdict: Verdict::Counted,
            },
        )?;
    }
    Ok(())
}

const fn starts_something(msg: &ExecuteMsg) -> bool {
    matches!(
        msg,
        ExecuteMsg::Link(_)
            | ExecuteMsg::OpenMirror(_)
            | ExecuteMsg::Propose { .. }
            | ExecuteMsg::ProposeUnder(_)
            | ExecuteMsg::PromiseShare(_)
    )
}

fn respond(cx: &mut Context, data: &impl Serialize) -> StdResult<()> {
    cx.response.data = Some(to_json_binary(data)?);
    Ok(())
}

const fn unknown(proposal: ProposalId) -> ProxyError {
    ProxyError::UnknownProposal {
        proposal: proposal.0,
    }
}

/// Returns the hash of the partner's question, frees its place in the quota, and changes `proposal` to the partner's
/// own number.
pub(crate) fn answer_question(
    cx: &mut Context,
    proposal: &mut ProposalId,
    round: u64,
) -> Result<HexBinary, ProxyError> {
    let local = *proposal;
    let hash = QUESTIONS.may_load(cx.storage(), (local.0, round))?;
    cx.state.usage.open.retain(|(open, _)| *open != local);
    proposal.0 %= RESTORE_OFFSET;
    hash.ok_or(unknown(local))
}

/// Resolves a handle. The partner's own numbers are refused, because the group knows only by handle which proposals it
/// decided on, and a representative may not withdraw those.
fn proposing_statement(cx: &Context, handle: ProposalId) -> Result<HexBinary, ProxyError> {
    let number = handle.0.checked_sub(FIRST_HANDLE).ok_or(unknown(handle))?;
    let sent = SENT
        .may_load(cx.storage(), number)?
        .ok_or(unknown(handle))?;
    match sent.message()? {
        Some(ExecuteMsg::Propose { .. }) => Ok(sent.hash()),
        _ => Err(unknown(handle)),
    }
}
