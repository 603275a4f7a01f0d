//! Rules, which select the requests that a fault applies to.

use std::collections::VecDeque;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::Fault;
use crate::call::Call;

/// A fault and the requests that it applies to. By default, that is every request that the fault can affect.
#[derive(Debug, Clone)]
pub struct Rule {
    pub(crate) fault: Fault,
    methods: Option<Vec<String>>,
    about: Option<String>,
    odds: f64,
    left: Option<u32>,
    /// The times of the requests that still count towards a rate limit.
    passed: VecDeque<Instant>,
    /// When the last block of [`Fault::Blocking`] began.
    blocked_at: Option<Instant>,
    /// How many blocks have begun.
    pub(crate) blocks: u32,
}

impl From<Fault> for Rule {
    fn from(fault: Fault) -> Self {
        Self::of(fault)
    }
}

impl Rule {
    /// Creates a rule that applies the fault whenever it can.
    #[must_use]
    pub fn of(fault: Fault) -> Self {
        Self {
            fault,
            methods: None,
            about: None,
            odds: 1.0,
            left: None,
            passed: VecDeque::new(),
            blocked_at: None,
            blocks: 0,
        }
    }

    /// Limits the rule to these RPC methods, such as `block`. Opening a websocket counts as `websocket`.
    #[must_use]
    pub fn only(mut self, methods: &[&str]) -> Self {
        self.methods = Some(methods.iter().map(|&method| method.to_owned()).collect());
        self
    }

    /// Limits the rule to ABCI queries about this contract.
    #[must_use]
    pub fn about(mut self, contract: &str) -> Self {
        self.about = Some(hex::encode(contract));
        self
    }

    /// Applies the rule with this probability, from 0 to 1. The choice for a method's nth request depends only on the
    /// proxy's seed, the method and n, so concurrent requests for other methods don't affect it.
    #[must_use]
    pub fn odds(mut self, odds: f64) -> Self {
        self.odds = odds;
        self
    }

    /// Limits the rule to the first `times` requests that it matches.
    #[must_use]
    pub fn times(mut self, times: u32) -> Self {
        self.left = Some(times);
        self
    }

    pub(crate) fn is_chance(&self) -> bool {
        self.odds < 1.0
    }

    /// Decides whether the fault applies to `call`, the `nth` request for its method, and counts the use if so.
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
        match self.fault {
            Fault::NoBatches => call.place_in_batch.is_some(),
            Fault::Nginx { .. } | Fault::Blocking { .. } | Fault::Late(_) => {
                call.place_in_batch.unwrap_or(0) == 0
            }
            _ => self.fault.is_of(method),
        }
    }

    /// Whether a request at `now` exceeds the rate limit. Always true for other faults.
    fn is_beyond_the_limit(&mut self, now: Instant) -> bool {
        let (limit, window) = match self.fault {
            Fault::Nginx { a_second } => (1, Duration::from_secs(1) / a_second),
            Fault::Limited { a_second } => (a_second, Duration::from_secs(1)),
            Fault::Blocking { .. } if self.block_left(now) > 0 => return true,
            Fault::Blocking {
                requests, period, ..
            } => (requests, period),
            _ => return true,
        };
        let is_over = |passed: &mut Instant| now.duration_since(*passed) >= window;
        while self.passed.pop_front_if(is_over).is_some() {}
        let is_beyond = self.passed.len() >= limit;
        if is_beyond {
            self.blocked_at = Some(now);
            self.blocks += u32::from(matches!(self.fault, Fault::Blocking { .. }));
        } else {
            self.passed.push_back(now);
        }
        is_beyond
    }

    /// Returns the whole seconds that remain of a block, rounded up.
    fn block_left(&self, now: Instant) -> u32 {
        let (Fault::Blocking { seconds, .. }, Some(since)) = (&self.fault, self.blocked_at) else {
            return 0;
        };
        let passed = now.duration_since(since).as_secs();
        seconds.saturating_sub(u32::try_from(passed).unwrap_or(u32::MAX))
    }

    /// Returns the fault as it applies now. A block's `seconds` are those that remain.
    pub(crate) fn current_fault(&self) -> Fault {
        let mut fault = self.fault.clone();
        if let Fault::Blocking { seconds, .. } = &mut fault {
            *seconds = self.block_left(Instant::now());
        }
        fault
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
    /// Whether this fault can affect `method`. If not, the request is left to the next rule.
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
            | Self::Nginx { .. }
            | Self::Blocking { .. }
            | Self::UnknownMethod
            | Self::NoBatches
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
            Self::NewerNode => matches!(method, "status" | "block" | "block_results"),
            Self::Swallowed | Self::Closed | Self::MempoolFull => is_broadcast,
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

    #[test]
    fn a_block_outlasts_the_period_of_its_limit() {
        let start = Instant::now();
        let mut rule = Rule::of(Fault::Blocking {
            requests: 2,
            period: Duration::from_secs(10),
            seconds: 30,
        });
        let asked = [0, 1, 2, 20, 31, 32];
        let refused = asked.map(|at| rule.is_beyond_the_limit(start + Duration::from_secs(at)));
        assert_eq!(refused, [false, false, true, true, true, false]);
    }
}
