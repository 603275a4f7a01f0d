//! The title field of a proposal form.

use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::Group;

use crate::discussion::threads;
use crate::rules::editor;
use crate::rules::updates::Update;
use crate::ui::Form;
use crate::{elections, paths};

/// The kinds whose other fields don't say what the proposal is for.
const ASK_FOR_TITLE: [&str; 5] = ["statement", "spend", "spend-several", "document", "reword"];
/// The query parameters that fill in somebody's own title, which the proposer may want to edit.
const SOURCES: [&str; 3] = ["amends", "poll", threads::PARAMETER];

/// Adds the field, which most forms hide. Returns `None` if the title has to be written from the proposal's actions.
pub(super) fn read(form: &mut Form<'_>, group: &Group, kind: &str) -> Option<String> {
    let req = form.req;
    if ASK_FOR_TITLE.contains(&kind) {
        return form.line("title", MAX_TITLE);
    }
    let standard = match kind {
        "rule" => Some(editor::title(req, group)),
        _ if Update::of_kind(kind).is_some() => Some(req.words.term("title", kind)),
        _ => elections::forms::title(req, group, kind),
    };
    if let Some(title) = &standard {
        form.preset("title", title);
    }
    let posted = form.optional(|form| form.line("title", MAX_TITLE));
    // A prepared link's author chose its title, so the proposer must see it.
    if kind != paths::PREPARED && SOURCES.iter().all(|name| req.query_param(name).is_empty()) {
        form.hide(&["title"]);
    }
    posted.or(standard)
}
