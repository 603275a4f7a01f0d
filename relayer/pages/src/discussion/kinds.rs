//! The tabs that lead to the form for each kind of discussion.

use folkmoot_journal::Group;
use folkmoot_services::discussion::tasks;

use crate::paths;
use crate::request::RequestContext;
use crate::ui::Text;

pub(super) fn tabs(req: &RequestContext, group: &Group, current: &str) -> Vec<(Text, bool)> {
    let mut forms = vec![
        ("thread", "threads/new"),
        ("announcement", "threads/announce"),
        ("round", "threads/round"),
    ];
    if tasks::may_give(req.services(), group) {
        forms.push(("task", "threads/task"));
    }
    let tabs = forms.into_iter().map(|(kind, page)| {
        let href = paths::below(group.address(), page);
        let link = Text::link(req.words.term("kind-of", kind), href);
        (link, kind == current)
    });
    tabs.collect()
}
