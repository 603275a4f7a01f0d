//! Visits the pages that a group links to, and finds the kinds of proposal that they offer.

use std::collections::BTreeSet;

use super::form::unescape;
use crate::Browser;
use crate::plain_words::faults;

/// The starts of the paths that lead to a proposal, whatever their pages contain.
const PROPOSAL_PATHS: [&str; 5] = [
    "propose/",
    "books/",
    "/ventures/new",
    "/ventures/invite",
    "/oversight/new",
];
/// The start of the only such paths that lead to no proposal.
const BALANCES: &str = "books/balances/";
/// The starts of the IDs of forms that make a proposal.
const PROPOSAL_FORMS: [&str; 3] = ["review", "invite", "propose"];
/// The starts of the paths whose forms have those IDs, but act without a vote.
const DIRECT_ACTIONS: [&str; 6] = [
    "do/",
    "bank-details",
    "funding/pay-in",
    "funding/record",
    "funding/commit",
    "funding/take-back",
];

#[derive(Default)]
pub(super) struct Findings {
    pub(super) offered: BTreeSet<String>,
    pub(super) problems: BTreeSet<String>,
    pub(super) pages: usize,
}

/// Returns a page's links to other pages of the site.
pub(super) fn links(html: &str) -> Vec<String> {
    let anchors = html.split("<a ").skip(1);
    let targets = anchors.filter_map(|anchor| anchor.split_once("href=\"")?.1.split('"').next());
    targets
        .filter(|target| target.starts_with('/') && !target.contains("format="))
        .map(|target| unescape(target).split('#').next().unwrap().to_owned())
        .collect()
}

/// Names a link without its group, its numbers and the values that it fills in, such as `seats/N/restore`.
pub(super) fn kind_of(link: &str) -> String {
    let (path, query) = link.split_once('?').unwrap_or((link, ""));
    let within = path
        .strip_prefix("/groups/")
        .map_or(path, |rest| rest.split_once('/').unwrap_or_default().1);
    let segments = within
        .split('/')
        .map(|segment| match segment.parse::<u64>() {
            Ok(_) => "N",
            Err(_) => segment,
        });
    let kind = segments.collect::<Vec<_>>().join("/");
    let picks_a_form = |pair: &&str| pair.starts_with("payee=");
    match query.split('&').find(picks_a_form) {
        Some(pair) => format!("{kind}?{pair}"),
        None => kind,
    }
}

impl Findings {
    /// Notes what is wrong with the current page, and the proposals that it links to.
    pub(super) fn inspect(&mut self, member: &Browser) {
        self.pages += 1;
        let page = kind_of(&member.path);
        let page = if page.starts_with("/sign/") {
            "/sign"
        } else {
            &page
        };
        if let Some(fault) = faults(&without_signed_text(&member.html)).first() {
            self.problems.insert(format!("{page} shows {fault:?}"));
        }
        let kinds = links(&member.html).into_iter().map(|link| kind_of(&link));
        let kinds = kinds.filter(|kind| !kind.starts_with(BALANCES));
        self.offered.extend(
            kinds.filter(|kind| PROPOSAL_PATHS.iter().any(|start| kind.starts_with(start))),
        );
    }

    /// Opens every link on the pages of a group.
    pub(super) async fn crawl(&mut self, member: &mut Browser, group: &str) {
        let overview = format!("/groups/{group}");
        let mut seen = BTreeSet::new();
        let mut waiting = vec![(overview.clone(), String::new())];
        while let Some((link, source)) = waiting.pop() {
            let kind = kind_of(&link);
            let status = member.open(&link).await.status;
            if status != 200 {
                self.problems
                    .insert(format!("{kind}, linked from {source}, answers {status}"));
            }
            if !member.html.contains("<main") {
                continue;
            }
            if !member.path.starts_with(&overview) {
                // What another group offers is for its own test.
                let offered = self.offered.clone();
                self.inspect(member);
                self.offered = offered;
                continue;
            }
            self.inspect(member);
            let has_form = |id: &&str| member.html.contains(&format!("id=\"form-{id}"));
            let is_direct = DIRECT_ACTIONS.iter().any(|start| kind.starts_with(start));
            if !is_direct && PROPOSAL_FORMS.iter().any(has_form) {
                self.offered.insert(kind.clone());
            }
            for next in links(&member.html) {
                // Each page links to the settings with its own path as the way back.
                let identity = next.split("back=").next().unwrap().to_owned();
                if seen.insert(identity) {
                    waiting.push((next, kind.clone()));
                }
            }
        }
    }
}

/// A wallet signs the exact message, which names the group by its address.
fn without_signed_text(html: &str) -> String {
    match html.split_once("<pre lang=\"en\">") {
        Some((before, rest)) => format!("{before}{}", rest.split_once("</pre>").unwrap().1),
        None => html.to_owned(),
    }
}
