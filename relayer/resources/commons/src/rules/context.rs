//! The context in which one command changes one aggregate, with the operations that the rules of all kinds share.

use chrono::{DateTime, TimeDelta, Utc};
use chrono_tz::Tz;
use folkmoot_detail::{Detail, detail};
use serde::Serialize;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use uuid::Uuid;

use crate::limits::check_name;
use crate::{
    Command, Currency, Head, Money, Motion, Payment, Proof, Refusal, Rule, State, Status, ensure,
};

/// How long cooperatives have to adopt a motion before it lapses.
pub(crate) const DECISION_PERIOD: TimeDelta = TimeDelta::days(90);

/// Which rules apply. A rule that is added after a release must not refuse that release's events.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mode {
    /// A new command, on its home server.
    Command,
    /// An event that is stored, or that another server wrote.
    Replay,
    /// A booking's event as release f30740b computed it: days are in UTC, and a late cancellation always costs its fee.
    ReplayLegacy,
}

pub(crate) struct Context<'a> {
    pub mode: Mode,
    pub state: &'a State,
    pub command: &'a Command,
    pub now: DateTime<Utc>,
    /// The aggregate's head, which the rules update in place.
    pub head: Head,
}

impl Context<'_> {
    pub(crate) fn acting_cooperative(&self) -> Uuid {
        self.command.actor.cooperative
    }

    /// Returns the zone in which a resource's days are counted.
    pub fn zone_of(&self, resource: Uuid) -> Tz {
        match self.mode {
            Mode::ReplayLegacy => Tz::UTC,
            _ => self.state.zone(resource),
        }
    }

    pub fn name_of(&self, id: Uuid) -> String {
        self.state
            .get(id)
            // The caller may have chosen the id, so don't reveal the title of anything but a cooperative.
            .filter(|one| one.cooperative().is_some())
            .map_or_else(|| id.to_string(), |one| one.head.title.clone())
    }

    pub fn currency_of(&self, cooperative: Uuid) -> Result<Currency, Refusal> {
        Ok(self
            .state
            .cooperative(cooperative)?
            .registration
            .tender
            .currency)
    }

    pub(crate) fn set_title(&mut self, what: &str, title: &str) -> Result<(), Refusal> {
        check_name(what, title)?;
        title.clone_into(&mut self.head.title);
        Ok(())
    }

    /// Sets the home cooperative and the other participants. All must be registered, and the actor must belong to one.
    pub(crate) fn set_participants(
        &mut self,
        home: Uuid,
        others: impl IntoIterator<Item = Uuid>,
    ) -> Result<(), Refusal> {
        self.head.home = home;
        self.head.participants = distinct(others.into_iter().chain([home]));
        self.head
            .participants
            .iter()
            .try_for_each(|one| self.state.cooperative(*one).map(drop))?;
        self.require_actor_in(&self.head.participants)
    }

    pub(crate) fn require_actor_in(&self, allowed: &[Uuid]) -> Result<(), Refusal> {
        let names = || {
            allowed
                .iter()
                .map(|cooperative| Detail::from(self.name_of(*cooperative)))
                .reduce(|first, second| detail!("either", first, second))
                .unwrap_or_default()
        };
        ensure!(
            allowed.contains(&self.acting_cooperative()),
            OtherSide,
            "step-of-other-side",
            sides = names(),
            cooperative = self.name_of(self.acting_cooperative())
        );
        Ok(())
    }

    pub(crate) fn require_status(&self, statuses: &[Status]) -> Result<(), Refusal> {
        if !statuses.contains(&self.head.status) {
            return Err(self.out_of_turn());
        }
        Ok(())
    }

    pub(crate) fn out_of_turn(&self) -> Refusal {
        let Head { title, status, .. } = &self.head;
        Rule::OutOfTurn.because(detail!(
            "step-impossible",
            title = format!("{title:?}"),
            status
        ))
    }

    /// Sets the status, and clears any outstanding confirmations, motion and deadline.
    pub(crate) fn transition_to(&mut self, status: Status) {
        self.head.status = status;
        self.head.awaiting.clear();
        self.head.motion = None;
        self.head.lapses_at = None;
    }

    /// Records the actor's confirmation. Returns true if it was the last one needed.
    pub fn confirm(&mut self) -> Result<bool, Refusal> {
        if self.head.awaiting.is_empty() {
            return Err(self.out_of_turn());
        }
        self.require_actor_in(&self.head.awaiting)?;
        let confirmer = self.acting_cooperative();
        self.head.awaiting.retain(|one| *one != confirmer);
        Ok(self.head.awaiting.is_empty())
    }

    /// Puts terms to a vote of all participants.
    pub fn propose(&mut self, what: &str, terms: impl Serialize) {
        self.transition_to(Status::Proposed);
        self.head.lapses_at = self.now.checked_add_signed(DECISION_PERIOD);
        self.set_motion(what, terms, self.head.participants.clone(), Vec::new());
    }

    /// Creates a motion for treasuries to pay `to`, leaving out its own share and zero amounts. Returns true if
    /// anything is owed.
    pub fn charge(&mut self, to: Uuid, charges: impl IntoIterator<Item = (Uuid, Money)>) -> bool {
        let owed = charges
            .into_iter()
            .filter(|(from, amount)| *from != to && amount.cents > 0);
        let payments: Vec<_> = owed
            .map(|(from, amount)| Payment { from, to, amount })
            .collect();
        if !payments.is_empty() {
            self.set_motion(
                "payment",
                payments.clone(),
                payments.iter().map(|one| one.from).collect(),
                payments,
            );
        }
        self.head.motion.is_some()
    }

    fn set_motion(
        &mut self,
        what: &str,
        terms: impl Serialize,
        deciders: Vec<Uuid>,
        payments: Vec<Payment>,
    ) {
        let document = format!("{}{}", Motion::PREFIX, self.command.event_id);
        let parties: Value = self
            .head
            .participants
            .iter()
            .map(|one| (one.to_string(), self.name_of(*one)))
            .collect();
        let mut text = json!({ "document": document, "about": self.head.id, "title": self.head.title, "amount": self.head.amount, "parties": parties, what: terms });
        // Sort the keys, so that the bytes don't depend on the features of `serde_json`.
        text.sort_all_objects();
        let text = text.to_string();
        let title = format!("Commons: {what} {:.8}", self.head.id.to_string());
        self.head.motion = Some(Box::new(Motion {
            document,
            title,
            sha256: hex::encode(Sha256::digest(&text)),
            text,
            moved_at: self.now,
            deciders,
            payments,
        }));
    }

    /// Replaces the motion with the command's proofs that every decider adopted it.
    pub(crate) fn adopt_motion(&mut self) -> Result<(), Refusal> {
        let motion = self.head.motion.take().ok_or_else(|| self.out_of_turn())?;
        self.head
            .proofs
            .extend(motion.proven_by(&self.command.proofs)?);
        Ok(())
    }

    /// Records one treasury's payment from the command's proofs. Returns true if it was the last one owed.
    pub fn record_payment(&mut self) -> Result<bool, Refusal> {
        let mut motion = self.head.motion.take().ok_or_else(|| self.out_of_turn())?;
        let (payment, proof) = motion.take_payment(&self.command.proofs)?;
        self.head.proofs.push(proof);
        self.head.paid.push(payment);
        self.head.motion = Some(motion).filter(|rest| !rest.payments.is_empty());
        Ok(self.head.motion.is_none())
    }

    /// Adopts the proposed terms, and moves to `status`.
    pub fn approve(&mut self, status: Status) -> Result<(), Refusal> {
        self.require_status(&[Status::Proposed])?;
        self.adopt_motion()?;
        self.transition_to(status);
        Ok(())
    }

    /// Checks each participant's `liability` against its mandate, and records the decisions that set the mandates as
    /// proofs.
    pub(crate) fn apply_mandates(
        &mut self,
        liability: impl Fn(Uuid) -> Option<Money>,
    ) -> Result<(), Refusal> {
        if self.head.participants.len() < 2 {
            return Ok(());
        }
        for id in self.head.participants.clone() {
            let name = self.name_of(id);
            let named = self
                .command
                .proofs
                .iter()
                .find(|proof| proof.cooperative == id);
            let (proof, mandate) = mandate_of(self.state, id, named)?;
            let mandate =
                mandate.ok_or_else(|| Rule::Unproven.because(detail!("vote-required", name)))?;
            if let Some(most) = liability(id).filter(|most| most.cents > 0) {
                ensure!(
                    most.currency == mandate.currency && most.cents <= mandate.cents,
                    Unproven,
                    "above-mandate",
                    name,
                    most,
                    mandate
                );
            }
            self.head.proofs.push(proof.clone());
        }
        Ok(())
    }
}

pub(crate) fn distinct(ids: impl IntoIterator<Item = Uuid>) -> Vec<Uuid> {
    std::collections::BTreeSet::from_iter(ids)
        .into_iter()
        .collect()
}

/// Returns a cooperative's latest mandate, and the decision that set it. A replayed event passes the decision that was
/// the latest at the time as `named`.
fn mandate_of<'s>(
    state: &'s State,
    id: Uuid,
    named: Option<&Proof>,
) -> Result<(&'s Proof, Option<Money>), Refusal> {
    let proofs = state.get(id).into_iter().flat_map(|one| &one.head.proofs);
    let decided = proofs.zip(state.cooperative(id)?.mandates.iter().copied());
    decided
        .filter(|(proof, _)| named.is_none_or(|named| named == *proof))
        .last()
        .ok_or_else(|| Rule::Unknown.because(detail!("no-decision", id)))
}
