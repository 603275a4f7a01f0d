//! Recognises a payment to one of its own voters. The contract can't, because a payee in the books is a hash.

use folkmoot_api::action::Action;
use folkmoot_api::changes::quorum_of;
use folkmoot_api::special_rules::{OfficeView, SpecialRule, rounds};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{Base, Rule, SeatId, Silence};
use folkmoot_words::say;
use serde::Deserialize;

use super::offices::office_of;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::member_names::member_name;
use crate::base::register::{Reference, members};

/// The part of a payment's record that names a member. The record of any other payee doesn't parse as this.
#[derive(Deserialize)]
struct PaymentToMember {
    payee: Payee,
}

#[derive(Deserialize)]
struct Payee {
    member: SeatId,
}

/// Explains why an office isn't asked, if it could approve a payment only with the payee's own vote.
pub(super) async fn obstacle(
    cx: Context<'_>,
    group: &Group,
    rule: &SpecialRule,
    office: &OfficeView,
    actions: &[Action],
) -> Result<Option<String>, Error> {
    let holders = group.holders_of(&office.office, cx.now());
    let applied = rounds::of_office(rule, rule.round.clone(), office.places, holders.len());
    if can_spare_one(&applied.round.rule, holders.len() as u128) {
        return Ok(None);
    }
    let payees = of_new(cx, group, actions).await?;
    let Some(holder) = holders.iter().find(|holder| payees.contains(holder)) else {
        return Ok(None);
    };
    let key = match holders.len() {
        1 => "board-own-money",
        _ => "board-needs-payee",
    };
    let name = member_name(cx.words, group, *holder);
    let office = cx.words.preset_label(&office.office);
    Ok(Some(say!(cx.words, key, name = name, office = office)))
}

/// Whether all the voters but one can pass a proposal.
fn can_spare_one(rule: &Rule, voters: u128) -> bool {
    let others = voters.saturating_sub(1);
    let has_quorum = quorum_of(rule).is_none_or(|quorum| quorum.reached_by(others, voters));
    let has_support = match rule {
        Rule::Threshold(vote) if vote.base == Base::Cast => true,
        Rule::Threshold(vote) if vote.strict => vote.threshold.exceeded_by(others, voters),
        Rule::Threshold(vote) => vote.threshold.reached_by(others, voters),
        Rule::Consent(consent) => consent.silence != Silence::AllMustAnswer,
    };
    others > 0 && has_quorum && has_support
}

/// Whether an office decides on a payment to this member, who therefore isn't asked to vote.
pub(crate) fn is_own_bill(
    cx: Context<'_>,
    group: &Group,
    proposal: &Proposal,
    seat: SeatId,
) -> bool {
    let read = |reference| cx.record(group.address(), reference);
    office_of(proposal).is_some()
        && members_paid(cx, group, &proposal.content.actions, read).contains(&seat)
}

/// Returns the members whom a proposal that the caller is preparing would pay.
pub(super) async fn of_new(
    cx: Context<'_>,
    group: &Group,
    actions: &[Action],
) -> Result<Vec<SeatId>, Error> {
    let is_payment = |action: &Action| matches!(action, Action::Spend { .. });
    if !actions.iter().any(is_payment) {
        return Ok(Vec::new());
    }
    // The request that stored the record still has the register from before that.
    cx.registers.refresh(cx.db).await?;
    let register = cx.registers.load(cx.db, group.address()).await?;
    let read = |reference| register.record_for(cx.readable.reader(), reference);
    Ok(members_paid(cx, group, actions, read))
}

fn members_paid(
    cx: Context<'_>,
    group: &Group,
    actions: &[Action],
    read: impl Fn(Reference) -> Option<PaymentToMember>,
) -> Vec<SeatId> {
    let payee = |action: &Action| {
        let Action::Spend { to, .. } = action else {
            return None;
        };
        if let Some(seat) = group.state.seats.of(to) {
            return Some(seat.seat);
        }
        let payment = read(Reference::from_address(to)?)?;
        Some(members::account(cx, group, payment.payee.member))
    };
    actions.iter().filter_map(payee).collect()
}
