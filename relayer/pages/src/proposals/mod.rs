//! The proposal screen: what is proposed, the member's vote, the results and the discussion.

mod aftermath;
mod again;
mod ballot;
mod code_check;
mod deciders;
mod deciding_vote;
mod flow;
mod group_card;
mod group_votes;
mod joint;
pub(crate) mod list;
pub(crate) mod outages;
mod outcome;
pub(crate) mod partner_votes;
mod polling;
pub(crate) mod record;
mod results;
mod state;
mod tables;
mod timeline;
mod withdrawal;

use askama::Template;
use folkmoot_api::action::Action;
use folkmoot_api::msg::Origin;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;
use folkmoot_services::books::cancellation_notices;
use folkmoot_services::deciding::offices::office_of;
use folkmoot_services::proposal_content;
use folkmoot_words::say;

use self::aftermath::Aftermath;
use self::ballot::VotePanel;
use self::deciding_vote::DecidingVote;
use self::partner_votes::PartnerVotes;
use self::results::Results;
use self::state::State;
use crate::commons::motion::Terms;
use crate::describe::description::Description;
use crate::describe::effects::Effects;
use crate::describe::{cards, own_votes, status};
use crate::discussion::Discussion;
use crate::elections::{Candidates, Secrecy, warn_of_other_box};
use crate::error::Refusal;
use crate::meetings::motions::MotionPanel;
use crate::request::{Reply, RequestContext};
use crate::ui::{Facts, Link, Live, Page, Table, Text};
use crate::{paths, signing};

#[derive(Template)]
#[template(path = "screens/proposal.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    group: Link,
    title: String,
    number: String,
    state: State<'a>,
    byline: String,
    /// Explains a vote that only asks for permission to propose in a joint group.
    permission: Option<Permission>,
    effects: Effects<'a>,
    code_check: Option<code_check::CodeCheck<'a>>,
    description: Description,
    /// The actions and the description that a summary replaces.
    full_terms: Option<(Effects<'a>, Description)>,
    terms: Option<Terms>,
    recusal: Option<String>,
    deciders: Option<deciders::Deciders>,
    motion: Option<MotionPanel<'a>>,
    candidates: Option<Candidates<'a>>,
    secrecy: Option<Secrecy<'a>>,
    vote: Option<VotePanel<'a>>,
    results: Live,
    /// Whether the results are the picture of a joint decision, which leads the page.
    is_picture: bool,
    /// Whether the review comes before the results.
    is_reviewed: bool,
    partner_votes: PartnerVotes,
    voters_heading: String,
    voters: tables::Voters,
    aftermath: Aftermath<'a>,
    discussion: Discussion<'a>,
    quorum_note: Option<String>,
    exact_actions: Vec<Text>,
    requirements: Facts,
    steps: Table,
}

/// The answer to a poll.
#[derive(Template)]
#[template(path = "screens/proposal_update.html")]
struct Update<'a> {
    results: Live,
    state: State<'a>,
    effects: Option<Effects<'a>>,
    has_ballot: bool,
    /// Whether any of the member's votes on this proposal is still open.
    is_voting: bool,
    deciding: Option<DecidingVote>,
}

impl<'a> Update<'a> {
    fn new(
        req: &'a RequestContext,
        group: &Group,
        proposal: &Proposal,
        results: Live,
        state: State<'a>,
    ) -> Self {
        let votes = own_votes::own_votes(req, group, proposal);
        Self {
            results,
            state,
            effects: Effects::update(req, group, proposal),
            has_ballot: votes.iter().any(|(_, vote, seat)| vote.waits_for(*seat)),
            is_voting: votes.iter().any(|(own, vote, _)| {
                vote.view.status == Status::Open && !status::is_moot(req, own, vote)
            }),
            deciding: DecidingVote::of(req, group, proposal),
        }
    }
}

impl Screen<'_> {
    /// Whether the terms of shared resources belong with the full terms. A warning about them must stay in view.
    fn folds_terms(&self) -> bool {
        self.full_terms.is_some() && !self.terms.as_ref().is_some_and(Terms::has_warning)
    }
}

struct Permission {
    explanation: String,
    joint_decision: Option<Link>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, proposal) = req.proposal()?;
    if signing::has_signed_ballot(req) {
        return Box::pin(signing::submit_signed_ballot(req, group, proposal)).await;
    }
    let mut page = Page::new(req, req.proposal_title(group, proposal));
    page.shows_section = false;
    page.has_verify_fold = true;
    let vote = if is_poll(req) {
        None
    } else {
        VotePanel::handle(&mut page, group, proposal).await
    };
    if page.is_replaced() {
        return page.finish();
    }
    build(page, group, proposal, vote).await
}

fn is_poll(req: &RequestContext) -> bool {
    !req.query_param("shown").is_empty()
}

async fn build<'a>(
    mut page: Page<'a>,
    group: &'a Group,
    proposal: &'a Proposal,
    mut vote: Option<VotePanel<'a>>,
) -> Reply {
    let req = page.req;
    // The results need the transfers that the state reads.
    let mut state = State::of(req, group, proposal).await?;
    let results = Results::of(req, group, proposal);
    let is_picture = results.is_picture();
    let every = polling::interval(req, group, proposal);
    let results = page.live_region_with(every, &results, &state.news());
    if is_poll(req) {
        page.screen(&Update::new(req, group, proposal, results, state));
        return page.finish();
    }
    if let Some(deadline) = vote.as_ref().and_then(VotePanel::deadline) {
        state.chips = state::chips(req, group, proposal, Some(deadline), &state.banners);
    }
    add_warnings(&mut page, group, proposal).await?;
    let panel = vote.as_ref().and_then(|vote| vote.formal.as_ref());
    let candidates = Candidates::handle(&mut page, group, proposal, panel).await;
    crate::books::decisions::warn_of_dues(&mut page, group, proposal).await?;
    let mut effects = effects_for(req, group, proposal, vote.as_mut());
    let mut description = Description::of(req, group, proposal);
    let full_terms = effects
        .summarise()
        .map(|full| (full, description.take_if_long()));
    let mut requirements = tables::requirements(req, proposal);
    (requirements.0).extend(req.facts(tables::identifiers(req, proposal)).0);
    let screen = Screen {
        req,
        group: cards::group_link(req, group),
        title: page.title.clone(),
        code_check: code_check::CodeCheck::of(req, proposal),
        number: proposal.view.proposal.to_string(),
        state,
        byline: byline(req, group, proposal),
        permission: permission(req, group, proposal),
        exact_actions: effects.take_exact_lines(),
        effects,
        description,
        full_terms,
        terms: Terms::of(req, group, proposal).await,
        recusal: status::recusal(req, group, proposal),
        deciders: deciders::Deciders::of(req, group, proposal),
        motion: MotionPanel::of(req, group, proposal).await,
        candidates,
        secrecy: Secrecy::of_vote(req, group, proposal),
        vote,
        results,
        is_picture,
        is_reviewed: status::is_reviewed(proposal),
        partner_votes: PartnerVotes::of(&mut page, group, proposal).await?,
        voters_heading: tables::voters_heading(req, proposal),
        voters: tables::voters(&mut page, group, proposal),
        aftermath: Aftermath::of(&mut page, group, proposal),
        discussion: Discussion::of_proposal(&mut page, group, proposal).await?,
        quorum_note: req
            .quorum_note(group)
            .filter(|_| office_of(proposal).is_none()),
        requirements,
        steps: tables::steps(&mut page, group, proposal),
    };
    page.screen(&screen);
    page.finish()
}

/// An outside payee's address is shown only to a member who is about to sign for it.
fn effects_for<'a>(
    req: &'a RequestContext,
    group: &Group,
    proposal: &Proposal,
    vote: Option<&mut VotePanel<'a>>,
) -> Effects<'a> {
    let mut effects = Effects::live(req, group, proposal);
    match vote {
        Some(vote) if vote.awaits_vote() => {}
        Some(vote) => {
            vote.payees = effects.payees();
            effects.fold_addresses();
        }
        None => effects.fold_addresses(),
    }
    effects
}

async fn add_warnings(
    page: &mut Page<'_>,
    group: &Group,
    proposal: &Proposal,
) -> Result<(), Refusal> {
    for notice in cancellation_notices(page.req.services(), group, proposal).await? {
        page.warning(notice);
    }
    outages::on_proposal(page, group, proposal).await;
    Box::pin(again::offer_if_outdated(page, group, proposal)).await;
    crate::describe::other_sites::add_notices(page, group);
    crate::rules::low_shares::warn_on_proposal(page, group, proposal);
    if group.remote().is_none() {
        warn_of_other_box(page, group, proposal).await;
        crate::rules::updates::warn_of_other_code(page, group, proposal).await;
    }
    Ok(())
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
