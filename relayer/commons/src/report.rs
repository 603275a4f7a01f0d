//! The totals that the ICN asks of a pilot, from nothing but events.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::{Event, Fact, GovernanceModel};

/// What a log amounts to.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Report {
    /// Cooperatives that take part.
    pub cooperatives: u64,
    /// Their ways to decide.
    pub governance_models: BTreeSet<GovernanceModel>,
    /// Members who have registered.
    pub members: u64,
    /// Decisions on chain that events rest on, each counted once.
    pub decisions: u64,
    /// All events.
    pub events: u64,
    /// Those that affect more than one cooperative.
    pub intercooperative_events: u64,
    /// Bookings that were given their time.
    pub bookings: u64,
    /// What treasuries paid each other, in the smallest unit of each currency.
    pub paid: BTreeMap<String, i64>,
    #[serde(skip)]
    applicants: BTreeMap<Uuid, GovernanceModel>,
    #[serde(skip)]
    counted: BTreeSet<(String, u64)>,
}

impl Report {
    /// Takes in the next event.
    pub fn add(&mut self, event: &Event) {
        self.events += 1;
        self.intercooperative_events += u64::from(event.participants.len() > 1);
        for proof in &event.governance_approval {
            self.decisions += u64::from(self.counted.insert((proof.group.clone(), proof.proposal)));
        }
        match (&event.fact, event.amount) {
            (Fact::CooperativeProposed(registration), _) => {
                self.applicants
                    .insert(event.aggregate_id, registration.governance_model);
            }
            (Fact::CooperativeRegistered(_), _) => {
                let model = self.applicants.remove(&event.aggregate_id);
                self.cooperatives += u64::from(model.is_some());
                self.governance_models.extend(model);
            }
            (Fact::MemberRegistered(_), _) => self.members += 1,
            (Fact::BookingRequested(_) | Fact::BookingOffered(_), _) => self.bookings += 1,
            (Fact::PaymentMade(_), Some(amount)) => {
                let sum = self.paid.entry(amount.currency.to_string()).or_default();
                *sum = sum.saturating_add(amount.cents);
            }
            _ => {}
        }
    }
}
