//! The limits on amending or rescinding a motion.

use folkmoot_wire::{Encode, to_json};

use crate::action::Action;

/// Whether `amended` only leaves out some of a motion's actions, rule changes or coins, or lowers amounts.
#[must_use]
pub fn is_within(motion: &[Action], amended: &[Action]) -> bool {
    is_part(motion, amended, is_action_within)
}

/// Internal. Whether a motion only elects officers, or recalls and replaces them. Such a motion can't be rescinded while
/// it waits, or officers could admit their friends to stop it. Any other action removes that protection.
#[doc(hidden)]
#[must_use]
pub fn is_recall_or_election(actions: &[Action]) -> bool {
    let recalls = |office: &Option<String>| {
        (actions.iter())
            .any(|action| matches!(action, Action::Release { role, .. } if role == office))
    };
    !actions.is_empty()
        && actions.iter().all(|action| match action {
            Action::Elect(_) | Action::Release { .. } => true,
            Action::Appoint { role, .. } => recalls(role),
            _ => false,
        })
}

/// Whether each new item fits a different old one, in the same order.
fn is_part<T>(old: &[T], new: &[T], fits: fn(&T, &T) -> bool) -> bool {
    let mut unused = old.iter();
    new.iter().all(|new| unused.any(|old| fits(old, new)))
}

fn is_action_within(old: &Action, new: &Action) -> bool {
    let is_no_more = is_part(old.coins(), new.coins(), |old, new| {
        old.denom == new.denom && new.amount <= old.amount
    });
    match (old, new) {
        (Action::Spend { to: payee, .. }, Action::Spend { to: other, .. })
        | (Action::Contribute { group: payee, .. }, Action::Contribute { group: other, .. })
        | (Action::Stake { group: payee, .. }, Action::Stake { group: other, .. })
        | (Action::PayShare { group: payee, .. }, Action::PayShare { group: other, .. }) => {
            payee == other && old.cycle() == new.cycle() && is_no_more
        }
        (
            Action::ChangeRules { version, changes },
            Action::ChangeRules {
                version: other,
                changes: kept,
            },
        ) => version == other && is_part(changes, kept, is_same),
        (Action::ChangeBylaws(changes), Action::ChangeBylaws(kept)) => {
            is_part(changes, kept, is_same)
        }
        _ => is_same(old, new),
    }
}

/// Compares as JSON, which keeps the comparison code of every type out of the wasm.
fn is_same<T: Encode>(one: &T, other: &T) -> bool {
    to_json(one) == to_json(other)
}
