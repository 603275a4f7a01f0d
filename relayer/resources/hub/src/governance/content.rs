//! Finds references to the commons in a proposal's content.

use cosmwasm_std::HexBinary;
use folkmoot_api::action::Action;
use folkmoot_api::document::DocumentKind;
use folkmoot_api::msg::{ContentView, ExecuteMsg, Text, TextView};
use folkmoot_api::reserved::is_payment_limit;
use folkmoot_commons::Motion;
use uuid::Uuid;

/// Returns the aggregate that a proposal links to, and the hex hash that it gives for the terms. Neither is verified.
pub fn cited(content: &ContentView) -> Option<(Uuid, String)> {
    let adopted = content.actions.iter().find_map(|action| match action {
        Action::AdoptDocument(one) if adopted_motion(action).is_some() => {
            Some((&one.uri, &one.sha256))
        }
        _ => None,
    });
    let (uri, sha256) = adopted.or(match &content.text {
        TextView::Linked { uri, sha256 } => Some((uri, sha256)),
        _ => None,
    })?;
    Some((
        uri.rsplit_once("/commons/")?.1.parse().ok()?,
        sha256.to_hex(),
    ))
}

/// Returns the name of the motion document that an action adopts.
pub(crate) fn adopted_motion(action: &Action) -> Option<&str> {
    match action {
        Action::AdoptDocument(document) => match &document.kind {
            DocumentKind::Other(name) if name.starts_with(Motion::PREFIX) => Some(name),
            _ => None,
        },
        _ => None,
    }
}

/// Whether a proposal sets its group's limit for paying shared costs.
pub(crate) fn sets_payment_limit(content: &ContentView) -> bool {
    let mut actions = content.actions.iter();
    actions
        .any(|action| matches!(action, Action::AdoptDocument(one) if is_payment_limit(&one.kind)))
}

/// Returns the hash of a proposal's text, if the text is stored off chain.
pub(super) fn linked_hash(content: &ContentView) -> Option<&HexBinary> {
    match &content.text {
        TextView::Linked { sha256, .. } => Some(sha256),
        _ => None,
    }
}

/// Returns the content of the proposal that a message would open, if its text is a link.
pub(super) fn linked_content(act: &ExecuteMsg) -> Option<ContentView> {
    let upstream = act.upstream_proposal().map(|(_, spec)| spec);
    let spec = act.proposal().or(upstream)?;
    let Text::Linked { uri, sha256 } = &spec.text else {
        return None;
    };
    Some(ContentView {
        text: TextView::Linked {
            uri: uri.clone(),
            sha256: sha256.clone(),
        },
        actions: spec.actions.clone(),
    })
}
