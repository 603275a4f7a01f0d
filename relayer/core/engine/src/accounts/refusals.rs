//! Tells the operator about messages that were refused because they couldn't be paid for.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_store::DAY;
use tracing::warn;

use super::funds::{Limit, Shortfall};
use crate::context::Context;

/// The reason in the metrics if only one member has used up her share. That needs no operator.
pub(crate) const OVER_SHARE: &str = "over-share";
/// The least number of seconds between two log lines about one group.
const LOG_INTERVAL: u64 = 60;

/// The recent refusals, by group. Clones share them.
#[derive(Debug, Clone, Default)]
pub(crate) struct Refusals(Arc<Mutex<BTreeMap<String, Recent>>>);

#[derive(Debug, Default)]
struct Recent {
    count: u64,
    last_at: u64,
    logged_at: u64,
    detail: String,
}

impl Refusals {
    fn of_last_day(&self, now: u64) -> MutexGuard<'_, BTreeMap<String, Recent>> {
        let mut groups = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        groups.retain(|_, recent| now.abs_diff(recent.last_at) < DAY);
        groups
    }

    fn note(&self, group: &str, detail: &str, now: u64) {
        let mut groups = self.of_last_day(now);
        let recent = groups.entry(group.to_owned()).or_default();
        recent.count = recent.count.saturating_add(1);
        recent.last_at = now;
        detail.clone_into(&mut recent.detail);
        if now.abs_diff(recent.logged_at) >= LOG_INTERVAL {
            recent.logged_at = now;
            warn!(
                group,
                refused = recent.count,
                "can't pay for a message: {detail}"
            );
        }
    }

    /// Describes each group that has had a refusal in the last 24 hours.
    pub(crate) fn describe(&self, now: u64) -> Vec<String> {
        let groups = self.of_last_day(now);
        let lines = groups.iter().map(|(group, Recent { count, detail, .. })| {
            format!("messages refused for group {group}: {count}, the last because {detail}")
        });
        lines.collect()
    }
}

impl Context {
    /// Counts and logs the refusal of a group's message, and returns the answer for its sender.
    pub(crate) fn refuse(&self, group: &str, shortfall: Shortfall) -> Problem {
        let Shortfall { limit, detail } = shortfall;
        self.metrics.refused(match limit {
            Limit::Share => OVER_SHARE,
            _ => Code::CannotPay.label(),
        });
        self.accounts
            .refusals
            .note(group, &detail, self.clock.now());
        let problem = Problem::new(Code::CannotPay, detail);
        match limit {
            Limit::Account(address) => problem.with("account", address),
            Limit::Budget | Limit::Share | Limit::Price => problem,
        }
    }
}
