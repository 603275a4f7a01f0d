//! The parts that several of these pages share.

use askama::Template;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_journal::Group;
use folkmoot_protocol::site_api::ventures::{CoopVoter, PlanStage};
use folkmoot_rules::SeatId;
use folkmoot_services::federation::voters;
use folkmoot_services::ventures::{self, Plan, PlanKind, Topic};
use folkmoot_words::say;

use crate::commons::start::add_to_joining;
use crate::error::Refusal;
use crate::request::{Reply, RequestContext};
use crate::ui::{
    Chip, Form, Icon, Layout, Link, Live, Page, Progress, ProposalCard, Timeline, Tone,
};
use crate::{paths, signing};

const POLL_SECONDS: u32 = 3;
const REPRESENTATIVE: &str = "our-representative";

pub(super) fn path(plan: &Plan) -> String {
    paths::plan(&plan.id)
}

#[derive(Template)]
#[template(path = "components/venture_terms.html")]
pub(super) struct Terms(Vec<(Icon, String)>);

impl askama::filters::HtmlSafe for Terms {}

impl Terms {
    pub(super) fn of(req: &RequestContext, plan: &Plan) -> Self {
        let icon = |topic| match topic {
            Topic::Votes => Icon::Members,
            Topic::Money => Icon::Money,
            Topic::Privacy => Icon::Lock,
            Topic::Leaving => Icon::Clock,
            Topic::Sites => Icon::Joint,
            Topic::Warning => Icon::Alert,
        };
        let terms = ventures::terms(&req.words, &req.chain, plan).into_iter();
        Self(
            terms
                .map(|(topic, sentence)| (icon(topic), sentence))
                .collect(),
        )
    }
}

#[derive(Template)]
#[template(source = "{{ self.0 }}", ext = "html")]
struct LiveScreen(Live);

/// Shows a screen, which updates itself for as long as it waits for another site.
pub(super) fn show(page: &mut Page<'_>, screen: &impl Template, is_waiting: bool) {
    if is_waiting || !page.req.query_param("shown").is_empty() {
        let live = page.live_region(is_waiting.then_some(POLL_SECONDS), screen);
        page.screen(&LiveScreen(live));
    } else {
        page.screen(screen);
    }
}

pub(super) fn steps(req: &RequestContext, kind: PlanKind, stage: PlanStage) -> Timeline {
    let names = match kind {
        PlanKind::Venture => ["link", "vote", "start"],
        PlanKind::Admission => ["link", "admit", "joined"],
        PlanKind::Oversight => ["invite", "agree", "reviews"],
    };
    timeline(req, names, stage)
}

pub(super) fn steps_of(req: &RequestContext, plan: &Plan, stage: PlanStage) -> Timeline {
    if plan.replaces_delegate() {
        timeline(req, ["answer", "offer", "takeover"], stage)
    } else {
        steps(req, plan.kind(), stage)
    }
}

fn timeline(req: &RequestContext, names: [&str; 3], stage: PlanStage) -> Timeline {
    let progress = match stage {
        PlanStage::Inviting => [Progress::Now, Progress::Later, Progress::Later],
        PlanStage::Voting => [Progress::Done, Progress::Now, Progress::Later],
        PlanStage::Started | PlanStage::CalledOff => return Timeline::default(),
    };
    let steps = progress.into_iter().zip(names).map(|(progress, name)| {
        (
            progress,
            req.words.term("forming-step", name),
            req.words.term("forming-about", name),
        )
    });
    Timeline(steps.collect())
}

pub(super) fn stage_chip(req: &RequestContext, stage: PlanStage) -> Chip {
    let tone = match stage {
        PlanStage::Inviting | PlanStage::Voting => Tone::Info,
        PlanStage::Started => Tone::Good,
        PlanStage::CalledOff => Tone::Neutral,
    };
    Chip::new(req.words.term("forming-stage", stage.as_str()), tone)
}

/// Links to the current page, with one of the visitor's groups chosen.
pub(super) fn group_choice(req: &RequestContext, group: &Group) -> ProposalCard {
    ProposalCard {
        avatar: Some(req.group_avatar(group)),
        ..ProposalCard::new(Link {
            label: req.group_label(group),
            href: paths::with(req.uri.path(), &[("group", group.address())]),
        })
    }
}

/// Whether the visitor is a delegate who can offer their seat in this group now, which needs no vote.
pub(super) fn is_offer(req: &RequestContext, plan: &Plan, group: &Group) -> bool {
    matches!(
        ventures::seat_offer(req.services(), group, plan),
        Ok(Some(_))
    )
}

/// Who acts for a group once it has joined.
#[derive(Clone, Copy)]
pub(super) struct Spokespeople {
    representative: Option<SeatId>,
    voter: CoopVoter,
}

/// Makes a form ask a group to vote, and returns its answers if the group can have a representative.
pub(super) fn ask_to_vote(form: &mut Form<'_>, plan: &Plan, group: &Group) -> Option<Spokespeople> {
    let req = form.req;
    if is_offer(req, plan, group) {
        form.relabel(req.t("act-offer-seat"));
        return None;
    }
    form.relabel(say!(
        req.words,
        "forming-ask-to-vote",
        group = req.words.foreign(group.name())
    ));
    let own = req.member_of(group).ok();
    let is_joining =
        plan.kind() != PlanKind::Oversight && plan.venture.as_deref() != Some(group.address());
    let own = own.filter(|own| is_joining && ventures::can_represent(own))?;
    form.preset(REPRESENTATIVE, own.seat);
    let representative = form.seat_in(REPRESENTATIVE, group, ventures::can_represent);
    form.lay_out(Layout::Plain);
    let options = voters::options(req.services(), plan, group);
    let mut voter = None;
    if options.len() > 1 {
        form.preset("coop-voter", CoopVoter::default().as_str());
        voter = form.term("coop-voter", &options, CoopVoter::as_str);
    }
    Some(Spokespeople {
        representative,
        voter: voter.unwrap_or_default(),
    })
}

/// Redirects to the page on which the visitor signs their group's proposal.
pub(super) async fn propose(
    req: &RequestContext,
    group: &Group,
    plan: &Plan,
    chosen: Option<Spokespeople>,
) -> Reply {
    if let Some(seat) = ventures::seat_offer(req.services(), group, plan)? {
        let wallet = req.wallet.as_ref().ok_or_else(Refusal::members_only)?;
        let summary = vec![
            ("coop-name", req.words.foreign(&seat.name)),
            ("seat-offer", req.t("federation-terms-delegate")),
        ];
        let offer = ExecuteMsg::OfferSeat(seat);
        return signing::order(
            req,
            group,
            wallet,
            offer,
            "act-offer-seat".to_owned(),
            summary,
        )
        .await;
    }
    let representative = chosen.and_then(|chosen| chosen.representative);
    let voter = chosen.map(|chosen| chosen.voter).unwrap_or_default();
    let mut spec =
        ventures::proposal(req.services(), &*req.site, group, &plan.id, representative).await?;
    voters::add_to_joining(
        req.services(),
        plan,
        group,
        (voter, representative),
        &mut spec,
    )?;
    add_to_joining(req, group, plan, representative, &mut spec).await?;
    signing::propose(req, group, spec).await
}
