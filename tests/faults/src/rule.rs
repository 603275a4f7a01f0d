//! When a fault shows.

use std::collections::VecDeque;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::Fault;
use crate::call::Call;

/// A fault, and when it shows: by itself with every request that it is about.
#[derive(Debug, Clone)]
pub struct Rule {
    pub(crate) fault: Fault,
    methods: Option<Vec<String>>,
    about: Option<String>,
    odds: f64,
    left: Option<u32>,
    /// When the last requests were let through, where there is a limit.
    passed: VecDeque<Instant>,
}

impl From<Fault> for Rule {
    fn from(fault: Fault) -> Self {
        Self::of(fault)
    }
}

impl Rule {
    /// The fault whenever it can show.
    #[must_use]
    pub fn of(fault: Fault) -> Self {
        Self {
            fault,
            methods: None,
            about: None,
            odds: 1.0,
            left: None,
            passed: VecDeque::new(),
        }
    }

    /// With these methods only, such as `block`; a websocket that is opened counts as `websocket`.
    #[must_use]
    pub fn only(mut self, methods: &[&str]) -> Self {
        self.methods = Some(methods.iter().map(|&method| method.to_owned()).collect());
        self
    }

    /// With questions to the application about this contract only.
    #[must_use]
    pub fn about(mut self, contract: &str) -> Self {
        self.about = Some(hex::encode(contract));
        self
    }

    /// With this share of the requests only, between 0 and 1. The draw for a method's n-th request hangs on the proxy's
    /// seed, the method and n alone, so that requests side by side do not disturb each other.
    #[must_use]
    pub fn odds(mut self, odds: f64) -> Self {
        self.odds = odds;
        self
    }

    /// With the first so many requests that it would show with.
    #[must_use]
    pub fn times(mut self, times: u32) -> Self {
        self.left = Some(times);
        self
    }

    pub(crate) fn is_chance(&self) -> bool {
        self.odds < 1.0
    }

    /// Whether it shows with this request, the n-th of its method.
    pub(crate) fn takes(&mut self, call: &Call, nth: u64, seed: u64) -> bool {
        let takes = self.is_about(call)
            && self.left != Some(0)
            && self.is_drawn(call, nth, seed)
            && self.is_beyond_the_limit(Instant::now());
        if let (true, Some(left)) = (takes, &mut self.left) {
            *left = left.saturating_sub(1);
        }
        takes
    }

    fn is_about(&self, call: &Call) -> bool {
        let method = call.method.as_str();
        if let Some(methods) = &self.methods
            && !methods.iter().any(|one| one == method)
        {
            return false;
        }
        if let Some(contract) = &self.about {
            let data = call.params.get("data").and_then(Value::as_str);
            let data = data.unwrap_or_default().to_ascii_lowercase();
            if method != "abci_query" || !data.contains(contract) {
                return false;
            }
        }
        self.fault.is_of(method)
    }

    /// Whether no limit lets the request through.
    fn is_beyond_the_limit(&mut self, now: Instant) -> bool {
        let Fault::Limited { a_second } = self.fault else {
            return true;
        };
        let is_over = |passed: &mut Instant| now.duration_since(*passed) >= Duration::from_secs(1);
        while self.passed.pop_front_if(is_over).is_some() {}
        let is_beyond = self.passed.len() >= a_second;
        if !is_beyond {
            self.passed.push_back(now);
        }
        is_beyond
    }

    fn is_drawn(&self, call: &Call, nth: u64, seed: u64) -> bool {
        if !self.is_chance() {
            return true;
        }
        let mut hasher = DefaultHasher::new();
        (seed, &call.method, nth).hash(&mut hasher);
        #[expect(
            clippy::cast_precision_loss,
            reason = "a draw need not be closer than that"
        )]
        let drawn = hasher.finish() as f64 / u64::MAX as f64;
        drawn < self.odds
    }
}

impl Fault {
    /// Whether it can show with a method at all; what it does not change is left to the next rule.
    fn is_of(&self, method: &str) -> bool {
        let is_broadcast = method.starts_with("broadcast_tx_");
        let is_of_blocks = matches!(
            method,
            "status"
                | "abci_info"
                | "abci_query"
                | "block"
                | "block_results"
                | "header"
                | "commit"
                | "tx"
        );
        match self {
            Self::Late(_)
            | Self::Held(_)
            | Self::Gone
            | Self::Cut
            | Self::Twice
            | Self::Status(_)
            | Self::Limited { .. }
            | Self::Html
            | Self::ErrorBody
            | Self::OtherJson => true,
            Self::Refused { .. }
            | Self::Newer
            | Self::Unheard { .. }
            | Self::Reworded(_)
            | Self::Exchanged
            | Self::Underestimated => method == "abci_query",
            Self::Behind { .. } | Self::CatchingUp { .. } | Self::Rollback { .. } => is_of_blocks,
            Self::Stalled { .. } => is_of_blocks || is_broadcast || method == "websocket",
            Self::OtherChain { .. } => matches!(method, "status" | "block" | "header"),
            Self::Pruned { .. } => {
                matches!(
                    method,
                    "status" | "block" | "block_results" | "header" | "commit"
                )
            }
            Self::NoResults { .. }
            | Self::DiscardsResults
            | Self::Eventless
            | Self::Unparsable { .. } => method == "block_results",
            Self::HiddenTx { .. } => method == "tx",
            Self::NoIndex => matches!(method, "tx" | "tx_search" | "status"),
            Self::Swallowed | Self::Closed => is_broadcast,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_limit_lets_so_many_through_within_any_second() {
        let start = Instant::now();
        let mut rule = Rule::of(Fault::Limited { a_second: 2 });
        let asked = [0, 600, 700, 999, 1_000, 1_500, 1_600, 2_000];
        let refused = asked.map(|at| rule.is_beyond_the_limit(start + Duration::from_millis(at)));
        let expected = [false, false, true, true, false, true, false, false];
        assert_eq!(refused, expected);
    }
}
