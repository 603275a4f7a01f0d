//! Finds the releases and appointments that put the winners of one role's election into office.

use folkmoot_api::action::Action;
use folkmoot_api::invitation::BatchSpec;
use folkmoot_api::limits::MAX_ACTIONS;
use folkmoot_api::msg::{ProposalSpec, RoleHolder, RoleView};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::SeatId;

use super::counting::appointments;
use super::follow_up::{FollowUp, Step};
use super::places::{self, came_later};
use super::types::{Decision, Invitee};
use crate::base::context::Context;
use crate::base::register::members::{MemberList, Status};
use crate::forum::meetings::meeting::Meeting;
use crate::signing::deciding::offices::{self, office_of};
use crate::signing::deciding::prediction::predict;
use crate::signing::handover::{self, appointment, filled_role, last_fifth, release};
use crate::signing::terms::latest_appointment;

/// All of a meeting's elections to one role.
pub(super) struct Seating<'a> {
    cx: Context<'a>,
    group: &'a Group,
    meeting: &'a Meeting,
    pub role: &'a RoleView,
    /// The first election, whose title and description the proposal gets.
    decision: Decision,
    holders: Vec<&'a RoleHolder>,
    /// By account, in the order of their results.
    pub winners: Vec<SeatId>,
    /// The winners whom no proposal appoints yet.
    pub unappointed: Vec<SeatId>,
    /// The holders whose places were up.
    outgoing: Vec<SeatId>,
    /// The winners who weren't on the member list, each after her number in `winners`.
    invitees: Vec<(SeatId, Invitee)>,
}

/// The unappointed winners, by what each needs.
#[derive(Default)]
struct Waiting {
    /// They hold the role already.
    renewed: Vec<SeatId>,
    newcomers: Vec<SeatId>,
    /// A step for each winner who has no seat.
    unable: Vec<Step>,
}

impl Waiting {
    fn able(&self) -> Vec<SeatId> {
        [self.renewed.as_slice(), &self.newcomers].concat()
    }

    fn awaits_sign_in(&self) -> bool {
        let mut steps = self.unable.iter();
        steps.any(|step| matches!(step, Step::Invite(_) | Step::SignIn(_)))
    }
}

/// The winners and the outgoing holders whom neither an open nor a prepared proposal covers.
struct Rest<'a> {
    winners: Vec<SeatId>,
    holders: Vec<&'a RoleHolder>,
    /// The Unix time before which the role gets no further proposal.
    not_before: Option<u64>,
    can_recall: bool,
}

fn seats(holders: &[&RoleHolder]) -> Vec<SeatId> {
    holders.iter().map(|holder| holder.seat).collect()
}

impl<'a> Seating<'a> {
    pub(super) fn new(
        cx: Context<'a>,
        group: &'a Group,
        meeting: &'a Meeting,
        role: &'a RoleView,
        decisions: &[&Decision],
    ) -> Option<Self> {
        let list = MemberList::of(cx, group);
        let mut seating = Self {
            cx,
            group,
            meeting,
            role,
            decision: (*decisions.first()?).clone(),
            holders: handover::holders(group, role, cx.now()),
            winners: Vec::new(),
            unappointed: Vec::new(),
            outgoing: Vec::new(),
            invitees: Vec::new(),
        };
        for decision in decisions {
            for &number in &decision.winners {
                let invitee = decision.item.invitee(number);
                let winner =
                    invitee.map_or_else(|| list.account(number), |one| one.account(&list, group));
                if !seating.winners.contains(&winner) {
                    seating.winners.push(winner);
                    seating
                        .invitees
                        .extend(invitee.map(|one| (winner, one.clone())));
                }
            }
            let outgoing = places::of_decision(&list, group, meeting, role, decision);
            seating.outgoing.extend(outgoing);
        }
        seating.unappointed.clone_from(&seating.winners);
        Some(seating)
    }

    pub(super) fn name(&self) -> &'a str {
        &self.role.role.name
    }

    const fn places(&self) -> usize {
        self.role.role.places as usize
    }

    /// Whether the minutes are from release 0.1.3, whose confirmations released nobody and could go to the board.
    pub(super) const fn has_older_minutes(&self) -> bool {
        self.decision.outgoing.is_none()
    }

    /// Returns whom an action appoints to this role. Of the invited people, it knows only the winners.
    pub(super) fn appointee(&self, action: &Action) -> Option<SeatId> {
        filled_role(action).filter(|role| *role == self.name())?;
        let Action::AppointInvited { list, .. } = action else {
            return appointment(action).map(|(seat, _)| seat);
        };
        let mut invitees = self.invitees.iter();
        let (winner, _) = invitees.find(|(_, one)| one.invitation.list == *list)?;
        Some(*winner)
    }

    pub(super) fn invites_winner(&self, spec: &BatchSpec) -> bool {
        self.invitees.iter().any(|(_, one)| one.is_invited_by(spec))
    }

    /// Finds a winner whose invitation hasn't been approved.
    fn uninvited(&self, winner: SeatId) -> Option<&Invitee> {
        let mut invitees = self.invitees.iter();
        let (_, invitee) =
            invitees.find(|(number, one)| *number == winner && one.number == winner)?;
        Some(invitee)
    }

    /// A winner who must be invited takes two actions.
    fn actions_for(&self, winners: &[SeatId]) -> usize {
        let uninvited = winners.iter().filter_map(|winner| self.uninvited(*winner));
        winners.len() + uninvited.count()
    }

    fn fit(&self, appointed: &mut Vec<SeatId>, released: &[SeatId]) {
        while !appointed.is_empty() && released.len() + self.actions_for(appointed) > MAX_ACTIONS {
            appointed.pop();
        }
    }

    fn is_holder(&self, seat: SeatId) -> bool {
        self.holders.iter().any(|holder| holder.seat == seat)
    }

    fn releases(&self, seats: &[SeatId]) -> Vec<Action> {
        let release = |seat: &SeatId| Action::Release {
            seat: *seat,
            role: Some(self.name().to_owned()),
        };
        seats.iter().map(release).collect()
    }

    /// A board that chooses a role's holders can replace them at any time, so its own meeting needn't wait. Neither do
    /// the members, if a recall takes the same vote as an appointment.
    fn releasable_from(&self, holder: &RoleHolder) -> Option<u64> {
        let release = self.releases(&[holder.seat]);
        let is_own_power = offices::all(self.group).any(|(rule, _)| {
            rule.office.as_deref() == self.meeting.office() && rule.has_topics_of(&release)
        });
        let is_up = self.outgoing.contains(&holder.seat);
        if is_own_power || (is_up && self.recall_takes_same_vote(holder)) {
            return Some(0);
        }
        handover::releasable_from(self.group, self.role, holder)
    }

    fn recall_takes_same_vote(&self, holder: &RoleHolder) -> bool {
        let vote = |actions: &[Action]| {
            predict(self.group, actions, None, self.cx.now()).map(|vote| vote.procedure)
        };
        let appointment = appointments(self.name(), &[holder.seat]);
        let mut replacement = self.releases(&[holder.seat]);
        replacement.extend_from_slice(&appointment);
        vote(&appointment).is_some_and(|usual| vote(&replacement) == Some(usual))
    }

    fn is_releasable(&self, holder: &RoleHolder) -> bool {
        let from = self.releasable_from(holder);
        from.is_some_and(|at| self.cx.has_reached(at))
    }

    /// Whether the members have given this holder a new term since the meeting.
    fn was_chosen_since(&self, holder: &RoleHolder) -> bool {
        latest_appointment(self.group, self.name(), holder).is_some_and(|proposal| {
            proposal.view.opened_at >= self.meeting.at && office_of(proposal).is_none()
        })
    }

    /// Returns the holders who must leave. If the places that were up are too few for the winners, it adds holders whom a
    /// handover can release, starting with any whom the board has appointed since the meeting.
    fn leaving(&self) -> Vec<&'a RoleHolder> {
        let all = self.holders.iter().copied();
        let (mut leaving, mut others): (Vec<&RoleHolder>, Vec<&RoleHolder>) = all
            .filter(|holder| !self.winners.contains(&holder.seat))
            .partition(|holder| self.outgoing.contains(&holder.seat));
        leaving.retain(|holder| !self.was_chosen_since(holder));
        let newcomers = self.waiting().newcomers.len();
        let excess = (self.holders.len() + newcomers).saturating_sub(self.places() + leaving.len());
        if newcomers == 0 || excess == 0 {
            return leaving;
        }
        others.retain(|holder| !self.was_chosen_since(holder) && self.is_releasable(holder));
        others.sort_by_cached_key(|holder| {
            let is_new = came_later(self.group, self.meeting, self.role, holder);
            (!is_new, holder.until)
        });
        leaving.extend(others.into_iter().take(excess));
        leaving
    }

    /// Once the winners are in office, the board may appoint an outgoing holder to a vacancy.
    pub(super) fn keep_later_appointees(&mut self) {
        for holder in &self.holders {
            if self.outgoing.contains(&holder.seat)
                && came_later(self.group, self.meeting, self.role, holder)
            {
                self.outgoing.retain(|seat| *seat != holder.seat);
            }
        }
    }

    /// Whether the minutes support a proposal that releases this seat.
    pub(super) fn may_release(&self, seat: SeatId) -> bool {
        !self.winners.contains(&seat)
            && (!self.is_holder(seat) || seats(&self.leaving()).contains(&seat))
    }

    /// Whether these actions would remove a holder whose place wasn't up, by appointing a winner to a full role.
    pub(super) fn displaces_others(&self, actions: &[Action]) -> bool {
        let changes = handover::changes(self.group, actions, self.cx.now()).into_iter();
        let own = changes.filter(|change| change.role == self.name());
        let mut leaving = own.flat_map(|change| change.leaving);
        let is_new = |seat: SeatId| {
            let holder = self.holders.iter().find(|holder| holder.seat == seat);
            holder.is_some_and(|holder| came_later(self.group, self.meeting, self.role, holder))
        };
        leaving.any(|seat| !self.may_release(seat) && !is_new(seat))
    }

    fn waiting(&self) -> Waiting {
        let list = MemberList::of(self.cx, self.group);
        let mut waiting = Waiting::default();
        for &member in &self.unappointed {
            match self.obstacle(&list, member) {
                Some(step) => waiting.unable.push(step),
                None if self.is_holder(member) => waiting.renewed.push(member),
                None => waiting.newcomers.push(member),
            }
        }
        waiting
    }

    /// Says why no proposal can appoint a winner now.
    fn obstacle(&self, list: &MemberList<'_>, winner: SeatId) -> Option<Step> {
        let Self { cx, group, .. } = *self;
        if let Some(invitee) = self.uninvited(winner) {
            return invitee.first_step(cx, group, self.name());
        }
        let Some(entry) = list.get(winner) else {
            return Some(Step::Left(winner));
        };
        let Some(seat) = entry.seat else {
            let can_join = entry.is_member() || entry.open_place(group, cx.now()).is_some();
            return Some(match entry.status {
                _ if can_join => Step::SignIn(entry.number),
                Status::Invited => Step::NotJoined(winner),
                _ => Step::Left(winner),
            });
        };
        // The meeting elected a delegate, and not whoever has her co-op's seat next.
        let successions = group.changes_of_person();
        let handover = successions.get(&winner);
        let is_replaced =
            seat.holder.is_group() || handover.is_some_and(|one| one.at > self.meeting.at);
        (is_replaced || !entry.is_member()).then_some(Step::Left(winner))
    }

    /// Returns the Unix time until which the whole role waits, because its outgoing holders are in the last fifth of their
    /// terms and the rules allow a handover only in the last week. A role that is half empty doesn't wait.
    pub(super) fn waits_until(&self) -> Option<u64> {
        let leaving = self.leaving();
        if leaving.iter().any(|holder| self.is_releasable(holder))
            || 2 * self.holders.len() <= self.places()
        {
            return None;
        }
        let is_due = |holder: &&RoleHolder| {
            last_fifth(self.group, self.role, holder).is_some_and(|at| self.cx.has_reached(at))
        };
        let due = leaving.into_iter().filter(is_due);
        due.filter_map(|holder| self.releasable_from(holder)).min()
    }

    /// Adds what is left to do. `open` is a confirmation that is under way, and `others_wait_until` the earliest
    /// [`Self::waits_until`] among the meeting's roles.
    pub(super) fn add_steps(
        &self,
        follow_up: &mut FollowUp,
        open: Option<&Proposal>,
        others_wait_until: Option<u64>,
    ) {
        let waiting = self.waiting();
        let leaving = self.leaving();
        follow_up.needs_upgrade = open.is_none()
            && handover::needs_upgrade(self.group)
            && leaving.iter().any(|holder| !self.is_releasable(holder));
        let rest = if let Some(proposal) = open {
            self.rest_after(proposal, &waiting, leaving)
        } else if let Some(at) = self.common_start(&waiting, &leaving, others_wait_until) {
            Rest {
                winners: waiting.able(),
                holders: leaving,
                not_before: Some(at),
                can_recall: true,
            }
        } else {
            self.prepare(follow_up, &waiting, leaving)
        };
        // Nobody is asked to step down a few weeks before her term ends anyway.
        if open.is_some() || rest.not_before.is_none() {
            follow_up.asked_to_step_down = seats(&rest.holders);
        }
        follow_up.steps.extend(self.occupied(rest));
        follow_up.steps.extend(waiting.unable);
        for (winner, invitee) in &self.invitees {
            if !self.unappointed.contains(winner) && !self.is_holder(*winner) {
                let step = invitee.last_step(self.cx, self.group, self.name());
                follow_up.steps.extend(step);
            }
        }
    }

    /// A role has one confirmation at a time, because a second could be executed first.
    fn rest_after(
        &self,
        open: &Proposal,
        waiting: &Waiting,
        mut leaving: Vec<&'a RoleHolder>,
    ) -> Rest<'a> {
        let released: Vec<_> = open.content.actions.iter().filter_map(release).collect();
        leaving.retain(|holder| {
            !released.contains(&(holder.seat, self.name())) && !self.is_releasable(holder)
        });
        Rest {
            winners: waiting.able(),
            holders: leaving,
            not_before: Some(open.until().unwrap_or(self.cx.now())),
            can_recall: false,
        }
    }

    /// Adds the proposal that can open now, if there is one.
    fn prepare(
        &self,
        follow_up: &mut FollowUp,
        waiting: &Waiting,
        mut leaving: Vec<&'a RoleHolder>,
    ) -> Rest<'a> {
        let (released, appointed) = self.handover(waiting, &leaving);
        let joining = appointed.iter().filter(|seat| !self.is_holder(**seat));
        let filled = self.holders.len() - released.len() + joining.count();
        let would_be_half_empty = !released.is_empty() && 2 * filled <= self.places();
        follow_up.is_held_back = waiting.awaits_sign_in() && would_be_half_empty;
        let mut winners = waiting.able();
        if follow_up.is_held_back {
            winners.clear();
        } else if !appointed.is_empty() {
            let spec = self.spec(&released, &appointed);
            follow_up.steps.push(Step::Ready(spec));
            winners.retain(|seat| !appointed.contains(seat));
        }
        // A later confirmation releases the holders whose successors have yet to sign in.
        leaving.retain(|holder| {
            let is_released_later = waiting.awaits_sign_in() && self.is_releasable(holder);
            !released.contains(&holder.seat) && !is_released_later
        });
        Rest {
            winners,
            holders: leaving,
            not_before: None,
            can_recall: appointed.is_empty(),
        }
    }

    fn occupied(&self, rest: Rest<'_>) -> Option<Step> {
        if rest.winners.is_empty() && rest.holders.is_empty() {
            return None;
        }
        let holders = rest.holders.iter();
        let next_release = holders.filter_map(|holder| self.releasable_from(holder));
        let until = rest.not_before.max(next_release.min());
        let can_recall =
            rest.can_recall && !rest.holders.is_empty() && !self.is_being_recalled(&rest.holders);
        Some(Step::Occupied {
            until: until.filter(|_| !rest.winners.is_empty()),
            recall: can_recall.then(|| self.recall(&rest.holders, &rest.winners)),
            winners: rest.winners,
        })
    }

    /// A role whose holders were all elected again waits for the other roles, so that one proposal restarts all terms.
    fn common_start(
        &self,
        waiting: &Waiting,
        leaving: &[&RoleHolder],
        others_wait_until: Option<u64>,
    ) -> Option<u64> {
        if waiting.able().is_empty() {
            return None;
        }
        if !leaving.is_empty() || !waiting.newcomers.is_empty() {
            return self.waits_until();
        }
        let holds_over = self.group.special_rules().holds_over(self.name());
        let lasts = |at: u64| {
            let mut ends = self.holders.iter().filter_map(|holder| holder.until);
            holds_over || ends.all(|end| end > at)
        };
        others_wait_until.filter(|at| lasts(*at))
    }

    /// Returns whom one proposal can release and appoint now. It never relies on an appointment to remove anybody.
    fn handover(&self, waiting: &Waiting, leaving: &[&RoleHolder]) -> (Vec<SeatId>, Vec<SeatId>) {
        let releasable = leaving.iter().filter(|holder| self.is_releasable(holder));
        let mut released: Vec<_> = releasable.map(|holder| holder.seat).collect();
        let room_for_releases = MAX_ACTIONS.saturating_sub(self.actions_for(&waiting.able()));
        released.truncate(room_for_releases.max(MAX_ACTIONS / 2));
        let remaining = self.holders.len() - released.len();
        let free = self.places().saturating_sub(remaining);
        let newcomers = waiting.newcomers.iter().take(free);
        let mut appointed: Vec<_> = waiting.renewed.iter().chain(newcomers).copied().collect();
        if remaining > self.places() {
            appointed.clear();
        }
        self.fit(&mut appointed, &released);
        if appointed.is_empty() {
            released.clear();
        }
        (released, appointed)
    }

    fn is_being_recalled(&self, leaving: &[&RoleHolder]) -> bool {
        let actions = offices::pending(self.group).flat_map(|proposal| &proposal.content.actions);
        let mut released = actions.filter_map(release);
        released.any(|(seat, role)| role == self.name() && seats(leaving).contains(&seat))
    }

    fn recall(&self, leaving: &[&RoleHolder], winners: &[SeatId]) -> ProposalSpec {
        let released = seats(&leaving[..leaving.len().min(MAX_ACTIONS / 2)]);
        let free = (self.places() + released.len()).saturating_sub(self.holders.len());
        let (renewed, newcomers): (Vec<SeatId>, Vec<SeatId>) =
            winners.iter().partition(|seat| self.is_holder(**seat));
        let appointed = renewed.into_iter().chain(newcomers.into_iter().take(free));
        let mut appointed: Vec<_> = appointed.collect();
        self.fit(&mut appointed, &released);
        self.spec(&released, &appointed)
    }

    fn spec(&self, released: &[SeatId], appointed: &[SeatId]) -> ProposalSpec {
        let mut seats = appointed.to_vec();
        seats.retain(|winner| self.uninvited(*winner).is_none());
        let mut actions = self.releases(released);
        actions.extend(appointments(self.name(), &seats));
        for invitee in appointed
            .iter()
            .filter_map(|winner| self.uninvited(*winner))
        {
            actions.extend(invitee.appointment(self.cx, self.group, self.name()));
        }
        ProposalSpec {
            actions,
            ..self.decision.decided.spec()
        }
    }
}
