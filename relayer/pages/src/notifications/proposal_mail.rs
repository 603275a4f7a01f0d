//! Describes a proposal for a subscriber who has chosen details.

use folkmoot_api::msg::TextView;
use folkmoot_journal::{Group, Proposal};
use folkmoot_words::say;

use crate::describe::effects::Effects;
use crate::meetings::wording::proposer;
use crate::request::RequestContext;

/// The most characters of a proposal's text that a mail quotes.
const MAX_QUOTED: usize = 400;

pub(super) fn lines(req: &RequestContext, group: &Group, proposal: &Proposal) -> Vec<String> {
    let model = req.model_with_original(group, proposal);
    let content = model.content(group, proposal).map(|(_, content)| content);
    let mut lines = Vec::new();
    if let Some(name) = proposer(req, group, proposal) {
        lines.push(say!(req.words, "mail-proposed-by", name = name));
    }
    if let Some(TextView::Stored { text }) = content.map(|content| &content.text) {
        lines.push(req.words.quoted(&start_of(text)));
    }
    if content.is_none_or(|content| !content.actions.is_empty()) {
        lines.extend(Effects::of(req, group, proposal).into_summaries());
    }
    lines
}

/// Returns one line, so that a proposer can't imitate the rest of the mail.
fn start_of(text: &str) -> String {
    let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
    let Some((end, _)) = line.char_indices().nth(MAX_QUOTED) else {
        return line;
    };
    let start = &line[..end];
    let whole_words = start.rsplit_once(' ').map_or(start, |(words, _)| words);
    format!("{whole_words}…")
}
