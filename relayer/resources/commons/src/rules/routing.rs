//! Finds the server that decides a command, and sets and checks the caveats of a command that is forwarded to it.

use chrono::{DateTime, TimeDelta, Utc};
use uuid::Uuid;

use crate::{Caveats, Command, Fact, Refusal, Resource, State, ensure};

/// How long a signed command is valid. It allows for two servers' nodes being a few blocks apart.
const SEAL_LIFETIME: TimeDelta = TimeDelta::minutes(10);

impl Command {
    /// Returns the cooperative whose server decides the command.
    pub fn home(&self, state: &State) -> Uuid {
        let near = match &self.fact {
            _ if self.aggregate_id != self.event_id => self.aggregate_id,
            Fact::BookingRequested(request) | Fact::BookingQueued(request) => request.resource_id,
            Fact::ExchangeProposed(proposal) => proposal.offering_cooperative,
            Fact::InvestmentProposed(proposal) => proposal.recipient,
            _ => self.actor.cooperative,
        };
        state
            .get(near)
            .map_or(self.actor.cooperative, |one| one.head.home)
    }

    /// Returns the caveats to sign the command with, based on the current state of the actor's server.
    pub fn caveats(&self, state: &State, now: DateTime<Utc>) -> Caveats {
        Caveats {
            until: now + SEAL_LIFETIME,
            cost_model: self
                .booked_resource(state)
                .and_then(|resource| resource.cost_model),
        }
    }

    pub(crate) fn check_caveats(&self, state: &State, now: DateTime<Utc>) -> Result<(), Refusal> {
        let Some(Caveats { until, cost_model }) = self.signed_caveats() else {
            return Ok(());
        };
        ensure!(
            now <= until,
            Stale,
            "command-expired",
            until = format!("{until:?}"),
            now = format!("{now:?}")
        );
        if let Some(resource) = self.booked_resource(state) {
            ensure!(
                cost_model == resource.cost_model,
                Stale,
                "terms-changed",
                title = resource.name
            );
        }
        Ok(())
    }

    /// Returns the resource that the command books, if it is offered to the actor.
    fn booked_resource<'s>(&self, state: &'s State) -> Option<&'s Resource> {
        let (Fact::BookingRequested(request) | Fact::BookingQueued(request)) = &self.fact else {
            return None;
        };
        let offered = state.resource(request.resource_id, self.actor.cooperative);
        offered.ok().map(|(_, resource)| resource)
    }
}
