//! Renders a page inside the site's layout: navigation, notices and footer.

use askama::Template;
use axum::http::StatusCode;
use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use folkmoot_words::say;

use super::{Page, Text};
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
    site: Vec<Text>,
    /// The name and navigation links of the current group or section.
    group: Option<(String, Vec<Text>)>,
    notices: Vec<String>,
    as_of: String,
}

impl<'a> Layout<'a> {
    fn around(page: &'a Page<'a>) -> Self {
        let (req, words) = (page.req, &page.req.words);
        let back = |path| {
            paths::with(
                path,
                &[(
                    "back",
                    req.query
                        .get("back")
                        .map_or(req.local_url(), String::as_str),
                )],
            )
        };
        let site = [
            req.site
                .hub
                .as_ref()
                .map(|_| req.link("page-commons", "/commons")),
            req.site
                .playground
                .get()
                .map(|_| req.link("page-playground", "/playground")),
            req.site
                .founders()
                .first()
                .map(|_| req.link("page-found", "/found")),
            req.wallet
                .as_ref()
                .map(|_| req.link("page-notifications", "/notifications")),
            Some(req.link("page-wallet", back("/wallet"))),
            Some(req.link("page-preferences", back("/preferences"))),
        ];
        Self {
            page,
            req,
            assets: &assets::FOLDER,
            site: site.into_iter().flatten().collect(),
            group: page
                .group
                .map(|group| (words.foreign(group.name()), pages_of(req, group)))
                .or_else(|| page.sections.clone()),
            notices: restore_notices(req),
            as_of: say!(
                words,
                "as-of",
                chain = req.site.settings.chain_id,
                height = req.model.now.height.0,
                at = words.instant(req.now())
            ),
        }
    }
}

fn pages_of(req: &RequestContext, group: &Group) -> Vec<Text> {
    let about = &group.state.about;
    let pages = [
        ("proposals", true),
        ("seats", true),
        ("roles", !about.roles.is_empty()),
        ("treasury", true),
        (
            "house",
            !about.houses.is_empty() || !about.reviewed.is_empty(),
        ),
        (
            "delegations",
            about.charter.charter.delegation != folkmoot_api::charter::Delegating::Nowhere,
        ),
        ("talk", true),
        ("charter", true),
        ("health", true),
    ];
    let pages = pages.into_iter().filter(|(_, has_it)| *has_it);
    let pages = pages.map(|(name, _)| {
        Text::link(
            req.words.term("page", name),
            paths::below(group.address(), name),
        )
    });
    [req.link("page-overview", paths::group(group.address()))]
        .into_iter()
        .chain(pages)
        .collect()
}

impl Page<'_> {
    /// Renders the page, unless another response has replaced it.
    pub(crate) fn finish(mut self) -> Reply {
        self.replacement.take().map_or_else(|| self.html(), Ok)
    }

    pub(crate) fn html(&self) -> Reply {
        let html = Layout::around(self).render();
        let html = html.map_err(|error| {
            Refusal::new(StatusCode::INTERNAL_SERVER_ERROR, "try-later").because(error)
        })?;
        Ok(Answer::Html(self.status, html))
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
                backup = words.instant(one.backup_at),
                restore = words.instant(one.restored_at)
            )
        })
        .collect()
}
