//! The proposals that start on a member's page.

use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::request::RequestContext;
use crate::ui::{Buttons, Text};

pub(super) fn offers(req: &RequestContext, group: &Group, member: &SeatView) -> Buttons {
    if member.left_at.is_some() {
        return Buttons::default();
    }
    let number = member.seat.to_string();
    let mut links = Vec::new();
    if !member.holder.is_group() {
        links = role_offers(req, group, member);
    }
    let kind = if member.standing.is_core() {
        "suspend"
    } else {
        "restore-vote"
    };
    links.extend(req.offer_for_voters(group, kind, [member]));
    for kind in ["change", "remove"] {
        links.extend(req.offer(group, kind, &[("seat", &number)]));
    }
    // In other groups, people have passkeys, and a successor is invited.
    if req.uses_coins(group) && !member.holder.is_group() {
        links.extend(req.offer(group, "new-holder", &[("seat", &number)]));
    }
    Buttons::new(links)
}

fn role_offers(req: &RequestContext, group: &Group, member: &SeatView) -> Vec<Text> {
    let about = &group.state.about;
    let number = member.seat.to_string();
    let seat = ("seat", number.as_str());
    let mut links = Vec::new();
    if !about.roles.is_empty() {
        links.extend(req.offer(group, "appoint", &[seat]));
    }
    for view in &about.roles {
        let is_holder = view.holders.iter().any(|held| held.seat == member.seat);
        if is_holder || view.apprentices.contains(&member.seat) {
            let role = req.words.foreign(&req.words.preset_text(&view.role.name));
            let key = if is_holder {
                "member-recall"
            } else {
                "member-release"
            };
            let label = say!(req.words, key, role = role);
            let form = req.offer(group, "release", &[seat, ("role", &view.role.name)]);
            links.extend(form.map(|form| Text::link(label, form.href)));
        }
    }
    if about.representatives.contains(&member.seat) {
        let form = req.offer(group, "release", &[seat]);
        links.extend(form.map(|form| req.link("member-release-representative", form.href)));
    } else if !about.uplinks.is_empty() {
        links.extend(req.offer(group, "representative", &[seat]));
    }
    links
}
