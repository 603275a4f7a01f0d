//! Checks the partner's messages, and translates them for the local group.
//!
//! An answer is applied to the proposal in the statement that it replies to, whatever number it names. After a restore,
//! that number may belong to other content.

use cosmwasm_std::HexBinary;
use folkmoot_api::books::Entry;
use folkmoot_api::msg::LinkSide::{Above, Below, House, Reviewed};
use folkmoot_api::msg::{
    ExecuteMsg, Height, HouseSays, MirrorSpec, NoticeSpec, ProposalId, ProposeUnder, SignalSpec,
    Verdict,
};
use folkmoot_rules::{ReviewMode, UpstreamBallot};

use crate::error::ProxyError;
use crate::group::{self, Awaited, Call};
use crate::limits::{FIRST_HANDLE, RESTORE_OFFSET};
use crate::msg::{Received, Sent, Stage};
use crate::state::{
    ACCEPTED, Context, EFFECTS, FIRST_VOTES, NOTICE_ROUND, PROMISES, QUESTIONS, RECEIVED, SHARES,
    round,
};
use crate::statement::{Answer, Refusal, hash};
use crate::terms::opposite;
use crate::{evidence, link, outbox, quotas, shares};

pub(crate) struct Request<'a> {
    pub hash: &'a HexBinary,
    pub number: u64,
    /// On the partner's chain.
    pub time: u64,
    pub reply_to: Option<HexBinary>,
    /// This site's statement with the hash in `reply_to`.
    pub ours: Option<Sent>,
}

/// Why a message doesn't reach the group.
enum Stop {
    Answered(Answer),
    Failed(ProxyError),
}

impl From<Refusal> for Stop {
    fn from(code: Refusal) -> Self {
        Self::Answered(Answer::refused(code))
    }
}

impl From<cosmwasm_std::StdError> for Stop {
    fn from(error: cosmwasm_std::StdError) -> Self {
        Self::Failed(error.into())
    }
}

impl From<ProxyError> for Stop {
    fn from(error: ProxyError) -> Self {
        Self::Failed(error)
    }
}

pub(crate) fn handle(
    cx: &mut Context,
    request: &Request,
    mut msg: ExecuteMsg,
) -> Result<(), ProxyError> {
    if let ExecuteMsg::Link(offer) = &msg {
        return link::offered(cx, request.hash, offer);
    }
    let call = translate(cx, request, &mut msg);
    forward(cx, request, &msg, call)
}

/// Makes the same checks as for a plain proposal.
pub(crate) fn propose_under(
    cx: &mut Context,
    request: &Request,
    under: ProposeUnder,
) -> Result<(), ProxyError> {
    let call = if under.group.is_some() || under.meeting.is_some() {
        Err(Refusal::NotAllowed.into())
    } else {
        let proposal = under.proposal.clone();
        translate(cx, request, &mut ExecuteMsg::Propose { proposal })
    };
    forward(cx, request, &under.into(), call)
}

fn forward(
    cx: &mut Context,
    request: &Request,
    msg: &ExecuteMsg,
    call: Result<Call, Stop>,
) -> Result<(), ProxyError> {
    match call {
        Ok(call) => {
            let hash = request.hash.clone();
            Ok(group::call(cx, msg, &Awaited::Request { hash, call })?)
        }
        Err(Stop::Answered(answer)) => outbox::answer(cx, request.hash, answer),
        Err(Stop::Failed(error)) => Err(error),
    }
}

/// Rewrites a message in place. With `link`, the arms are the complete list of what each side can receive.
fn translate(cx: &mut Context, request: &Request, msg: &mut ExecuteMsg) -> Result<Call, Stop> {
    let partner = opposite(cx.config.side);
    if partner == Below {
        check_not_lost(cx, request, msg)?;
    }
    let ours = request
        .ours
        .as_ref()
        .map(Sent::message)
        .transpose()?
        .flatten();
    match (partner, msg) {
        (_, ExecuteMsg::Unlink { sender }) if *sender == partner => {
            link::set_stage(cx, Stage::Ended);
            evidence::keep(cx, request.hash, None)?;
            Ok(Call::Plain)
        }
        (Above, ExecuteMsg::OpenMirror(question)) => open_mirror(cx, request, question),
        (Above, ExecuteMsg::ReturnShare { reference }) => {
            let Some(ExecuteMsg::PromiseShare(entry)) = ours else {
                return Err(Refusal::UnknownSubject.into());
            };
            if shares::hold_return(cx, &entry)? {
                return Err(Refusal::NotAllowed.into());
            }
            *reference = entry.reference;
            Ok(Call::Plain)
        }
        (Below, ExecuteMsg::CountSignal(vote)) => count_signal(cx, request, ours, vote),
        // Statements arrive in order, so this can't lift a block in a later version than the question's.
        (Below, ExecuteMsg::ResolveObjection { proposal, .. }) => {
            let Some(ExecuteMsg::OpenMirror(question)) = ours else {
                return Err(Refusal::UnknownSubject.into());
            };
            *proposal = question.proposal;
            Ok(Call::Plain)
        }
        (Below, ExecuteMsg::Propose { .. }) => Ok(Call::Propose),
        (Below, ExecuteMsg::Amend { proposal, .. } | ExecuteMsg::Withdraw { proposal }) => {
            *proposal = earlier_proposal(cx, request)?;
            Ok(Call::Revise {
                proposal: *proposal,
            })
        }
        (Below, ExecuteMsg::PromiseShare(entry)) => promise_share(cx, entry),
        (Below, ExecuteMsg::PartnerEntry { .. }) => Ok(Call::Plain),
        (Reviewed, ExecuteMsg::TakeNotice(notice)) => take_notice(cx, request, notice),
        (Reviewed, ExecuteMsg::DropNotice { proposal }) => {
            *proposal = earlier_proposal(cx, request)?;
            cx.state.usage.open.retain(|(open, _)| open != proposal);
            Ok(Call::Plain)
        }
        (Reviewed, ExecuteMsg::TakeAnswer { proposal, .. }) => {
            *proposal = earlier_proposal(cx, request)?;
            Ok(Call::Plain)
        }
        (House, ExecuteMsg::HearHouse { proposal, says }) => {
            let Some(ExecuteMsg::TakeNotice(notice)) = ours else {
                return Err(Refusal::UnknownSubject.into());
            };
            *proposal = notice.proposal;
            match *says {
                // Another veto can still open, so only `cleared` releases the decision.
                HouseSays::Release {} => Err(Stop::Answered(Answer::Done {})),
                HouseSays::Ratification(signal) => {
                    check_first_vote(cx, request, UpstreamBallot::Signal(signal))
                }
                _ => Ok(Call::Plain),
            }
        }
        _ => Err(Refusal::NotAllowed.into()),
    }
}

fn open_mirror(
    cx: &mut Context,
    request: &Request,
    question: &mut MirrorSpec,
) -> Result<Call, Stop> {
    question.origin_height = Height(cx.env.block.height);
    let round = round(question.version, question.fallback);
    ask(
        cx,
        request,
        &mut question.proposal,
        round,
        question.deadline,
    )
}

fn take_notice(cx: &mut Context, request: &Request, notice: &mut NoticeSpec) -> Result<Call, Stop> {
    if notice.mode == ReviewMode::Optimistic {
        let window = notice.until.saturating_sub(request.time);
        notice.until = cx.now().saturating_add(window);
    }
    ask(
        cx,
        request,
        &mut notice.proposal,
        NOTICE_ROUND,
        notice.until,
    )
}

/// Changes `proposal` to its local number, and checks that the question is new.
fn ask(
    cx: &mut Context,
    request: &Request,
    proposal: &mut ProposalId,
    round: u64,
    deadline: u64,
) -> Result<Call, Stop> {
    *proposal =
        local_number(cx.state.position.partner_restores, *proposal).ok_or(Refusal::Invalid)?;
    let mut received = RECEIVED.load(cx.storage(), request.hash)?;
    received.proposal = Some(*proposal);
    RECEIVED.save(cx.deps.storage, request.hash, &received)?;
    // The group would keep its mirror, whose vote would then answer this other question.
    if QUESTIONS.has(cx.storage(), (proposal.0, round)) {
        return Err(Refusal::Repeated.into());
    }
    if !quotas::has_room(cx, *proposal) {
        return Err(Refusal::Quota.into());
    }
    Ok(Call::Question {
        proposal: *proposal,
        round,
        deadline,
    })
}

/// Returns the number by which the local group knows a partner's proposal. It is always below the handles.
pub(crate) fn local_number(restores: u16, remote: ProposalId) -> Option<ProposalId> {
    let local = RESTORE_OFFSET
        .checked_mul(restores.into())?
        .checked_add(remote.0)?;
    (remote.0 < RESTORE_OFFSET && local < FIRST_HANDLE).then_some(ProposalId(local))
}

fn count_signal(
    cx: &Context,
    request: &Request,
    ours: Option<ExecuteMsg>,
    vote: &mut SignalSpec,
) -> Result<Call, Stop> {
    let Some(ExecuteMsg::OpenMirror(question)) = ours else {
        return Err(Refusal::UnknownSubject.into());
    };
    vote.proposal = question.proposal;
    vote.version = question.version;
    vote.fallback = question.fallback;
    check_first_vote(cx, request, vote.ballot)
}

/// The group would ignore a second, different vote, but report it as counted.
fn check_first_vote(cx: &Context, request: &Request, ballot: UpstreamBallot) -> Result<Call, Stop> {
    let question = request.ours.as_ref().ok_or(Refusal::UnknownSubject)?.number;
    match FIRST_VOTES.may_load(cx.storage(), question)? {
        Some(first) if first != ballot => Err(Refusal::FirstVoteStands.into()),
        Some(_) => Err(Stop::Answered(Answer::Verdict(Verdict::Counted))),
        None => Ok(Call::Vote { question, ballot }),
    }
}

fn promise_share(cx: &Context, entry: &mut Entry) -> Result<Call, Stop> {
    let reference = cx.config.terms.joint_reference(&entry.reference);
    let reference = reference
        .filter(|_| !entry.reversal)
        .ok_or(Refusal::Invalid)?;
    if SHARES.has(cx.storage(), &reference) {
        return Err(Refusal::Repeated.into());
    }
    entry.reference.clone_from(&reference);
    Ok(Call::Share { reference })
}

/// Returns the local number of the proposal in the partner's own earlier statement.
fn earlier_proposal(cx: &Context, request: &Request) -> Result<ProposalId, Stop> {
    let hash = request.reply_to.as_ref().ok_or(Refusal::UnknownSubject)?;
    let earlier = RECEIVED.may_load(cx.storage(), hash)?;
    Ok(earlier
        .and_then(|earlier| earlier.proposal)
        .ok_or(Refusal::UnknownSubject)?)
}

/// A restored partner repeats the proposals, shares and entries that it lost, and they must not take effect twice. If
/// the group accepted the same content in a statement that the partner has since abandoned, this gives that result again.
fn check_not_lost(cx: &mut Context, request: &Request, msg: &ExecuteMsg) -> Result<(), Stop> {
    let content = match msg {
        // The reference has the block height, which differs the second time.
        ExecuteMsg::PromiseShare(entry) => entry.amount.to_string(),
        ExecuteMsg::Propose { .. } | ExecuteMsg::PartnerEntry { .. } => {
            cosmwasm_std::to_json_string(msg)?
        }
        _ => return Ok(()),
    };
    let key = hash(&content);
    let earlier_hash = EFFECTS.may_load(cx.storage(), &key)?;
    EFFECTS.save(cx.deps.storage, &key, request.hash)?;
    let Some(earlier_hash) = earlier_hash else {
        return Ok(());
    };
    let earlier = RECEIVED.load(cx.storage(), &earlier_hash)?;
    let is_abandoned = earlier.number >= request.number
        || ACCEPTED.load(cx.storage(), earlier.number)? != earlier_hash;
    let Some(answer) = earlier
        .answer
        .filter(|answer| is_abandoned && !answer.is_refusal())
    else {
        return Ok(());
    };
    if let Some(reference) = PROMISES.may_load(cx.storage(), &earlier_hash)? {
        // A share that has been returned is no longer due, so the partner must promise it again.
        if !SHARES.has(cx.storage(), &reference) {
            return Ok(());
        }
        SHARES.save(cx.deps.storage, &reference, request.hash)?;
        PROMISES.save(cx.deps.storage, request.hash, &reference)?;
    }
    let received = RECEIVED.load(cx.storage(), request.hash)?;
    RECEIVED.save(
        cx.deps.storage,
        request.hash,
        &Received {
            proposal: earlier.proposal,
            ..received
        },
    )?;
    Err(Stop::Answered(answer))
}
