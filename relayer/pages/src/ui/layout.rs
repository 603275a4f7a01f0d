//! Renders a page inside the site's layout: navigation, notices and footer.

use askama::Template;
use axum::http::StatusCode;
use folkmoot_api::document::DocumentKind;
use folkmoot_chain::clock::Pace;
use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use folkmoot_services::notices::is_asked;
use folkmoot_words::say;

use super::components::{Avatar, Icon, Link};
use super::notice::Notice;
use super::page::Page;
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::{assets, paths};

/// How long the notice appears after a restore.
const RESTORE_NOTICE_PERIOD: Seconds = Seconds::days(28);

#[derive(Template)]
#[template(path = "frame.html")]
struct Layout<'a> {
    page: &'a Page<'a>,
    req: &'a RequestContext,
    assets: &'a str,
    /// The visitor's name in the current group, or else in their first.
    member: Option<(Avatar, String)>,
    groups: Vec<(Avatar, Link)>,
    /// The number of items in the visitor's inbox.
    waiting: usize,
    section: Option<Section>,
    notices: Vec<String>,
}

/// The header of a group, or of another part of the site.
struct Section {
    name: String,
    avatar: Option<Avatar>,
    purpose: Option<String>,
    action: Option<Link>,
    /// Each tab, with whether the current page belongs under it.
    tabs: Vec<(Link, bool)>,
}

impl<'a> Layout<'a> {
    fn around(page: &'a Page<'a>) -> Self {
        let (req, words) = (page.req, &page.req.words);
        let seats = req.seats();
        let seat = page.group.and_then(|group| req.seat_in(group));
        let seat = seat.or(seats.first().map(|(_, seat)| *seat));
        let groups = req.memberships().into_iter().map(|membership| {
            let group = membership.group();
            let (label, href) = (words.foreign(group.name()), paths::group(group.address()));
            (req.group_avatar(group), Link { label, href })
        });
        let section = page.group.map(|group| Section::of_group(req, group));
        Self {
            page,
            req,
            assets: &assets::FOLDER,
            member: seat.map(|seat| (Avatar::person(&seat.name), words.foreign(&seat.name))),
            groups: groups.collect(),
            waiting: page.waiting.unwrap_or_else(|| {
                let steps = req.wallet.iter().flat_map(|own| req.model.inbox(own.key()));
                steps.filter(|step| is_asked(req.services(), step)).count()
            }),
            section: section.or_else(|| {
                let name = page.heading.clone()?;
                Some(Section {
                    name: name.text,
                    avatar: None,
                    purpose: Some(name.note).filter(|note| !note.is_empty()),
                    action: None,
                    tabs: Vec::new(),
                })
            }),
            notices: pause_notice(req)
                .into_iter()
                .chain(restore_notices(req))
                .chain(
                    (req.is_session_unknown && page.status.is_success())
                        .then(|| req.t("session-unknown")),
                )
                .collect(),
        }
    }

    /// Adds the current page to a path, as the place to return to.
    fn and_back(&self, path: &str) -> String {
        let back = self.page.return_to.as_ref().or(self.req.query.get("back"));
        let back = back.map_or(self.req.local_url(), String::as_str);
        paths::with(path, &[("back", back)])
    }

    /// Tells `assets/typed-text.js` what became of the form that led to this page, if any.
    fn outcome(&self) -> &'static str {
        let has_success = self
            .page
            .notices
            .iter()
            .any(|notice| matches!(notice, Notice::Success(_)));
        if !self.page.status.is_success() {
            "refused"
        } else if !self.req.unsent.is_empty() || (!self.req.posted.is_empty() && !has_success) {
            "unsaved"
        } else {
            "done"
        }
    }

    fn is_within(&self, link: &Link) -> bool {
        self.req.uri.path().starts_with(&link.href)
    }
}

impl Section {
    fn of_group(req: &RequestContext, group: &Group) -> Self {
        let words = &req.words;
        let mut documents = group.state.about.documents.iter();
        let purpose = documents.find(|one| one.kind == DocumentKind::Purpose);
        let offers_new = req.is_open_to_proposals(group) && req.section() != "propose";
        Self {
            name: words.foreign(group.name()),
            avatar: Some(req.group_avatar(group).large()),
            purpose: purpose.map(|purpose| words.foreign(&req.resolver().shown(&purpose.title))),
            action: offers_new
                .then(|| req.nav_link("nav-new", paths::below(group.address(), "propose"))),
            tabs: super::tabs::of(req, group),
        }
    }
}

impl Page<'_> {
    /// Renders the page, unless another response has replaced it.
    pub(crate) fn finish(mut self) -> Reply {
        self.replacement.take().map_or_else(|| self.html(), Ok)
    }

    pub(crate) fn html(&self) -> Reply {
        let is_public = self.group.is_some() && self.screen.is_some();
        let is_refused = self.req.is_session_unknown && self.status == StatusCode::FORBIDDEN;
        if is_refused || (self.needs_session && !is_public) {
            return Err(Refusal::try_later());
        }
        if !self.status.is_success() && self.req.wants_problem_details() {
            return Ok(Answer::Problem(self.status, self.error_text()));
        }
        let html = Layout::around(self).render();
        let html = html.map_err(|error| {
            Refusal::new(StatusCode::INTERNAL_SERVER_ERROR, "try-later").because(error)
        })?;
        Ok(if self.runs_booth {
            Answer::HtmlWithWasm(self.status, html)
        } else {
            Answer::Html(self.status, html)
        })
    }
}

fn pause_notice(req: &RequestContext) -> Option<String> {
    match req.site.clock.uptime().pace {
        Pace::Running => None,
        Pace::Paused => Some(req.t("site-paused")),
        Pace::CatchingUp => Some(req.t("site-catching-up")),
    }
}

/// Returns a paragraph for each recent restore.
fn restore_notices(req: &RequestContext) -> Vec<String> {
    let (words, restores) = (&req.words, req.site.restores.iter());
    let recent = restores
        .filter(|one| req.clock().saturating_sub(one.restored_at) < RESTORE_NOTICE_PERIOD.0);
    recent
        .map(|one| {
            say!(
                words,
                if one.has_chain {
                    "restored-site"
                } else {
                    "restored-relayer"
                },
                backup = words.full_moment(one.backup_at),
                restore = words.full_moment(one.restored_at)
            )
        })
        .collect()
}
