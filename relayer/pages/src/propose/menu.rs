//! The screen behind the New button. Every other proposal starts on the page of the thing that it changes.

use askama::Template;
use folkmoot_journal::Group;

use crate::describe::offers::can_work;
use crate::describe::titles;
use crate::discussion::threads;
use crate::elections::setup::can_elect;
use crate::invitations::propose::needs_vote;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Buttons, Icon, Page, Text};

/// The kinds of proposal that a meeting, a discussion or an objection usually leads to.
const FOLLOW_UPS: [(&str, Icon); 5] = [
    ("statement", Icon::Vote),
    ("spend", Icon::Money),
    ("rule", Icon::Rules),
    ("document", Icon::Document),
    ("election", Icon::Person),
];

#[derive(Template)]
#[template(path = "screens/new_proposal.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    title: String,
    /// Further ways to write a new version, when a proposal is being amended.
    amendments: Buttons,
    /// Each link has its description as its note.
    choices: Vec<(Icon, Text)>,
}

pub(crate) fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let amended = req.amended(group);
    let source = amended.map_or(threads::PARAMETER, |_| "amends");
    let mut passed_on =
        Vec::from([source, paths::MEETING].map(|name| (name, req.query_param(name))));
    passed_on.retain(|(_, value)| !value.is_empty());
    let (title, choices) = match amended {
        Some(_) => ("propose-amend", follow_ups(req, group, &passed_on)),
        None if passed_on.is_empty() => ("new-heading", everyday(req, group)),
        None => ("page-propose", follow_ups(req, group, &passed_on)),
    };
    let mut amendments = Vec::new();
    if let Some(old) = amended {
        amendments.push(req.propose_link(group, "reword", &passed_on));
        let same_kind = old.content.actions.first().and_then(titles::form_of);
        amendments.extend(same_kind.and_then(|kind| req.offer(group, kind, &passed_on)));
    }
    let mut page = Page::new(req, req.t(title));
    page.screen(&Screen {
        req,
        title: req.t(title),
        amendments: Buttons::new(amendments),
        choices,
    });
    page.finish()
}

fn everyday(req: &RequestContext, group: &Group) -> Vec<(Icon, Text)> {
    let choice = |name: &str, page: &str| {
        let href = paths::below(group.address(), page);
        Text::link(req.words.term("new-choice", name), href).noted(req.words.term("menu", name))
    };
    let mut choices = vec![
        (Icon::Comment, choice("discussion", "threads/new")),
        (Icon::Vote, choice("statement", "propose/statement")),
    ];
    if can_work(req, group, "spend") {
        choices.push((Icon::Money, choice("spend", "propose/spend")));
    }
    choices.push((Icon::Check, choice("poll", "polls")));
    choices
}

/// `passed_on` are the query parameters that name the proposal's source.
fn follow_ups(
    req: &RequestContext,
    group: &Group,
    passed_on: &[(&str, &str)],
) -> Vec<(Icon, Text)> {
    let offers_election = can_elect(group) && req.amended(group).is_none();
    let mut choices = Vec::new();
    for (kind, icon) in FOLLOW_UPS {
        if can_work(req, group, kind) && (kind != "election" || offers_election) {
            let link = req.propose_link(group, kind, passed_on);
            choices.push((icon, link.noted(req.words.term("menu", kind))));
        }
    }
    let meeting = req.query_param(paths::MEETING);
    if !meeting.is_empty() && needs_vote(req, group) {
        let (page, label, about) = if group.is_federation() {
            (
                "federation/admit",
                "federation-form-admit",
                "room-admit-coop-about",
            )
        } else {
            ("invitations", "room-admit", "room-admit-about")
        };
        let form = paths::below(group.address(), page);
        let link = req.link(label, paths::with(&form, &[(paths::MEETING, meeting)]));
        choices.push((Icon::Person, link.noted(req.t(about))));
    }
    choices
}
