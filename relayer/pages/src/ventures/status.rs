//! The page that shows how far a plan has come, and offers the visitor's next step.

use askama::Template;
use folkmoot_api::joint_books::VentureStage;
use folkmoot_journal::Group;
use folkmoot_protocol::site_api::ventures::{
    PartnerLink, PartnerLinkChange, PartnerState, PlanStage,
};
use folkmoot_services::oversight::ReviewState;
use folkmoot_services::ventures::{self, INVITER, Issued, Plan, PlanKind, Progress, Sides};
use folkmoot_words::say;

use super::components::{self, Terms, ask_to_vote, propose, stage_chip, steps};
use crate::error::Refusal;
use crate::invitations::waiting_notice;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Avatar, Chip, Form, Link, Page, Text, Timeline, Tone};

const NEW_LINK: &str = "new-partner-link";
const REVOKE: &str = "revoke-partner-link";
const CANCEL: &str = "cancel-plan";

#[derive(Template)]
#[template(path = "screens/venture_status.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    name: String,
    stage: Chip,
    note: Option<String>,
    /// The heading, address and note of each link that was just made.
    links: Vec<(String, &'a str, String)>,
    partners: Vec<Partner<'a>>,
    terms: Terms,
    /// A form for each of the visitor's groups that has yet to vote, with a note on how the proposal gets there.
    proposals: Vec<(Form<'a>, Option<String>)>,
    steps: Timeline,
    venture: Option<Link>,
    cancel: Option<Form<'a>>,
}

struct Partner<'a> {
    avatar: Avatar,
    name: String,
    identity: Option<String>,
    /// Warns that a group with another name has answered.
    warning: Option<String>,
    state: Option<Chip>,
    proposal: Option<Text>,
    change_link: Option<Form<'a>>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let plan = ventures::plan(req.services(), req.segment("id")).await?;
    let mut page = Page::new(req, ventures::title(&req.words, &req.chain, &plan));
    match change(req, &plan).await {
        Ok(Some(Issued { links, .. })) if links.is_empty() => {
            return Ok(Answer::redirect(components::path(&plan)));
        }
        Ok(Some(Issued { plan, links })) => return render(page, &plan, &links).await,
        Ok(None) => {}
        Err(refusal) => page.refusal(&refusal),
    }
    render(page, &plan, &[]).await
}

/// Handles the inviter's forms. Returns `None` if none was sent.
async fn change(req: &RequestContext, plan: &Plan) -> Result<Option<Issued>, Refusal> {
    let sent = req.form_value("form");
    if sent == CANCEL {
        let plan = ventures::cancel(req.services(), &plan.id).await?;
        return Ok(Some(Issued {
            plan,
            links: Vec::new(),
        }));
    }
    let Some(Ok(partner)) = sent.strip_prefix(NEW_LINK).map(str::parse) else {
        return Ok(None);
    };
    // Reloading the page that shows a new link must not replace that link, or discard its answer.
    if req.form_value("issued") != links_issued(plan, partner).to_string() {
        return Ok(None);
    }
    let change = PartnerLinkChange {
        partner,
        revoke: req.form_value("button") == REVOKE,
    };
    Ok(Some(
        ventures::change_link(req.services(), &*req.site, &plan.id, change).await?,
    ))
}

fn links_issued(plan: &Plan, number: usize) -> u32 {
    plan.partners
        .get(number)
        .map_or(0, |partner| partner.links_issued)
}

pub(super) async fn render(mut page: Page<'_>, plan: &Plan, links: &[PartnerLink]) -> Reply {
    let req = page.req;
    let words = &req.words;
    let progress = Progress::of(plan, &req.chain);
    let own = ventures::own_numbers(req.services(), plan);
    let is_inviter = own.contains(&INVITER);
    let mut proposals = Vec::new();
    for number in own {
        let Some(group) = plan
            .group_of(&req.model, number)
            .filter(|_| progress.can_propose(number))
        else {
            continue;
        };
        if let Some(notice) = waiting_notice(req, group) {
            page.warning(notice);
            continue;
        }
        let mut form = form_for(req, plan, "agree", number);
        let representative = ask_to_vote(&mut form, plan, group);
        if form.submitted(Some(())).is_some() {
            page.attempt(propose(req, group, plan, representative).await);
        }
        page.check(&form);
        proposals.push((form, req.proposing_note(group)));
    }
    let links = links.iter().map(|link| {
        let heading = say!(words, "forming-link-for", group = words.foreign(&link.name));
        let note = say!(
            words,
            "forming-link-once",
            day = words.full_date(link.expires)
        );
        (heading, link.link.as_str(), note)
    });
    let numbers = 0..plan.partners.len();
    let started = plan
        .venture_in(&req.model)
        .or_else(|| plan.group_of(&req.model, plan.oversight?.team))
        .filter(|_| progress.stage == PlanStage::Started);
    page.screen(&Screen {
        req,
        name: ventures::title(words, &req.chain, plan),
        stage: stage_chip(req, progress.stage),
        note: note(req, plan, progress.stage),
        links: links.collect(),
        partners: numbers
            .filter_map(|number| Partner::new(req, plan, &progress, number, is_inviter))
            .collect(),
        terms: Terms::of(req, plan),
        proposals,
        steps: steps(req, plan.kind(), progress.stage),
        venture: started.map(|venture| Link {
            label: say!(words, "forming-open", group = words.foreign(venture.name())),
            href: paths::group(venture.address()),
        }),
        cancel: (is_inviter && progress.can_cancel()).then(|| form_for(req, plan, CANCEL, "")),
    });
    page.finish()
}

/// The screen also appears at the address of the terms' form, so its forms name their target.
fn form_for<'a>(
    req: &'a RequestContext,
    plan: &Plan,
    kind: &'static str,
    about: impl std::fmt::Display,
) -> Form<'a> {
    let mut form = Form::about(req, kind, about);
    form.post_to(components::path(plan));
    form
}

fn note(req: &RequestContext, plan: &Plan, stage: PlanStage) -> Option<String> {
    if plan.kind() == PlanKind::Oversight {
        let state = Sides::of(plan, &req.chain).and_then(Sides::state);
        return Some(req.t(match stage {
            _ if state == Some(ReviewState::Running) => "oversight-plan-running",
            PlanStage::Inviting | PlanStage::Voting => "oversight-plan-not-started",
            PlanStage::Started | PlanStage::CalledOff => "oversight-plan-not-running",
        }));
    }
    let books = plan.venture_in(&req.chain).and_then(Group::joint_books);
    let holds_shares =
        books.is_some_and(|books| matches!(books.stage, VentureStage::Forming { .. }));
    let key = match stage {
        PlanStage::Inviting | PlanStage::Started => return None,
        PlanStage::Voting => "forming-deadline",
        PlanStage::CalledOff if holds_shares => "forming-shares-return",
        PlanStage::CalledOff => "forming-nothing-owed",
    };
    Some(say!(
        req.words,
        key,
        day = req.words.full_date(plan.deadline)
    ))
}

impl<'a> Partner<'a> {
    fn new(
        req: &'a RequestContext,
        plan: &Plan,
        progress: &Progress,
        number: usize,
        is_inviter: bool,
    ) -> Option<Self> {
        let words = &req.words;
        let name = plan.name_of(&req.chain, number);
        let invited = &plan.partners.get(number)?.name;
        let own_progress = progress.partners.get(number)?;
        let state = own_progress.state;
        let tone = match state {
            PartnerState::Agreed => Tone::Good,
            PartnerState::Refused | PartnerState::Failed => Tone::Bad,
            PartnerState::NoLink | PartnerState::ToPropose => Tone::Warn,
            PartnerState::Voting => Tone::Info,
            PartnerState::Invited | PartnerState::Waiting => Tone::Neutral,
        };
        let shows_state =
            progress.is_open() || matches!(state, PartnerState::Agreed | PartnerState::Refused);
        let can_change = is_inviter && number != INVITER && progress.stage == PlanStage::Inviting;
        let readable = plan.group_of(&req.model, number);
        Some(Self {
            avatar: Avatar::group(name),
            name: words.foreign(name),
            identity: plan
                .group_of(&req.chain, number)
                .map(|group| ventures::identity(words, group)),
            warning: (invited.to_lowercase() != name.to_lowercase())
                .then(|| say!(words, "forming-other-name", name = words.quoted(invited))),
            state: shows_state
                .then(|| Chip::new(words.term("forming-state", state.as_str()), tone)),
            proposal: readable.and_then(|group| {
                Some(req.proposal_link(group, group.proposal(own_progress.proposal?)?))
            }),
            change_link: can_change.then(|| {
                let mut form = form_for(req, plan, NEW_LINK, number);
                form.hidden_field("issued", links_issued(plan, number));
                if state != PartnerState::NoLink {
                    form.button(REVOKE);
                }
                form
            }),
        })
    }
}
