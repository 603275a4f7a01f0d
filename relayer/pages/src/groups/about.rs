//! The About tab: a group's rules, documents, partners and settings, and the features that it can start.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::permissions::Operation;
use folkmoot_services::{committees, group_names, texts};
use folkmoot_words::say;

use super::features;
use crate::commons::start::Invitation;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Buttons, Icon, Link, Page, ProposalCard, Text};
use crate::ventures::linked_groups;

#[derive(Template)]
#[template(path = "screens/about.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    path: String,
    usual_rule: Option<String>,
    ends: Option<String>,
    documents: Vec<Text>,
    document_actions: Buttons,
    related: Vec<(ProposalCard, Buttons)>,
    sharing: Option<Invitation>,
    unused: Vec<ProposalCard>,
    settings: Buttons,
    /// Lets members tell others which group of this name is theirs.
    identity: String,
    feeds: [Link; 2],
    advanced: Buttons,
    address: &'a str,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let words = &req.words;
    let unused = features::unused(req, group).await?;
    let advanced = features::advanced(req, group).await;
    let mut page = Page::named(req, "about");
    let related = linked_groups::related(&mut page, group);
    export_documents(&mut page, group);
    let charter = &group.state.about.charter.charter;
    let usual = charter.procedures.last().and_then(|last| last.round());
    let feed = |key, file| req.nav_link(key, req.feed_url(&paths::below(group.address(), file)));
    let files = req
        .page_link(group, "documents")
        .filter(|_| req.belongs_to(group));
    page.screen(&Screen {
        req,
        path: paths::group(group.address()),
        usual_rule: usual.map(|round| words.rule(&round.rule)),
        ends: (charter.sunset)
            .map(|at| say!(words, "group-ends", at = words.moment(at, req.now()))),
        documents: document_links(req, group),
        document_actions: Buttons::new(files.into_iter().chain(req.offer(group, "document", &[]))),
        related,
        sharing: Invitation::of(req, group),
        unused,
        settings: settings(req, group),
        identity: group_names::full_label(words, group),
        feeds: [
            feed("col-feed", "feed.atom"),
            feed("col-calendar", "calendar.ics"),
        ],
        advanced,
        address: group.address(),
    });
    page.finish()
}

fn settings(req: &RequestContext, group: &Group) -> Buttons {
    let mut links = Vec::new();
    if req.belongs_to(group) {
        links.extend(
            req.page_link(group, "rename")
                .filter(|_| req.is_open_to_proposals(group)),
        );
        links.extend(req.page_link(group, "logo"));
        links.extend(req.page_link(group, "invitations"));
    }
    if req.services().may(group, Operation::DownloadRegister) {
        links.extend(req.page_link(group, "reply-address"));
    }
    links.extend(req.page_link(group, "privacy"));
    let is_committee = committees::parent_of(&req.chain, group).is_some();
    if is_committee && !committees::has_ended(group, req.now()) {
        links.extend(req.offer(group, "end-committee", &[]));
    }
    Buttons::new(links)
}

/// Exports the adopted documents, and the agreement that meets each requirement.
fn export_documents(page: &mut Page<'_>, group: &Group) {
    let req = page.req;
    let words = &req.words;
    let documents = texts::documents(req.services(), group);
    page.export(
        "documents",
        ["document", "version", "proposal", "hash"],
        &documents,
        |one| {
            let title = Text {
                text: words.foreign(&one.title),
                ..Text::uri(&one.uri)
            };
            let adopted = group
                .proposal(one.proposal)
                .map(|proposal| req.proposal_link(group, proposal));
            [
                title.noted(format!(
                    "{}: {}",
                    words.document(&one.kind),
                    words.foreign(&one.uri)
                )),
                Text::of(one.version),
                adopted.unwrap_or_default(),
                Text::code(&one.sha256),
            ]
        },
    );
    let answers = documents.iter().flat_map(|document| &document.answers);
    page.export("answers", ["requirement", "agreement"], answers, |one| {
        [
            words.foreign(&one.requirement).into(),
            Text::uri(&one.agreement),
        ]
    });
}

fn document_links(req: &RequestContext, group: &Group) -> Vec<Text> {
    let here = paths::documents(&req.site.settings.origin, group.address());
    let documents = texts::documents(req.services(), group);
    let documents = documents.iter().map(|one| {
        // An upload moves with its group, so its link may name an earlier host.
        let upload = paths::document(group.address(), &one.sha256.to_hex());
        let uri = crate::describe::other_sites::document_uri(req, group.address(), &one.uri);
        let href = if uri.ends_with(&upload) {
            upload
        } else if req.site.current_link(&uri) == here {
            paths::proposal(group.address(), one.proposal)
        } else {
            Text::uri(&req.site.current_link(&one.uri)).href
        };
        let title = match group.proposal(one.proposal) {
            Some(proposal) if proposal.view.title == one.title => {
                req.proposal_title(group, proposal)
            }
            _ => req.words.foreign(&one.title),
        };
        Text::link(title, href)
    });
    documents.collect()
}
