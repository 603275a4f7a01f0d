//! Decides which proposed exchanges still hold their days.

use std::collections::HashSet;

use chrono::{DateTime, TimeDelta, Utc};
use folkmoot_commons::wire::DecisionState;
use folkmoot_commons::{Head, Refusal};

use super::Reconciler;

/// How long another cooperative's proposal holds days before the owner has opened its vote.
const FIRST_HOLD: TimeDelta = TimeDelta::hours(24);

impl Reconciler {
    pub(super) fn review_held_days(&self) -> Result<(), Refusal> {
        let now = self.chain.now()?;
        let proposed: Vec<(Head, bool)> = self.store.read(|state| {
            let all = state.dated_proposals();
            all.map(|one| (one.head.clone(), state.has_lost_days(one)))
                .collect()
        });
        let released: HashSet<_> = proposed
            .iter()
            .filter(|(head, is_taken)| *is_taken || !self.is_taken_up(head, now))
            .map(|(head, _)| head.id)
            .collect();
        self.store.release(released);
        Ok(())
    }

    fn is_taken_up(&self, exchange: &Head, now: DateTime<Utc>) -> bool {
        let mut is_wanted = exchange.initiator.cooperative == exchange.home
            || now < exchange.created_at + FIRST_HOLD;
        for decision in self.motions.decisions(exchange) {
            match decision.state {
                DecisionState::Rejected => return false,
                DecisionState::NotProposed => {}
                _ => is_wanted |= decision.cooperative == exchange.home,
            }
        }
        is_wanted
    }
}
