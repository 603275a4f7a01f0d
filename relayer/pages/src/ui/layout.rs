//! Renders a page inside the site's layout: navigation, notices and footer.

use askama::Template;
use axum::http::StatusCode;
use folkmoot_api::charter::Delegating;
use folkmoot_api::document::DocumentKind;
use folkmoot_chain::clock::Pace;
use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use folkmoot_services::membership::has_closed;
use folkmoot_services::remote::has_page;
use folkmoot_words::say;

use super::components::{Avatar, Icon, Link};
use super::page::Page;
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::{assets, paths};

/// How long the notice appears after a restore.
const RESTORE_NOTICE_PERIOD: Seconds = Seconds::days(28);
/// The most tabs in a row. Further links go under "More".
const MAX_TABS: usize = 6;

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
    as_of: String,
}

/// The header of a group, or of another part of the site that has tabs.
struct Section {
    name: String,
    avatar: Option<Avatar>,
    purpose: Option<String>,
    action: Option<Link>,
    tabs: Vec<Link>,
    more: Vec<Link>,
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
                (req.wallet.as_ref()).map_or(0, |wallet| req.model.inbox(wallet.key()).len())
            }),
            section: section.or_else(|| {
                let (name, links) = page.sections.clone()?;
                let links = links.into_iter().map(Link::from);
                Some(Section {
                    purpose: Some(name.note).filter(|note| !note.is_empty()),
                    ..Section::new(name.text, links.collect())
                })
            }),
            notices: pause_notice(req)
                .into_iter()
                .chain(restore_notices(req))
                .collect(),
            as_of: say!(
                words,
                "as-of",
                chain = req.site.settings.chain_id,
                height = req.model.now.height.0,
                at = words.full_moment(req.now())
            ),
        }
    }

    /// Adds the current page to a path, as the place to return to.
    fn and_back(&self, path: &str) -> String {
        let back = self.page.return_to.as_ref().or(self.req.query.get("back"));
        let back = back.map_or(self.req.local_url(), String::as_str);
        paths::with(path, &[("back", back)])
    }

    /// Whether the current page has no tab of its own, and belongs under this one.
    fn is_parent(&self, tab: &Link) -> bool {
        let parent = match self.req.section() {
            "seats" | "invitations" | "backup" => "/seats",
            "books" | "funding" | "own-money" | "payments" | "bank-account" | "bank-details"
            | "ledger" | "dues" | "statement" | "report" => "/treasury",
            "meetings" | "threads" | "documents" => "/talk",
            _ => return false,
        };
        tab.href.ends_with(parent)
    }

    fn is_within(&self, link: &Link) -> bool {
        self.req.uri.path().starts_with(&link.href)
    }
}

impl Section {
    fn new(name: String, mut tabs: Vec<Link>) -> Self {
        Self {
            name,
            avatar: None,
            purpose: None,
            action: None,
            more: tabs.split_off(tabs.len().min(MAX_TABS)),
            tabs,
        }
    }

    fn of_group(req: &RequestContext, group: &Group) -> Self {
        let (words, about) = (&req.words, &group.state.about);
        let link = |name| Link {
            label: words.term("page", name),
            href: paths::below(group.address(), name),
        };
        // An oversight group's reviews come before the pages that fold away.
        let is_only_reviewed = !about.houses.is_empty() && about.reviewed.is_empty();
        let has_delegation = about.charter.charter.delegation != Delegating::Nowhere;
        let is_member = req.belongs_to(group);
        let pages = [
            ("proposals", true),
            ("seats", true),
            ("treasury", true),
            ("house", !about.reviewed.is_empty()),
            ("talk", is_member),
            ("charter", true),
            ("roles", !about.roles.is_empty()),
            ("elections", about.group.group_electorate.seats == 0),
            ("polls", is_member),
            ("house", is_only_reviewed),
            ("delegations", has_delegation),
            ("health", true),
            ("privacy", true),
            ("logo", is_member),
        ];
        let mut tabs = vec![req.nav_link("page-overview", paths::group(group.address()))];
        let pages = pages.into_iter();
        let pages = pages.filter(|(name, has_it)| *has_it && has_page(&req.chain, group, name));
        tabs.extend(pages.map(|(name, _)| link(name)));
        let mut documents = about.documents.iter();
        let purpose = documents.find(|one| one.kind == DocumentKind::Purpose);
        let action = link("propose");
        let is_active =
            !has_closed(group) && req.services().require_active(group.address()).is_ok();
        let is_offered = is_active
            && has_page(&req.chain, group, "propose")
            && !req.only_reads(group)
            && !req.uri.path().starts_with(&action.href);
        Self {
            avatar: Some(req.group_avatar(group).large()),
            purpose: purpose.map(|purpose| words.foreign(&req.resolver().shown(&purpose.title))),
            action: is_offered.then_some(action),
            ..Self::new(words.foreign(group.name()), tabs)
        }
    }
}

impl Page<'_> {
    /// Renders the page, unless another response has replaced it.
    pub(crate) fn finish(mut self) -> Reply {
        self.replacement.take().map_or_else(|| self.html(), Ok)
    }

    pub(crate) fn html(&self) -> Reply {
        if !self.status.is_success() && self.req.wants_problem_details() {
            return Ok(Answer::Problem(self.status, self.error_text()));
        }
        let html = Layout::around(self).render();
        let html = html.map_err(|error| {
            Refusal::new(StatusCode::INTERNAL_SERVER_ERROR, "try-later").because(error)
        })?;
        Ok(match self.runs_booth {
            true => Answer::HtmlWithWasm(self.status, html),
            false => Answer::Html(self.status, html),
        })
    }
}

fn pause_notice(req: &RequestContext) -> Option<String> {
    match req.site.intake.uptime().pace {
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
