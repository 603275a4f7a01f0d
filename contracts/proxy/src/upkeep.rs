//! Messages that report what has happened in the local group, or keep the link working. The proxy checks each claim
//! against the group, so the sender needn't be trusted.

use cosmwasm_std::{Addr, BankMsg, SubMsg};
use folkmoot_api::action::Action;
use folkmoot_api::joint_books::PartnerShare;
use folkmoot_api::msg::{ExecuteMsg, LinkSide, ProposalId, SeatId};
use folkmoot_rules::{ReviewMode, Status};

use crate::error::ProxyError;
use crate::limits::RESEND_AFTER;
use crate::msg::Subject;
use crate::state::{CLEARED, Context, NOTICE_ROUND};
use crate::statement::{Answer, Body, Declined};
use crate::{events, group, outbox, outgoing, profiles};

pub(crate) fn clear(cx: &mut Context, mut proposal: ProposalId) -> Result<(), ProxyError> {
    if CLEARED.has(cx.storage(), proposal.0) {
        return Ok(());
    }
    let is_clear = group::notice(cx, proposal)?.is_some_and(|notice| {
        notice.mode == ReviewMode::Optimistic
            && !notice.runs
            && !notice.closed
            && notice.veto.is_none()
    });
    if !is_clear {
        return Err(ProxyError::NotCleared {
            proposal: proposal.0,
        });
    }
    CLEARED.save(cx.deps.storage, proposal.0, &())?;
    let notice = outgoing::answer_question(cx, &mut proposal, NOTICE_ROUND)?;
    outbox::send(cx, Some(notice), Body::Cleared {})?;
    Ok(())
}

pub(crate) fn resend_notice(cx: &mut Context, proposal: ProposalId) -> Result<(), ProxyError> {
    let no_resend = || ProxyError::NoResend {
        proposal: proposal.0,
    };
    let subject = Subject::Question(proposal);
    let sent = outbox::latest(cx.storage(), subject)?.ok_or_else(no_resend)?;
    let Some(ExecuteMsg::TakeNotice(mut notice)) = sent.message()? else {
        return Err(no_resend());
    };
    let sent_at = sent.parse()?.time;
    let is_due = sent.answer.as_ref().is_some_and(Answer::is_refusal)
        && cx.now() >= RESEND_AFTER.after(sent_at)
        && matches!(
            group::decision(cx, proposal)?.status,
            Status::Referred { .. }
        );
    if !is_due {
        return Err(no_resend());
    }
    // The receiver takes the window's length from the statement's time.
    if notice.mode == ReviewMode::Optimistic {
        notice.until = cx
            .now()
            .saturating_add(notice.until.saturating_sub(sent_at));
    }
    let number = outbox::send_message(cx, None, ExecuteMsg::TakeNotice(notice))?;
    Ok(outbox::set_latest(cx, subject, number)?)
}

pub(crate) fn report_declined(cx: &mut Context, proposal: ProposalId) -> Result<(), ProxyError> {
    let subject = Subject::Declined(proposal);
    if outbox::latest(cx.storage(), subject)?.is_some() {
        return Ok(());
    }
    let group::Decision { status, outcome } = group::decision(cx, proposal)?;
    let actions = group::actions(cx, proposal)?;
    let share = actions.iter().find_map(|action| match action {
        Action::PayShare { amount, .. } => Some(amount.clone()),
        _ => None,
    });
    let declined = Declined {
        proposal,
        status,
        outcome,
        share,
    };
    // The joint group compares the amount with its request, so any amount passes here.
    let mut partner = PartnerShare::new(SeatId(0), cx.config.own().group.clone());
    partner.requested = declined.amount().try_into().unwrap_or_default();
    let venture = cx.env.contract.address.as_str();
    if cx.config.side != LinkSide::Below
        || !partner.has_refused(venture, status, outcome, &actions)
        || partner.may_still_join(&cx.deps.querier, venture)?
    {
        return Err(ProxyError::NoRefusal {
            proposal: proposal.0,
        });
    }
    let number = outbox::send(cx, None, Body::Declined(declined))?;
    Ok(outbox::set_latest(cx, subject, number)?)
}

pub(crate) fn start_epoch(cx: &mut Context, sender: &Addr) -> Result<(), ProxyError> {
    let profile = profiles::read(cx)?;
    if !profile
        .accounts
        .iter()
        .any(|account| account == sender.as_str())
    {
        return Err(ProxyError::NotGroupAccount);
    }
    let now = cx.now();
    let epoch = cx.state.position.sent.epoch;
    if now <= epoch {
        return Err(ProxyError::EpochNotLater { epoch, now });
    }
    cx.state.position.sent.epoch = now;
    // A restore may have lost the partner's answers, so the silence starts again.
    cx.state.position.unanswered_since = None;
    cx.emit(events::epoch(events::EPOCH_STARTED, now));
    // The partner learns of an epoch only from a new statement.
    profiles::send(cx, profile)
}

pub(crate) fn return_coins(cx: &mut Context, denom: String) -> Result<(), ProxyError> {
    let balance = cx
        .deps
        .querier
        .query_balance(&cx.env.contract.address, &denom)?;
    if balance.amount.is_zero() {
        return Err(ProxyError::NoCoins { denom });
    }
    let to_address = cx.config.own().group.clone();
    cx.response.messages.push(SubMsg::new(BankMsg::Send {
        to_address,
        amount: vec![balance],
    }));
    Ok(())
}
