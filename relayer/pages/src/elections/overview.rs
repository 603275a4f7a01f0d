//! The elections screen: a group's elections and tellers, and what it still has to set up.

use askama::Template;
use folkmoot_api::action::Action;
use folkmoot_api::changes::Bylaw;
use folkmoot_journal::Group;
use folkmoot_services::groups::state;
use folkmoot_services::rules::Rulebook;
use folkmoot_words::say;

use super::secrecy::Secrecy;
use super::setup::{self, Step};
use crate::describe::cards;
use crate::request::{Reply, RequestContext};
use crate::ui::{Form, Icon, Page, Pager, ProposalCard, Text};

#[derive(Template)]
#[template(path = "screens/elections.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    call: Option<Text>,
    obstacle: Option<Obstacle<'a>>,
    /// The paragraphs that say how this group elects.
    introduction: Vec<String>,
    steps: [Step; 4],
    elections: Vec<ProposalCard>,
    pager: Pager,
    tellers: Option<Secrecy<'a>>,
}

/// The reason that the group can't call an election.
struct Obstacle<'a> {
    reason: String,
    /// A proposal for open elections that is already under way.
    pending: Option<Text>,
    /// The button that proposes open elections, if that would help.
    propose: Option<Form<'a>>,
}

impl<'a> Obstacle<'a> {
    fn of(req: &'a RequestContext, group: &Group) -> Option<Self> {
        if let Some(key) = setup::obstacle(group) {
            return Some(Self {
                reason: req.t(key),
                pending: None,
                propose: None,
            });
        }
        let key = setup::secrecy_obstacle(group)?;
        let pending = setup::pending(req, group, |action| match action {
            Action::AdoptBylaws(new) => !new.secret_elections,
            Action::ChangeBylaws(changes) => changes
                .iter()
                .any(|change| change.to == Bylaw::SecretElections(false)),
            _ => false,
        });
        let propose = (pending.is_none() && req.seat_in(group).is_some()).then(|| {
            let link = req.propose_link(group, "open-elections", &[]);
            let mut form = Form::new(req, "review");
            form.hidden_field("title", req.t("open-elections-title"));
            form.post_to(link.href);
            form.relabel(link.text);
            form
        });
        let voters = group.state.about.group.electorate.seats;
        Some(Self {
            reason: say!(req.words, key, count = voters),
            pending,
            propose,
        })
    }
}

pub(crate) fn show(req: &RequestContext) -> Reply {
    let (group, mut page) = (req.group()?, Page::named(req, "elections"));
    let (shown, pager) = page.paginate_lazily("elections", group.elections().rev());
    page.screen(&Screen {
        req,
        call: setup::can_elect(group).then(|| req.propose_link(group, "election", &[])),
        obstacle: Obstacle::of(req, group),
        introduction: introduction(req, group),
        steps: setup::steps(req, group),
        elections: shown
            .into_iter()
            .map(|one| {
                let mut card = cards::proposal(req, group, one);
                let state = state::of(req.services(), group, one);
                card.details
                    .extend((state.in_full != state.label).then_some(state.in_full));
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

fn introduction(req: &RequestContext, group: &Group) -> Vec<String> {
    if Rulebook::of(group).elects_in_room() {
        return vec![req.t("elections-are-in-room")];
    }
    let mut paragraphs = vec![req.t("elections-explained")];
    if setup::can_elect(group) && !setup::elects_in_secret(group) {
        let sentences = ["elections-are-open", "elections-make-secret"];
        paragraphs.push(sentences.map(|key| req.t(key)).join(" "));
    }
    paragraphs
}
