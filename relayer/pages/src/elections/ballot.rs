//! One member's ballot in an election or a secret vote.

use folkmoot_api::ballot_box::Request;
use folkmoot_api::bylaws::Method;
use folkmoot_journal::{Group, Proposal};
use folkmoot_protocol::reader::GroupReader;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use crate::describe::status;
use crate::paths;
use crate::request::RequestContext;

pub(super) struct Ballot {
    /// The visitor, or a member who has delegated to them.
    pub(super) seat: SeatId,
    /// The path of the proposal.
    pub(super) path: String,
    pub(super) is_secret: bool,
    /// `None` for a vote on a motion.
    pub(super) method: Option<Method>,
    /// Says in whose name the visitor votes.
    pub(super) on_behalf: Option<String>,
    pub(super) error: Option<String>,
    candidates: Vec<SeatId>,
    revision: u32,
}

impl Ballot {
    pub(super) fn new(
        req: &RequestContext,
        group: &Group,
        proposal: &Proposal,
        seat: SeatId,
        own: SeatId,
    ) -> Self {
        let words = &req.words;
        let candidates = proposal
            .box_vote()
            .into_iter()
            .flat_map(|vote| &vote.candidates);
        let earlier = proposal
            .box_ballot(seat)
            .filter(|ballot| ballot.cast_by == own);
        Self {
            seat,
            path: paths::proposal(group.address(), proposal.view.proposal),
            is_secret: status::is_secret(proposal),
            method: status::election(proposal).map(|election| election.method),
            on_behalf: if seat == own {
                (proposal.mirrors())
                    .map(|_| say!(words, "on-behalf", group = words.foreign(group.name())))
            } else {
                Some(say!(
                    words,
                    "proxy-ballot",
                    name = req.member_name(group, seat)
                ))
            },
            error: None,
            candidates: candidates.map(|one| one.seat).collect(),
            revision: earlier.map_or(1, |ballot| ballot.revision.saturating_add(1)),
        }
    }

    pub(super) fn max_marks(&self) -> usize {
        match self.method {
            Some(Method::UpTo(marks)) => self.candidates.len().min(marks as usize),
            _ => self.candidates.len(),
        }
    }

    pub(super) fn is_ranked(&self) -> bool {
        self.method == Some(Method::ScottishStv)
    }

    /// Reads a posted open ballot, in which the field `candidate-{seat}` has a rank, or 1 for a mark.
    pub(super) fn read(&self, req: &RequestContext) -> Result<Request, String> {
        let mut marked = Vec::new();
        for seat in &self.candidates {
            match req.form_value(&format!("candidate-{seat}")) {
                "" => {}
                rank => marked.push((
                    rank.parse::<u32>().map_err(|_| req.t("fault-choice"))?,
                    *seat,
                )),
            }
        }
        marked.sort_unstable();
        if marked.is_empty() == req.form_value("blank").is_empty() {
            return Err(req.t("fault-candidates-or-blank"));
        }
        if marked.len() > self.max_marks() {
            return Err(say!(
                req.words,
                "fault-marks",
                count = marked.len(),
                limit = self.max_marks()
            ));
        }
        let mut ranks = marked.chunk_by(|one, next| one.0 == next.0);
        if let Some([(rank, _), ..]) = ranks.find(|equal| self.is_ranked() && equal.len() > 1) {
            return Err(say!(req.words, "fault-rank-twice", rank = rank));
        }
        Ok(Request::Vote {
            seat: self.seat,
            revision: self.revision,
            candidates: marked.into_iter().map(|(_, seat)| seat).collect(),
        })
    }
}

/// Returns the members for whom a delegate can still vote. Only the contract knows the delegations as they were when the
/// vote started. If it can't be reached, the delegate is still offered their own ballot.
pub(crate) async fn proxies(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    own: SeatId,
) -> Vec<SeatId> {
    let reader = GroupReader::new(&req.site.client, group.address());
    let weight = reader.weight_view(proposal.view.proposal, own).await;
    let seats = weight
        .into_iter()
        .flat_map(|weight| weight.carries)
        .map(|one| one.seat);
    seats
        .filter(|seat| {
            proposal
                .box_ballot(*seat)
                .is_none_or(|ballot| ballot.cast_by == own)
        })
        .collect()
}
