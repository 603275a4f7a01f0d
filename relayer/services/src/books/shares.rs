//! The partners' shares in a joint group: what each has paid in, is asked for, and would get back.

use cosmwasm_std::{Coin, Uint128, Uint256};
use folkmoot_api::action::Action;
use folkmoot_api::joint_books::{JointBooks, PartnerShare};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{ProposalId, Status};
use folkmoot_words::say;

use super::access::{belongs_to, is_running};
use super::custody::{is_same, joint_groups};
use super::funding::proposals;
use super::names::{named, partner_named};
use super::records::Income;
use super::types::{JointSummary, NamedGroup, PartnerSummary, RequestToPayIn};
use super::{cancellations, repeats};
use crate::context::Context;
use crate::membership::has_joined;
use crate::ventures::refused_shares::refused_share_at;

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
pub(super) fn with_all_partners(joint: &Group) -> Option<JointBooks> {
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

/// Returns the balance after the payments that have passed. Like the contract, it skips any that the balance can't cover.
pub(super) fn unspent(joint: &Group, denom: &str) -> Uint256 {
    let mut left = joint.common_fund(denom);
    for proposal in Vec::from_iter(joint.approved()).into_iter().rev() {
        let actions = proposal.content.actions.iter();
        let coins = actions
            .filter(|action| action.cycle().is_none())
            .flat_map(Action::coins);
        let amounts = coins
            .filter(|coin| coin.denom == denom)
            .map(|coin| coin.amount);
        let total = amounts.fold(Uint256::zero(), Uint256::saturating_add);
        left = left.checked_sub(total).unwrap_or(left);
    }
    left
}

/// Returns `None` unless the group keeps joint books. The summary has only what the chain shows anybody.
pub fn joint_summary(cx: Context<'_>, joint: &Group) -> Option<JointSummary> {
    summary(cx, joint, partners(cx, joint).len() == 1)
}

fn summary(cx: Context<'_>, joint: &Group, is_closing: bool) -> Option<JointSummary> {
    let books = with_all_partners(joint)?;
    let available = unspent(joint, &books.denom);
    let refunds = books.split(Uint128::try_from(available).unwrap_or(Uint128::MAX).u128());
    let partners = books
        .partners
        .iter()
        .zip(refunds)
        .map(|(partner, refund)| PartnerSummary {
            group: partner_named(cx, joint, &partner.group),
            paid_in: partner.paid_in.into(),
            // If nobody has paid in, the income stays with the group until it closes.
            refund: match is_closing || !partner.paid_in.is_zero() {
                true => refund.into(),
                false => Uint256::zero(),
            },
        });
    Some(JointSummary {
        stage: books.stage,
        account_holder: partner_named(cx, joint, &books.account_holder),
        available,
        partners: partners.collect(),
    })
}

/// Returns the open requests that a group has made to its partners, or has received.
pub(super) fn requests(cx: Context<'_>, group: &Group) -> Vec<RequestToPayIn> {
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
        Some(at) if at >= time_of(joint, joint.history.shares_requested_height()) => {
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
    let asked = joint.history.shares_requested_height();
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

/// Says what an action of a group would do to the books today: the refunds of a departure, or the income to confirm.
pub fn consequences(cx: Context<'_>, group: &Group, action: &Action) -> Vec<String> {
    let sentences = match action {
        Action::Leave { group: joint } => cx
            .chain
            .group(joint)
            .map(|joint| departure(cx, joint, group)),
        Action::RemoveSeat { seat } => {
            let seat = group.state.seats.get(*seat);
            seat.and_then(|seat| refunds(cx, group, Some(seat.holder.keys().first()?)))
        }
        Action::AcceptStake(stake) => Some(Vec::from_iter(proposals::doubts(cx, group, stake))),
        Action::OpenCycle { denom, .. } => Some(Vec::from_iter(proposals::round_terms(cx, denom))),
        Action::Spend { to, .. } => Some(Vec::from_iter(repeats::of_request(cx, group, to))),
        Action::CancelPayment(cancellation) => {
            Some(vec![cancellations::describe(cx, group, cancellation)])
        }
        Action::CloseVenture {} => refunds(cx, group, None),
        Action::ConfirmEntry(entry) => Income::find(cx, group, &entry.reference, &entry.amount)
            .map(|income| income.in_words(cx, group, &entry.amount.denom)),
        _ => None,
    };
    sentences.unwrap_or_default()
}

/// Says what a partner gets back, and what its members can no longer read. The last partner keeps its access.
fn departure(cx: Context<'_>, joint: &Group, leaver: &Group) -> Vec<String> {
    let mut sentences = refunds(cx, joint, Some(leaver.address())).unwrap_or_default();
    if joint.state.seats.held_count() > 1 {
        let name = cx.words.quoted(joint.name());
        sentences.push(say!(cx.words, "books-would-lose-access", group = name));
    }
    sentences
}

/// Describes one partner's departure, or everybody's.
fn refunds(cx: Context<'_>, joint: &Group, leaver: Option<&str>) -> Option<Vec<String>> {
    let words = cx.words;
    let denom = &joint.joint_books()?.denom;
    let is_closing = leaver.is_none() || partners(cx, joint).len() == 1;
    let summary = summary(cx, joint, is_closing).filter(|_| is_running(joint))?;
    let mut sentences = Vec::new();
    for partner in &summary.partners {
        if leaver.is_none_or(|address| address == partner.group.address) {
            let amount = words.money(&Coin::new(partner.refund, denom));
            let group = words.quoted(&partner.group.name);
            sentences.push(say!(
                words,
                "books-would-get-back",
                group = group,
                amount = amount
            ));
        }
    }
    if leaver == Some(summary.account_holder.address.as_str()) && !is_closing {
        sentences.push(say!(words, "books-would-hand-over"));
    }
    Some(sentences)
}
