//! The proposal screen: what is proposed, the member's vote, the results and the discussion.

mod aftermath;
mod ballot;
mod code_check;
mod deciders;
mod joint;
pub(crate) mod list;
pub(crate) mod outages;
pub(crate) mod partner_votes;
pub(crate) mod record;
mod results;
mod tables;
mod timeline;
mod withdrawal;

use askama::Template;
use folkmoot_api::action::Action;
use folkmoot_api::limits::MAX_VERSIONS;
use folkmoot_api::msg::Origin;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;
use folkmoot_services::groups::wording;
use folkmoot_services::proposal_content;
use folkmoot_services::remote::{self, Delivery};
use folkmoot_words::say;

use self::aftermath::Aftermath;
use self::ballot::VotePanel;
use self::partner_votes::PartnerVotes;
use self::results::Results;
use crate::commons::motion::Terms;
use crate::describe::description::Description;
use crate::describe::effects::Effects;
use crate::describe::unpaid::{Unpaid, UnpaidReason};
use crate::describe::{cards, own_votes, status};
use crate::discussion::Discussion;
use crate::elections::{Candidates, Secrecy, warn_of_other_box};
use crate::meetings::motions::MotionPanel;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Chip, Facts, Icon, Link, Live, Page, Table, Text, Timeline, Tone};

/// The polling interval for the results. A change in the group itself also triggers a request.
const POLL_SECONDS: u32 = 60;
/// The interval for a joint decision, whose other groups trigger none.
const JOINT_POLL_SECONDS: u32 = 20;

#[derive(Template)]
#[template(path = "screens/proposal.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    group: Link,
    title: String,
    number: String,
    chips: Vec<Chip>,
    byline: String,
    /// Explains a vote that only asks for permission to propose in a joint group.
    permission: Option<Permission>,
    /// The joint group's outcome, and then this group's.
    outcomes: Vec<Chip>,
    effects: Effects<'a>,
    code_check: Option<code_check::CodeCheck<'a>>,
    description: Description,
    terms: Option<Terms>,
    recusal: Option<String>,
    deciders: Option<deciders::Deciders>,
    motion: Option<MotionPanel<'a>>,
    candidates: Option<Candidates<'a>>,
    secrecy: Option<Secrecy<'a>>,
    vote: Option<VotePanel<'a>>,
    results: Live,
    partner_votes: PartnerVotes,
    voters_heading: String,
    voters: tables::Voters,
    aftermath: Aftermath<'a>,
    discussion: Discussion<'a>,
    timeline: Timeline,
    actions: Vec<Text>,
    undo: Option<Text>,
    requirements: Facts,
    steps: Table,
}

struct Permission {
    explanation: String,
    joint_decision: Option<Link>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, proposal) = req.proposal()?;
    let (title, view) = (req.proposal_title(group, proposal), &proposal.view);
    let mut page = Page::new(req, title.clone());
    page.shows_section = false;
    let unpaid = Unpaid::check(req, group, proposal).await?;
    let joint_unpaid = Unpaid::check_joint(req, group, proposal).await?;
    let results = Results::of(req, group, proposal, unpaid, joint_unpaid);
    let results = page.live_region(polling(req, group, proposal), &results);
    if !req.query_param("shown").is_empty() {
        page.screen(&results);
        return page.finish();
    }
    for notice in
        folkmoot_services::books::cancellation_notices(req.services(), group, proposal).await?
    {
        page.warning(notice);
    }
    let vote = VotePanel::handle(&mut page, group, proposal).await;
    outages::on_proposal(&mut page, group, proposal).await;
    crate::describe::other_sites::add_notices(&mut page, group);
    crate::rules::low_shares::warn_on_proposal(&mut page, group, proposal);
    if group.remote().is_none() {
        warn_of_other_box(&mut page, group, proposal).await;
        crate::rules::updates::warn_of_other_code(&mut page, group, proposal).await;
    }
    let panel = vote.as_ref().and_then(|vote| vote.formal.as_ref());
    let candidates = Candidates::handle(&mut page, group, proposal, panel).await;
    crate::books::decisions::warn_of_dues(&mut page, group, proposal).await?;
    let mut effects = Effects::of(req, group, proposal);
    if !vote.as_ref().is_some_and(VotePanel::awaits_vote) {
        effects.fold_addresses();
    }
    let mut requirements = tables::requirements(req, proposal);
    (requirements.0).extend(req.facts(tables::identifiers(req, proposal)).0);
    let screen = Screen {
        req,
        group: cards::group_link(req, group),
        title,
        code_check: code_check::CodeCheck::of(req, proposal),
        number: view.proposal.to_string(),
        chips: chips(req, group, proposal, vote.as_ref(), unpaid),
        byline: byline(req, group, proposal),
        permission: permission(req, group, proposal),
        outcomes: results::banners(req, group, proposal, unpaid, joint_unpaid),
        effects,
        description: Description::of(req, group, proposal),
        terms: Terms::of(req, group, proposal).await,
        recusal: status::recusal(req, group, proposal),
        deciders: deciders::Deciders::of(req, group, proposal),
        motion: MotionPanel::of(req, group, proposal).await,
        candidates,
        secrecy: Secrecy::of_vote(req, group, proposal),
        vote,
        results,
        partner_votes: PartnerVotes::of(&mut page, group, proposal).await?,
        voters_heading: tables::voters_heading(req, proposal),
        voters: tables::voters(&mut page, group, proposal),
        aftermath: Aftermath::of(&mut page, group, proposal),
        discussion: Discussion::of_proposal(&mut page, group, proposal).await?,
        timeline: timeline::of(req, group, proposal, unpaid),
        actions: action_buttons(req, group, proposal),
        undo: withdrawal::rescission(req, group, proposal),
        requirements,
        steps: tables::steps(&mut page, group, proposal),
    };
    page.screen(&screen);
    page.finish()
}

/// Polls for as long as the proposal, or the joint decision that it is part of, can change.
fn polling(req: &RequestContext, group: &Group, proposal: &Proposal) -> Option<u32> {
    // The other site's answer can come after both votes have closed.
    if remote::delivery(&req.chain, group, proposal) == Some(Delivery::Sent) {
        return Some(JOINT_POLL_SECONDS);
    }
    let original = req.model.original(group, proposal);
    let until = original.and_then(|(_, original)| original.until());
    until.or(proposal.until())?;
    Some(if wording::is_joint(proposal) {
        JOINT_POLL_SECONDS
    } else {
        POLL_SECONDS
    })
}

/// The deadline shown is the member's own, which in a joint decision is earlier than the joint group's.
fn chips(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    vote: Option<&VotePanel<'_>>,
    unpaid: Option<UnpaidReason>,
) -> Vec<Chip> {
    let words = &req.words;
    let deadline = vote.and_then(VotePanel::deadline);
    let deadline =
        deadline.or(status::is_voting(proposal).then(|| own_votes::deadline(req, group, proposal)));
    let status = match deadline.filter(|_| !req.model.is_called_off(group, proposal)) {
        Some(at) => {
            let key = match (proposal.asks.is_empty(), at == proposal.closes_at()) {
                (true, _) => "closes",
                (false, true) => "closes-joint-vote",
                (false, false) => "closes-own-vote",
            };
            let closes = say!(words, key, at = words.moment(at, req.now()));
            Chip::new(closes, Tone::Warn).with_icon(Icon::Clock)
        }
        None => match unpaid {
            Some(reason) => reason.chip(req),
            None => status::chip(req, group, proposal),
        },
    };
    let stage = wording::joint_stage(words, proposal);
    let stage = stage.map(|stage| Chip::new(stage, Tone::Info).with_icon(Icon::Joint));
    [status]
        .into_iter()
        .chain(status::kind_chip(req, proposal))
        .chain(stage)
        .collect()
}

fn byline(req: &RequestContext, group: &Group, Proposal { view, .. }: &Proposal) -> String {
    let (key, name) = match &view.origin {
        Origin::Own { seat } => ("proposed-by", req.member_name(group, *seat)),
        Origin::Outside { .. } => ("proposed-by", req.t("a-non-member")),
        Origin::Mirror { group, .. } | Origin::Review { group, .. } => {
            ("asked-by", req.group_link(group).text)
        }
    };
    let day = req.words.day(view.opened_at, req.now());
    say!(req.words, key, name = name, day = day)
}

fn permission(req: &RequestContext, group: &Group, proposal: &Proposal) -> Option<Permission> {
    let (above, spec) = group
        .on_chain()
        .proposal(proposal.view.proposal)?
        .content
        .actions
        .iter()
        .find_map(|action| match action {
            Action::ProposeUpstream { group, proposal } => Some((group, proposal)),
            _ => None,
        })?;
    let joint_decision = || {
        let above = req.model.group(above)?.on_chain();
        let seat = above.state.seats.last_of(group.address())?.seat;
        let mut later = above
            .changed_since(proposal.view.opened_at)
            .filter(|one| one.view.opened_at >= proposal.view.opened_at);
        let joint = later.find(|one| {
            one.view.origin == Origin::Own { seat } && proposal_content::opened_from(one, spec)
        })?;
        let href = paths::proposal(above.address(), joint.view.proposal);
        Some(req.nav_link("go-to-joint-decision", href))
    };
    Some(Permission {
        explanation: say!(
            req.words,
            "permission-explained",
            group = req.group_link(above).text
        ),
        joint_decision: joint_decision().filter(|_| proposal.view.status == Status::Executed),
    })
}

/// Returns the buttons for the proposer and for members who have objected.
fn action_buttons(req: &RequestContext, group: &Group, proposal: &Proposal) -> Vec<Text> {
    let (Some(seat), view) = (req.seat_in(group).map(|seat| seat.seat), &proposal.view) else {
        return Vec::from_iter(withdrawal::button(req, group, proposal));
    };
    let (id, is_resolving) = (
        view.proposal.to_string(),
        matches!(view.status, Status::Resolving { .. }),
    );
    let (is_own, is_undecided) = (
        view.origin == Origin::Own { seat },
        is_resolving || view.status == Status::Open,
    );
    let is_appeal = proposal
        .applied_rule()
        .is_some_and(|rule| rule.appeal_of.is_some());
    let must_finish = proposal.uses_box() || (proposal.amends().is_some() && !is_resolving);
    let acts = [
        (is_own && is_resolving && view.version < MAX_VERSIONS && proposal.amends().is_none())
            .then(|| {
                req.link(
                    "propose-amend",
                    paths::below(group.address(), &format!("propose?amends={id}")),
                )
            }),
        (is_own && is_undecided && !is_appeal && (proposal.is_in_notice() || !must_finish))
            .then(|| req.action_link(group, "withdraw", &[("proposal", &id)])),
        withdrawal::button(req, group, proposal),
        (is_undecided && proposal.has_objection_of(seat))
            .then(|| req.action_link(group, "resolve", &[("proposal", &id)])),
    ];
    let acts = acts.into_iter().flatten();
    acts.filter(|link| !link.text.is_empty()).collect()
}
