//! Computes how far a plan has come, from the groups' proposals.

use folkmoot_api::action::Action;
use folkmoot_api::changes::RuleChange;
use folkmoot_api::joint_books::VentureStage;
use folkmoot_api::msg::SeatView;
use folkmoot_journal::{Group, Model, Proposal};
use folkmoot_protocol::site_api::ventures::{OversightSide, PartnerState, PlanStage};
use folkmoot_rules::{ProposalId, Status};

use super::oversight::Sides;
use crate::base::membership::{has_joined, with_partners_at};
use crate::links::overseers::ReviewState;
use crate::links::ventures::plan::{Forwarded, INVITER, Plan, PlanKind, Remote};

/// The number of the invited group in an admission.
pub(super) const NEWCOMER: usize = 1;

pub struct Progress {
    pub stage: PlanStage,
    /// In the order of the plan's partners.
    pub partners: Vec<PartnerProgress>,
    /// When the venture started or was called off, in Unix seconds.
    pub ended_at: Option<u64>,
}

pub struct PartnerProgress {
    pub state: PartnerState,
    /// The group's latest proposal about the plan.
    pub proposal: Option<ProposalId>,
    decided_at: Option<u64>,
}

/// A part of a group's agreement to a plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Step {
    Join,
    PayShare,
    Admit,
    RequestShare,
    Oversee,
    AppointOverseer,
    AddReviews,
}

impl Step {
    fn all_of(plan: &Plan, number: usize) -> Vec<Self> {
        match plan.side_of(number) {
            Some(OversightSide::Overseer) => return vec![Self::Oversee],
            Some(OversightSide::Team) => return vec![Self::AppointOverseer, Self::AddReviews],
            None => {}
        }
        if plan.is_admission() && number == INVITER {
            let request = plan.share_of(NEWCOMER).map(|_| Self::RequestShare);
            return [Self::Admit].into_iter().chain(request).collect();
        }
        let payment = plan.share_of(number).map(|_| Self::PayShare);
        [Self::Join].into_iter().chain(payment).collect()
    }

    /// Whether the groups have taken a step of oversight in any way, perhaps before the plan was made.
    fn is_in_effect(self, sides: Sides<'_>) -> bool {
        let state = sides.state();
        match self {
            Self::Oversee => state.is_some_and(|state| state != ReviewState::AwaitsOverseer),
            Self::AppointOverseer => state.is_some_and(|state| state != ReviewState::AwaitsTeam),
            Self::AddReviews => sides.has_reviews(),
            Self::Join | Self::PayShare | Self::Admit | Self::RequestShare => false,
        }
    }

    fn is_taken_by(self, plan: &Plan, chain: &Model, action: &Action) -> bool {
        let newcomer = plan.address_of(NEWCOMER).unwrap_or_default();
        match (self, action) {
            (Self::Join, Action::Join { group, .. })
            | (Self::PayShare, Action::PayShare { group, .. }) => {
                plan.venture.as_ref() == Some(group)
            }
            (Self::Admit, Action::AdmitSeat { seat }) => seat.brings(newcomer),
            (Self::RequestShare, Action::RequestShares { shares, .. }) => {
                shares.iter().any(|share| share.group == newcomer)
            }
            (Self::Oversee, Action::BecomeHouse { group, .. })
            | (Self::AppointOverseer, Action::AppointHouse { group, .. }) => {
                plan.number_of(group).is_some()
            }
            (Self::AddReviews, _) => {
                Sides::of(plan, chain).is_some_and(|sides| sides.adds_reviews(action))
            }
            _ => false,
        }
    }

    fn is_in(self, plan: &Plan, chain: &Model, proposal: &Proposal) -> bool {
        proposal
            .content
            .actions
            .iter()
            .any(|action| self.is_taken_by(plan, chain, action))
    }

    /// Whether an action passes this step on to `target`, through any number of groups.
    fn is_passed_on_by(self, plan: &Plan, chain: &Model, target: &str, action: &Action) -> bool {
        let Action::ProposeUpstream { group, proposal } = action else {
            return false;
        };
        proposal.actions.iter().any(|inner| {
            if group == target {
                self.is_taken_by(plan, chain, inner)
            } else {
                self.is_passed_on_by(plan, chain, target, inner)
            }
        })
    }
}

/// Returns a group's own proposals since the plan was made, newest first.
fn proposals<'m>(plan: &Plan, group: &'m Group) -> Vec<&'m Proposal> {
    let newest = group.proposals().rev();
    let recent = newest.take_while(|proposal| proposal.view.opened_at >= plan.created_at);
    recent
        .filter(|proposal| proposal.mirrors().is_none())
        .collect()
}

/// Returns the steps that a group has yet to carry out.
pub(super) fn outstanding(plan: &Plan, chain: &Model, number: usize, group: &Group) -> Vec<Step> {
    let mut executed = proposals(plan, group);
    executed.retain(|proposal| proposal.view.status == Status::Executed);
    let mut steps = Step::all_of(plan, number);
    steps.retain(|step| {
        !executed
            .iter()
            .any(|proposal| step.is_in(plan, chain, proposal))
    });
    if let Some(sides) = Sides::of(plan, chain) {
        steps.retain(|step| !step.is_in_effect(sides));
    }
    steps.retain(|step| *step != Step::Admit || offered_seat(plan, chain).is_none());
    steps
}

/// Returns the seat that the plan's delegate has offered to the invited group.
fn offered_seat<'m>(plan: &Plan, chain: &'m Model) -> Option<&'m SeatView> {
    let delegate = plan.delegate()?;
    let federation = plan.venture_in(chain)?;
    let seat = federation.state.seats.last_of(plan.address_of(NEWCOMER)?)?;
    let is_offer = federation.seat_offers().contains(&(delegate, seat.seat));
    (is_offer && seat.since >= plan.created_at).then_some(seat)
}

/// Whether the plan's delegate has gone, or has made another offer, before the group joined.
fn has_offer_lapsed(plan: &Plan, chain: &Model) -> bool {
    let delegate = plan
        .delegate()
        .and_then(|seat| plan.venture_in(chain)?.state.seats.get(seat));
    let offered = offered_seat(plan, chain);
    let mut both = delegate.into_iter().chain(offered);
    !offered.is_some_and(has_joined) && both.any(|seat| seat.left_at.is_some())
}

impl PartnerProgress {
    /// Takes the other site's word, except that a seat here must show that its partner has joined.
    fn of_remote(plan: &Plan, chain: &Model, number: usize, remote: &Remote) -> Self {
        let seat = plan.venture_in(chain).zip(plan.address_of(number));
        let seat = seat.and_then(|(joint, proxy)| joint.state.seats.last_of(proxy));
        let state = match remote.state {
            reported if plan.original.is_some() => reported,
            PartnerState::Agreed if plan.oversight.is_none() && !seat.is_some_and(has_joined) => {
                PartnerState::Voting
            }
            PartnerState::Invited
            | PartnerState::NoLink
            | PartnerState::Waiting
            | PartnerState::ToPropose => {
                let lacks_venture =
                    plan.kind() == PlanKind::Venture && plan.venture_in(chain).is_none();
                if lacks_venture || must_wait(plan, chain, number) {
                    PartnerState::Waiting
                } else {
                    PartnerState::ToPropose
                }
            }
            reported => reported,
        };
        let has_decided = matches!(state, PartnerState::Agreed | PartnerState::Refused);
        Self {
            state,
            proposal: None,
            decided_at: has_decided.then_some(remote.since),
        }
    }

    /// The joint group's site doesn't know that a group here is voting on whether to make the proposal.
    fn of_forwarded(chain: &Model, joint: &str, forwarded: &Forwarded) -> Self {
        let own = chain
            .proxy(joint)
            .and_then(|proxy| chain.group(&proxy.own().group));
        let unfinished = own.into_iter().flat_map(|group| group.unfinished());
        let mut actions = unfinished.flat_map(|proposal| &proposal.content.actions);
        let is_requested = actions.any(|action| {
matches!(action, Action::ProposeUpstream { group, proposal } if group == joint && proposal.actions == forwarded.actions)
});
        let state = match forwarded.state {
            PartnerState::ToPropose if is_requested => PartnerState::Voting,
            reported => reported,
        };
        Self {
            state,
            proposal: None,
            decided_at: None,
        }
    }

    fn of(plan: &Plan, chain: &Model, number: usize) -> Self {
        if let Some((joint, forwarded)) = plan.address_of(number).zip(plan.forwarded()) {
            return Self::of_forwarded(chain, joint, forwarded);
        }
        if let Some(remote) = plan.remote(number) {
            return Self::of_remote(plan, chain, number, remote);
        }
        let Some(group) = plan.group_of(chain, number) else {
            let state = match plan.partners.get(number) {
                Some(partner) if partner.group.is_some() => PartnerState::Waiting,
                Some(partner) if partner.link_expires > chain.now.at => PartnerState::Invited,
                _ => PartnerState::NoLink,
            };
            return Self {
                state,
                proposal: None,
                decided_at: None,
            };
        };
        let steps = outstanding(plan, chain, number, group);
        let subject = steps.first().copied().or(Step::all_of(plan, number).pop());
        let mut related = proposals(plan, group);
        related.retain(|proposal| subject.is_some_and(|step| step.is_in(plan, chain, proposal)));
        let executed = related
            .iter()
            .rfind(|proposal| proposal.view.status == Status::Executed);
        let unfinished = related
            .iter()
            .find(|proposal| !proposal.view.status.is_final());
        let latest = executed.or(unfinished).or(related.first());
        let state = match latest.map(|proposal| proposal.view.status) {
            _ if steps.is_empty() => PartnerState::Agreed,
            Some(Status::Rejected | Status::Blocked | Status::Vetoed) => PartnerState::Refused,
            Some(Status::ExecutionFailed) => PartnerState::Failed,
            Some(status) if !status.is_final() => PartnerState::Voting,
            _ if must_wait(plan, chain, number) => PartnerState::Waiting,
            _ if plan.links_with_proxy() && is_voting_on_trust(group) => PartnerState::Voting,
            _ if is_requested(plan, chain, group, &steps) => PartnerState::Voting,
            _ => PartnerState::ToPropose,
        };
        Self {
            state,
            proposal: latest.map(|proposal| proposal.view.proposal),
            decided_at: latest.and_then(|proposal| settled_at(proposal)),
        }
    }
}

/// Returns when the vote, and any waiting period or review after it, ended.
fn settled_at(proposal: &Proposal) -> Option<u64> {
    let decided_at = proposal.receipt.as_ref().map(|receipt| receipt.decided_at);
    let stages = proposal.view.stages.iter().filter_map(|stage| stage.until);
    stages.chain(decided_at).max()
}

/// A newcomer votes after it has been admitted, because it can't pay a share that hasn't been requested. A team votes
/// after its oversight group.
fn must_wait(plan: &Plan, chain: &Model, number: usize) -> bool {
    if !plan.has_proxies() {
        return true;
    }
    if let Some(original) = &plan.original {
        return !original.is_our_turn;
    }
    if plan.side_of(number) == Some(OversightSide::Team) {
        return Sides::of(plan, chain).is_none_or(|sides| !Step::Oversee.is_in_effect(sides));
    }
    let is_undecided = |joint: &Group| !outstanding(plan, chain, INVITER, joint).is_empty();
    let is_newcomer = plan.is_admission() && number == NEWCOMER;
    plan.unanswered() > 0 || (is_newcomer && plan.venture_in(chain).is_none_or(is_undecided))
}

/// Whether a group is deciding to trust the proxy in a vote of its own, because its rules can't combine that with the link.
fn is_voting_on_trust(group: &Group) -> bool {
    let is_trust = |change: &RuleChange| matches!(change, RuleChange::TrustedCode(_));
    group.unfinished().any(|proposal| {
        matches!(&proposal.content.actions[..], [Action::ChangeRules { changes, .. }] if changes.iter().any(is_trust))
    })
}

/// Whether one of a joint group's partners is voting on whether to make the proposal there.
fn is_requested(plan: &Plan, chain: &Model, group: &Group, steps: &[Step]) -> bool {
    let partners = with_partners_at(chain, group, chain.now.at);
    let unfinished = partners
        .into_iter()
        .flat_map(|partner| partner.unfinished());
    let mut actions = unfinished.flat_map(|proposal| &proposal.content.actions);
    actions.any(|action| {
        steps
            .iter()
            .any(|step| step.is_passed_on_by(plan, chain, group.address(), action))
    })
}

impl Progress {
    pub fn of(plan: &Plan, chain: &Model) -> Self {
        let numbers = 0..plan.partners.len();
        let partners: Vec<_> = numbers
            .map(|number| PartnerProgress::of(plan, chain, number))
            .collect();
        let count = |state| {
            partners
                .iter()
                .filter(|partner| partner.state == state)
                .count()
        };
        let is_refused = count(PartnerState::Refused) > 0;
        let is_expired = chain.now.at >= plan.deadline || has_offer_lapsed(plan, chain);
        let created = plan.venture_in(chain).filter(|_| !plan.is_admission());
        let reported = plan.original.as_ref();
        let reported = reported
            .filter(|original| matches!(original.stage, PlanStage::Started | PlanStage::CalledOff));
        if let Some(original) = reported {
            return Self {
                stage: original.stage,
                partners,
                ended_at: Some(original.since),
            };
        }
        let stage = match created
            .and_then(Group::joint_books)
            .map(|books| books.stage)
        {
            Some(VentureStage::Running {} | VentureStage::Closed {}) => PlanStage::Started,
            Some(VentureStage::CalledOff {}) => PlanStage::CalledOff,
            None if plan.oversight.is_some() && plan.cancelled_at.is_some() => PlanStage::CalledOff,
            None if plan.original.is_none() && count(PartnerState::Agreed) == partners.len() => {
                PlanStage::Started
            }
            _ if is_refused || is_expired || plan.cancelled_at.is_some() => PlanStage::CalledOff,
            _ if plan.unanswered() > 0 => PlanStage::Inviting,
            _ => PlanStage::Voting,
        };
        let decided_at = partners
            .iter()
            .filter_map(|partner| partner.decided_at)
            .max();
        let ended_at = match stage {
            PlanStage::Inviting | PlanStage::Voting => None,
            PlanStage::Started => decided_at,
            PlanStage::CalledOff if is_refused && plan.cancelled_at.is_none() => decided_at,
            PlanStage::CalledOff => {
                let seats = created
                    .into_iter()
                    .flat_map(|venture| venture.state.seats.iter());
                let departures = seats.filter_map(|seat| seat.left_at);
                departures
                    .chain(plan.cancelled_at)
                    .chain([plan.deadline])
                    .min()
            }
        };
        Self {
            stage,
            partners,
            ended_at,
        }
    }

    pub fn is_open(&self) -> bool {
        matches!(self.stage, PlanStage::Inviting | PlanStage::Voting)
    }

    pub fn state_of(&self, number: usize) -> Option<PartnerState> {
        Some(self.partners.get(number)?.state)
    }

    pub fn can_propose(&self, number: usize) -> bool {
        self.is_open()
            && matches!(
                self.state_of(number),
                Some(PartnerState::ToPropose | PartnerState::Failed)
            )
    }

    /// Once the inviting group is voting, the plan is no longer one member's to cancel.
    pub fn can_cancel(&self) -> bool {
        self.is_open()
            && matches!(
                self.state_of(INVITER),
                Some(PartnerState::Waiting | PartnerState::ToPropose)
            )
    }
}
