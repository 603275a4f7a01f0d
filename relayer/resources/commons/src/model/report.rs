//! A network's statistics, computed from events alone.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::{Event, Fact, GovernanceModel};

/// Totals over an event log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Report {
    /// The number of registered cooperatives.
    pub cooperatives: u64,
    /// The decision models that they use.
    pub governance_models: BTreeSet<GovernanceModel>,
    /// The number of registered members.
    pub members: u64,
    /// The number of distinct on-chain decisions that events refer to.
    pub decisions: u64,
    /// The total number of events.
    pub events: u64,
    /// The number of events that affect more than one cooperative.
    pub intercooperative_events: u64,
    /// The number of bookings that were granted their period.
    pub bookings: u64,
    /// The payments between treasuries, summed by currency in its smallest unit.
    pub paid: BTreeMap<String, i64>,
    #[serde(skip)]
    applicants: BTreeMap<Uuid, GovernanceModel>,
    #[serde(skip)]
    counted: BTreeSet<(String, u64)>,
}

impl Report {
    /// Adds the next event of the log to the totals.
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
