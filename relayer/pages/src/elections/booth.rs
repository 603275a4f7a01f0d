//! The pages for voting with one's own copy of the booth, and for checking a ballot or a count.

use askama::Template;
use folkmoot_api::ballot_box::Request;
use folkmoot_services::remote::require_content;
use folkmoot_words::say;

use super::ballot::proxies;
use super::files::BOOTH_CHECKSUM;
use super::orders;
use crate::describe::status;
use crate::error::Refusal;
use crate::request::{Reply, RequestContext};
use crate::ui::{Form, Link, Page, Text};
use crate::{paths, signing};

/// The steps for using a saved booth: the downloads, and the form for its output.
#[derive(Template)]
#[template(path = "elections/own_booth.html")]
pub(super) struct OwnBooth<'a> {
    pub(super) req: &'a RequestContext,
    pub(super) files: Vec<Link>,
    pub(super) form: Option<Form<'a>>,
}

impl askama::filters::HtmlSafe for OwnBooth<'_> {}

#[derive(Template)]
#[template(path = "screens/booth.html")]
struct VoteScreen<'a> {
    req: &'a RequestContext,
    proposal: Text,
    booth: Option<OwnBooth<'a>>,
}

#[derive(Template)]
#[template(path = "screens/check_count.html")]
struct CheckScreen<'a> {
    req: &'a RequestContext,
    proposal: Text,
    is_secret: bool,
    /// The seat and revision of the visitor's ballot, under which their browser has saved its tracking code.
    ballot: String,
    booth: OwnBooth<'a>,
}

/// Takes every secret ballot, including those that the proposal page has encrypted.
pub(crate) async fn vote(req: &RequestContext) -> Reply {
    let (group, proposal) = req.proposal()?;
    if !status::is_secret(proposal) {
        return Err(Refusal::missing("no-such-path"));
    }
    let mut page = Page::named(req, "booth");
    page.shows_section = false;
    let Some(own) = req.seat_in(group).map(|own| own.seat) else {
        signing::ask_for_wallet(&mut page);
        return page.finish();
    };
    let (id, mut booth) = (proposal.view.proposal, None);
    if !status::is_voting(proposal) {
        page.refusal(&Refusal::conflict("not-voting"));
    } else if let Err(error) = require_content(req.services(), group, proposal) {
        page.refusal(&error.into());
    } else if proposal.electorate.contains(own) {
        let form = orders::from_booth(&mut page, group, id, |one| {
            matches!(one, Request::SecretVote { .. })
        })
        .await;
        let seats = [own]
            .into_iter()
            .chain(proxies(req, group, proposal, own).await);
        let files = seats.map(|seat| Link {
            label: say!(
                req.words,
                "download-paper",
                name = req.member_name(group, seat)
            ),
            href: format!(
                "{}/paper.json?for={seat}",
                paths::proposal(group.address(), id)
            ),
        });
        booth = Some(OwnBooth {
            req,
            files: files.collect(),
            form: Some(form),
        });
    } else {
        page.refusal(&Refusal::forbidden("not-in-electorate"));
    }
    let proposal = req.proposal_link(group, proposal);
    page.screen(&VoteScreen {
        req,
        proposal,
        booth,
    });
    page.finish()
}

pub(crate) fn check(req: &RequestContext) -> Reply {
    let (group, proposal) = req.proposal()?;
    if !proposal.uses_box() {
        return Err(Refusal::missing("no-such-path"));
    }
    let (mut page, link) = (
        Page::named(req, "check"),
        req.proposal_link(group, proposal),
    );
    (page.runs_booth, page.shows_section) = (true, false);
    let ballot = req
        .seat_in(group)
        .and_then(|own| proposal.box_ballot(own.seat));
    let files = vec![req.nav_link("download-ballots", format!("{}/ballots.json", link.href))];
    page.screen(&CheckScreen {
        req,
        proposal: link,
        is_secret: status::is_secret(proposal),
        ballot: ballot
            .map(|one| format!("{} {}", one.seat, one.revision))
            .unwrap_or_default(),
        booth: OwnBooth {
            req,
            files,
            form: None,
        },
    });
    page.finish()
}
