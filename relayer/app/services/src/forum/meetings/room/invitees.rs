//! Candidates who aren't on a federation's member list, such as a member of a co-op's group. The proposal that confirms the
//! elections invites such a winner, and reserves her office.

use folkmoot_api::action::Action;
use folkmoot_api::founding::Person;
use folkmoot_api::invitation::BatchSpec;
use folkmoot_api::msg::{ProposalSpec, Text};
use folkmoot_api::special_rules::is_unlimited_role;
use folkmoot_journal::Group;
use folkmoot_protocol::reader::Feature;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::follow_up::Step;
use super::types::{Invitee, RoomItem};
use crate::base::context::Context;
use crate::base::people::invited;
use crate::base::query::simplified;
use crate::base::register::members::MemberList;
use crate::forum::meetings::roll::person_name;
use crate::signing::deciding::offices;
use crate::signing::deciding::prediction::predict;

/// The number of a meeting's first invitee. Seats have lower numbers, and the member list has higher ones.
pub(super) const FIRST_NUMBER: u32 = invited::FIRST.0 - 1_000_000;

/// Returns the name of a candidate or of anybody on the member list, ready for display.
pub fn candidate_name(cx: Context<'_>, group: &Group, item: &RoomItem, number: SeatId) -> String {
    match item.invitee(number) {
        Some(invitee) => cx.words.foreign(&invitee.name),
        None => person_name(cx, group, number, item.held_at.unwrap_or(cx.now())),
    }
}

impl Invitee {
    pub(super) fn is_named(&self, name: &str) -> bool {
        simplified(&self.name) == simplified(name)
    }

    /// Any member can send the invitation, so its inviter doesn't matter.
    pub(super) fn is_invited_by(&self, spec: &BatchSpec) -> bool {
        let own = &self.invitation;
        (&own.list, own.count, own.voting) == (&spec.list, spec.count, spec.voting)
    }

    /// Returns the number of the batch, once the group has approved her invitation.
    fn batch(&self, group: &Group) -> Option<u32> {
        let mut batches = group.batches().iter();
        let approved = batches.find(|batch| self.is_invited_by(&batch.spec))?;
        Some(approved.batch)
    }

    /// Returns her account. Until the group has approved her invitation, it is her number in the meeting.
    pub(super) fn account(&self, list: &MemberList<'_>, group: &Group) -> SeatId {
        let listed = self
            .batch(group)
            .and_then(|batch| invited::number(batch, 0));
        listed.map_or(self.number, |number| list.account(number))
    }

    /// The member who makes the proposal sends the invitation, unless they have no seat of their own.
    fn invite(&self, cx: Context<'_>, group: &Group) -> Action {
        let own = cx.member_of(group).map(|own| own.seat);
        Action::Invite(BatchSpec {
            inviter: own.unwrap_or(self.invitation.inviter),
            ..self.invitation.clone()
        })
    }

    pub(super) fn appointment(&self, cx: Context<'_>, group: &Group, role: &str) -> [Action; 2] {
        let reserve = Action::AppointInvited {
            role: role.to_owned(),
            list: self.invitation.list.clone(),
            index: 0,
        };
        [self.invite(cx, group), reserve]
    }

    /// If invitations and elections have rules that no one vote can satisfy, a proposal with both would need unanimity.
    fn can_be_reserved(&self, cx: Context<'_>, group: &Group, role: &str) -> bool {
        let charter = &group.state.about.charter.charter;
        let rule = |actions: &[Action]| {
            predict(group, actions, None, cx.now()).map(|vote| vote.applied.round.rule)
        };
        let both = self.appointment(cx, group, role);
        group.has(Feature::DelegateSuccession)
            && !is_unlimited_role(charter, role)
            && both.chunks(1).any(|one| rule(one) == rule(&both))
    }

    /// Returns what must happen before a proposal can appoint a winner whose invitation hasn't been approved.
    pub(super) fn first_step(&self, cx: Context<'_>, group: &Group, role: &str) -> Option<Step> {
        let mut proposed = offices::pending(group).flat_map(|proposal| &proposal.content.actions);
        if proposed.any(|action| matches!(action, Action::Invite(spec) if self.is_invited_by(spec)))
        {
            return Some(Step::SignIn(self.number));
        }
        if self.can_be_reserved(cx, group, role) {
            return None;
        }
        Some(Step::Invite(ProposalSpec {
            title: say!(cx.words, "federation-title-officer"),
            text: Text::None,
            actions: vec![self.invite(cx, group)],
            parties: Vec::new(),
        }))
    }

    /// Says why a winner isn't in office, although the proposal that appoints her has been carried out.
    pub(super) fn last_step(&self, cx: Context<'_>, group: &Group, role: &str) -> Option<Step> {
        let batch = self.batch(group)?;
        let is_reserved = group.founding().reserved.iter().any(|reservation| {
            let officer = &reservation.officer;
            matches!(officer.person, Person::Elected { batch: own, .. } if own == batch)
                && officer.role == role
                && !cx.has_reached(reservation.lapses)
        });
        let number = invited::number(batch, 0)?;
        match (group.claimed_by(batch, 0), is_reserved) {
            (None, true) => Some(Step::SignIn(number)),
            (None, false) => Some(Step::NotJoined(self.number)),
            (Some(seat), true) => Some(Step::Unconfirmed(seat)),
            (Some(_), false) => None,
        }
    }
}
