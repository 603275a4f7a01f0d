//! Applies the partner's results, which replace the provisional answers that the local group got.

use folkmoot_api::msg::{ExecuteMsg, MirrorSpec, ProposalId, SignalSpec, Verdict};
use folkmoot_rules::{Signal, UpstreamBallot};

use crate::error::ProxyError;
use crate::limits::FIRST_HANDLE;
use crate::msg::Sent;
use crate::state::{Context, FIRST_VOTES, HANDLES, MIRRORS, SENT};
use crate::statement::Answer;
use crate::{events, group, link, shares};

pub(crate) fn handle(cx: &mut Context, mut sent: Sent, answer: Answer) -> Result<(), ProxyError> {
    let earlier = sent.answer.replace(answer.clone());
    SENT.save(cx.deps.storage, sent.number, &sent)?;
    let event = events::about(events::ANSWERED, sent.number, &sent.hash());
    cx.emit(event.add_attribute("refused", answer.is_refusal().to_string()));
    if let Some(mirror) = MIRRORS.may_load(cx.storage(), sent.number)? {
        let verdict = answer.verdict();
        if verdict != earlier.map_or(Verdict::Counted, |earlier| earlier.verdict()) {
            group::notify(cx, &ExecuteMsg::CorrectVerdict { mirror, verdict })?;
        }
        return Ok(());
    }
    let Some(msg) = sent.message()? else {
        return Ok(());
    };
    match (msg, answer) {
        (ExecuteMsg::Link(_), Answer::Linked { members }) => link::accepted(cx, members)?,
        (ExecuteMsg::OpenMirror(question), Answer::Refused { .. }) => {
            count_not_cast(cx, sent.number, &question)?
        }
        (ExecuteMsg::PromiseShare(entry), Answer::Refused { .. })
            if !shares::hold_return(cx, &entry)? =>
        {
            group::notify(
                cx,
                &ExecuteMsg::ReturnShare {
                    reference: entry.reference,
                },
            )?;
        }
        (ExecuteMsg::Propose { .. }, Answer::Proposed(proposed)) => {
            HANDLES.save(cx.deps.storage, sent.number, &proposed)?;
        }
        (
            ExecuteMsg::Amend { proposal, .. } | ExecuteMsg::Withdraw { proposal },
            Answer::Proposed(proposed),
        ) => {
            HANDLES.save(
                cx.deps.storage,
                proposal.0.saturating_sub(FIRST_HANDLE),
                &proposed,
            )?;
        }
        _ => {}
    }
    Ok(())
}

/// The partner opened no mirror, so the joint group need not wait for its vote.
fn count_not_cast(cx: &mut Context, number: u64, question: &MirrorSpec) -> Result<(), ProxyError> {
    if FIRST_VOTES.has(cx.storage(), number) {
        return Ok(());
    }
    let ballot = UpstreamBallot::Signal(Signal::NotCast);
    FIRST_VOTES.save(cx.deps.storage, number, &ballot)?;
    let vote = SignalSpec {
        proposal: question.proposal,
        version: question.version,
        fallback: question.fallback,
        mirror: ProposalId(0),
        ballot,
        by_group_account: false,
    };
    Ok(group::notify(cx, &ExecuteMsg::CountSignal(vote))?)
}
