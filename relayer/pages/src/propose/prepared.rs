//! The form for a proposal whose actions are in its link, such as the links that `folkmoot deploy` prints.

use folkmoot_api::action::{Action, ActionKind};
use folkmoot_api::limits::MAX_ACTIONS;
use folkmoot_journal::Group;

use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, RequestContext};

/// Reads the link's actions. Anybody can write a link, so it can't move money or change the group's code.
pub(super) fn actions(req: &RequestContext) -> Result<Vec<Action>, Refusal> {
    let is_allowed = |action: &Action| {
        let is_about_members = matches!(
            action,
            Action::AdmitSeat { .. }
                | Action::ChangeSeat { .. }
                | Action::RemoveSeat { .. }
                | Action::Appoint { .. }
                | Action::Release { .. }
        );
        is_about_members
            || matches!(
                action.kind(),
                Some(ActionKind::Links | ActionKind::AmendCharter)
            )
    };
    paths::prepared_actions(req.query_param("actions"))
        .filter(|actions| (1..=MAX_ACTIONS).contains(&actions.len()))
        .filter(|actions| actions.iter().all(is_allowed))
        .ok_or_else(|| Refusal::missing("incomplete-link"))
}

/// Redirects to the proposal if another member has already used the link.
pub(super) fn open_proposal(
    req: &RequestContext,
    group: &Group,
) -> Result<Option<Answer>, Refusal> {
    let actions = actions(req)?;
    let mut proposals = group.unfinished();
    let same = proposals.find(|proposal| proposal.content.actions == actions);
    let path = same.map(|proposal| paths::proposal(group.address(), proposal.view.proposal));
    Ok(path.map(Answer::redirect))
}

/// Returns a sentence for each action, or nothing for another kind of form.
pub(super) fn describe(req: &RequestContext, group: &Group, kind: &str) -> Vec<String> {
    if kind != paths::PREPARED {
        return Vec::new();
    }
    let words = req.words.within(group.address());
    let actions = actions(req).unwrap_or_default();
    let sentences = actions
        .iter()
        .flat_map(|action| words.action_in_full(action));
    sentences.map(|line| words.capitalised(&line)).collect()
}
