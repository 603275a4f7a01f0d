//! The links that other groups have offered to a group, until somebody proposes to accept them.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{LinkState, SeatView};
use folkmoot_api::wallet::Holder;
use folkmoot_journal::Group;
use folkmoot_rules::{Seconds, Status};
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::membership::offers_to;
use crate::base::notices::notice::Notice;
use crate::base::{group_names, paths};
use crate::links::ventures::plan::Plan;

/// Leaves out the offers that belong to `plans`, which have tasks of their own.
pub(super) fn notices(cx: Context<'_>, group: &Group, plans: &[Plan]) -> Vec<Notice> {
    let mut all = Vec::new();
    for (joint, seat) in offers_to(cx.chain, group.address()) {
        let is_planned = plans.iter().any(|plan| {
            plan.venture.as_deref() == Some(joint.address())
                && plan.number_of(group.address()).is_some()
        });
        if !is_planned && !is_answered(group, joint) && !has_declined(group, joint, seat) {
            all.extend(invitation(cx, group, joint, seat));
        }
    }
    for other in cx.chain.groups.values() {
        let is_planned = |plan: &Plan| plan.is_oversight_between(group.address(), other.address());
        if plans.iter().any(is_planned) {
            continue;
        }
        let about = &other.state.about;
        for (kind, links) in [
            ("become-house", &about.houses),
            ("appoint-house", &about.reviewed),
        ] {
            let offered = links
                .iter()
                .find(|link| link.group == group.address() && link.state == LinkState::Offered);
            if let Some(link) = offered.filter(|_| !is_answered(group, other)) {
                all.push(oversight(cx, group, other, kind, link.response_time));
            }
        }
    }
    all
}

fn is_answered(group: &Group, other: &Group) -> bool {
    let mut actions = group
        .unfinished()
        .flat_map(|proposal| &proposal.content.actions);
    actions.any(|action| match action {
        Action::Join { group, .. }
        | Action::BecomeHouse { group, .. }
        | Action::AppointHouse { group, .. } => group == other.address(),
        _ => false,
    })
}

/// Whether the members have voted against joining since the seat was offered. They can still propose it again.
fn has_declined(group: &Group, joint: &Group, seat: &SeatView) -> bool {
    let newest = group.proposals().rev();
    newest
        .take_while(|proposal| proposal.view.opened_at >= seat.since)
        .filter(|proposal| matches!(proposal.view.status, Status::Rejected | Status::Blocked))
        .flat_map(|proposal| &proposal.content.actions)
        .any(|action| matches!(action, Action::Join { group, .. } if group == joint.address()))
}

/// Returns `None` for a time that the forms can't express, because they take whole days.
fn whole_days(time: Seconds) -> Option<String> {
    let day = Seconds::days(1).0;
    time.0
        .is_multiple_of(day)
        .then(|| (time.0 / day).to_string())
}

fn invitation(cx: Context<'_>, group: &Group, joint: &Group, seat: &SeatView) -> Option<Notice> {
    let Holder::Group { lead_time, .. } = seat.holder else {
        return None;
    };
    let label = group_names::label(cx.chain, cx.words, joint);
    let page = paths::below(joint.address(), "invitations");
    let key = format!("todo/invitation{page}/0/{}", seat.seat);
    let title = say!(cx.words, "join-title", group = joint.name());
    let path = match whole_days(lead_time) {
        Some(days) => {
            let fields = [
                ("title", title.as_str()),
                ("group", joint.address()),
                ("lead-time", &days),
            ];
            paths::propose(group.address(), "join", &fields)
        }
        None => {
            let join = Action::Join {
                group: joint.address().to_owned(),
                lead_time,
            };
            paths::prepared(group.address(), &title, &[join])
        }
    };
    Some(Notice {
        key,
        title: say!(cx.words, "inbox-invitation", group = label.as_str()),
        since: Some(seat.since),
        ..Notice::need_by(cx, group, "invitation", &label, path, None)
    })
}

/// `kind` also names the form that accepts the offer.
fn oversight(
    cx: Context<'_>,
    group: &Group,
    other: &Group,
    kind: &'static str,
    response_time: Seconds,
) -> Notice {
    let label = group_names::label(cx.chain, cx.words, other);
    let path = match whole_days(response_time) {
        Some(days) => {
            let fields = [("group", other.address()), ("response-time", &days)];
            paths::propose(group.address(), kind, &fields)
        }
        None => {
            let address = other.address().to_owned();
            let action = match kind {
                "become-house" => Action::BecomeHouse {
                    group: address,
                    response_time,
                },
                _ => Action::AppointHouse {
                    group: address,
                    response_time,
                },
            };
            paths::prepared(group.address(), &cx.words.term("propose", kind), &[action])
        }
    };
    Notice {
        key: format!("todo/{kind}/{}/{}", group.address(), other.address()),
        title: format!("{}: {label}", cx.words.term("need", kind)),
        ..Notice::need_by(cx, group, kind, &label, path, None)
    }
}
