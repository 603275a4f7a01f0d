//! Submits signed orders. Each group has its own task, so that groups don't wait for each other. A seat's orders are
//! submitted in the order they arrived, except that vetoes, first ballots and tellers' counts go ahead.

mod batch;
mod elsewhere;
mod losses;
mod outcome;

use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;
use std::ops::Range;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use folkmoot_chain::clock::Pace;
use folkmoot_store::{MAX_PAGE, ReceiptId, SignedOrder as StoredOrder, StoreError};
use tokio::sync::{Notify, oneshot, watch};
use tokio::task::{Id, JoinError, JoinSet};
use tokio_util::sync::CancellationToken;
use tracing::warn;

use crate::accounts::{CARRY_ORDERS, ORDERS_PER_BATCH};
use crate::context::Context;
use crate::leadership::Leadership;
use crate::peers::HeightAndTime;
use crate::scheduler::retry;
use crate::settings::ProposalIdFn;
pub(crate) use outcome::OrderOutcome;
pub use outcome::order_events;

/// The polling interval without pending orders, and with them or while other processes may store some.
const INTERVAL: (Duration, Duration) = (Duration::from_secs(5), Duration::from_secs(1));

/// A handle to the task that submits orders. Clones share it.
#[derive(Debug, Clone, Default)]
pub(crate) struct OrderSubmitter {
    wakeup: Arc<Notify>,
    waiters: Arc<Mutex<Vec<oneshot::Sender<()>>>>,
    /// Callers that wait for the next scan of the queued orders.
    scans: Arc<Mutex<Vec<oneshot::Sender<()>>>>,
    running: watch::Sender<usize>,
}

impl OrderSubmitter {
    /// Makes the task check for pending orders now.
    pub(crate) fn wake(&self) {
        self.wakeup.notify_one();
    }

    /// Returns when no order is in flight or due. Never returns if the task has stopped.
    pub(crate) async fn settle(&self) {
        let (waiter, settled) = oneshot::channel();
        self.waiters().push(waiter);
        self.wake();
        // The task answers by dropping the sender.
        let _ = settled.await;
    }

    /// Returns once a task is running for every order that is due now. Never, if it has stopped.
    pub(crate) async fn scan(&self) {
        let (waiter, scanned) = oneshot::channel();
        self.scans().push(waiter);
        self.wake();
        let _ = scanned.await;
    }

    /// The number of running tasks. A finished task counts until the next scan has started its successor.
    pub(crate) fn running(&self) -> watch::Receiver<usize> {
        self.running.subscribe()
    }

    fn scans(&self) -> MutexGuard<'_, Vec<oneshot::Sender<()>>> {
        self.scans.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn waiters(&self) -> MutexGuard<'_, Vec<oneshot::Sender<()>>> {
        self.waiters.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Submits orders until `stop` is cancelled.
    pub(crate) async fn watch(
        self,
        context: Context,
        role: Leadership,
        proposal_id: ProposalIdFn,
        stop: CancellationToken,
    ) -> Result<(), Infallible> {
        let mut work = Work::default();
        let watching = async {
            let mut waiters = Vec::new();
            loop {
                waiters.append(&mut self.waiters());
                let scans = std::mem::take(&mut *self.scans());
                let is_paused = context.clock.uptime().pace == Pace::Paused;
                match waiting(&context).await {
                    Ok(_) if is_paused || !role.is_leader() => {
                        work.start_due(&context, Vec::new(), proposal_id)
                    }
                    Ok(orders) => work.start_due(&context, orders, proposal_id),
                    Err(error) => warn!(%error, "can't read the pending orders"),
                }
                self.running.send_replace(work.in_flight.len());
                drop(scans);
                if work.in_flight.is_empty() {
                    waiters.clear();
                }
                let pause = if work.orders.is_empty() && !role.is_shared() {
                    INTERVAL.0
                } else {
                    INTERVAL.1
                };
                tokio::select! {
                    () = self.wakeup.notified() => {}
                    () = context.clock.next_poll(pause) => {}
                    Some(ended) = work.tasks.join_next_with_id() => work.ended(ended, context.clock.now()),
                }
            }
        };
        stop.run_until_cancelled(watching).await;
        Ok(())
    }
}

/// Returns all pending orders in order of arrival.
pub(crate) async fn waiting(context: &Context) -> Result<Vec<StoredOrder>, StoreError> {
    let mut all: Vec<StoredOrder> = Vec::new();
    let mut store = context.store.read_latest().await?;
    loop {
        let mark = all.last().map_or(0, |last| last.mark);
        let page = store.orders().waiting(mark, MAX_PAGE).await?;
        if page.is_empty() {
            store.cancel().await?;
            return Ok(all);
        }
        all.extend(page);
    }
}

/// The pending and in-flight orders.
#[derive(Default)]
struct Work {
    orders: BTreeMap<ReceiptId, Tries>,
    /// Each task returns the orders that paid a fee and failed.
    tasks: JoinSet<Vec<ReceiptId>>,
    /// The group and the orders of each task.
    in_flight: BTreeMap<Id, (String, Vec<ReceiptId>)>,
}

/// An order's attempts since the relayer started.
struct Tries {
    /// When the order was first seen.
    since: HeightAndTime,
    free: u32,
    paid: u32,
    /// The local times at which not to retry. A range, so that setting the clock back doesn't lengthen the delay.
    waits_in: Range<u64>,
}

impl Work {
    /// Starts a task for each group that has due orders and no task yet.
    fn start_due(
        &mut self,
        context: &Context,
        orders: Vec<StoredOrder>,
        proposal_id: ProposalIdFn,
    ) {
        let mut due = self.due(context, orders);
        for (group, _) in self.in_flight.values() {
            due.remove(group);
        }
        for (group, orders) in due {
            let receipts = orders.iter().map(|order| order.receipt.clone()).collect();
            let task = batch::submit_all(context.clone(), group.clone(), orders, proposal_id);
            self.in_flight
                .insert(self.tasks.spawn(task).id(), (group, receipts));
        }
        let now = context.clock.now();
        let ages = self
            .orders
            .values()
            .map(|tries| now.saturating_sub(tries.since.clock));
        let count = i64::try_from(ages.len()).unwrap_or(i64::MAX);
        context
            .metrics
            .undone(CARRY_ORDERS, count, ages.max().unwrap_or(0));
    }

    /// Tracks the pending orders, and returns the due ones by group.
    fn due(
        &mut self,
        context: &Context,
        orders: Vec<StoredOrder>,
    ) -> BTreeMap<String, Vec<StoredOrder>> {
        let now = HeightAndTime {
            height: context.pulse.moment().next_height,
            clock: context.clock.now(),
        };
        let mut before = std::mem::take(&mut self.orders);
        let mut held = BTreeSet::new();
        let mut due: BTreeMap<String, Vec<StoredOrder>> = BTreeMap::new();
        for order in orders {
            let tries = before.remove(&order.receipt).unwrap_or(Tries {
                since: now,
                free: 0,
                paid: 0,
                waits_in: 0..0,
            });
            let seat = format!("{}/seats/{}", order.group, order.seat);
            let is_due = !held.contains(&seat)
                && !tries.waits_in.contains(&now.clock)
                && context.peers.has_turn(&seat, tries.since, now);
            self.orders.insert(order.receipt.clone(), tries);
            if is_due {
                due.entry(order.group.clone()).or_default().push(order);
            } else if order.expires > context.pulse.chain_time() {
                held.insert(seat);
            }
        }
        // While a budget is low, ballots wait for each other.
        let time = context.stamp();
        let may_wait = |order: &StoredOrder| {
            let hold = context.accounts.holds().of(&order.receipt);
            hold.is_some_and(|hold| hold.lasts_beyond(time))
        };
        due.retain(|_, orders| orders.len() >= ORDERS_PER_BATCH || !orders.iter().all(may_wait));
        due
    }

    /// Schedules a retry for the orders of a task that has ended, in case they are still pending.
    fn ended(&mut self, ended: Result<(Id, Vec<ReceiptId>), JoinError>, now: u64) {
        let (id, wasted) = ended.unwrap_or_else(|error| {
            warn!(%error, "the task that submits orders failed");
            (error.id(), Vec::new())
        });
        let (_, receipts) = self.in_flight.remove(&id).unwrap_or_default();
        for receipt in receipts {
            let Some(tries) = self.orders.get_mut(&receipt) else {
                continue;
            };
            let wait = if wasted.contains(&receipt) {
                tries.paid = tries.paid.saturating_add(1);
                retry::after_paid(tries.paid)
            } else {
                tries.free = tries.free.saturating_add(1);
                retry::after_free(tries.free)
            };
            tries.waits_in = now..now.saturating_add(wait);
        }
    }
}
