//! The parts of a proposal's page that follow its status, and are refreshed with its results.

use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;
use folkmoot_services::groups::wording;
use folkmoot_words::say;

use super::{outcome, timeline, withdrawal};
use crate::demo::tour::Tour;
use crate::describe::unpaid::{Unpaid, UnpaidReason};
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
    pub(super) actions: Vec<Text>,
    pub(super) undo: Option<Text>,
    pub(super) tour: Option<Tour<'a>>,
}

impl<'a> State<'a> {
    pub(super) async fn of(
        req: &'a RequestContext,
        group: &Group,
        proposal: &Proposal,
        unpaid: Option<UnpaidReason>,
        joint_unpaid: Option<UnpaidReason>,
    ) -> Result<Self, Refusal> {
        let review = match subject_of(req, group, proposal) {
            Some((team, decision)) => {
                let unpaid = Unpaid::check(req, team, decision).await?;
                ReviewLine::of(req, team, decision, unpaid)
            }
            None => (req.model.original(group, proposal)).and_then(|(team, decision)| {
                ReviewLine::of(req, team, decision, joint_unpaid.or(unpaid))
            }),
        };
        // The line says all there is to say about a running review.
        let is_held = matches!(proposal.view.status, Status::Referred { .. });
        let banners = if is_held && review.is_some() {
            Vec::new()
        } else {
            outcome::banners(req, group, proposal, unpaid, joint_unpaid)
        };
        Ok(Self {
            chips: chips(req, group, proposal, None, unpaid),
            banners,
            review,
            timeline: timeline::of(req, group, proposal, unpaid),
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

/// The deadline shown is the member's own, which in a joint decision is earlier than the joint group's.
pub(super) fn chips(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    deadline: Option<u64>,
    unpaid: Option<UnpaidReason>,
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
