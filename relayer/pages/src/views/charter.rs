//! The page that explains a group's charter.

use folkmoot_api::charter::CharterSpec;
use folkmoot_journal::Group;
use folkmoot_words::Seated;

use super::diff::show_changes;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Block, Page, Text};

pub(crate) fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let about = &group.state.about;
    let mut page = Page::named(req, "charter");
    page.facts([("version", Text::of(about.charter.version))]);
    page.buttons([req.link(
        "propose-rule",
        paths::below(group.address(), "propose/rule"),
    )]);
    explain(&mut page, &about.charter.charter, Some(seated(group)));
    if let Some(before) = about.earlier_charters.last() {
        page.heading("last-change");
        charter_diff(&mut page, &before.charter, &about.charter.charter);
    }
    page.finish()
}

pub(crate) fn explain(page: &mut Page<'_>, charter: &CharterSpec, seated: Option<Seated>) {
    for section in page.req.words.explain(charter, seated) {
        page.add(Block::Heading(section.title.into()));
        page.list(section.lines);
    }
}

pub(super) fn seated(group: &Group) -> Seated {
    let view = &group.state.about.group;
    Seated {
        all: view.electorate,
        groups: view.group_electorate,
    }
}

pub(super) fn charter_diff(page: &mut Page<'_>, before: &CharterSpec, after: &CharterSpec) {
    show_changes(page, page.req.words.charter_changes(before, after));
}
