//! Shows the differences between versions of a proposal or a charter.

use std::collections::BTreeMap;

use askama::Template;
use cosmwasm_std::HexBinary;
use folkmoot_api::action::{Action, ActionKind};
use folkmoot_api::changes::apply_rules;
use folkmoot_api::charter::{CharterSpec, Procedure, Stage};
use folkmoot_api::msg::{ContentView, TextView};
use folkmoot_journal::{Group, Proposal};
use folkmoot_services::oversight::{add_review, names_overseer};
use folkmoot_services::rules::Rulebook;
use folkmoot_words::{Change, Words, changes, say};

use crate::ui::Sentence;

/// A longer text is compared as a single line, because the cost of a diff is quadratic in the number of lines.
const MAX_COMPARED: usize = 300;

/// The lines that differ, each with its CSS class.
#[derive(Template)]
#[template(path = "components/changes.html")]
pub(crate) struct Changes {
    lines: Vec<(&'static str, Sentence)>,
    /// A sentence that sums up all the lines, and the label of the fold that then holds them.
    summary: Option<(Sentence, String)>,
    /// The heading that a page shows in place of a voting rule's title. Minutes are signed, and so keep the title.
    headings: BTreeMap<String, String>,
}

impl askama::filters::HtmlSafe for Changes {}

impl Changes {
    fn new(words: &Words, changes: Vec<Change>) -> Self {
        if changes.is_empty() {
            return Self {
                lines: vec![("muted", Sentence::verbatim(say!(words, "no-change")))],
                summary: None,
                headings: BTreeMap::new(),
            };
        }
        // A proposal's title and text are quoted, and stay as their author wrote them.
        let quotation_mark = words.quoted("").chars().next();
        let sentence = |key: &str, line: String| {
            let text = say!(words, key, line = line);
            if line.chars().next() == quotation_mark {
                Sentence::verbatim(text)
            } else {
                Sentence::folded(words, text)
            }
        };
        let lines = changes.into_iter().map(|change| match change {
            Change::Within(title) => ("lead", Sentence::verbatim(title)),
            Change::Removed(line) => ("removed", sentence("line-removed", line)),
            Change::Added(line) => ("added", sentence("line-added", line)),
        });
        Self {
            lines: lines.collect(),
            summary: None,
            headings: BTreeMap::new(),
        }
    }

    fn heading_for(&self, line: &Sentence) -> Option<&String> {
        self.headings.get(&line.text)
    }

    /// Returns a heading, and the rules or bylaws that an action names, each before and after.
    pub(crate) fn named(words: &Words, group: Option<&Group>, action: &Action) -> (String, Self) {
        let mut lines = Vec::new();
        let mut review = None;
        let mut headings = BTreeMap::new();
        let mut heading = "change-rules-summary";
        if let Action::ChangeRules { version, changes } = action {
            if let Some(before) = group.and_then(|group| group.state.about.charter_of(*version))
                && let Ok(after) = apply_rules(before, changes)
            {
                lines = without_renumbering(words.charter_changes(before, &after));
                headings = plain_headings(words, before, &after);
                let beside = words.changes_beside_charter(changes);
                review = only_added_review(before, &after, &lines).filter(|_| beside.is_empty());
                lines.extend(beside);
            }
            if lines.is_empty() {
                lines.extend(words.rule_changes(changes).into_iter().map(Change::Added));
            }
        } else if let Action::ChangeBylaws(changes) = action {
            heading = "change-bylaws-summary";
            for change in changes {
                lines.push(Change::Removed(words.bylaw(&change.from)));
                lines.push(Change::Added(words.bylaw(&change.to)));
            }
        }
        let mut shown = Self {
            headings,
            ..Self::new(words, lines)
        };
        if let Some(review) = review {
            heading = "rules-add-review";
            let label = say!(words, "rules-read-changes");
            shown.summary = Some((Sentence::folded(words, review), label));
        }
        (say!(words, heading), shown)
    }

    /// Returns plain text. A heading loses its number, which would look like that of an agenda's item.
    pub(super) fn into_lines(self) -> impl Iterator<Item = String> {
        self.lines
            .into_iter()
            .map(|(class, sentence)| match sentence.text.split_once(". ") {
                Some((number, title)) if class == "lead" && number.parse::<u32>().is_ok() => {
                    format!("({title})")
                }
                _ => sentence.text,
            })
    }

    pub(crate) fn of_rulebook(words: &Words, before: &Rulebook, after: &Rulebook) -> Self {
        let mut lines = without_renumbering(words.charter_changes(&before.charter, &after.charter));
        lines.extend(words.special_changes(&before.special, &after.special));
        if before.bylaws != after.bylaws {
            let sentences = |rules: &Rulebook| {
                rules
                    .bylaws
                    .iter()
                    .flat_map(|bylaws| words.bylaws(bylaws))
                    .collect::<Vec<_>>()
            };
            lines.push(Change::Within(say!(words, "bylaws-heading")));
            lines.extend(changes(&sentences(before), &sentences(after)));
        }
        if before.meetings != after.meetings {
            let action = words.action(&Action::SetMeetingRules(after.meetings));
            lines.push(Change::Within(say!(words, "page-meetings")));
            lines.push(Change::Added(words.capitalised(&action)));
        }
        Self {
            headings: plain_headings(words, &before.charter, &after.charter),
            ..Self::new(words, lines)
        }
    }

    pub(crate) fn of_charter(words: &Words, before: &CharterSpec, after: &CharterSpec) -> Self {
        Self {
            headings: plain_headings(words, before, after),
            ..Self::new(words, words.charter_changes(before, after))
        }
    }
}

/// Maps a title such as "1. budget: payments" to the heading in the table of rules, such as "Payments". A rule that is
/// renamed or moved keeps its titles, because only they show that change.
fn plain_headings(
    words: &Words,
    before: &CharterSpec,
    after: &CharterSpec,
) -> BTreeMap<String, String> {
    let mut headings = BTreeMap::new();
    for charter in [before, after] {
        for (number, procedure) in (1..).zip(&charter.procedures) {
            let title = words.procedure(number, procedure, None).title;
            headings.insert(title, words.procedure_heading(number, procedure));
        }
    }
    let all: Vec<_> = headings.values().cloned().collect();
    headings.retain(|_, heading| all.iter().filter(|other| *other == heading).count() == 1);
    headings
}

/// Returns the line that describes a new review of payments, if that review is the only change. No other change may be
/// folded away, because voters could overlook it.
fn only_added_review(
    before: &CharterSpec,
    after: &CharterSpec,
    lines: &[Change],
) -> Option<String> {
    let mut reviews = after.procedures.iter().flat_map(Procedure::refers);
    let review = reviews.find(|review| !names_overseer(before, &review.house))?;
    let mut expected = before.clone();
    let stage = Stage::Refer(review.clone());
    add_review(&mut expected, ActionKind::Spend, "payments", &stage);
    if expected != *after || review.min_height_delta > 0 {
        return None;
    }
    lines.iter().find_map(|change| match change {
        Change::Added(line) if line.contains(&review.house) => Some(line.clone()),
        _ => None,
    })
}

/// Leaves out a procedure that only gets another number, because a new one is inserted before it.
fn without_renumbering(changes: Vec<Change>) -> Vec<Change> {
    let is_within = |change: &Change| matches!(change, Change::Within(_));
    let sections: Vec<_> = changes.chunk_by(|_, next| !is_within(next)).collect();
    let is_renumbered = |section: &[Change]| {
        sections
            .iter()
            .any(|other| is_moved(section, other) || is_moved(other, section))
    };
    let kept = sections.iter().filter(|section| !is_renumbered(section));
    kept.flat_map(|section| section.iter().cloned()).collect()
}

/// Whether one section removes exactly the lines that another adds, under the same title apart from its number.
fn is_moved(old: &[Change], new: &[Change]) -> bool {
    fn name(title: &str) -> &str {
        title.trim_start_matches(char::is_numeric)
    }
    old.len() == new.len()
        && old.iter().zip(new).all(|pair| match pair {
            (Change::Within(old), Change::Within(new)) => name(old) == name(new),
            (Change::Removed(old), Change::Added(new)) => old == new,
            _ => false,
        })
}

/// The changes that one amendment made to a proposal.
pub(crate) struct Version {
    pub(crate) title: String,
    /// False if the site lacks one of the two texts, so that only the titles are compared.
    pub(crate) is_complete: bool,
    pub(crate) changes: Changes,
}

/// Returns a proposal's amendments, newest first.
pub(crate) fn versions(words: &Words, group: &Group, proposal: &Proposal) -> Vec<Version> {
    let view = &proposal.view;
    let seen = |hash: String| group.timeline(view.proposal)?.contents.get(&hash);
    let earlier = proposal
        .versions
        .iter()
        .map(|one| (one.version, &one.title, seen(one.content_hash.to_hex())));
    let all: Vec<_> = earlier
        .chain([(view.version, &view.title, Some(&proposal.content))])
        .collect();
    let versions = all.windows(2).rev().map(|pair| {
        let ((_, old_title, old), (version, new_title, new)) = (pair[0], pair[1]);
        let (old, new) = old.zip(new).unzip();
        let changes = changes(&lines(words, old_title, old), &lines(words, new_title, new));
        Version {
            title: say!(words, "version-changed", version = version),
            is_complete: old.is_some(),
            changes: Changes::new(words, changes),
        }
    });
    versions.collect()
}

fn lines(words: &Words, title: &str, content: Option<&ContentView>) -> Vec<String> {
    let mut lines = vec![words.quoted(title)];
    let Some(ContentView { text, actions }) = content else {
        return lines;
    };
    let checksum = |hash: &HexBinary| say!(words, "text-checksum", hash = hash.to_hex());
    match text {
        TextView::None {} => {}
        TextView::Stored { text } if text.lines().count() > MAX_COMPARED => {
            lines.push(words.quoted(text))
        }
        TextView::Stored { text } => lines.extend(text.lines().map(|line| words.quoted(line))),
        TextView::Carried { sha256 } => lines.push(checksum(sha256)),
        TextView::Linked { uri, sha256 } => lines.extend([words.foreign(uri), checksum(sha256)]),
    }
    lines.extend(
        actions
            .iter()
            .flat_map(|action| words.action_in_full(action)),
    );
    lines
}
