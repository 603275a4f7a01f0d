//! Quotes each row of a list that isn't taken, with its reason and a tick that includes it.

use std::collections::BTreeMap;

use askama::Template;
use folkmoot_input::members::Member;
use folkmoot_words::say;

use super::list_fields::answer_field;
use crate::request::RequestContext;

/// The most characters of a row that are quoted.
const MAX_QUOTED: usize = 200;
/// The most rows that one page quotes. The others are counted.
const MAX_SHOWN: usize = 2_000;
/// More rows than this start out folded.
const MAX_UNFOLDED: usize = 12;

/// The lines of a list's text.
pub(super) struct Lines<'t>(Vec<&'t str>);

impl<'t> Lines<'t> {
    pub(super) fn of(text: &'t str) -> Self {
        Self(text.lines().collect())
    }

    pub(super) const fn count(&self) -> usize {
        self.0.len()
    }

    pub(super) fn quote(&self, req: &RequestContext, line: usize) -> String {
        let text = self.0.get(row_number(line, self.count()) - 1);
        let text = text.copied().unwrap_or_default().trim();
        let start: String = text.chars().take(MAX_QUOTED).collect();
        req.words.quoted(&start.replace('\t', " "))
    }
}

/// Returns the row that a person is on. The second person in a row has a line beyond the end of the text.
pub(super) fn row_number(line: usize, line_count: usize) -> usize {
    line.saturating_sub(1) % line_count.max(1) + 1
}

/// A row that is left out unless it is ticked.
pub(super) struct Omission {
    /// A sentence.
    pub(super) reason: String,
    /// `None` if the row has no valid name.
    pub(super) person: Option<Member>,
}

struct QuotedRow {
    text: String,
    /// The checkbox's name, and whether it is ticked.
    tick: Option<(String, bool)>,
}

#[derive(Default, Template)]
#[template(path = "components/list_rows.html")]
pub(super) struct LeftOutRows {
    heading: String,
    hint: String,
    rows: Vec<QuotedRow>,
    more: Option<String>,
    is_unfolded: bool,
}

impl askama::filters::HtmlSafe for LeftOutRows {}

impl LeftOutRows {
    /// `omissions` are by line. Also returns the people whose rows are ticked.
    pub(super) fn new(
        req: &RequestContext,
        lines: &Lines<'_>,
        omissions: BTreeMap<usize, Omission>,
    ) -> (Self, Vec<Member>) {
        let words = &req.words;
        let count = omissions.len();
        let mut rows = Vec::new();
        let mut included = Vec::new();
        for (line, Omission { reason, person }) in omissions.into_iter().take(MAX_SHOWN) {
            let quoted = lines.quote(req, line);
            let mut tick = None;
            if let Some(person) = person {
                let field = answer_field(&format!("row {line} {}", person.name));
                let is_ticked = !req.form_value(&field).is_empty();
                included.extend(is_ticked.then_some(person));
                tick = Some((field, is_ticked));
            }
            let row = row_number(line, lines.count());
            let text = words.list_row(row, &quoted, &reason);
            rows.push(QuotedRow { text, tick });
        }
        let more = count - rows.len();
        let shown = Self {
            heading: say!(words, "list-rows-heading", count = count),
            hint: req.t("list-rows-hint"),
            rows,
            more: (more > 0).then(|| say!(words, "list-others", count = more)),
            is_unfolded: count <= MAX_UNFOLDED,
        };
        (shown, included)
    }
}
