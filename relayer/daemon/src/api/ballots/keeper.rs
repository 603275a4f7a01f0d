//! Writes all queued ballots in one database transaction, because syncing to disk costs the same for one ballot as for
//! a hundred.

use std::collections::BTreeMap;
use std::convert::Infallible;

use folkmoot_rules::{ProposalId, SeatId};
use folkmoot_store::ReceiptId;
use tokio::sync::{mpsc, oneshot};
use tokio_util::sync::CancellationToken;

use super::super::{Door, Problem};
use super::keep::Checked;
use crate::duty::{Context, Point};
use crate::relay::Bell;

/// The queue's capacity in requests. Further senders wait.
const QUEUE: usize = 1_000;
/// The most requests in one transaction.
const MAX_TOGETHER: usize = 256;

type Kept = Vec<Result<ReceiptId, Problem>>;

/// Queues validated ballots for writing. Clones share the queue.
#[derive(Clone)]
pub(crate) struct Keeper {
    orders: mpsc::Sender<Order>,
}

/// The task that drains the queue.
pub(crate) struct Keeping {
    context: Context,
    door: Door,
    bell: Bell,
    queue: mpsc::Receiver<Order>,
}

struct Order {
    ballots: Vec<Checked>,
    answer: oneshot::Sender<Kept>,
}

impl Keeper {
    /// Returns the handle, and the task for the caller to start.
    pub(crate) fn new(context: Context, door: Door, bell: Bell) -> (Self, Keeping) {
        let (orders, queue) = mpsc::channel(QUEUE);
        let keeping = Keeping {
            context,
            door,
            bell,
            queue,
        };
        (Self { orders }, keeping)
    }

    /// Stores ballots, and returns a result for each once they are on disk.
    pub(super) async fn keep(&self, ballots: Vec<Checked>) -> Result<Kept, Problem> {
        let (answer, kept) = oneshot::channel();
        let order = Order { ballots, answer };
        let sent = self.orders.send(order).await;
        sent.map_err(|_| Problem::book_closed())?;
        kept.await.map_err(|_| Problem::book_closed())
    }
}

impl Keeping {
    /// Writes ballots until `stop` is cancelled.
    pub(crate) async fn run(mut self, stop: CancellationToken) -> Result<(), Infallible> {
        let mut orders = Vec::new();
        let keeping = async {
            while self.queue.recv_many(&mut orders, MAX_TOGETHER).await > 0 {
                self.keep(std::mem::take(&mut orders)).await;
            }
        };
        stop.run_until_cancelled(keeping).await;
        Ok(())
    }

    async fn keep(&self, orders: Vec<Order>) {
        let (batches, answers): (Vec<_>, Vec<_>) = orders
            .into_iter()
            .map(|order| (order.ballots, order.answer))
            .unzip();
        let sizes: Vec<usize> = batches.iter().map(Vec::len).collect();
        let about = about(&batches);
        let results = match self.write(batches).await {
            Ok(results) => results,
            Err(problem) => sizes
                .into_iter()
                .map(|size| vec![Err(problem.clone()); size])
                .collect(),
        };
        self.context.faults.reach(Point::BallotKept).await;
        // Notify the engine here, because the request's handler may have been cancelled.
        for ((group, proposal), weights) in about {
            // If the engine has stopped, it finds the ballots at the next start.
            let _ = self.bell.ballots(&group, proposal, weights).await;
        }
        for (answer, result) in answers.into_iter().zip(results) {
            // A client that has disconnected gets the receipt by submitting the ballot again.
            let _ = answer.send(result);
        }
    }

    async fn write(&self, batches: Vec<Vec<Checked>>) -> Result<Vec<Kept>, Problem> {
        self.context.store.check_room()?;
        let now = self.context.stamp();
        let mut results = Vec::with_capacity(batches.len());
        let mut store = self.context.store.begin().await?;
        let voters: Vec<_> = batches.iter().flatten().map(Checked::voter_key).collect();
        let mut new_voters = store.ballots().without_ballots(&voters).await?;
        // Most ballots are their voter's first. Those need no lookups, and share one statement.
        let mut firsts = Vec::new();
        for batch in batches {
            let mut kept = Vec::with_capacity(batch.len());
            for ballot in batch {
                if new_voters.remove(&ballot.voter_key()) && !ballot.stands() {
                    match ballot.admit_first(&self.door) {
                        Ok(row) => {
                            firsts.push(row);
                            kept.push(Ok(ballot.receipt));
                        }
                        Err(problem) => kept.push(Err(problem)),
                    }
                } else {
                    let earlier = std::mem::take(&mut firsts);
                    store.ballots().receive_all(earlier, now).await?;
                    kept.push(ballot.keep(store.as_mut(), &self.door, now).await);
                }
            }
            results.push(kept);
        }
        store.ballots().receive_all(firsts, now).await?;
        store.save().await?;
        Ok(results)
    }
}

/// Returns the voters' weights by proposal, for the engine.
fn about(batches: &[Vec<Checked>]) -> BTreeMap<(String, ProposalId), Vec<(SeatId, u64)>> {
    let mut about: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for ballot in batches.iter().flatten() {
        let proposal = (ballot.group.clone(), ballot.proposal);
        let weight = (ballot.voter.seat.seat, ballot.voter.weight);
        about.entry(proposal).or_default().push(weight);
    }
    about
}
