//! The links that other groups have offered to a group, until somebody proposes to accept them.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{LinkState, SeatView};
use folkmoot_api::wallet::Holder;
use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use folkmoot_services::membership::offers_to;
use folkmoot_services::ventures::Plan;
use folkmoot_words::say;

use crate::paths;
use crate::request::RequestContext;
use crate::ui::Link;

pub(super) struct Offer {
    /// The end of the message key `need-…`.
    pub(super) kind: &'static str,
    pub(super) key: String,
    pub(super) title: String,
    /// Names the other group, and leads to where a member can answer.
    pub(super) link: Link,
    pub(super) since: Option<u64>,
}

/// Leaves out the offers that belong to `plans`, which have tasks of their own.
pub(super) fn to(req: &RequestContext, group: &Group, plans: &[Plan]) -> Vec<Offer> {
    let mut all = Vec::new();
    for (joint, seat) in offers_to(&req.chain, group.address()) {
        let is_planned = plans.iter().any(|plan| {
            plan.venture.as_deref() == Some(joint.address())
                && plan.number_of(group.address()).is_some()
        });
        if !is_planned && !is_answered(group, joint) {
            all.extend(invitation(req, group, joint, seat));
        }
    }
    for other in req.chain.groups.values() {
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
                all.push(oversight(req, group, other, kind, link.response_time));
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

fn days(time: Seconds) -> String {
    (time.0 / Seconds::days(1).0).to_string()
}

fn invitation(
    req: &RequestContext,
    group: &Group,
    joint: &Group,
    seat: &SeatView,
) -> Option<Offer> {
    let Holder::Group { lead_time, .. } = seat.holder else {
        return None;
    };
    let label = req.group_label(joint);
    let page = paths::below(joint.address(), "invitations");
    let key = format!("todo/invitation{page}/0/{}", seat.seat);
    let href = match req.model.group(joint.address()) {
        Some(_) => page,
        None => {
            let title = say!(req.words, "join-title", group = joint.name());
            let days = days(lead_time);
            let fields = [
                ("title", title.as_str()),
                ("group", joint.address()),
                ("lead-time", &days),
            ];
            req.propose_link(group, "join", &fields).href
        }
    };
    Some(Offer {
        kind: "invitation",
        key,
        title: say!(req.words, "inbox-invitation", group = label.as_str()),
        link: Link { label, href },
        since: Some(seat.since),
    })
}

/// `kind` also names the form that accepts the offer.
fn oversight(
    req: &RequestContext,
    group: &Group,
    other: &Group,
    kind: &'static str,
    response_time: Seconds,
) -> Offer {
    let label = req.group_label(other);
    let days = days(response_time);
    let fields = [("group", other.address()), ("response-time", &days)];
    let href = req.propose_link(group, kind, &fields).href;
    Offer {
        kind,
        key: format!("todo/{kind}/{}/{}", group.address(), other.address()),
        title: format!("{}: {label}", req.words.term("need", kind)),
        link: Link { label, href },
        since: None,
    }
}
