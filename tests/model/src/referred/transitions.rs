//! The scenario as a state machine: its initial state, transitions and properties.

use stateright::{Model, Property};

use super::properties::{ALWAYS, FINAL};
use super::{Action, Referred, State};

impl Model for Referred {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        // If the setup fails there are no states, and the search reports its goals as unreachable.
        self.decided().into_iter().collect()
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        actions.extend([0, 1].map(|by| Action::Refer { by, starved: false }));
        if self.starving {
            let (by, starved) = (0, true);
            actions.push(Action::Refer { by, starved });
        }
        // Members are interchangeable, so only the first who hasn't voted needs to be tried.
        if let Some(member) = state.count.silent() {
            actions.extend([true, false].map(|yes| Action::Vote { member, yes }));
        }
        if self.ratifies() {
            actions.extend([0, 1].map(|by| Action::RollUp { by }));
        } else {
            actions.extend([Action::Concern, Action::MoveOn]);
            if state.count.stops.len() < self.vetoes {
                actions.push(Action::Stop);
            }
            for veto in 0..state.count.stops.len() {
                let starved = false;
                actions.extend([Action::Deliver { veto, starved }, Action::Report { veto }]);
                if self.starving {
                    let starved = true;
                    actions.push(Action::Deliver { veto, starved });
                }
            }
        }
        actions.extend([Action::Execute, Action::Wait]);
    }

    fn next_state(&self, last: &State, action: Action) -> Option<State> {
        let mut next = last.clone();
        self.act(&mut next, action).ok()?;
        if &next == last {
            return None;
        }
        let broken = self.broken_rules(last, &next, action);
        next.broken = broken.unwrap_or_else(|_| vec![FINAL]);
        Some(next)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        let always = ALWAYS.map(|(name, holds)| Property::always(name, holds));
        // These states must be reachable, or the invariants could hold vacuously.
        let reached = [
            Property::<Self>::sometimes("it is executed", |_, state| !state.chain.paid.is_empty()),
            Property::<Self>::sometimes("it is stopped, or not ratified", |_, state| {
                state.count.vetoed || state.count.refused
            }),
        ];
        always.into_iter().chain(reached).collect()
    }
}
