//! Compares two texts or two charters by line or by word.

#![expect(
    missing_docs,
    reason = "an item has a comment only where its name and type say too little"
)]

use std::time::{Duration, Instant};

use folkmoot_api::action::Action;
use folkmoot_api::changes::RuleChange;
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::special_rules::SpecialRules;
use similar::{Algorithm, ChangeTag, DiffTag, capture_diff_slices_deadline};

use crate::explain::Section;
use crate::words::Words;

/// After this time, the algorithm settles for a diff that may not be minimal.
const DIFF_TIMEOUT: Duration = Duration::from_millis(200);

/// One line of a diff.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Change {
    /// The title of the section that contains the following changes.
    Within(String),
    /// A line that is only in the old version.
    Removed(String),
    /// A line that is only in the new version.
    Added(String),
}

/// Returns the items that differ, each with `true` if it was added and `false` if it was removed.
fn differing<T: Ord + std::hash::Hash + Clone>(old: &[T], new: &[T]) -> Vec<(bool, T)> {
    let steps = capture_diff_slices_deadline(
        Algorithm::Myers,
        old,
        new,
        Some(Instant::now() + DIFF_TIMEOUT),
    );
    let all = steps
        .iter()
        .flat_map(|step| step.iter_changes(old, new))
        .filter(|one| one.tag() != ChangeTag::Equal);
    all.map(|one| (one.tag() == ChangeTag::Insert, one.value()))
        .collect()
}

fn change((is_new, line): (bool, String)) -> Change {
    if is_new {
        Change::Added(line)
    } else {
        Change::Removed(line)
    }
}

/// Returns the lines that were removed or added.
pub fn changes(old: &[String], new: &[String]) -> Vec<Change> {
    differing(old, new).into_iter().map(change).collect()
}

/// A run of words in the comparison of two texts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Passage {
    Kept(String),
    Removed(String),
    Added(String),
}

/// Compares two texts word by word. The passages cover both texts in full, with their spaces.
pub fn changed_words(old: &str, new: &str) -> Vec<Passage> {
    let old: Vec<_> = old.split_inclusive(char::is_whitespace).collect();
    let new: Vec<_> = new.split_inclusive(char::is_whitespace).collect();
    let deadline = Some(Instant::now() + DIFF_TIMEOUT);
    let mut passages = Vec::new();
    for step in capture_diff_slices_deadline(Algorithm::Myers, &old, &new, deadline) {
        let (tag, removed, added) = step.as_tag_tuple();
        if tag == DiffTag::Equal {
            passages.push(Passage::Kept(new[added].concat()));
            continue;
        }
        if !removed.is_empty() {
            passages.push(Passage::Removed(old[removed].concat()));
        }
        if !added.is_empty() {
            passages.push(Passage::Added(new[added].concat()));
        }
    }
    passages
}

fn section_changes(old: Vec<Section>, new: Vec<Section>) -> Vec<Change> {
    let mut all = Vec::new();
    let mut within = String::new();
    for (is_new, (title, line)) in differing(&sentences(old), &sentences(new)) {
        if title != within {
            within.clone_from(&title);
            all.push(Change::Within(title));
        }
        all.push(change((is_new, line)));
    }
    all
}

/// Returns each sentence with the title of its section.
fn sentences(sections: Vec<Section>) -> Vec<(String, String)> {
    let mut all = Vec::new();
    for Section { title, lines } in sections {
        all.extend(lines.into_iter().map(|line| (title.clone(), line)));
    }
    all
}

impl Words {
    /// Compares the explanations of two charters, sentence by sentence.
    pub fn charter_changes(&self, old: &CharterSpec, new: &CharterSpec) -> Vec<Change> {
        section_changes(self.explain(old, None), self.explain(new, None))
    }

    /// Compares the explanations of two sets of special rules.
    pub fn special_changes(&self, old: &SpecialRules, new: &SpecialRules) -> Vec<Change> {
        section_changes(self.explain_special(old), self.explain_special(new))
    }

    /// Returns the part of these changes that a comparison of charters misses.
    pub fn changes_beside_charter(&self, changes: &[RuleChange]) -> Vec<Change> {
        let lines = changes.iter().flat_map(|change| match change {
            RuleChange::SpecialRules { from, to } => self.special_changes(from, to),
            _ => Vec::new(),
        });
        lines.collect()
    }

    /// Describes an action and its nested content, one sentence per line.
    pub fn action_in_full(&self, action: &Action) -> Vec<String> {
        let charter = |charter| {
            sentences(self.explain(charter, None))
                .into_iter()
                .map(|(title, line)| format!("{title}: {line}"))
        };
        let mut lines = vec![self.action(action)];
        match action {
            Action::AmendCharter { charter: new, .. } => lines.extend(charter(new)),
            Action::FoundSubgroup(new) => lines.extend(
                new.seats
                    .iter()
                    .map(|seat| self.new_seat(seat))
                    .chain(charter(&new.charter)),
            ),
            Action::AdoptDocument(document) => {
                lines.extend(document.answers.iter().map(|answer| self.answer(answer)))
            }
            Action::AmendMotion { wording, .. } => {
                let actions = wording.actions.iter();
                lines.extend(actions.flat_map(|one| self.action_in_full(one)))
            }
            Action::ProposeUpstream { group, proposal } => lines.extend(
                proposal
                    .actions
                    .iter()
                    .flat_map(|one| self.within(group).action_in_full(one)),
            ),
            _ => {}
        }
        lines
    }
}
