//! The picture of a joint decision: a row of groups whose results flow into one.

use askama::Template;
use folkmoot_words::{Words, say};

use super::group_card::GroupCard;
use super::joint::Node;
use crate::ui::Tone;

/// The most cards that fit side by side on a phone.
const MAX_CARDS: usize = 3;
/// The width of the drawing between the cards and the result, as in its `viewBox`.
const WIDTH: usize = 600;

#[derive(Template)]
#[template(path = "screens/flow.html")]
pub(super) struct Flow {
    /// The pictures of those shown groups that are joint groups themselves.
    branches: Vec<Branch>,
    cards: Vec<GroupCard>,
    lines: Vec<Line>,
    result: GroupCard,
    others: Option<Others>,
}

impl askama::filters::HtmlSafe for Flow {}

struct Branch {
    id: String,
    summary: String,
    is_open: bool,
    flow: Flow,
}

/// The groups that the last card stands for.
struct Others {
    id: String,
    summary: String,
    cards: Vec<GroupCard>,
    branches: Vec<Branch>,
}

struct Line {
    class: &'static str,
    start: usize,
    end: usize,
}

impl Flow {
    pub(super) fn of(words: &Words, joint: &Node) -> Self {
        Self::with_id(words, joint, "flow")
    }

    /// The IDs let the browser keep a fold open when the picture is replaced.
    fn with_id(words: &Words, joint: &Node, id: &str) -> Self {
        let mut shown: Vec<_> = joint.children.iter().enumerate().collect();
        let mut folded = Vec::new();
        if shown.len() > MAX_CARDS {
            shown.sort_by_key(|(_, node)| !node.concerns_reader);
            folded = shown.split_off(MAX_CARDS - 1);
        }
        let mut cards = cards_of(&shown);
        let others = (!folded.is_empty()).then(|| Others {
            id: format!("{id}-others"),
            summary: say!(words, "flow-show-others", count = folded.len()),
            cards: cards_of(&folded),
            branches: branches_of(words, &folded, id),
        });
        if let Some(others) = &others {
            cards.push(GroupCard::summary(words, &others.cards));
        }
        Self {
            branches: branches_of(words, &shown, id),
            lines: lines(&cards),
            cards,
            result: joint.card.clone(),
            others,
        }
    }
}

fn cards_of(nodes: &[(usize, &Node)]) -> Vec<GroupCard> {
    nodes.iter().map(|(_, node)| node.card.clone()).collect()
}

fn branches_of(words: &Words, nodes: &[(usize, &Node)], parent_id: &str) -> Vec<Branch> {
    let joint_groups = nodes.iter().filter(|(_, node)| !node.children.is_empty());
    let branches = joint_groups.map(|(place, node)| {
        let id = format!("{parent_id}-{place}");
        Branch {
            summary: say!(words, "flow-inside", group = node.card.name.label),
            is_open: node.children.iter().any(|child| child.concerns_reader),
            flow: Flow::with_id(words, node, &id),
            id,
        }
    });
    branches.collect()
}

/// Leads from the middle of each card into the middle third of the drawing.
fn lines(cards: &[GroupCard]) -> Vec<Line> {
    let lines = cards.iter().enumerate().map(|(place, card)| {
        let start = (2 * place + 1) * WIDTH / (2 * cards.len());
        Line {
            class: match card.tone() {
                Tone::Good => "for",
                Tone::Bad => "against",
                Tone::Neutral | Tone::Warn | Tone::Info => "neither",
            },
            start,
            end: (WIDTH + start) / 3,
        }
    });
    lines.collect()
}
