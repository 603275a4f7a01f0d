//! Who leaves a role, and who stays in it, if a proposal appoints somebody.

use std::collections::BTreeSet;

use folkmoot_api::action::Action;
use folkmoot_journal::Group;
use folkmoot_services::handover::{self, RoleChange};
use folkmoot_services::invitations::name_on_list;
use folkmoot_words::say;

use crate::request::RequestContext;

/// The most appointments and releases that a proposal's page lists without a summary.
const MAX_LISTED: usize = 2;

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

/// Returns a line for each role that the actions fill, and the positions of the actions that those lines cover. Returns
/// `None` if the actions are few enough to read.
///
/// Once the actions have been executed or rejected, the role's holders no longer say what they would have changed.
pub(super) fn summary(
    req: &RequestContext,
    group: &Group,
    actions: &[Action],
    is_pending: bool,
) -> Option<(Vec<String>, Vec<usize>)> {
    let changes = if is_pending {
        handover::changes(group, actions, req.now())
    } else {
        as_proposed(actions)
    };
    let mut covered = Vec::new();
    for (position, action) in actions.iter().enumerate() {
        let released_role = handover::release(action).map(|(_, role)| role);
        let role = handover::filled_role(action).or(released_role);
        if changes.iter().any(|one| Some(one.role.as_str()) == role) {
            covered.push(position);
        }
    }
    let lines = changes.iter().map(|one| line(req, group, one));
    (covered.len() > MAX_LISTED).then(|| (lines.collect(), covered))
}

/// Reads each role's changes from the actions alone.
fn as_proposed(actions: &[Action]) -> Vec<RoleChange> {
    let roles: BTreeSet<_> = actions.iter().filter_map(handover::filled_role).collect();
    let changes = roles.into_iter().map(|role| {
        let mut change = RoleChange {
            role: role.to_owned(),
            ..RoleChange::default()
        };
        for action in actions {
            if let Some((seat, _)) = handover::release(action).filter(|(_, from)| *from == role) {
                change.leaving.push(seat);
            }
            if handover::filled_role(action) != Some(role) {
                continue;
            }
            match action {
                Action::AppointInvited { list, index, .. } => {
                    change.invited.push((list.clone(), *index));
                }
                Action::Appoint { seat, .. } if change.leaving.contains(seat) => {
                    change.leaving.retain(|other| other != seat);
                    change.staying.push(*seat);
                }
                Action::Appoint { seat, .. } => change.joining.push(*seat),
                _ => {}
            }
        }
        change
    });
    changes.collect()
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
            let names = seats.iter();
            let names = words.list(names.map(|seat| req.name_with_delegate(group, *seat)));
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
