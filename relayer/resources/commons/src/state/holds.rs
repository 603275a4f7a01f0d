//! Frees the days of proposed exchanges that their owners haven't taken up.
//!
//! This depends on votes that are in progress, so no event records it. Each server works it out from the chain.

use std::collections::HashSet;

use uuid::Uuid;

use super::State;
use crate::search::ReservedPeriod;
use crate::{Aggregate, Status};

impl State {
    /// Returns the proposed exchanges that ask for days.
    pub fn dated_proposals(&self) -> impl Iterator<Item = &Aggregate> {
        self.pending()
            .filter(|one| one.head.status == Status::Proposed && one.held_days().is_some())
    }

    /// Returns the proposed exchanges whose days others can book.
    pub fn released(&self) -> &HashSet<Uuid> {
        &self.released
    }

    /// Frees the days of these proposed exchanges, and holds those of all others.
    pub fn release(&mut self, exchanges: HashSet<Uuid>) {
        let changed: Vec<_> = self
            .released
            .symmetric_difference(&exchanges)
            .copied()
            .collect();
        self.released = exchanges;
        for id in changed {
            if let Some((place, exchange)) = self.aggregates.find_in_memory(id) {
                let exchange = exchange.clone();
                self.replace(place, exchange);
            }
        }
    }

    /// Whether a booking or an approved exchange has taken any of a proposed exchange's days.
    pub fn has_lost_days(&self, exchange: &Aggregate) -> bool {
        exchange.head.status == Status::Proposed && self.rival_of(exchange).is_some()
    }

    /// Returns a booking or another approved exchange on an exchange's days.
    pub(crate) fn rival_of(&self, exchange: &Aggregate) -> Option<&ReservedPeriod> {
        let (resource, days) = exchange.held_days()?;
        let period = days.period(self.zone(resource))?;
        let own = self.aggregates.known_place(exchange.head.id);
        self.taken(resource).iter().find(|other| {
            let is_firm = !other.is_exchange || other.held_for.is_some();
            is_firm && Some(other.place) != own && other.period.overlaps(period)
        })
    }
}
