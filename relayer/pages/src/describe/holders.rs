//! Who leaves a role, and who stays in it, if a proposal appoints somebody.

use folkmoot_api::action::Action;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::delegates;
use folkmoot_services::handover::{self, RoleChange};
use folkmoot_services::invitations::name_on_list;
use folkmoot_words::say;

use crate::request::RequestContext;

/// Returns a line for each role that the actions fill.
pub(crate) fn changes(req: &RequestContext, group: &Group, actions: &[Action]) -> Vec<String> {
    let changes = handover::changes(group, actions, req.now());
    changes.iter().map(|one| line(req, group, one)).collect()
}

/// Like [`changes`], without the roles that have no holder yet. The list of actions says everything about those.
pub(super) fn notes(req: &RequestContext, group: &Group, actions: &[Action]) -> Vec<String> {
    let mut changes = handover::changes(group, actions, req.now());
    changes.retain(|change| !change.leaving.is_empty() || !change.staying.is_empty());
    changes.iter().map(|one| line(req, group, one)).collect()
}

/// An office in a federation belongs to a co-op's delegate, and ends when she hands over.
fn name(req: &RequestContext, group: &Group, seat: SeatId) -> String {
    if group.is_federation() {
        delegates::label_at(req.services(), group, seat, req.now())
    } else {
        req.member_name(group, seat)
    }
}

fn line(req: &RequestContext, group: &Group, change: &RoleChange) -> String {
    let words = &req.words;
    let mut parts = Vec::new();
    for (key, seats) in [
        ("holders-joining", &change.joining),
        ("holders-staying", &change.staying),
        ("holders-leaving", &change.leaving),
        ("holders-without-place", &change.without_place),
    ] {
        if !seats.is_empty() {
            let names = words.list(seats.iter().map(|seat| name(req, group, *seat)));
            parts.push(say!(words, key, names = names, count = seats.len()));
        }
    }
    if !change.invited.is_empty() {
        let names = change.invited.iter().map(|(list, index)| {
            let listed = name_on_list(req.services(), group.address(), list, *index);
            listed.map_or_else(|| req.t("holders-somebody"), |name| words.foreign(&name))
        });
        let count = change.invited.len();
        let invited = say!(
            words,
            "holders-invited",
            names = words.list(names),
            count = count
        );
        parts.insert(0, invited);
    }
    let role = words.foreign(&words.capitalised(&words.preset_text(&change.role)));
    format!("{role}: {}", parts.join(" "))
}
