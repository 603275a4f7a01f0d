//! Failover between the nodes of one chain.
//!
//! A node that fails goes into cooldown as soon as another node answers in its place, and the cooldown doubles each
//! time. A node in cooldown is still tried as a last resort, unless it is rate limiting us: more requests would keep it
//! from recovering. Such a node is also left alone for as long as it asks.

use std::future::Future;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use futures::future::join_all;
use tracing::{info, warn};

use super::endpoint::Endpoint;
use super::lanes::Lane;
use crate::clock::{Backoff, Clock};
use crate::error::Blame;
use crate::{ChainError, Status};

/// How long a comparison of the nodes waits for the slowest one.
const COMPARE_TIMEOUT: Duration = Duration::from_secs(2);
/// The time between comparisons of the nodes, in seconds.
const COMPARE_INTERVAL: u64 = 10;
/// How many blocks a node may lag and still count as up to date. Nodes don't all respond at the same instant.
const HEIGHT_TOLERANCE: u64 = 1;
/// The first and the longest cooldown.
const COOLDOWNS: (Duration, Duration) = (Duration::from_secs(1), Duration::from_secs(60));
/// How long a node must stay healthy after its cooldown before its backoff resets, in seconds.
const BACKOFF_RESET_AFTER: u64 = 60;

/// The nodes of one chain, with the health of each.
#[derive(Debug)]
pub(super) struct NodePool {
    chain_id: String,
    list: Vec<Arc<Endpoint>>,
    clock: Arc<dyn Clock>,
    /// The index of the node to try first.
    active: AtomicUsize,
    /// When the nodes were last compared, in Unix seconds.
    compared: Mutex<Option<u64>>,
    cooldown: Vec<Mutex<Option<Cooldown>>>,
}

/// A node's current or most recent cooldown. Times are in Unix seconds.
#[derive(Debug, Clone)]
struct Cooldown {
    since: u64,
    until: u64,
    backoff: Backoff,
    is_rate_limited: bool,
    reason: String,
}

impl Cooldown {
    /// Also checks `since`, so that setting the clock back doesn't extend the cooldown.
    fn is_active(&self, now: u64) -> bool {
        (self.since..self.until).contains(&now)
    }
}

fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl NodePool {
    pub(super) fn new(
        chain_id: String,
        list: Vec<Arc<Endpoint>>,
        active: usize,
        clock: Arc<dyn Clock>,
    ) -> Self {
        Self {
            cooldown: list.iter().map(|_| Mutex::default()).collect(),
            chain_id,
            list,
            clock,
            active: AtomicUsize::new(active),
            compared: Mutex::default(),
        }
    }

    pub(super) fn chain_id(&self) -> &str {
        &self.chain_id
    }

    /// Returns the Unix time on the client's clock.
    pub(super) fn now(&self) -> u64 {
        self.clock.now()
    }

    /// Returns the node that is tried first.
    pub(super) fn active(&self) -> Option<&Endpoint> {
        let index = self.active.load(Ordering::Relaxed);
        self.list.get(index).map(Arc::as_ref)
    }

    pub(super) fn are_several(&self) -> bool {
        self.list.len() > 1
    }

    /// Lists the nodes in cooldown, each with the reason.
    pub(super) fn passed_over(&self) -> Vec<String> {
        let now = self.clock.now();
        let nodes = self.list.iter().zip(&self.cooldown);
        let lines = nodes.filter_map(|(node, cooldown)| {
            let cooldown = locked(cooldown)
                .clone()
                .filter(|cooldown| cooldown.is_active(now))?;
            Some(format!("{}: {}", node.redacted(), cooldown.reason))
        });
        lines.collect()
    }

    /// Returns the request counts by node and RPC method.
    pub(super) fn requests(&self) -> Vec<(String, &'static str, u64)> {
        let of = |node: &Arc<Endpoint>| {
            let redacted = node.redacted().to_owned();
            let counts = node.transport.requests().into_iter();
            counts.map(move |(method, count)| (redacted.clone(), method, count))
        };
        self.list.iter().flat_map(of).collect()
    }

    /// Tries the nodes in order of preference until one answers.
    pub(super) async fn any<T, F>(
        &self,
        lane: Lane,
        ask: impl Fn(Arc<Endpoint>) -> F,
    ) -> Result<T, ChainError>
    where
        F: Future<Output = Result<T, ChainError>>,
    {
        self.try_in_order(ask, |_| true, lane).await
    }

    /// Like `any`, for a request that must not arrive twice. It tries the next node only if the previous one certainly
    /// didn't process the request.
    pub(super) async fn once<T, F>(&self, ask: impl Fn(Arc<Endpoint>) -> F) -> Result<T, ChainError>
    where
        F: Future<Output = Result<T, ChainError>>,
    {
        let may_have_arrived = |error: &ChainError| {
            let is_turned_away = matches!(
                error,
                ChainError::TurnedAway { .. } | ChainError::OtherChain { .. }
            );
            !is_turned_away && !error.is_unknown_method()
        };
        self.try_in_order(ask, |error| !may_have_arrived(error), Lane::Writes)
            .await
    }

    async fn try_in_order<T, F>(
        &self,
        ask: impl Fn(Arc<Endpoint>) -> F,
        may_go_on: impl Fn(&ChainError) -> bool,
        lane: Lane,
    ) -> Result<T, ChainError>
    where
        F: Future<Output = Result<T, ChainError>>,
    {
        self.compare_if_due().await;
        let mut failed: Vec<(usize, ChainError)> = Vec::new();
        for index in self.order() {
            let Some(node) = self.list.get(index) else {
                continue;
            };
            let _permit = node.acquire(lane).await;
            let asked = async {
                node.check(&self.chain_id).await?;
                ask(Arc::clone(node)).await
            };
            let error = match asked.await {
                Ok(answer) => {
                    self.record_answer(index, &failed);
                    return Ok(answer);
                }
                Err(error) if error.blame() == Blame::Nobody => {
                    self.record_answer(index, &failed);
                    return Err(error);
                }
                Err(error) => error,
            };
            if error.is_limit() {
                self.start_cooldown(index, &error);
            }
            let goes_on = may_go_on(&error);
            failed.push((index, error));
            if !goes_on {
                self.rotate_active(index);
                break;
            }
        }
        Err(self.combine_errors(failed))
    }

    /// Returns the active node, then the healthy nodes, then those in cooldown. It omits nodes that are rate limiting
    /// us.
    fn order(&self) -> Vec<usize> {
        let now = self.clock.now();
        let active = self.active.load(Ordering::Relaxed);
        let mut ranked: Vec<(u8, usize)> = Vec::with_capacity(self.list.len());
        for (index, cooldown) in self.cooldown.iter().enumerate() {
            let rank = match locked(cooldown)
                .as_ref()
                .filter(|cooldown| cooldown.is_active(now))
            {
                Some(cooldown) if cooldown.is_rate_limited => continue,
                Some(_) => 2,
                None if index == active => 0,
                None => 1,
            };
            ranked.push((rank, index));
        }
        ranked.sort_unstable();
        ranked.into_iter().map(|(_, index)| index).collect()
    }

    /// Asks for a node's status, without waiting for a slow node.
    async fn status_to_compare(&self, node: &Endpoint) -> Result<Status, ChainError> {
        tokio::select! {
            status = node.status_of(Lane::Blocks, &self.chain_id) => status,
            () = self.clock.sleep(COMPARE_TIMEOUT) => {
                Err(node.transport.failure(format!("it did not respond for {} s", COMPARE_TIMEOUT.as_secs())))
            }
        }
    }

    /// Puts the faulty nodes among `failed` into cooldown. If there were any, the node that answered becomes the active
    /// one.
    fn record_answer(&self, index: usize, failed: &[(usize, ChainError)]) {
        let mut is_better = false;
        for (failed, error) in failed {
            if error.blame() == Blame::Node {
                self.start_cooldown(*failed, error);
                is_better = true;
            }
        }
        if is_better {
            self.active.store(index, Ordering::Relaxed);
        }
    }

    fn rotate_active(&self, index: usize) {
        let next = (index.saturating_add(1)) % self.list.len().max(1);
        // If this fails, a concurrent request has already switched nodes.
        let _ = self
            .active
            .compare_exchange(index, next, Ordering::Relaxed, Ordering::Relaxed);
    }

    fn start_cooldown(&self, index: usize, error: &ChainError) {
        let (Some(node), Some(cooldown)) = (self.list.get(index), self.cooldown.get(index)) else {
            return;
        };
        let now = self.clock.now();
        let asked = error.retry_after().as_secs();
        let mut cooldown = locked(cooldown);
        let before = cooldown.take();
        if let Some(before) = &before
            && before.is_active(now)
        {
            // Concurrent requests that fail together count as one failure.
            *cooldown = Some(Cooldown {
                until: before.until.max(now.saturating_add(asked)),
                is_rate_limited: before.is_rate_limited || error.is_limit(),
                ..before.clone()
            });
            return;
        }
        let recent = before.filter(|before| {
            let waited = before.until.saturating_sub(before.since);
            let reset_at = before.until.saturating_add(waited.max(BACKOFF_RESET_AFTER));
            (before.since..reset_at).contains(&now)
        });
        let mut backoff = recent.map_or_else(
            || Backoff::new(COOLDOWNS.0, COOLDOWNS.1),
            |before| before.backoff,
        );
        let wait = backoff.step().as_secs().max(asked);
        warn!(node = node.redacted(), %error, wait_s = wait, "skipping this node");
        *cooldown = Some(Cooldown {
            since: now,
            until: now.saturating_add(wait),
            backoff,
            is_rate_limited: error.is_limit(),
            reason: error.to_string(),
        });
    }

    /// Chooses the error to return when no node answered. It prefers a report of missing data, then a retryable error.
    fn combine_errors(&self, mut failed: Vec<(usize, ChainError)>) -> ChainError {
        if failed.len() == 1 && !self.are_several() {
            return failed.remove(0).1;
        }
        let lacks = |(_, error): &(usize, ChainError)| error.blame() == Blame::MissingData;
        if let Some(lacking) = failed.iter().position(lacks) {
            return failed.swap_remove(lacking).1;
        }
        let may_help = failed.iter().any(|(_, error)| error.is_retry());
        if failed.len() == 1 || !(may_help || failed.is_empty()) {
            return failed.swap_remove(0).1;
        }
        let mut reasons: Vec<String> = failed.iter().map(|(_, error)| error.to_string()).collect();
        if reasons.is_empty() {
            reasons = self.passed_over();
        }
        ChainError::NoNode {
            count: self.list.len(),
            reason: reasons.join("; "),
        }
    }

    async fn compare_if_due(&self) {
        if !self.are_several() {
            return;
        }
        let now = self.clock.now();
        {
            let mut compared = locked(&self.compared);
            let is_due =
                compared.is_none_or(|at| !(at..at.saturating_add(COMPARE_INTERVAL)).contains(&now));
            if !is_due {
                return;
            }
            *compared = Some(now);
        }
        self.compare().await;
    }

    /// Queries every node that isn't in cooldown, and activates the first one that is up to date. Returns whether the
    /// active node changed.
    pub(super) async fn compare(&self) -> bool {
        let now = self.clock.now();
        let is_cooling_down = |cooldown: &Mutex<Option<Cooldown>>| {
            let cooldown = locked(cooldown);
            cooldown
                .as_ref()
                .is_some_and(|cooldown| cooldown.is_active(now))
        };
        let nodes = self.list.iter().zip(&self.cooldown).enumerate();
        let asked = nodes.filter(|(_, (_, cooldown))| !is_cooling_down(cooldown));
        let asked = asked
            .map(|(index, (node, _))| async move { (index, self.status_to_compare(node).await) });
        let found: Vec<(usize, Result<Status, ChainError>)> = join_all(asked).await;
        let statuses = found.iter().filter_map(|(_, status)| status.as_ref().ok());
        let Some(highest) = statuses
            .filter(|status| !status.catching_up)
            .map(|status| status.height)
            .max()
        else {
            return false;
        };
        let mut best = None;
        for (index, status) in found {
            match self.health_error(index, status, highest) {
                Some(error) => self.start_cooldown(index, &error),
                None => best = best.or(Some(index)),
            }
        }
        let Some(best) = best else { return false };
        let before = self.active.swap(best, Ordering::Relaxed);
        if before != best
            && let Some(node) = self.active()
        {
            info!(
                node = node.redacted(),
                height = highest,
                "switching to this node"
            );
        }
        before != best
    }

    /// Returns why a node is unhealthy: it failed, is catching up, or lags behind `highest`.
    fn health_error(
        &self,
        index: usize,
        status: Result<Status, ChainError>,
        highest: u64,
    ) -> Option<ChainError> {
        let reason = match status {
            Err(error) => return Some(error),
            Ok(status) if status.catching_up => "it is catching up".to_owned(),
            Ok(status) if status.height.saturating_add(HEIGHT_TOLERANCE) < highest => format!(
                "it is at height {}, and another node at {highest}",
                status.height
            ),
            Ok(_) => return None,
        };
        let node = self.list.get(index).map_or("", |node| node.redacted());
        Some(ChainError::Transport {
            node: node.to_owned(),
            reason,
        })
    }
}
