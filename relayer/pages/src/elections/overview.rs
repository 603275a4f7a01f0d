//! The elections screen: a group's elections and tellers, and what it still has to set up.

use askama::Template;

use super::secrecy::Secrecy;
use super::setup::{self, Step};
use super::status;
use crate::request::{Reply, RequestContext};
use crate::ui::{Icon, Page, Pager, ProposalCard, Text};
use crate::views::cards;

#[derive(Template)]
#[template(path = "screens/elections.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    call: Option<Text>,
    obstacle: Option<String>,
    steps: [Step; 4],
    elections: Vec<ProposalCard>,
    pager: Pager,
    tellers: Option<Secrecy<'a>>,
}

pub(crate) fn show(req: &RequestContext) -> Reply {
    let (group, mut page) = (req.group()?, Page::named(req, "elections"));
    let all = group
        .proposals()
        .rev()
        .filter(|one| status::election(one).is_some());
    let (shown, pager) = page.paginate("elections", all.collect());
    page.screen(&Screen {
        req,
        call: setup::can_elect(group).then(|| req.propose_link(group, "election", &[])),
        obstacle: setup::obstacle(group).map(|key| req.t(key)),
        steps: setup::steps(req, group),
        elections: shown
            .into_iter()
            .map(|one| {
                let mut card = cards::proposal(req, group, one);
                card.details.extend(status::outcome(&req.words, group, one));
                card
            })
            .collect(),
        pager,
        tellers: group
            .ceremony()
            .map(|ceremony| Secrecy::of_ceremony(req, group, ceremony)),
    });
    page.finish()
}
