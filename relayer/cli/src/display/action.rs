//! Describes actions and adopted documents.

use folkmoot_api::action::Action;
use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::msg::DocumentView;
use folkmoot_words::{Words, say};

use super::charter::charter;
use super::locale::locale;
use super::sanitize;
use crate::output::indent;

/// Describes an action. One that contains a charter or a proposal takes several lines.
pub fn action_in(words: &Words, action: &Action) -> String {
    let mut lines = vec![words.action(action)];
    match action {
        Action::AmendCharter { charter: next, .. } => lines.push(indent(&charter(words, next))),
        Action::ProposeUpstream { group, proposal } => {
            let (above, actions) = (words.within(group), &proposal.actions);
            lines.push(if actions.is_empty() {
                say!(words, "cli-statement")
            } else {
                words.list(actions.iter().map(|one| action_in(&above, one)))
            });
            return lines.join(" ");
        }
        Action::AmendMotion { wording, .. } => {
            lines.extend(
                wording
                    .actions
                    .iter()
                    .map(|one| indent(&action_in(words, one))),
            );
        }
        Action::AdoptBylaws(next) => {
            return format!("adopt these bylaws:\n{}", indent(&bylaws(next).join("\n")));
        }
        Action::ChangeBylaws(changes) => {
            return format!(
                "change these bylaws:\n{}",
                indent(&words.bylaw_changes(changes).join("\n"))
            );
        }
        Action::AdoptDocument(document) => {
            let answers = document.answers.iter();
            lines.extend(answers.map(|one| indent(&words.answer(one))));
        }
        Action::FoundSubgroup(subgroup) => {
            let seats = subgroup.seats.iter();
            lines.extend(seats.map(|seat| indent(&words.new_seat(seat))));
            lines.push(say!(words, "cli-and-charter"));
            lines.push(indent(&charter(words, &subgroup.charter)));
        }
        _ => {}
    }
    lines.join("\n")
}

/// Describes bylaws, with a line for each rule and one for the ballot box.
pub fn bylaws(bylaws: &Bylaws) -> Vec<String> {
    let mut lines = locale().bylaws(bylaws);
    lines.push(format!(
        "The ballot box is {}.",
        sanitize::line(&bylaws.ballot_box)
    ));
    lines
}

/// Describes a version of a document, and the decision that adopted it.
pub fn adopted_document(view: &DocumentView) -> String {
    let (words, view) = (locale(), &sanitize::sanitized(view));
    let (kind, version, title) = (words.document(&view.kind), view.version, &view.title);
    let (id, at) = (view.proposal, words.instant(view.at));
    let seats = words.list(view.parties.iter().map(ToString::to_string));
    let adopted = if view.parties.is_empty() {
        "cli-adopted"
    } else {
        "cli-adopted-between"
    };
    let mut lines = vec![
        say!(
            words,
            "cli-document",
            kind = kind,
            version = version,
            title = title
        ),
        format!("  {}", view.uri),
        format!("  sha-256 {}", view.sha256),
        indent(&say!(words, adopted, id = id, seats = seats, at = at)),
    ];
    lines.extend(view.answers.iter().map(|one| indent(&words.answer(one))));
    lines.join("\n")
}
