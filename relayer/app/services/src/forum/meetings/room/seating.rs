//! Prepares the appointments that put a room's winners into office.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ProposalSpec, RoleHolder, RoleView};
use folkmoot_journal::{Group, Proposal};
use folkmoot_presets::room_elections::{self, OBJECTION_PERIOD};
use folkmoot_rules::{SeatId, Status};

use super::counting::appointments;
use super::follow_up::{Step, has_failed};
use super::types::Decision;
use crate::base::context::Context;
use crate::base::register::members::MemberList;

pub(super) struct Seating<'a> {
    pub cx: Context<'a>,
    pub group: &'a Group,
    pub decision: &'a Decision,
    pub role: &'a RoleView,
    /// The number of places that the election was for.
    pub places: u32,
}

impl Seating<'_> {
    /// Removes the proposals that confirm this election from `proposals`.
    pub(super) fn steps(&self, proposals: &mut Vec<&Proposal>) -> Vec<Step> {
        let list = MemberList::of(self.cx, self.group);
        let winners: Vec<_> = self
            .decision
            .winners
            .iter()
            .map(|member| list.account(*member))
            .collect();
        let mut waiting = winners.clone();
        let mut steps = Vec::new();
        let mut incoming = Vec::new();
        proposals.retain(|proposal| {
            let appointed = self.appointed_by(proposal, &winners, &waiting);
            let Some(appointed) = appointed.filter(|_| !has_failed(proposal)) else {
                return true;
            };
            waiting.retain(|seat| !appointed.contains(seat));
            if proposal.view.status != Status::Executed {
                incoming.extend(appointed);
            }
            steps.push(Step::of(proposal));
            false
        });
        let failed = proposals
            .iter()
            .rfind(|proposal| self.appointed_by(proposal, &winners, &waiting).is_some());
        steps.extend(failed.map(|proposal| Step::of(proposal)));
        let mut able = Vec::new();
        let mut unable = Vec::new();
        for member in waiting {
            match list.get(member).filter(|entry| entry.is_member()) {
                Some(entry) if entry.seat.is_some_and(|seat| seat.left_at.is_none()) => {
                    able.push(member)
                }
                Some(entry) => unable.push(Step::SignIn(entry.number)),
                None => unable.push(Step::Left(member)),
            }
        }
        steps.extend(self.next_appointments(&winners, &incoming, able));
        steps.extend(unable);
        steps
    }

    /// Returns `None` unless the proposal does nothing but seat waiting winners.
    fn appointed_by(
        &self,
        proposal: &Proposal,
        winners: &[SeatId],
        waiting: &[SeatId],
    ) -> Option<Vec<SeatId>> {
        let name = &self.role.role.name;
        let mut appointed = Vec::new();
        for action in &proposal.content.actions {
            match action {
                Action::Appoint {
                    seat,
                    role: Some(role),
                    apprentice: false,
                } if role == name && waiting.contains(seat) => appointed.push(*seat),
                Action::Release {
                    seat,
                    role: Some(role),
                } if role == name && self.is_for_all_places() && !winners.contains(seat) => {}
                _ => return None,
            }
        }
        (!appointed.is_empty()).then_some(appointed)
    }

    const fn is_for_all_places(&self) -> bool {
        self.places >= self.role.role.places
    }

    /// `incoming` are the winners whose confirmation is under way, and `able` those who still need one.
    fn next_appointments(
        &self,
        winners: &[SeatId],
        incoming: &[SeatId],
        able: Vec<SeatId>,
    ) -> Vec<Step> {
        let holders = &self.role.holders;
        let is_holder = |seat: &SeatId| holders.iter().any(|holder| holder.seat == *seat);
        let (mut ready, mut newcomers): (Vec<_>, Vec<_>) = able.into_iter().partition(is_holder);
        // A result that has passed and still waits for its place could be rescinded, so it isn't proposed any earlier.
        let lead = if room_elections::is_used(self.group.special_rules()) {
            OBJECTION_PERIOD.0
        } else {
            0
        };
        let replaceable_at = |holder: &RoleHolder| holder.until.map(|at| at.saturating_sub(lead));
        let staying: Vec<_> = holders
            .iter()
            .filter(|holder| {
                !winners.contains(&holder.seat)
                    && !replaceable_at(holder).is_some_and(|at| self.cx.has_reached(at))
                    && !self.is_interim(holder)
            })
            .collect();
        let taken = staying.len()
            + winners
                .iter()
                .filter(|seat| is_holder(seat) || incoming.contains(seat))
                .count();
        let free = (self.role.role.places as usize).saturating_sub(taken);
        ready.extend(newcomers.drain(..free.min(newcomers.len())));
        let name = &self.role.role.name;
        let mut steps = Vec::new();
        if !ready.is_empty() {
            steps.push(Step::Ready(self.spec(appointments(name, &ready))));
        }
        if !newcomers.is_empty() {
            let releases = staying.iter().map(|holder| Action::Release {
                seat: holder.seat,
                role: Some(name.clone()),
            });
            let actions = releases.chain(appointments(name, &newcomers)).collect();
            steps.push(Step::Occupied {
                winners: newcomers,
                until: staying
                    .iter()
                    .filter_map(|holder| replaceable_at(holder))
                    .min(),
                recall: self.is_for_all_places().then(|| self.spec(actions)),
            });
        }
        steps
    }

    /// Whether the office filled this place itself. Such a holder gives way to the members' choice.
    fn is_interim(&self, holder: &RoleHolder) -> bool {
        let name = &self.role.role.name;
        let appointment = appointments(name, &[holder.seat]);
        let latest = self.group.changed_since(holder.since).rfind(|proposal| {
            proposal.view.status == Status::Executed
                && proposal.content.actions.contains(&appointment[0])
        });
        let rule = latest.and_then(|proposal| self.group.office_decision(proposal.view.proposal));
        rule.is_some_and(|rule| rule.office.as_ref() == Some(name))
    }

    fn spec(&self, actions: Vec<Action>) -> ProposalSpec {
        ProposalSpec {
            actions,
            ..self.decision.decided.spec()
        }
    }
}
