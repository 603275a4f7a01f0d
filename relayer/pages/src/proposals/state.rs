//! The parts of a proposal's page that follow its status, and are refreshed with its results.

use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;
use folkmoot_services::groups::{state, wording};
use folkmoot_words::say;

use super::{outcome, timeline, withdrawal};
use crate::demo::tour::Tour;
use crate::describe::{own_votes, status};
use crate::error::Refusal;
use crate::oversight::line::{ReviewLine, subject_of};
use crate::request::RequestContext;
use crate::ui::{Chip, Icon, Text, Timeline, Tone};

pub(super) struct State<'a> {
    pub(super) chips: Vec<Chip>,
    /// The joint group's outcome, and then this group's.
    pub(super) banners: Vec<Chip>,
    pub(super) review: Option<ReviewLine>,
    pub(super) timeline: Timeline,
    /// Whether the timeline starts open, because only it has the next deadline.
    pub(super) shows_timeline: bool,
    pub(super) actions: Vec<Text>,
    pub(super) undo: Option<Text>,
    pub(super) tour: Option<Tour<'a>>,
}

impl<'a> State<'a> {
    pub(super) async fn of(
        req: &'a RequestContext,
        group: &Group,
        proposal: &Proposal,
    ) -> Result<Self, Refusal> {
        let subject = subject_of(req, group, proposal);
        let shown: Vec<_> = subject.into_iter().chain([(group, proposal)]).collect();
        state::load(req.services(), &shown).await?;
        let review = subject
            .or_else(|| req.model.original(group, proposal))
            .and_then(|(team, decision)| ReviewLine::of(req, team, decision));
        // The line says all there is to say about a running review.
        let is_held = matches!(proposal.view.status, Status::Referred { .. });
        let banners = if is_held && review.is_some() {
            Vec::new()
        } else {
            outcome::banners(req, group, proposal)
        };
        Ok(Self {
            chips: chips(req, group, proposal, None, &banners),
            shows_timeline: proposal.view.status != Status::Open
                && proposal.until().is_some()
                && review.is_none(),
            banners,
            review,
            timeline: timeline::of(req, group, proposal),
            actions: withdrawal::buttons(req, group, proposal),
            undo: withdrawal::rescission(req, group, proposal),
            tour: Tour::on_proposal(req, proposal),
        })
    }

    /// Returns the parts that can change while the results stay the same.
    pub(super) fn news(&self) -> String {
        let banners = self.banners.iter().map(ToString::to_string);
        let review = self.review.iter().map(ToString::to_string);
        banners.chain(review).collect()
    }
}

/// The deadline shown is the member's own, which in a joint decision is earlier than the joint group's. The state is
/// left out if a banner has it.
pub(super) fn chips(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    deadline: Option<u64>,
    banners: &[Chip],
) -> Vec<Chip> {
    let words = &req.words;
    let deadline =
        deadline.or(status::is_voting(proposal).then(|| own_votes::deadline(req, group, proposal)));
    let status = match deadline.filter(|_| !status::is_moot(req, group, proposal)) {
        Some(at) => {
            let key = match (proposal.asks.is_empty(), at == proposal.closes_at()) {
                (true, _) => "closes",
                (false, true) => "closes-joint-vote",
                (false, false) => "closes-own-vote",
            };
            let closes = say!(words, key, at = words.moment(at, req.now()));
            Some(Chip::new(closes, Tone::Warn).with_icon(Icon::Clock))
        }
        None => banners
            .is_empty()
            .then(|| status::chip(req, group, proposal)),
    };
    let stage = wording::joint_stage(words, proposal);
    let stage = stage.map(|stage| Chip::new(stage, Tone::Info).with_icon(Icon::Joint));
    status
        .into_iter()
        .chain(status::kind_chip(req, proposal))
        .chain(stage)
        .collect()
}
