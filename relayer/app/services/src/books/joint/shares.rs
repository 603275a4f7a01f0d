//! The partners' shares in a joint group: who they are, and what each is asked for.

use folkmoot_api::action::Action;
use folkmoot_api::joint_books::{JointBooks, PartnerShare};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{ProposalId, Status};
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::membership::has_joined;
use crate::books::common::access::{belongs_to, is_running};
use crate::books::common::custody::{is_same, joint_groups};
use crate::books::common::names::{named, partner_named};
use crate::books::common::types::{NamedGroup, RequestToPayIn};
use crate::links::ventures::refused_shares::refused_share_at;

/// Returns the groups that have joined a joint group, and haven't left.
pub fn partners(cx: Context<'_>, joint: &Group) -> Vec<NamedGroup> {
    let seats = joint
        .state
        .seats
        .held_by_groups()
        .filter(|seat| has_joined(seat));
    let addresses = seats.flat_map(|seat| seat.holder.keys());
    addresses
        .map(|address| partner_named(cx, joint, address))
        .collect()
}

/// Returns the books with every current partner. The contract lists a later partner only once it needs to.
pub(crate) fn with_all_partners(joint: &Group) -> Option<JointBooks> {
    let mut books = joint.joint_books()?.clone();
    if is_running(joint) {
        books
            .partners
            .retain(|partner| joint.state.seats.get(partner.seat).is_some_and(has_joined));
    }
    for seat in joint
        .state
        .seats
        .held_by_groups()
        .filter(|seat| has_joined(seat))
    {
        if books
            .partners
            .iter()
            .all(|partner| partner.seat != seat.seat)
        {
            books
                .partners
                .push(PartnerShare::new(seat.seat, seat.holder.keys().concat()));
        }
    }
    Some(books)
}

/// Returns the open requests that a group has made to its partners, or has received.
pub(crate) fn requests(cx: Context<'_>, group: &Group) -> Vec<RequestToPayIn> {
    let mut all = Vec::new();
    for joint in joint_groups(cx.chain).filter(|joint| is_running(joint)) {
        let shares = joint
            .joint_books()
            .into_iter()
            .flat_map(|books| &books.partners);
        let own = shares.filter(|share| is_same(joint, group) || share.group == group.address());
        all.extend(own.filter_map(|share| request(cx, joint, share)));
    }
    all
}

/// Returns the height of the latest request that named this partner. A newcomer's admission repeats the open requests
/// only to keep them, and doesn't ask those partners again.
fn asked_height(joint: &Group, partner: &str) -> u64 {
    let asks = |action: &Action| match action {
        Action::RequestShares { shares, .. } => shares.iter().any(|share| share.group == partner),
        _ => false,
    };
    let admits_another =
        |action: &Action| matches!(action, Action::AdmitSeat { seat } if !seat.brings(partner));
    let latest = joint.history.shares_requested_height();
    let own = joint.proposals().rev().find(|proposal| {
        let actions = &proposal.content.actions;
        proposal.view.status == Status::Executed
            && actions.iter().any(asks)
            && !actions.iter().any(admits_another)
    });
    let timeline = own.and_then(|proposal| joint.history.timelines.get(&proposal.view.proposal));
    let mut steps = timeline.into_iter().flat_map(|timeline| &timeline.steps);
    let execution = steps.find(|step| step.kind == "proposal_executed");
    execution.map_or(latest, |step| step.height)
}

fn request(cx: Context<'_>, joint: &Group, share: &PartnerShare) -> Option<RequestToPayIn> {
    if share.requested.is_zero() || !has_joined(joint.state.seats.of(&share.group)?) {
        return None;
    }
    let words = cx.words;
    let amount = joint.joint_books()?.coin(share.requested.u128());
    let partner = partner_named(cx, joint, &share.group);
    let own = cx
        .chain
        .group(&share.group)
        .filter(|partner| belongs_to(cx, partner));
    let answer = own.and_then(|partner| answer(joint, partner));
    let asked = cx.chain.group(&share.group);
    let refused_at = asked.and_then(|asked| refused_share_at(asked, joint.address()));
    let key = match refused_at {
        Some(at) if at >= time_of(joint, asked_height(joint, &share.group)) => {
            "books-share-refused"
        }
        _ => "books-share-request",
    };
    Some(RequestToPayIn {
        heading: say!(
            words,
            key,
            venture = words.quoted(joint.name()),
            group = words.quoted(&partner.name),
            amount = words.money(&amount)
        ),
        money: (&amount).into(),
        venture: named(joint),
        partner,
        proposal: answer.map(|(id, _)| id),
        may_propose: own.is_some() && answer.is_none_or(|(_, status)| status.is_final()),
    })
}

/// Finds a partner's latest proposal to pay since it was asked, unless that was withdrawn or couldn't be executed.
fn answer(joint: &Group, partner: &Group) -> Option<(ProposalId, Status)> {
    let asked = asked_height(joint, partner.address());
    let pays = |proposal: &&Proposal| {
        let mut actions = proposal.content.actions.iter();
        actions.any(
            |action| matches!(action, Action::PayShare { group, .. } if group == joint.address()),
        )
    };
    let asked_at = joint.remote().map(|_| time_of(joint, asked));
    let is_later = |proposal: &&Proposal| match asked_at {
        Some(at) => proposal.view.opened_at >= at,
        None => proposal.view.opened_height.0 >= asked,
    };
    let latest = partner.proposals().rev().take_while(is_later).find(pays)?;
    match latest.view.status {
        Status::Withdrawn | Status::ExecutionFailed => None,
        status => Some((latest.view.proposal, status)),
    }
}

/// Returns when a group executed a decision at one of its own heights, or 0 if it executed none then.
fn time_of(group: &Group, height: u64) -> u64 {
    let timelines = group.history.timelines.values();
    let mut steps = timelines.flat_map(|timeline| &timeline.steps);
    let step = steps.find(|step| step.height == height);
    step.map_or(0, |step| step.at)
}
