//! Renders a page inside the site's layout: navigation, notices and footer.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_words::say;

use super::{Page, Text};
use crate::visit::Visit;
use crate::{assets, paths, restores};

#[derive(Template)]
#[template(path = "frame.html")]
pub(super) struct Frame<'a> {
    page: &'a Page<'a>,
    visit: &'a Visit,
    assets: &'a str,
    site: Vec<Text>,
    /// The name and navigation links of the current group or section.
    group: Option<(String, Vec<Text>)>,
    notices: Vec<String>,
    as_of: String,
}

impl<'a> Frame<'a> {
    pub(super) fn around(page: &'a Page<'a>) -> Self {
        let (visit, words) = (page.visit, &page.visit.words);
        let back = |path| {
            paths::with(
                path,
                &[(
                    "back",
                    visit.query.get("back").map_or(visit.here(), String::as_str),
                )],
            )
        };
        let site = [
            visit
                .site
                .hub
                .as_ref()
                .map(|_| visit.link("page-commons", "/commons")),
            visit
                .site
                .playground
                .get()
                .map(|_| visit.link("page-playground", "/playground")),
            visit
                .site
                .founders()
                .first()
                .map(|_| visit.link("page-found", "/found")),
            visit
                .wallet
                .as_ref()
                .map(|_| visit.link("page-notifications", "/notifications")),
            Some(visit.link("page-wallet", back("/wallet"))),
            Some(visit.link("page-preferences", back("/preferences"))),
        ];
        Self {
            page,
            visit,
            assets: &assets::FOLDER,
            site: site.into_iter().flatten().collect(),
            group: page
                .group
                .map(|group| (words.foreign(group.name()), pages_of(visit, group)))
                .or_else(|| page.sections.clone()),
            notices: restores::notices(visit),
            as_of: say!(
                words,
                "as-of",
                chain = visit.site.settings.chain_id,
                height = visit.model.now.height.0,
                at = words.instant(visit.now())
            ),
        }
    }
}

fn pages_of(visit: &Visit, group: &Group) -> Vec<Text> {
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
            visit.words.term("page", name),
            paths::below(group.address(), name),
        )
    });
    [visit.link("page-overview", paths::group(group.address()))]
        .into_iter()
        .chain(pages)
        .collect()
}
