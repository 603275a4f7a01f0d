//! A group's batches of invitations, and the seats that they have created.

use std::collections::BTreeMap;

use folkmoot_api::charter::Filling;
use folkmoot_api::invitation::{Batch, MEMBERSHIP_ROLE};
use folkmoot_rules::SeatId;

use super::Group;

impl Group {
    /// Returns the batches of invitations, oldest first.
    pub fn batches(&self) -> &[Batch] {
        &self.state.seats.batches
    }

    /// Whether a batch's invitations can still be issued and claimed.
    pub fn is_open(&self, batch: &Batch, now: u64) -> bool {
        let inviter = self.state.seats.get(batch.spec.inviter);
        let is_officer = |seat| self.membership_officers(now).contains(&seat);
        now < batch.until
            && inviter.is_some_and(|seat| seat.left_at.is_none())
            && batch.officer.is_none_or(is_officer)
    }

    /// Returns the members who can approve a batch without a decision.
    pub fn membership_officers(&self, now: u64) -> Vec<SeatId> {
        match self.state.about.charter.charter.role(MEMBERSHIP_ROLE) {
            Some(role) if role.filling == Filling::Decision => {
                self.holders_of(MEMBERSHIP_ROLE, now)
            }
            _ => Vec::new(),
        }
    }

    /// Whether the inviter still has the key that a batch's root depends on.
    pub fn has_valid_root(&self, batch: &Batch) -> bool {
        let inviter = self.state.seats.of(&batch.issuer);
        inviter.is_some_and(|seat| batch.is_issued_by(seat))
    }

    /// Returns the seat that each claimed invitation of a batch has created, by the invitation's index.
    pub fn claims(&self, batch: u32) -> BTreeMap<u32, SeatId> {
        let claims = self.history.claims.iter();
        let own = claims.filter(|claim| claim.batch == batch);
        own.map(|claim| (claim.index, claim.seat)).collect()
    }

    /// Returns the seat that one invitation has created, without listing the batch's other claims.
    pub fn claimed_by(&self, batch: u32, index: u32) -> Option<SeatId> {
        let mut claims = self.history.claims.iter();
        let claim = claims.rfind(|claim| claim.batch == batch && claim.index == index)?;
        Some(claim.seat)
    }

    /// Returns the batch and the index of the invitation with which a member joined.
    pub fn invitation_of(&self, seat: SeatId) -> Option<(&Batch, u32)> {
        let claim = self.history.claims.iter().find(|one| one.seat == seat)?;
        let batch = self.batches().iter().find(|one| one.batch == claim.batch)?;
        Some((batch, claim.index))
    }
}
