//! Shows the differences between versions of a proposal or a charter.

use folkmoot_api::msg::{ContentView, TextView};
use folkmoot_journal::{Group, Proposal};
use folkmoot_words::{Change, Words, changes, say};

use crate::ui::{Page, Text};

/// A longer text is compared as a single line, because the cost of a diff is quadratic in the number of lines.
const MAX_COMPARED: usize = 300;

pub(super) fn show_changes(page: &mut Page<'_>, changes: Vec<Change>) {
    let words = &page.req.words;
    if changes.is_empty() {
        page.say("no-change");
    }
    for change in changes {
        page.text(match change {
            Change::Within(title) => Text::from(title).styled("lead"),
            Change::Removed(line) => {
                Text::from(say!(words, "line-removed", line = line)).styled("removed")
            }
            Change::Added(line) => {
                Text::from(say!(words, "line-added", line = line)).styled("added")
            }
        });
    }
}

/// Shows what each amendment of a proposal changed.
pub(super) fn versions(page: &mut Page<'_>, group: &Group, proposal: &Proposal) {
    let (words, view) = (&page.req.words, &proposal.view);
    let seen = |hash: String| group.timeline(view.proposal)?.contents.get(&hash);
    let earlier = proposal
        .versions
        .iter()
        .map(|one| (one.version, &one.title, seen(one.content_hash.to_hex())));
    let all: Vec<_> = earlier
        .chain([(view.version, &view.title, Some(&proposal.content))])
        .collect();
    if all.len() > 1 {
        page.heading("versions");
    }
    page.cards(all.windows(2).rev(), |page, pair| {
        let ((_, old_title, old), (version, new_title, new)) = (pair[0], pair[1]);
        page.text(Text::from(say!(words, "version-changed", version = version)).styled("lead"));
        let (old, new) = old.zip(new).unzip();
        if old.is_none() {
            page.say("version-unknown");
        }
        show_changes(
            page,
            changes(&lines(words, old_title, old), &lines(words, new_title, new)),
        );
    });
}

fn lines(words: &Words, title: &str, content: Option<&ContentView>) -> Vec<String> {
    let mut lines = vec![words.quoted(title)];
    let Some(ContentView { text, actions }) = content else {
        return lines;
    };
    match text {
        TextView::None {} => {}
        TextView::Stored { text } if text.lines().count() > MAX_COMPARED => {
            lines.push(words.quoted(text))
        }
        TextView::Stored { text } => lines.extend(text.lines().map(|line| words.quoted(line))),
        TextView::Carried { sha256 } => lines.push(sha256.to_hex()),
        TextView::Linked { uri, sha256 } => lines.extend([words.foreign(uri), sha256.to_hex()]),
    }
    lines.extend(
        actions
            .iter()
            .flat_map(|action| words.action_in_full(action)),
    );
    lines
}
