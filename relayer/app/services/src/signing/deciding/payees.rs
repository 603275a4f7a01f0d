//! Recognises a payment to one of its own voters. The contract can't, because a payee in the books is a hash.
//!
//! A member of a group that receives the money counts as a payee.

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
use crate::base::membership::{group_in_seat, memberships};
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

/// The members and the groups that a proposal pays.
#[derive(Default)]
pub(super) struct Payees {
    seats: Vec<SeatId>,
    groups: Vec<String>,
}

impl Payees {
    /// Whether a member of the paying group would receive any of the money.
    pub(super) fn include(&self, cx: Context<'_>, payer: &Group, seat: SeatId) -> bool {
        let wallets = payer.state.seats.get(seat).map(|seat| seat.holder.keys());
        // Every member belongs to the payer's own joint groups, so that alone makes nobody a payee.
        let belongs_to = |wallet: &str, payee: &String| {
            memberships(cx.chain, wallet, payee)
                .iter()
                .any(|membership| {
                    let mut groups = membership.path.iter().chain([&membership.home]);
                    groups.all(|group| group.address() != payer.address())
                })
        };
        let mut wallets = wallets.into_iter().flatten();
        self.seats.contains(&seat)
            || wallets.any(|wallet| self.groups.iter().any(|payee| belongs_to(wallet, payee)))
    }
}

/// Explains why an office isn't asked, if it could approve a payment only with a payee's own vote.
pub(super) async fn obstacle(
    cx: Context<'_>,
    group: &Group,
    rule: &SpecialRule,
    office: &OfficeView,
    actions: &[Action],
) -> Result<Option<String>, Error> {
    let holders = group.holders_of(&office.office, cx.now());
    let payees = of_new(cx, group, actions).await?;
    let mut paid = holders.clone();
    paid.retain(|holder| payees.include(cx, group, *holder));
    let applied = rounds::of_office(rule, rule.round.clone(), office.places, holders.len());
    let others = (holders.len() - paid.len()) as u128;
    if paid.is_empty() || can_pass(&applied.round.rule, others, holders.len() as u128) {
        return Ok(None);
    }
    let office = cx.words.preset_label(&office.office);
    // Who belongs to another group may be private, so such a payee isn't named.
    let Some(holder) = paid.iter().find(|holder| payees.seats.contains(holder)) else {
        return Ok(Some(say!(
            cx.words,
            "board-needs-payees-members",
            office = office
        )));
    };
    let key = match holders.len() {
        1 => "board-own-money",
        _ => "board-needs-payee",
    };
    let name = member_name(cx.words, group, *holder);
    Ok(Some(say!(cx.words, key, name = name, office = office)))
}

/// Whether `others` of the voters can pass a proposal without the rest.
fn can_pass(rule: &Rule, others: u128, voters: u128) -> bool {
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
        && payees_of(cx, group, &proposal.content.actions, read).include(cx, group, seat)
}

/// Returns the payees of a proposal that the caller is preparing.
pub(super) async fn of_new(
    cx: Context<'_>,
    group: &Group,
    actions: &[Action],
) -> Result<Payees, Error> {
    if actions.iter().all(|action| paid_address(action).is_none()) {
        return Ok(Payees::default());
    }
    // The request that stored the record still has the register from before that.
    cx.registers.refresh(cx.db).await?;
    let register = cx.registers.load(cx.db, group.address()).await?;
    let read = |reference| register.record_for(cx.readable.reader(), reference);
    Ok(payees_of(cx, group, actions, read))
}

/// Returns the address that an action pays.
pub(crate) fn paid_address(action: &Action) -> Option<&str> {
    match action {
        Action::Spend { to, .. } | Action::Contribute { group: to, .. } => Some(to),
        _ => None,
    }
}

fn payees_of(
    cx: Context<'_>,
    group: &Group,
    actions: &[Action],
    read: impl Fn(Reference) -> Option<PaymentToMember>,
) -> Payees {
    let mut payees = Payees::default();
    for address in actions.iter().filter_map(paid_address) {
        let seat = group.state.seats.of(address).map(|seat| seat.seat);
        let seat = seat.or_else(|| {
            let payment = read(Reference::from_address(address)?)?;
            Some(members::account(cx, group, payment.payee.member))
        });
        let view = seat.and_then(|seat| group.state.seats.get(seat));
        let member_group = view.and_then(|view| group_in_seat(cx.chain, view));
        let receiver = member_group.or_else(|| cx.chain.group(address));
        payees.seats.extend(seat);
        payees
            .groups
            .extend(receiver.map(|group| group.address().to_owned()));
    }
    payees
}
