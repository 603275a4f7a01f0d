//! Lists the requirements for holding an election, and the next step towards each.

use folkmoot_api::action::Action;
use folkmoot_api::charter::{Filling, Role};
use folkmoot_api::limits::MIN_SECRET_BALLOTS;
use folkmoot_journal::Group;

use crate::paths;
use crate::request::RequestContext;
use crate::ui::Text;

pub(super) const MIN_TELLERS: usize = 3;
const VERSIONS_WITHOUT_BYLAWS: [&str; 3] = ["0.1.", "0.2.", "0.3."];

pub(super) struct Step {
    /// The end of the keys of its messages.
    pub(super) name: &'static str,
    pub(super) is_done: bool,
    /// Open elections need no tellers.
    pub(super) is_optional: bool,
    pub(super) action: Option<Text>,
}

/// An election can fill any role. The roles that don't need one come last.
pub(super) fn roles(group: &Group) -> impl Iterator<Item = &Role> {
    let all = group.state.about.roles.iter().map(|one| &one.role);
    let others = all.clone().filter(|role| role.filling != Filling::Decision);
    all.filter(|role| role.filling == Filling::Decision)
        .chain(others)
}

pub(crate) fn has_bylaws(group: &Group) -> bool {
    group.bylaws().is_some_and(|state| state.bylaws.is_some())
}

pub(crate) fn elects_in_secret(group: &Group) -> bool {
    let bylaws = group.bylaws().and_then(|state| state.bylaws.as_ref());
    bylaws.is_some_and(|bylaws| bylaws.secret_elections)
}

fn has_key(group: &Group) -> bool {
    group.has_tellers() && group.bylaws().is_some_and(|state| state.key_ready)
}

/// Returns the message for an obstacle that lies in the contract or the membership.
pub(super) fn obstacle(group: &Group) -> Option<&'static str> {
    let view = &group.state.about.group;
    let version = view.contract.rsplit(' ').next().unwrap_or_default();
    if VERSIONS_WITHOUT_BYLAWS
        .iter()
        .any(|old| version.starts_with(old))
    {
        return Some("elections-need-upgrade");
    }
    let key = if group.is_federation() {
        "elections-need-room"
    } else {
        "elections-need-people"
    };
    (view.group_electorate.seats > 0).then_some(key)
}

/// Returns the message for an obstacle that an election by open ballot wouldn't have.
pub(super) fn secrecy_obstacle(group: &Group) -> Option<&'static str> {
    if !elects_in_secret(group) {
        None
    } else if group.state.about.group.electorate.seats < MIN_SECRET_BALLOTS {
        Some("elections-need-five")
    } else if !group.has_tellers() {
        Some("elections-need-tellers")
    } else {
        (!has_key(group)).then_some("elections-need-key")
    }
}

/// Links to the latest unfinished proposal that has such an action.
pub(super) fn pending(
    req: &RequestContext,
    group: &Group,
    is_it: fn(&Action) -> bool,
) -> Option<Text> {
    let found = group
        .unfinished()
        .rfind(|one| one.content.actions.iter().any(is_it))?;
    Some(req.link(
        "see-open-proposal",
        paths::proposal(group.address(), found.view.proposal),
    ))
}

pub(crate) fn can_elect(group: &Group) -> bool {
    has_bylaws(group)
        && roles(group).next().is_some()
        && obstacle(group).is_none()
        && secrecy_obstacle(group).is_none()
}

pub(super) fn steps(req: &RequestContext, group: &Group) -> [Step; 4] {
    let form = |kind| req.propose_link(group, kind, &[]);
    let bylaws = pending(req, group, |action| {
        matches!(action, Action::AdoptBylaws(_))
    });
    let tellers = pending(req, group, |action| {
        matches!(action, Action::AppointTellers(_))
    });
    let ceremony = req.link("page-tellers", paths::below(group.address(), "tellers"));
    let role = req.propose_link(group, "role", &[("filling", "decision")]);
    let mut propose_bylaws = form("bylaws");
    if has_bylaws(group) {
        propose_bylaws.text = req.t("bylaws-change");
    }
    let mut people = group
        .state
        .seats
        .held()
        .filter(|seat| !seat.holder.is_group());
    let has_enough_people = people.nth(MIN_TELLERS - 1).is_some();
    let step = |name, is_done, action| Step {
        name,
        is_done,
        is_optional: false,
        action,
    };
    let secrecy_step = |name, is_done, action| Step {
        is_optional: has_bylaws(group) && !elects_in_secret(group),
        ..step(name, is_done, action)
    };
    [
        step("bylaws", has_bylaws(group), bylaws.or(Some(propose_bylaws))),
        step("role", roles(group).next().is_some(), Some(role)),
        secrecy_step(
            "tellers",
            group.has_tellers(),
            tellers.or_else(|| has_enough_people.then(|| form("tellers"))),
        ),
        secrecy_step(
            "key",
            has_key(group),
            (group.ceremony().is_some() && !has_key(group)).then_some(ceremony),
        ),
    ]
}

/// Whether the group has held an election, or is ready to and has a role that is filled only by a vote.
pub(crate) fn uses_elections(group: &Group) -> bool {
    let needs_votes = roles(group).any(|role| role.filling == Filling::Decision);
    (needs_votes && can_elect(group)) || group.elections().next().is_some()
}
