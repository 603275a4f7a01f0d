//! The page that shows how far a plan has come, and offers the visitor's next step.

use askama::Template;
use folkmoot_api::joint_books::VentureStage;
use folkmoot_journal::Group;
use folkmoot_protocol::site_api::ventures::{
    PartnerLink, PartnerLinkChange, PartnerSite, PartnerState, PlanStage,
};
use folkmoot_rules::Outcome;
use folkmoot_services::group_names::host_of;
use folkmoot_services::oversight::ReviewState;
use folkmoot_services::ventures::{self, INVITER, Issued, Plan, PlanKind, Progress, Sides};
use folkmoot_words::say;

use super::components::{self, Terms, ask_to_vote, is_offer, propose, stage_chip, steps_of};
use super::other_site::site_field;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Avatar, Chip, Form, Link, Page, Text, Timeline, Tone, waiting_notice};

const NEW_LINK: &str = "new-partner-link";
const REVOKE: &str = "revoke-partner-link";
const NAME_SITE: &str = "name-partner-site";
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
    /// The heading and the fingerprint of each link with another site.
    fingerprints: Vec<(String, String)>,
    /// Says why the visitor's group can't vote yet, if that depends on another site.
    waiting: Option<String>,
    terms: Terms,
    /// One for each of the visitor's groups that has yet to agree.
    proposals: Vec<ProposalForm<'a>>,
    steps: Timeline,
    venture: Option<Link>,
    cancel: Option<Form<'a>>,
    /// The form with which a group that has agreed withdraws.
    call_off: Option<String>,
    refused_by: Option<String>,
}

struct ProposalForm<'a> {
    form: Form<'a>,
    /// Says how the proposal gets to the group.
    note: Option<String>,
    /// Whether the group has already passed a decision, which may still be carried out.
    is_repeat: bool,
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
    name_site: Option<Form<'a>>,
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
    let is_waiting = plan.crosses_sites()
        && progress.stage == PlanStage::Voting
        && (own.iter()).any(|number| progress.state_of(*number) == Some(PartnerState::Waiting));
    let proposals = proposal_forms(&mut page, plan, &progress, own).await;
    let mut partners = Vec::new();
    for number in 0..plan.partners.len() {
        let Some(mut partner) = Partner::new(req, plan, &progress, number, is_inviter) else {
            continue;
        };
        let is_invited = progress.state_of(number) == Some(PartnerState::Invited);
        if is_invited && partner.change_link.is_some() && ventures::can_pair(req.services()) {
            partner.name_site = Some(site_form(&mut page, plan, number).await);
        }
        partners.push(partner);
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
    let started = plan
        .venture
        .as_deref()
        .and_then(|venture| req.model.group(venture))
        .or_else(|| plan.group_of(&req.model, plan.oversight?.team))
        .filter(|_| progress.stage == PlanStage::Started);
    let screen = Screen {
        req,
        name: ventures::title(words, &req.chain, plan),
        stage: stage_chip(req, progress.stage),
        note: note(req, plan, &progress),
        links: links.collect(),
        partners,
        fingerprints: fingerprints(req, plan, &progress),
        call_off: call_off(req, plan, &progress),
        refused_by: ventures::refused_by(words, &req.chain, plan, &progress),
        waiting: is_waiting.then(|| req.t("pairing-cannot-vote-yet")),
        terms: Terms::of(req, plan),
        proposals,
        steps: steps_of(req, plan, progress.stage),
        venture: started.map(|venture| Link {
            label: say!(words, "forming-open", group = words.foreign(venture.name())),
            href: paths::group(venture.address()),
        }),
        cancel: (is_inviter && progress.can_cancel()).then(|| form_for(req, plan, CANCEL, "")),
    };
    components::show(&mut page, &screen, is_waiting);
    page.finish()
}

/// Shows and handles a form for each of the visitor's groups that has yet to vote.
async fn proposal_forms<'a>(
    page: &mut Page<'a>,
    plan: &Plan,
    progress: &Progress,
    own: Vec<usize>,
) -> Vec<ProposalForm<'a>> {
    let req = page.req;
    let mut proposals = Vec::new();
    for number in own {
        let Some(group) = plan
            .group_of(&req.model, number)
            .filter(|_| progress.can_propose(number))
        else {
            continue;
        };
        if let Some(notice) = waiting_notice(req, group).filter(|_| !is_offer(req, plan, group)) {
            page.warning(notice);
            continue;
        }
        let is_repeat = progress.state_of(number) == Some(PartnerState::Failed);
        if is_repeat {
            let name = req.words.foreign(group.name());
            page.warning(say!(req.words, "forming-not-carried-out", group = name));
        }
        let mut form = form_for(req, plan, "agree", number);
        let chosen = ask_to_vote(&mut form, plan, group);
        if form.submitted(Some(())).is_some() {
            page.attempt(propose(req, group, plan, chosen).await);
        }
        page.check(&form);
        proposals.push(ProposalForm {
            form,
            note: req.proposing_note(group),
            is_repeat,
        });
    }
    proposals
}

/// Lets the inviter name a partner's site, for when nobody there can reach this one.
async fn site_form<'a>(page: &mut Page<'a>, plan: &Plan, partner: usize) -> Form<'a> {
    let req = page.req;
    let mut form = form_for(req, plan, NAME_SITE, partner);
    let site = site_field(&mut form, "partner-site");
    if let Some(site) = form.submitted(site) {
        let done = say!(req.words, "pairing-named", site = host_of(&site));
        let named = PartnerSite { partner, site };
        match ventures::name_site(req.services(), &*req.site, &plan.id, named).await {
            Ok(_) => page.success(done),
            Err(error) => page.refusal(&error.into()),
        }
    }
    page.check(&form);
    form
}

/// Leaving a venture that is still forming calls it off, and returns all shares.
fn call_off(req: &RequestContext, plan: &Plan, progress: &Progress) -> Option<String> {
    if !progress.is_open() || plan.kind() != PlanKind::Venture || plan.denom.is_none() {
        return None;
    }
    let mut own = ventures::own_numbers(req.services(), plan).into_iter();
    let number = own.find(|number| progress.state_of(*number) == Some(PartnerState::Agreed))?;
    let title = say!(
        req.words,
        "forming-title-call-off",
        group = plan.name.as_str()
    );
    let title = title.replace(['\u{2068}', '\u{2069}'], "");
    let fields = [
        ("title", title.as_str()),
        ("group", plan.venture.as_deref()?),
    ];
    Some(paths::propose(
        plan.address_of(number)?,
        "leave-group",
        &fields,
    ))
}

fn fingerprints(req: &RequestContext, plan: &Plan, progress: &Progress) -> Vec<(String, String)> {
    let numbers = (0..plan.partners.len()).filter(|_| progress.is_open());
    let codes = numbers.filter_map(|number| {
        let group = req.words.foreign(plan.name_of(&req.chain, number));
        let heading = say!(req.words, "pairing-compare", group = group);
        Some((heading, plan.fingerprint(number)?))
    });
    codes.collect()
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

fn note(req: &RequestContext, plan: &Plan, progress: &Progress) -> Option<String> {
    let stage = progress.stage;
    if let Some(code) = plan
        .forwarded()
        .and_then(|forwarded| forwarded.refusal.as_deref())
    {
        return Some(Refusal::conflict(code).sentence(&req.words));
    }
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
    // The time to agree is set when the venture is created. Until then, the plan has only the time to answer.
    let is_being_created =
        (progress.partners.iter()).all(|partner| partner.state == PartnerState::Waiting);
    let key = match stage {
        PlanStage::Inviting | PlanStage::Started => return None,
        PlanStage::Voting if is_being_created => return None,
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
        let local = plan.group_of(&req.chain, number);
        let latest = local.and_then(|group| group.proposal(own_progress.proposal?));
        let label = match (state, latest.map(|proposal| proposal.view.outcome)) {
            (PartnerState::ToPropose, _) if number == INVITER && plan.replaces_delegate() => {
                req.t("federation-awaits-delegate")
            }
            (PartnerState::ToPropose, Some(Outcome::NoQuorum)) => req.t("forming-too-few-voted"),
            // Another site reports the same state before a vote, and after one that too few took part in.
            (PartnerState::ToPropose, _) if plan.remote(number).is_some() => {
                req.t("forming-undecided")
            }
            _ => words.term("forming-state", state.as_str()),
        };
        let readable = plan.group_of(&req.model, number);
        Some(Self {
            avatar: Avatar::group(name),
            name: words.foreign(name),
            identity: ventures::identity_of(words, &req.chain, plan, number),
            warning: (invited.to_lowercase() != name.to_lowercase())
                .then(|| say!(words, "forming-other-name", name = words.quoted(invited))),
            state: shows_state.then(|| Chip::new(label, tone)),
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
            name_site: None,
        })
    }
}
