//! The nodes of one chain: which of them is asked, and which is passed over for a while.
//!
//! A node that fails is passed over as soon as another one answers in its place, and for longer each time. Where there
//! is no other one it is asked all the same, except one that limits requests: that is left alone, or it never recovers.

use std::future::Future;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use futures::future::join_all;
use tracing::{info, warn};

use super::error::Blame;
use super::node_at::NodeAt;
use super::turns::Lane;
use super::{ChainError, Status};
use crate::clock::{Backoff, Clock};

/// How long a node may be silent before the next one is asked, where there is one.
const PATIENCE: Duration = Duration::from_secs(5);
/// How long a comparison waits for its slowest node.
const GLANCE: Duration = Duration::from_secs(2);
/// Seconds from one comparison of the nodes to the next.
const COMPARED_EVERY: u64 = 10;
/// Blocks that a node may lack and still be as good as the highest: they don't answer at one instant.
const JITTER: u64 = 1;
/// The first and the longest time for which a node is passed over.
const WAITS: (Duration, Duration) = (Duration::from_secs(1), Duration::from_secs(60));
/// Seconds that a node has to do well, beyond the time for which it was passed over, until its failures are forgotten.
const FORGIVEN_AFTER: u64 = 60;

/// The nodes of one chain.
#[derive(Debug)]
pub(super) struct Nodes {
    chain_id: String,
    list: Vec<Arc<NodeAt>>,
    clock: Arc<dyn Clock>,
    /// The one that is asked first.
    active: AtomicUsize,
    /// When they were compared, in seconds of the clock.
    compared: Mutex<Option<u64>>,
    aside: Vec<Mutex<Option<Aside>>>,
}

/// Why a node is or was passed over, and for how long, in seconds of the clock.
#[derive(Debug, Clone)]
struct Aside {
    since: u64,
    until: u64,
    waits: Backoff,
    is_limiting: bool,
    reason: String,
}

impl Aside {
    /// A clock that was set back makes nothing wait longer.
    fn lasts(&self, now: u64) -> bool {
        (self.since..self.until).contains(&now)
    }
}

fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Nodes {
    pub(super) fn new(
        chain_id: String,
        list: Vec<Arc<NodeAt>>,
        active: usize,
        clock: Arc<dyn Clock>,
    ) -> Self {
        Self {
            aside: list.iter().map(|_| Mutex::default()).collect(),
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

    /// The node that is asked first.
    pub(super) fn active(&self) -> Option<&NodeAt> {
        let index = self.active.load(Ordering::Relaxed);
        self.list.get(index).map(Arc::as_ref)
    }

    pub(super) fn are_several(&self) -> bool {
        self.list.len() > 1
    }

    /// The nodes that are passed over just now, each with the reason.
    pub(super) fn passed_over(&self) -> Vec<String> {
        let now = self.clock.now();
        let nodes = self.list.iter().zip(&self.aside);
        let told = nodes.filter_map(|(node, aside)| {
            let aside = locked(aside).clone().filter(|aside| aside.lasts(now))?;
            Some(format!("{}: {}", node.shown(), aside.reason))
        });
        told.collect()
    }

    /// How often each node was asked so far, by method.
    pub(super) fn requests(&self) -> Vec<(String, &'static str, u64)> {
        let of = |node: &Arc<NodeAt>| {
            let shown = node.shown().to_owned();
            let counts = node.requests().into_iter();
            counts.map(move |(method, count)| (shown.clone(), method, count))
        };
        self.list.iter().flat_map(of).collect()
    }

    /// Asks one node after the other until one answers, the best one first.
    pub(super) async fn any<T, F>(
        &self,
        lane: Lane,
        ask: impl Fn(Arc<NodeAt>) -> F,
    ) -> Result<T, ChainError>
    where
        F: Future<Output = Result<T, ChainError>>,
    {
        self.one_by_one(ask, |_| true, lane).await
    }

    /// The same for what must not arrive twice: the next node is asked only if the last one did not let it in.
    pub(super) async fn once<T, F>(&self, ask: impl Fn(Arc<NodeAt>) -> F) -> Result<T, ChainError>
    where
        F: Future<Output = Result<T, ChainError>>,
    {
        let was_let_in = |error: &ChainError| {
            !matches!(
                error,
                ChainError::TurnedAway { .. } | ChainError::OtherChain { .. }
            )
        };
        self.one_by_one(ask, |error| !was_let_in(error), Lane::Writes)
            .await
    }

    async fn one_by_one<T, F>(
        &self,
        ask: impl Fn(Arc<NodeAt>) -> F,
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
            let _room = node.room(lane).await;
            let asked = async {
                node.check(&self.chain_id).await?;
                ask(Arc::clone(node)).await
            };
            let error = match self.patiently(node, PATIENCE, asked).await {
                Ok(answer) => {
                    self.take(index, &failed);
                    return Ok(answer);
                }
                Err(error) if error.blame() == Blame::Nobody => {
                    self.take(index, &failed);
                    return Err(error);
                }
                Err(error) => error,
            };
            if error.is_limit() {
                self.pass_over(index, &error);
            }
            let goes_on = may_go_on(&error);
            failed.push((index, error));
            if !goes_on {
                self.ask_another_next_time(index);
                break;
            }
        }
        Err(self.worst_of(failed))
    }

    /// The node in use, then those that do well, then the others, of which none that limits requests.
    fn order(&self) -> Vec<usize> {
        let now = self.clock.now();
        let active = self.active.load(Ordering::Relaxed);
        let mut ranked: Vec<(u8, usize)> = Vec::with_capacity(self.list.len());
        for (index, aside) in self.aside.iter().enumerate() {
            let rank = match locked(aside).as_ref().filter(|aside| aside.lasts(now)) {
                Some(aside) if aside.is_limiting => continue,
                Some(_) => 2,
                None if index == active => 0,
                None => 1,
            };
            ranked.push((rank, index));
        }
        ranked.sort_unstable();
        ranked.into_iter().map(|(_, index)| index).collect()
    }

    /// A silent node is waited for only where there is no other one.
    async fn patiently<T>(
        &self,
        node: &NodeAt,
        patience: Duration,
        asked: impl Future<Output = Result<T, ChainError>>,
    ) -> Result<T, ChainError> {
        if !self.are_several() {
            return asked.await;
        }
        tokio::select! {
            answer = asked => answer,
            () = self.clock.sleep(patience) => Err(ChainError::Transport {
                node: node.shown().to_owned(),
                reason: format!("it said nothing for {} s", patience.as_secs()),
            }),
        }
    }

    /// This node answered where others failed.
    fn take(&self, index: usize, failed: &[(usize, ChainError)]) {
        let mut is_better = false;
        for (failed, error) in failed {
            if error.blame() == Blame::Node {
                self.pass_over(*failed, error);
                is_better = true;
            }
        }
        if is_better {
            self.active.store(index, Ordering::Relaxed);
        }
    }

    fn ask_another_next_time(&self, index: usize) {
        let next = (index.saturating_add(1)) % self.list.len().max(1);
        // lost to another asker's move: then it has moved on already
        let _ = self
            .active
            .compare_exchange(index, next, Ordering::Relaxed, Ordering::Relaxed);
    }

    fn pass_over(&self, index: usize, error: &ChainError) {
        let (Some(node), Some(aside)) = (self.list.get(index), self.aside.get(index)) else {
            return;
        };
        let now = self.clock.now();
        let mut aside = locked(aside);
        let before = aside.take();
        if let Some(before) = &before
            && before.lasts(now)
        {
            // requests that were under way at the same time
            *aside = Some(Aside {
                is_limiting: before.is_limiting || error.is_limit(),
                ..before.clone()
            });
            return;
        }
        let lately = before.filter(|before| {
            let waited = before.until.saturating_sub(before.since);
            let forgiven = before.until.saturating_add(waited.max(FORGIVEN_AFTER));
            (before.since..forgiven).contains(&now)
        });
        let mut waits =
            lately.map_or_else(|| Backoff::new(WAITS.0, WAITS.1), |before| before.waits);
        let wait = waits.step().as_secs();
        warn!(node = node.shown(), %error, wait_s = wait, "this node is passed over");
        *aside = Some(Aside {
            since: now,
            until: now.saturating_add(wait),
            waits,
            is_limiting: error.is_limit(),
            reason: error.to_string(),
        });
    }

    /// What to say when none has answered: what they lack if they said so, else that it may be tried again, if so.
    fn worst_of(&self, mut failed: Vec<(usize, ChainError)>) -> ChainError {
        if failed.len() == 1 && !self.are_several() {
            return failed.remove(0).1;
        }
        let lacks = |(_, error): &(usize, ChainError)| error.blame() == Blame::Lacks;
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
                compared.is_none_or(|at| !(at..at.saturating_add(COMPARED_EVERY)).contains(&now));
            if !is_due {
                return;
            }
            *compared = Some(now);
        }
        self.compare().await;
    }

    /// Asks all nodes where the chain stands, and takes the first of the highest. Says whether that is another one than
    /// before.
    pub(super) async fn compare(&self) -> bool {
        let now = self.clock.now();
        let is_aside = |aside: &Mutex<Option<Aside>>| {
            let aside = locked(aside);
            aside.as_ref().is_some_and(|aside| aside.lasts(now))
        };
        let nodes = self.list.iter().zip(&self.aside).enumerate();
        let asked = nodes.filter(|(_, (_, aside))| !is_aside(aside));
        let asked = asked.map(|(index, (node, _))| async move {
            let status = self.patiently(node, GLANCE, node.status_of(&self.chain_id));
            (index, status.await)
        });
        let found: Vec<(usize, Result<Status, ChainError>)> = join_all(asked).await;
        let well = found.iter().filter_map(|(_, status)| status.as_ref().ok());
        let Some(highest) = well
            .filter(|status| !status.catching_up)
            .map(|status| status.height)
            .max()
        else {
            return false;
        };
        let mut best = None;
        for (index, status) in found {
            match self.shortcoming(index, status, highest) {
                Some(error) => self.pass_over(index, &error),
                None => best = best.or(Some(index)),
            }
        }
        let Some(best) = best else { return false };
        let before = self.active.swap(best, Ordering::Relaxed);
        if before != best
            && let Some(node) = self.active()
        {
            info!(
                node = node.shown(),
                height = highest,
                "this node is asked from now on"
            );
        }
        before != best
    }

    /// Why another node is better than this one.
    fn shortcoming(
        &self,
        index: usize,
        status: Result<Status, ChainError>,
        highest: u64,
    ) -> Option<ChainError> {
        let reason = match status {
            Err(error) => return Some(error),
            Ok(status) if status.catching_up => "it is catching up".to_owned(),
            Ok(status) if status.height.saturating_add(JITTER) < highest => format!(
                "it is at height {}, and another node at {highest}",
                status.height
            ),
            Ok(_) => return None,
        };
        let node = self.list.get(index).map_or("", |node| node.shown());
        Some(ChainError::Transport {
            node: node.to_owned(),
            reason,
        })
    }
}
