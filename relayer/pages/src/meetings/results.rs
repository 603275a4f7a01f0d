//! The page on which members confirm what a room has decided.

use askama::Template;
use folkmoot_api::limits::MAX_REASON;
use folkmoot_api::msg::ProposalSpec;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{Choice, Status};
use folkmoot_services::books::require_statement;
use folkmoot_services::meetings::MeetingRecord;
use folkmoot_services::meetings::room::{self, FollowUp, Step};
use folkmoot_services::preflight::require_proposer;
use folkmoot_words::say;

use super::items::{invitation_link, outcome_chip};
use super::wording;
use crate::describe::{cards, status};
use crate::elections::Panel;
use crate::request::{Reply, RequestContext};
use crate::signing::author::require_author;
use crate::ui::{Chip, Form, Link, Page, ProposalCard};
use crate::{paths, signing};

#[derive(Template)]
#[template(path = "screens/meeting_results.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    title: String,
    meeting: String,
    about: String,
    cards: Vec<Card<'a>>,
}

struct Card<'a> {
    key: String,
    title: String,
    chip: Chip,
    wording: Vec<String>,
    result: String,
    steps: Vec<StepView<'a>>,
    set_aside: Option<Form<'a>>,
    is_set_aside: bool,
}

#[derive(Default)]
struct StepView<'a> {
    sentences: Vec<String>,
    proposal: Option<ProposalCard>,
    link: Option<Link>,
    yes: Option<Form<'a>>,
    no: Option<Form<'a>>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::new(req, req.t("table-meetings"));
    if require_author(&mut page, group).await?.is_none() {
        return page.finish();
    }
    let cx = req.services();
    let (meeting, record) = MeetingRecord::read(cx, group, req.id()?).await?;
    page.title = say!(
        req.words,
        "room-results-of",
        title = req.words.foreign(&meeting.title)
    );
    let mut cards = Vec::new();
    for follow_up in room::follow_ups(cx, group, &meeting).await? {
        let decision = &follow_up.decision;
        let mut steps = Vec::new();
        for step in &follow_up.steps {
            steps.push(Box::pin(StepView::handle(&mut page, group, &follow_up, step)).await);
        }
        let set_aside = Form::about(req, "set-aside", &decision.item.key);
        if set_aside.is_sent() {
            let saved = room::set_aside(cx, group, meeting.id, &decision.item.key).await;
            page.redirect_after(saved.map(|()| req.uri.path()));
        }
        let is_pending = follow_up.steps.iter().any(Step::is_pending);
        let may_set_aside =
            is_pending && !follow_up.is_set_aside && record.is_responsible(cx, group);
        cards.push(Card {
            key: decision.item.key.clone(),
            title: req.words.foreign(&decision.decided.title),
            chip: outcome_chip(req, decision),
            wording: wording::of_question(req, group, &decision.item, &decision.decided),
            result: room::describe_result(cx, group, decision),
            steps,
            set_aside: may_set_aside.then_some(set_aside),
            is_set_aside: is_pending && follow_up.is_set_aside,
        });
    }
    let about = if !record.is_final(group) {
        "room-results-unsigned"
    } else if cards.is_empty() {
        "room-no-votes"
    } else {
        "room-results-about"
    };
    page.screen(&Screen {
        req,
        title: page.title.clone(),
        meeting: paths::meeting(group.address(), meeting.id),
        about: req.t(about),
        cards,
    });
    page.finish()
}

impl<'a> StepView<'a> {
    async fn handle(page: &mut Page<'a>, group: &Group, follow_up: &FollowUp, step: &Step) -> Self {
        let req = page.req;
        let cx = req.services();
        let decision = &follow_up.decision;
        let key = &decision.item.key;
        let proposal = step.proposal().and_then(|id| group.proposal(id));
        let mut view = Self {
            sentences: vec![room::describe_step(cx, group, step)],
            proposal: proposal.map(|proposal| cards::proposal(req, group, proposal)),
            ..Self::default()
        };
        match (step, proposal) {
            (Step::Ready(spec), _) => {
                view.yes = propose(page, group, Form::about(req, "room-confirm", key), spec).await;
            }
            (
                Step::Occupied {
                    recall: Some(spec), ..
                },
                _,
            ) => {
                view.sentences.push(req.t("room-recall-about"));
                view.yes = propose(page, group, Form::about(req, "room-recall", key), spec).await;
            }
            (Step::Confirming(_), Some(proposal)) => view.add_ballot(page, group, proposal).await,
            (Step::Failed(_) | Step::Contradicted(_), Some(proposal)) => {
                let counts = status::choice_counts(req, proposal).into_iter();
                let counts = counts
                    .map(|(_, count)| count)
                    .collect::<Vec<_>>()
                    .join(", ");
                if !counts.is_empty() {
                    view.sentences
                        .push(say!(req.words, "room-site-result", counts = counts));
                }
            }
            (Step::SignIn(member), _) => view.link = Some(invitation_link(req, group, *member)),
            (Step::SetDues, _) if require_statement(cx, group).is_ok() => {
                let path = room::dues_path(&req.words, group, &decision.decided.matter);
                view.link = path.map(|path| req.nav_link("room-enter-dues", path));
            }
            _ => {}
        }
        view
    }

    /// A secret vote, or one with a notice period, is cast on the proposal's own page.
    async fn add_ballot(&mut self, page: &mut Page<'a>, group: &Group, proposal: &Proposal) {
        let req = page.req;
        let view = &proposal.view;
        let is_awaited = req
            .seat_in(group)
            .is_some_and(|own| proposal.waits_for(own.seat));
        if !is_awaited || view.status != Status::Open || Panel::applies(proposal) {
            return;
        }
        let yes = Form::about(req, "room-yes", view.proposal);
        let mut no = Form::about(req, "room-no", view.proposal);
        let refusal = if view.ballot_options.choices().contains(&Choice::No) {
            Some((Choice::No, String::new()))
        } else {
            no.lines("reason", MAX_REASON)
                .map(|reason| (Choice::Block, reason))
        };
        let approval = yes.submitted(Some((Choice::Yes, String::new())));
        if let Some((choice, reason)) = approval.or(no.submitted(refusal)) {
            page.attempt(signing::ballot(req, group, proposal, choice, &reason).await);
        }
        page.check(&no);
        self.yes = Some(yes);
        self.no = Some(no);
    }
}

async fn propose<'a>(
    page: &mut Page<'a>,
    group: &Group,
    form: Form<'a>,
    spec: &ProposalSpec,
) -> Option<Form<'a>> {
    let req = page.req;
    page.permitted(&form, require_proposer(req.services(), group))?;
    if let Some(spec) = form.submitted(Some(spec)) {
        page.attempt(Box::pin(signing::propose(req, group, spec.clone())).await);
    }
    Some(form)
}
