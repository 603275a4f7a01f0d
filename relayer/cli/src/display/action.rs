//! Describes actions and adopted documents.

use folkmoot_api::action::Action;
use folkmoot_api::msg::DocumentView;
use folkmoot_words::Words;

use super::charter::charter;
use super::locale::locale;
use super::{numbers, sanitize};
use crate::output::indent;

/// Describes an action without any names.
#[cfg(test)]
pub fn action(action: &Action) -> String {
    action_in(locale(), action)
}

/// Describes an action. One that contains a charter or a proposal takes several lines.
pub fn action_in(words: &Words, action: &Action) -> String {
    let mut lines = vec![words.action(action)];
    match action {
        Action::AmendCharter { charter: next, .. } => lines.push(indent(&charter(words, next))),
        Action::ProposeUpstream { group, proposal } => {
            let actions: Vec<String> = proposal
                .actions
                .iter()
                .map(|one| action_in(&words.within(group), one))
                .collect();
            lines.push(numbers::list(&actions, "a statement, without actions"));
            return lines.join(" ");
        }
        Action::AdoptDocument(document) => lines.extend(
            document
                .answers
                .iter()
                .map(|one| indent(&words.answer(one))),
        ),
        Action::FoundSubgroup(subgroup) => {
            lines.extend(
                subgroup
                    .seats
                    .iter()
                    .map(|seat| indent(&words.new_seat(seat))),
            );
            lines.extend([
                "and the charter".to_owned(),
                indent(&charter(words, &subgroup.charter)),
            ]);
        }
        _ => {}
    }
    lines.join("\n")
}

/// Describes a version of a document, and the decision that adopted it.
pub fn adopted_document(view: &DocumentView) -> String {
    let view = &sanitize::sanitized(view);
    let between = match view.parties.as_slice() {
        [] => String::new(),
        seats => {
            let seats: Vec<String> = seats.iter().map(ToString::to_string).collect();
            format!(" between seats {}", numbers::list(&seats, ""))
        }
    };
    let mut lines = vec![
        format!(
            "{}, version {}: {}",
            locale().document(&view.kind),
            view.version,
            view.title
        ),
        format!("  {}", view.uri),
        format!("  sha-256 {}", view.sha256),
        format!(
            "  adopted by proposal {}{between} on {}",
            view.proposal,
            numbers::instant(view.at)
        ),
    ];
    lines.extend(view.answers.iter().map(|one| indent(&locale().answer(one))));
    lines.join("\n")
}
