//! Finds the proposals that confirm a meeting's elections. One proposal can confirm several.

use folkmoot_api::action::Action;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{SeatId, Status};

use super::follow_up::{FollowUp, Step, has_failed};
use super::seating::Seating;
use super::types::Outcome;
use crate::base::context::Context;
use crate::forum::meetings::meeting::Meeting;
use crate::signing::deciding::offices::office_of;
use crate::signing::handover::{filled_role, release};

/// One role, with the proposals that have tried to fill it.
struct Progress<'a> {
    seating: Seating<'a>,
    confirmations: Vec<&'a Proposal>,
    failed: Option<&'a Proposal>,
}

impl Progress<'_> {
    fn waiting_in(&self, actions: &[Action]) -> Vec<SeatId> {
        let seats = actions
            .iter()
            .filter_map(|action| self.seating.appointee(action));
        let unappointed = &self.seating.unappointed;
        seats.filter(|seat| unappointed.contains(seat)).collect()
    }

    fn open(&self) -> Option<&Proposal> {
        let mut all = self.confirmations.iter().copied();
        all.find(|proposal| proposal.view.status != Status::Executed)
    }
}

fn is_won(follow_up: &FollowUp, role: &str) -> bool {
    let decision = &follow_up.decision;
    decision.outcome == Outcome::Passed && decision.decided.role() == Some(role)
}

/// Gives each election its steps, and removes the proposals that confirm any from `proposals`.
pub(super) fn add_steps<'a, 'g: 'a>(
    cx: Context<'a>,
    group: &'g Group,
    meeting: &'a Meeting,
    follow_ups: &mut [FollowUp],
    proposals: &mut Vec<&'g Proposal>,
) {
    let mut roles = Vec::new();
    for role in &group.state.about.roles {
        let won = follow_ups.iter().filter(|one| is_won(one, &role.role.name));
        let decisions: Vec<_> = won.map(|one| &one.decision).collect();
        let seating = Seating::new(cx, group, meeting, role, &decisions);
        roles.extend(seating.map(|seating| Progress {
            seating,
            confirmations: Vec::new(),
            failed: None,
        }));
    }
    proposals.retain(|proposal| !claim(&mut roles, meeting, proposal));
    for proposal in proposals.iter().filter(|proposal| has_failed(proposal)) {
        if is_supported(&roles, meeting, proposal) {
            let concerned =
                |role: &&mut Progress<'_>| !role.waiting_in(&proposal.content.actions).is_empty();
            for role in roles.iter_mut().filter(concerned) {
                role.failed = Some(proposal);
            }
        }
    }
    let unconfirmed = roles
        .iter()
        .filter(|role| !role.seating.unappointed.is_empty());
    let waits = unconfirmed.filter_map(|role| role.seating.waits_until());
    let earliest_wait = waits.min();
    for follow_up in follow_ups.iter_mut() {
        let decision = &follow_up.decision;
        if decision.outcome != Outcome::Passed || !decision.decided.is_election() {
            continue;
        }
        let Some(role) = roles
            .iter()
            .find(|role| is_won(follow_up, role.seating.name()))
        else {
            follow_up.steps.push(Step::Obsolete);
            continue;
        };
        let attempts = role.confirmations.iter().copied().chain(role.failed);
        follow_up.steps.extend(attempts.map(Step::of));
        role.seating
            .add_steps(follow_up, role.open(), earliest_wait);
    }
}

/// Records a proposal with each role for which it appoints a waiting winner. Returns whether there is any.
fn claim<'a>(roles: &mut [Progress<'a>], meeting: &Meeting, proposal: &'a Proposal) -> bool {
    if has_failed(proposal) || !is_supported(roles, meeting, proposal) {
        return false;
    }
    let mut is_claimed = false;
    for role in roles {
        let appointed = role.waiting_in(&proposal.content.actions);
        if !appointed.is_empty() {
            let seating = &mut role.seating;
            seating.unappointed.retain(|seat| !appointed.contains(seat));
            if proposal.view.status == Status::Executed {
                seating.keep_later_appointees();
            }
            role.confirmations.push(proposal);
            is_claimed = true;
        }
    }
    is_claimed
}

/// Whether a proposal does nothing but invite and appoint the meeting's winners, and release the holders whom they replace.
fn is_supported(roles: &[Progress<'_>], meeting: &Meeting, proposal: &Proposal) -> bool {
    let actions = &proposal.content.actions;
    let seating = |name: &str| {
        let mut all = roles.iter().map(|role| &role.seating);
        all.find(|seating| seating.name() == name)
    };
    // Today's holders say nothing about a proposal that has ended.
    let is_open = !proposal.view.status.is_final();
    // The outgoing board must not confirm its own successors.
    let is_for_members = office_of(proposal).is_none() || meeting.office().is_some();
    actions.iter().all(|action| {
        if let Some((seat, role)) = release(action) {
            return seating(role).is_some_and(|seating| !is_open || seating.may_release(seat));
        }
        if let Action::Invite(spec) = action {
            return roles.iter().any(|role| role.seating.invites_winner(spec));
        }
        filled_role(action)
            .and_then(seating)
            .is_some_and(|seating| {
                let appointee = seating.appointee(action);
                appointee.is_some_and(|seat| seating.winners.contains(&seat))
                    && (seating.has_older_minutes()
                        || !is_open
                        || (is_for_members && !seating.displaces_others(actions)))
            })
    })
}
