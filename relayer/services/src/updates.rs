//! Recent events between groups that a member should hear of, although they need no answer.

use cosmwasm_std::Coin;
use folkmoot_api::books::is_booked;
use folkmoot_api::msg::SeatView;
use folkmoot_journal::{Group, Model, Movement, Proposal};
use folkmoot_rules::{Seconds, Status};

use crate::context::Context;
use crate::membership::{Membership, has_joined};

/// How long an update is listed.
pub const RECENT: Seconds = Seconds::days(14);

pub struct Update<'m> {
    /// Identifies the event permanently, through whichever group a member hears of it.
    pub key: String,
    /// Block time, in Unix seconds.
    pub at: u64,
    pub event: Event<'m>,
}

/// The caller may not be able to read the other groups in an event, so show only their names.
pub enum Event<'m> {
    /// A joint decision was made, or vetoed.
    Result(&'m Proposal),
    FailedExecution(&'m Proposal),
    /// A payment between two groups' books was approved, and the payee hasn't confirmed it.
    Debt {
        payer: &'m Group,
        payee: &'m Group,
        amount: &'m Coin,
    },
    Departure {
        joint: &'m Group,
        seat: &'m SeatView,
    },
    Concern {
        overseer: &'m Group,
        proposal: &'m Proposal,
    },
}

/// Returns the updates about the group that one of the caller's memberships leads to.
pub fn of<'m>(cx: Context<'m>, membership: &Membership<'m>) -> Vec<Update<'m>> {
    let group = membership.group();
    let since = cx.now().saturating_sub(RECENT.0).max(membership.seat.since);
    let mut all = Vec::new();
    for proposal in group
        .changed_since(since)
        .filter(|proposal| proposal.mirrors().is_none())
    {
        // A group's own members get its results as news.
        all.extend(result(group, proposal).filter(|_| !membership.is_direct()));
        all.extend(failure(group, proposal));
        all.extend(concerns(cx.model, group, proposal));
    }
    all.extend(departures(cx.chain, group));
    all.extend(debts(cx.chain, group, since));
    all.retain(|update| update.at >= since);
    all
}

fn key(group: &Group, what: &str, id: impl std::fmt::Display, at: u64) -> String {
    format!("update/{}/{what}/{id}/{at}", group.address())
}

fn result<'m>(group: &Group, proposal: &'m Proposal) -> Option<Update<'m>> {
    let view = &proposal.view;
    let decided_at = proposal.receipt.as_ref()?.decided_at;
    let (what, at) = match view.status {
        Status::Vetoed => ("vetoed", group.timeline(view.proposal)?.steps.last()?.at),
        _ => ("result", decided_at),
    };
    Some(Update {
        key: key(group, what, view.proposal, at),
        at,
        event: Event::Result(proposal),
    })
}

/// Reports only the first failure, because the relayer tries again.
fn failure<'m>(group: &Group, proposal: &'m Proposal) -> Option<Update<'m>> {
    let view = &proposal.view;
    let steps = &group.timeline(view.proposal)?.steps;
    let at = steps
        .iter()
        .find(|step| step.kind == "execution_failed")?
        .at;
    (view.status != Status::Executed).then(|| Update {
        key: key(group, "failed", view.proposal, at),
        at,
        event: Event::FailedExecution(proposal),
    })
}

fn concerns<'m>(model: &'m Model, group: &Group, proposal: &'m Proposal) -> Vec<Update<'m>> {
    let id = proposal.view.proposal;
    let raised = group.state.about.houses.iter().filter_map(|link| {
        let overseer = model.group(&link.group)?;
        let concerns = overseer.notice(group.address(), id)?.concerns.iter();
        let at = concerns
            .filter(|concern| !concern.withdrawn)
            .map(|concern| concern.at)
            .max()?;
        Some(Update {
            key: key(group, "concern", id, at),
            at,
            event: Event::Concern { overseer, proposal },
        })
    });
    raised.collect()
}

/// Returns the departures of a group's partners, and its own from joint groups.
fn departures<'m>(chain: &'m Model, group: &'m Group) -> Vec<Update<'m>> {
    let partners = group.state.seats.of_groups().map(|seat| (group, seat));
    let ended = partners
        .chain(chain.seats_of(group.address()))
        .filter_map(|(joint, seat)| {
            let at = seat.left_at.filter(|_| has_joined(seat))?;
            Some(Update {
                key: key(joint, "departure", seat.seat, at),
                at,
                event: Event::Departure { joint, seat },
            })
        });
    ended.collect()
}

/// Returns what a group owes other groups, and what they owe it.
fn debts<'m>(chain: &'m Model, group: &Group, since: u64) -> Vec<Update<'m>> {
    let mut all = Vec::new();
    for payer in chain.groups.values() {
        let newest_first = payer.history.movements.iter().enumerate().rev();
        for (index, payment) in newest_first.take_while(|(_, movement)| movement.at >= since) {
            if [payer.address(), &payment.other].contains(&group.address())
                && let Some(payee) = chain.group(&payment.other)
                && is_owed(payer, payee, payment)
            {
                all.push(Update {
                    key: key(payer, "debt", index, payment.at),
                    at: payment.at,
                    event: Event::Debt {
                        payer,
                        payee,
                        amount: &payment.coin,
                    },
                });
            }
        }
    }
    all
}

/// A partner's share doesn't count: it isn't due until all partners have agreed, and is then its treasurer's task.
fn is_owed(payer: &Group, payee: &Group, payment: &Movement) -> bool {
    let reference = format!("{}/{}/", payer.address(), payment.height);
    let newest_first = payee.history.movements.iter().rev();
    let is_confirmed = newest_first
        .take_while(|entry| entry.height >= payment.height)
        .any(|entry| {
            entry.is_incoming && entry.other.starts_with(&reference) && entry.coin == payment.coin
        });
    let is_share = payee.state.seats.last_of(payer.address()).is_some();
    !payment.is_incoming && is_booked(&payment.coin) && !is_confirmed && !is_share
}
