//! Starts and ends the link, so that it never lasts on only one site.

use cosmwasm_std::HexBinary;
use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, Handshake, LinkSide, ProposalId};

use crate::error::ProxyError;
use crate::group::{self, Awaited, Call};
use crate::limits::{RETIRED_KEYS_LAST, SILENCE};
use crate::msg::Stage;
use crate::state::{Context, PARTNER_PROFILE};
use crate::statement::{Answer, Refusal, Signature, revocation_text};
use crate::terms::opposite;
use crate::{events, outbox, signatures};

pub(crate) fn set_stage(cx: &mut Context, stage: Stage) {
    if cx.state.stage == stage {
        return;
    }
    if stage == Stage::Linked {
        cx.state.linked_height = Some(cx.env.block.height);
    }
    cx.state.stage = stage;
    cx.emit(events::stage(stage));
}

/// Sends the local group's offer.
pub(crate) fn offer(cx: &mut Context, offer: Handshake) -> Result<(), ProxyError> {
    if offer.sender != cx.config.side || offer.period != cx.config.terms.period {
        return Err(ProxyError::OtherTerms);
    }
    set_stage(cx, Stage::Offered);
    outbox::send_message(cx, None, ExecuteMsg::Link(offer))?;
    Ok(())
}

/// Handles the partner's offer.
pub(crate) fn offered(
    cx: &mut Context,
    hash: &HexBinary,
    offer: &Handshake,
) -> Result<(), ProxyError> {
    if offer.sender != opposite(cx.config.side) || offer.period != cx.config.terms.period {
        return outbox::answer(cx, hash, Answer::refused(Refusal::Invalid));
    }
    cx.state.partner_members = offer.members;
    match cx.state.stage {
        Stage::Ended => outbox::answer(cx, hash, Answer::refused(Refusal::Ended)),
        // A joint group sends no offer for a founding seat, so only the group knows whether it has agreed.
        Stage::Created if cx.config.side != LinkSide::Above => {
            outbox::answer(cx, hash, Answer::Waiting {})
        }
        Stage::Linked => {
            let members = group::summary(cx)?.core_seats;
            outbox::answer(cx, hash, Answer::Linked { members })
        }
        // The reviewed group must link first. It may have withdrawn this offer, and a linked house would refuse that.
        Stage::Offered if cx.config.side == LinkSide::House => {
            outbox::answer(cx, hash, Answer::Waiting {})?;
            let own = Handshake {
                sender: LinkSide::House,
                period: offer.period,
                members: group::summary(cx)?.core_seats,
            };
            self::offer(cx, own)
        }
        Stage::Created | Stage::Offered => {
            let hash = hash.clone();
            ask_group(
                cx,
                &Awaited::Request {
                    hash,
                    call: Call::Link,
                },
            )
        }
    }
}

/// Handles the result that the partner has linked.
pub(crate) fn accepted(cx: &mut Context, members: u64) -> Result<(), ProxyError> {
    if cx.state.stage != Stage::Offered {
        return Ok(());
    }
    cx.state.partner_members = members;
    ask_group(cx, &Awaited::LinkConfirmation)
}

fn ask_group(cx: &mut Context, awaited: &Awaited) -> Result<(), ProxyError> {
    let offer = Handshake {
        sender: opposite(cx.config.side),
        period: cx.config.terms.period,
        members: cx.state.partner_members.min(cx.config.terms.max_members),
    };
    Ok(group::call(cx, &ExecuteMsg::Link(offer), awaited)?)
}

/// Handles the local group's farewell. A reviewed group relies on a refusal here to keep its oversight.
pub(crate) fn leave(cx: &mut Context) -> Result<(), ProxyError> {
    if cx.config.side == LinkSide::Reviewed && cx.state.stage == Stage::Linked {
        let profile = PARTNER_PROFILE.may_load(cx.storage())?;
        let has_ended = profile.is_some_and(|profile| !profile.can_decide);
        if !has_ended && !is_silent(cx) {
            return Err(ProxyError::StillReviews);
        }
    }
    send_farewell(cx)
}

fn is_silent(cx: &Context) -> bool {
    let since = cx.state.position.unanswered_since;
    since.is_some_and(|since| cx.now() >= SILENCE.after(since))
}

/// Whether a proposal does nothing but dismiss an oversight group that has gone silent.
pub(crate) fn is_dismissal_after_silence(cx: &Context, proposal: ProposalId) -> bool {
    let dismissal = [Action::DismissHouse {
        group: cx.env.contract.address.to_string(),
    }];
    is_silent(cx) && group::actions(cx, proposal).is_ok_and(|actions| actions == dismissal)
}

pub(crate) fn send_farewell(cx: &mut Context) -> Result<(), ProxyError> {
    set_stage(cx, Stage::Ended);
    let sender = cx.config.side;
    outbox::send_message(cx, None, ExecuteMsg::Unlink { sender })?;
    Ok(())
}

/// Ends the link for both groups, although neither has sent a farewell.
pub(crate) fn abandon(cx: &mut Context) -> Result<(), ProxyError> {
    let sender = opposite(cx.config.side);
    group::notify(cx, &ExecuteMsg::Unlink { sender })?;
    send_farewell(cx)
}

/// Ends the link if a set of keys that was replaced within [`RETIRED_KEYS_LAST`] has signed.
pub(crate) fn revoke(cx: &mut Context, signed: &[Signature]) -> Result<(), ProxyError> {
    if cx.state.stage == Stage::Ended {
        return Err(ProxyError::Ended);
    }
    let partner = cx.config.partner();
    let text = revocation_text(&cx.config.link_id, &partner.proxy);
    let mut checked = Err(ProxyError::NoRetiredKeys);
    for (accounts, replaced_at) in &cx.state.retired {
        if checked.is_err() && cx.now() < RETIRED_KEYS_LAST.after(*replaced_at) {
            checked = signatures::check(cx.deps.api, accounts, partner.threshold, &text, signed);
        }
    }
    checked?;
    abandon(cx)
}
