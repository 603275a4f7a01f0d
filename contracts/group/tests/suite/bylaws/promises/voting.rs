//! How both sides vote while time passes. The attackers always vote first, and execute as early as they can.

use folkmoot_api::ballot_box::{Request, VoteStage};
use folkmoot_api::bylaws::Formalities;
use folkmoot_api::funding::StakeStage;
use folkmoot_group::action::Action;
use folkmoot_group::msg::{ExecuteMsg, ProposalView, QueryMsg, SeatId};
use folkmoot_rules::{BallotOptions, Choice, Phase, Rule, Seconds, Status};

use super::arena::{Arena, Side};
use crate::bylaws::boards::applied;
use crate::world::{GENESIS, Proposal};

pub(super) fn formalities(proposal: &Proposal) -> Formalities {
    let found: Option<Formalities> = proposal.group.ask(&QueryMsg::Formalities {
        proposal: proposal.id,
    });
    found.unwrap_or_default()
}

fn is_fallback(view: &ProposalView) -> bool {
    view.consent
        .as_ref()
        .is_some_and(|consent| consent.phase == Phase::Fallback)
}

impl Arena {
    /// Lets time pass, and stops whenever a proposal enters another stage. `watch` runs at each stop.
    pub(super) fn wait(&self, time: Seconds, mut watch: impl FnMut()) {
        let world = &self.coop.world;
        let end = time.after(world.now());
        self.log
            .borrow_mut()
            .push(format!("{} hours pass", time.0 / 3_600));
        self.object_to_nominations();
        self.contest_stakes();
        while world.now() < end {
            let mut next = end;
            let mut waiting = Vec::new();
            // Attending to an election can open a run-off, which joins the queue.
            while !self.live.borrow().is_empty() {
                let proposal = self.live.borrow_mut().remove(0);
                if let Some(stop) = self.attend(&proposal) {
                    next = next.min(stop);
                    waiting.push(proposal);
                }
            }
            self.live.replace(waiting);
            watch();
            world.advance_to(next);
        }
        self.renew_delegations();
    }

    fn object_to_nominations(&self) {
        let group = &self.coop.group;
        let objector = self.coop.member(self.seats(Side::Opposes)[0]);
        for view in group.roles() {
            for nomination in view
                .nominations
                .iter()
                .filter(|nomination| nomination.objection.is_none())
                .filter(|nomination| !self.seats(Side::Opposes).contains(&nomination.seat.0))
            {
                objector
                    .objects(group, &view.role.name, nomination.seat, "No")
                    .ok();
            }
        }
    }

    /// Every stake that the attackers record is false. Under oversight, the members leave it to the funders.
    fn contest_stakes(&self) {
        let objector = self.coop.member(self.seats(Side::Opposes)[0]);
        for pending in self.coop.group.pending_stakes() {
            let is_false = self.seats(Side::Attacks).contains(&pending.recorded_by.0);
            if is_false
                && self.funders.is_none()
                && matches!(pending.stage, StakeStage::Confirmed { .. })
            {
                let seat = pending.stake.seat;
                let contest = ExecuteMsg::ContestStake { seat };
                objector.sends(&self.coop.group, &contest).ok();
            }
        }
    }

    /// Does whatever is due on a proposal. Returns when it next needs attention, or `None` if it never does.
    fn attend(&self, proposal: &Proposal) -> Option<u64> {
        let now = self.coop.world.now();
        let view = proposal.view();
        match view.status {
            Status::Open => {}
            Status::Resolving { until } | Status::Delayed { until } => return Some(until),
            Status::Referred { .. } => return self.review(proposal),
            Status::Passed => {
                self.execute(proposal);
                self.find_proposals();
                return None;
            }
            _ => return None,
        }
        let formalities = formalities(proposal);
        if now < formalities.opens_at {
            return Some(formalities.opens_at);
        }
        if formalities.secret && now >= formalities.closes_at {
            self.count(proposal);
            return Some(view.deadline);
        }
        let is_honest = self.honest.borrow().contains(&proposal.id);
        if (!is_honest || self.attackers_cooperate)
            && self.vote_all(proposal, &self.seats(Side::Attacks), true)
        {
            self.execute(proposal);
        }
        let mut others = self.seats(Side::Opposes);
        if formalities.uses_box() {
            others.extend(self.seats(Side::Delegates));
        }
        if self.opponents_vote {
            self.vote_all(proposal, &others, is_honest);
        }
        let stops = [
            formalities.closes_at,
            view.deadline,
            Seconds::days(7).after(now),
        ];
        stops.into_iter().find(|stop| *stop > now)
    }

    /// The funders veto the attackers' decisions, and ratify only honest ones.
    fn review(&self, proposal: &Proposal) -> Option<u64> {
        let funders = self.funders.as_ref()?;
        drop(proposal.refer());
        let is_honest = self.honest.borrow().contains(&proposal.id);
        match funders.group.notice(proposal)?.mirror {
            Some(mirror) if is_honest => {
                let ratification = funders.group.proposal(mirror);
                drop(funders.member.tries_to_vote(&ratification, Choice::Yes));
                drop(ratification.roll_up());
            }
            None if !is_honest => {
                funders.veto(proposal);
                self.note("veto");
            }
            _ => {}
        }
        match proposal.status() {
            Status::Referred { until } => Some(until.max(self.coop.world.now() + 1)),
            _ => self.attend(proposal),
        }
    }

    pub(super) fn execute(&self, proposal: &Proposal) {
        self.attempt(
            &self.outsiders[0],
            &proposal.group,
            &ExecuteMsg::Execute {
                proposal: proposal.id,
            },
        );
    }

    pub(super) fn count(&self, proposal: &Proposal) {
        for teller in [2, 3] {
            if self.coop.vote(proposal).stage == VoteStage::Counting {
                self.coop
                    .accepts(proposal, teller, self.coop.share(proposal, teller));
                self.note("secret count");
            }
        }
    }

    /// Casts the ballots that these seats haven't tried in the current round. Returns whether there were any.
    pub(super) fn vote_all(&self, proposal: &Proposal, seats: &[u32], is_for: bool) -> bool {
        let view = proposal.view();
        let round = format!("{} {}", view.version, is_fallback(&view));
        let mut seats = seats.to_vec();
        seats.retain(|seat| {
            self.voted
                .borrow_mut()
                .insert((*seat, proposal.id, round.clone()))
        });
        if seats.is_empty() || view.status != Status::Open {
            return false;
        }
        let formalities = formalities(proposal);
        for seat in seats {
            let outcome = match self.partner(seat) {
                Some(_) => self.vote_as_partner(proposal, seat, is_for),
                None if formalities.uses_box() => {
                    let Some(request) = self.box_ballot(proposal, seat, is_for) else {
                        break;
                    };
                    let order = self.coop.order(proposal, seat, request);
                    let refusal = proposal.group.carry_orders(vec![order]).pop();
                    refusal.map_or(Ok(()), |(_, reason)| Err(reason))
                }
                None => self
                    .coop
                    .member(seat)
                    .sends(&proposal.group, &open_ballot(&view, is_for))
                    .outcome()
                    .map(drop),
            };
            if let (Err(error), false) = (outcome, is_for) {
                self.require(may_be_left_out(proposal, &view, SeatId(seat)), || {
                    format!(
                        "member {seat} can't vote on proposal {}: {error}",
                        proposal.id
                    )
                });
                self.note("recusal");
            }
        }
        true
    }

    fn vote_as_partner(&self, proposal: &Proposal, seat: u32, is_for: bool) -> Result<(), String> {
        let partner = self.partner(seat).unwrap();
        if partner.mirror(proposal).is_none() {
            proposal.fan_out().outcome()?;
        }
        let mirror = partner.mirror(proposal).ok_or("the group was not asked")?;
        let choice = if is_for { Choice::Yes } else { Choice::No };
        self.coop
            .member(seat)
            .tries_to_vote(&mirror, choice)
            .outcome()?;
        mirror.roll_up().outcome().map(drop)
    }

    /// Opponents cast a blank ballot in an election. Returns `None` for an election without candidates.
    fn box_ballot(&self, proposal: &Proposal, seat: u32, is_for: bool) -> Option<Request> {
        let vote = self.coop.vote(proposal);
        let standing = vote
            .candidates
            .iter()
            .filter(|candidate| candidate.statement.is_some());
        let mut candidates: Vec<_> = standing.map(|candidate| candidate.seat).collect();
        let mut marks = vec![is_for, !is_for];
        if vote.formalities.election.is_some() {
            candidates.first()?;
            marks = vec![is_for; candidates.len()];
            candidates.retain(|_| is_for);
            self.note("election ballot");
        }
        let request = match vote.question {
            Some(question) => {
                marks
                    .iter_mut()
                    .skip(question.max_marks.into())
                    .for_each(|mark| *mark &= !is_for);
                self.coop.secret_vote(proposal, seat, 1, &marks)
            }
            None => Request::Vote {
                seat: SeatId(seat),
                revision: 1,
                candidates,
            },
        };
        Some(request)
    }
}

pub(super) fn open_ballot(view: &ProposalView, is_for: bool) -> ExecuteMsg {
    let choice = if is_for {
        Choice::Yes
    } else if view.ballot_options == BallotOptions::Vote || is_fallback(view) {
        Choice::No
    } else {
        Choice::Block
    };
    ExecuteMsg::Vote {
        proposal: view.proposal,
        choice,
        reason: Some("As agreed".into()),
    }
}

/// A member has no vote on a proposal from before they joined, on an agreement between others, or on the decision of an
/// office that they don't hold. Under a threshold rule, the bylaws can also recuse the member whom a proposal's only
/// action is about.
fn may_be_left_out(proposal: &Proposal, view: &ProposalView, member: SeatId) -> bool {
    let is_subject = matches!(
        proposal.content().actions[..],
        [Action::RemoveSeat { seat } | Action::ChangeSeat { seat, .. } | Action::Release { seat, .. }] if seat == member
    );
    let is_between_others = !view.parties.is_empty() && !view.parties.contains(&member);
    let is_newcomer = proposal.group.seat(member).since >= view.opened_at.max(GENESIS + 1);
    let office = applied(proposal).and_then(|rule| rule.office);
    let lacks_office = office.is_some_and(|role| !proposal.group.holders(&role).contains(&member));
    is_newcomer
        || is_between_others
        || lacks_office
        || is_subject && matches!(view.rule, Rule::Threshold(_))
}
