//! Compares proposals with a room's motions.

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::msg::{Text, TextView};
use folkmoot_journal::{Group, Proposal};

use super::types::Question;
use crate::base::context::Context;
use crate::base::query::simplified;
use crate::books::{Party, Payment};
use crate::forum::meetings::motions::adopts_own_text;

/// Whether a proposal has exactly a motion's effects.
pub(super) fn is_same(group: &Group, question: &Question, proposal: &Proposal) -> bool {
    let has_same_text = match (&question.text, &proposal.content.text) {
        (Text::Stored(own), TextView::Stored { text }) => own == text,
        (Text::Linked { sha256: own, .. }, TextView::Linked { sha256, .. }) => own == sha256,
        (Text::None, TextView::None {}) => true,
        _ => false,
    };
    match (question.actions(), proposal.content.actions.as_slice()) {
        ([], []) => has_same_text && question.title == proposal.view.title,
        // In a members-only group, the document's hash is that of the text's salted reference.
        ([Action::AdoptDocument(own)], [Action::AdoptDocument(other)])
            if question.adopts_own_text() =>
        {
            let mut other = other.clone();
            other.sha256.clone_from(&own.sha256);
            let on_chain = group.on_chain().proposal(proposal.view.proposal);
            has_same_text && *own == other && on_chain.is_some_and(adopts_own_text)
        }
        (own, other) => own == other,
    }
}

/// Gives each change of a rule or a bylaw an action of its own. A proposal can change the rules only once, so the changes
/// of several motions share one action.
fn single_changes(actions: &[Action]) -> Vec<Action> {
    let mut all = Vec::new();
    for action in actions {
        match action {
            Action::ChangeRules { version, changes } => {
                all.extend(changes.iter().map(|change| Action::ChangeRules {
                    version: *version,
                    changes: vec![change.clone()],
                }));
            }
            Action::ChangeBylaws(changes) => {
                let single = changes.iter().map(|change| vec![change.clone()]);
                all.extend(single.map(Action::ChangeBylaws));
            }
            other => all.push(other.clone()),
        }
    }
    all
}

/// Returns the rest of `actions`, if they have all of a motion's in order. They must have single changes.
fn without(actions: &[Action], question: &Question) -> Option<Vec<Action>> {
    let own = single_changes(question.actions());
    let mut wanted = own.iter().peekable();
    let mut rest = actions.to_vec();
    rest.retain(|action| wanted.next_if_eq(&action).is_none());
    (!own.is_empty() && wanted.peek().is_none()).then_some(rest)
}

/// Whether `actions` have all of a motion's actions, in order.
pub(super) fn includes(actions: &[Action], question: &Question) -> bool {
    without(&single_changes(actions), question).is_some()
}

/// Splits `actions` into the actions of different motions, and returns those motions' positions. Returns `None` if an
/// action is left over.
pub(super) fn split(questions: &[&Question], actions: &[Action]) -> Option<Vec<usize>> {
    let mut rest = single_changes(actions);
    let mut found = Vec::new();
    for (position, question) in questions.iter().enumerate() {
        if let Some(others) = without(&rest, question) {
            rest = others;
            found.push(position);
        }
    }
    rest.is_empty().then_some(found)
}

#[derive(PartialEq)]
enum Payee<'a> {
    /// A request in the books gets a new record each time, and so another address.
    InBooks(Party),
    Address(&'a str),
}

fn payments<'a>(
    cx: Context<'_>,
    group: &Group,
    actions: &'a [Action],
) -> Vec<(Payee<'a>, &'a [Coin])> {
    let payment = |action: &'a Action| {
        let Action::Spend { to, amount, .. } = action else {
            return None;
        };
        let payee = match Payment::find(cx, group, to).map(|record| record.payee) {
            Some(Party::Named(name)) => Payee::InBooks(Party::Named(simplified(&name))),
            Some(party) => Payee::InBooks(party),
            None => Payee::Address(to),
        };
        Some((payee, amount.as_slice()))
    };
    actions.iter().filter_map(payment).collect()
}

fn has_same_title(question: &Question, proposal: &Proposal) -> bool {
    simplified(&question.title) == simplified(&proposal.view.title)
}

/// Whether a proposal is a new request for a motion's one payment, with its title, its payee and its amount.
pub(super) fn is_same_payment(
    cx: Context<'_>,
    group: &Group,
    question: &Question,
    proposal: &Proposal,
) -> bool {
    let actions = proposal.content.actions.as_slice();
    matches!(
        (question.actions(), actions),
        ([Action::Spend { .. }], [Action::Spend { .. }])
    ) && has_same_title(question, proposal)
        && payments(cx, group, question.actions()) == payments(cx, group, actions)
}

/// Whether a proposal seems to raise a motion again. A title counts only for payments and general decisions, because forms
/// write the other titles.
pub(super) fn resembles(
    cx: Context<'_>,
    group: &Group,
    question: &Question,
    proposal: &Proposal,
) -> bool {
    let actions = proposal.content.actions.as_slice();
    if question.actions().is_empty() {
        return actions.is_empty() && has_same_title(question, proposal);
    }
    if is_same(group, question, proposal) || includes(actions, question) {
        return true;
    }
    let own = payments(cx, group, question.actions());
    if own.is_empty() {
        return false;
    }
    let other = payments(cx, group, actions);
    other
        .iter()
        .any(|payment| own.contains(payment) || has_same_title(question, proposal))
}
