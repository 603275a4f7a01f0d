//! Describes actions and adopted documents.

use folkmoot_group::action::Action;
use folkmoot_group::msg::DocumentView;
use folkmoot_words::Words;

use super::{charter, here, indented};

/// Describes an action without any names.
#[cfg(test)]
pub fn action(action: &Action) -> String {
    action_in(here(), action)
}

/// Describes an action. One that contains a charter or a proposal takes several lines.
pub fn action_in(words: &Words, action: &Action) -> String {
    let mut lines = vec![words.action(action)];
    match action {
        Action::AmendCharter { charter: next, .. } => lines.push(indented(&charter(words, next))),
        Action::ProposeUpstream { group, proposal } => {
            let actions: Vec<String> = proposal
                .actions
                .iter()
                .map(|one| action_in(&words.within(group), one))
                .collect();
            lines.push(super::figure::list(
                &actions,
                "a statement, without actions",
            ));
            return lines.join(" ");
        }
        Action::AdoptDocument(document) => lines.extend(
            document
                .answers
                .iter()
                .map(|one| indented(&words.answer(one))),
        ),
        Action::FoundSubgroup(subgroup) => {
            lines.extend(
                subgroup
                    .seats
                    .iter()
                    .map(|seat| indented(&words.new_seat(seat))),
            );
            lines.extend([
                "and the charter".to_owned(),
                indented(&charter(words, &subgroup.charter)),
            ]);
        }
        _ => {}
    }
    lines.join("\n")
}

/// Describes a version of a document, and the decision that adopted it.
pub fn adopted(view: &DocumentView) -> String {
    let view = &super::shown(view);
    let between = match view.parties.as_slice() {
        [] => String::new(),
        seats => {
            let seats: Vec<String> = seats.iter().map(ToString::to_string).collect();
            format!(" between seats {}", super::figure::list(&seats, ""))
        }
    };
    let mut lines = vec![
        format!(
            "{}, version {}: {}",
            here().document(&view.kind),
            view.version,
            view.title
        ),
        format!("  {}", view.uri),
        format!("  sha-256 {}", view.sha256),
        format!(
            "  adopted by proposal {}{between} on {}",
            view.proposal,
            super::instant(view.at)
        ),
    ];
    lines.extend(view.answers.iter().map(|one| indented(&here().answer(one))));
    lines.join("\n")
}
