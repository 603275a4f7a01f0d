//! Writes all queued ballots in one database transaction, because syncing to disk costs the same for one ballot as for
//! a hundred.

use std::collections::BTreeMap;
use std::convert::Infallible;

use folkmoot_protocol::intake::Problem;
use folkmoot_rules::{ProposalId, SeatId};
use folkmoot_store::StoreError;
use tokio::sync::{mpsc, oneshot};
use tokio_util::sync::CancellationToken;

use super::checked::Checked;
use super::costs::Costs;
use crate::faults::FaultPoint;
use crate::intake::batch::Results;
use crate::intake::problems;
use crate::intake::quota::SeatQuota;
use crate::{Context, Handle};

/// The queue's capacity in requests. Further senders wait.
const QUEUE: usize = 1_000;
/// The most requests in one transaction.
const MAX_BATCH_SIZE: usize = 256;

/// Queues validated ballots for writing. Clones share the queue.
#[derive(Clone)]
pub(in crate::intake) struct BatchWriter {
    requests: mpsc::Sender<Request>,
}

/// The task that writes validated ballots to the database.
pub struct BatchWriterTask {
    context: Context,
    quota: SeatQuota,
    engine: Handle,
    queue: mpsc::Receiver<Request>,
}

struct Request {
    ballots: Vec<Checked>,
    answer: oneshot::Sender<Results>,
}

impl BatchWriter {
    /// Returns the handle, and the task for the caller to start.
    pub fn new(engine: Handle, quota: SeatQuota) -> (Self, BatchWriterTask) {
        let (requests, queue) = mpsc::channel(QUEUE);
        let task = BatchWriterTask {
            context: engine.context().clone(),
            quota,
            engine,
            queue,
        };
        (Self { requests }, task)
    }

    /// Stores ballots, and returns a result for each once they are on disk.
    pub(super) async fn save(&self, ballots: Vec<Checked>) -> Result<Results, Problem> {
        let (answer, saved) = oneshot::channel();
        let request = Request { ballots, answer };
        let sent = self.requests.send(request).await;
        sent.map_err(|_| problems::database_unavailable())?;
        saved.await.map_err(|_| problems::database_unavailable())
    }
}

impl BatchWriterTask {
    /// Writes ballots until `stop` is cancelled.
    pub async fn run(mut self, stop: CancellationToken) -> Result<(), Infallible> {
        let mut requests = Vec::new();
        let task = async {
            while self.queue.recv_many(&mut requests, MAX_BATCH_SIZE).await > 0 {
                self.save(std::mem::take(&mut requests)).await;
            }
        };
        stop.run_until_cancelled(task).await;
        Ok(())
    }

    async fn save(&self, requests: Vec<Request>) {
        let (batches, answers): (Vec<_>, Vec<_>) = requests
            .into_iter()
            .map(|request| (request.ballots, request.answer))
            .unzip();
        let sizes: Vec<usize> = batches.iter().map(Vec::len).collect();
        let weights_by_proposal = weights_by_proposal(&batches);
        let results = match self.write(batches).await {
            Ok(results) => results,
            Err(error) => {
                let problem = problems::store_error(error);
                let failed = |size| vec![Err(problem.clone()); size];
                sizes.into_iter().map(failed).collect()
            }
        };
        self.context.faults.reach(FaultPoint::BallotKept).await;
        // Notify the engine here, because the request's handler may have been cancelled.
        for ((group, proposal), weights) in weights_by_proposal {
            // If the engine has stopped, it finds the ballots at the next start.
            let _ = self.engine.ballots_stored(&group, proposal, weights).await;
        }
        for (answer, result) in answers.into_iter().zip(results) {
            // A client that has disconnected gets the receipt by submitting the ballot again.
            let _ = answer.send(result);
        }
    }

    async fn write(&self, batches: Vec<Vec<Checked>>) -> Result<Vec<Results>, StoreError> {
        self.context.store.check_room()?;
        let now = self.context.stamp();
        let mut results = Vec::with_capacity(batches.len());
        let mut store = self.context.store.begin().await?;
        let voters: Vec<_> = batches.iter().flatten().map(Checked::voter_key).collect();
        let mut new_voters = store.ballots().without_ballots(&voters).await?;
        let groups = voters.into_iter().map(|voter| voter.group).collect();
        let mut costs = Costs::read(&self.context, &self.quota, store.as_mut(), groups).await?;
        // Most ballots are their voter's first. Those need no lookups, and share one statement.
        let mut firsts = Vec::new();
        for batch in batches {
            let mut saved = Vec::with_capacity(batch.len());
            for ballot in batch {
                if new_voters.remove(&ballot.voter_key()) && !ballot.is_on_chain() {
                    match ballot.admit_first(&mut costs) {
                        Ok(row) => {
                            firsts.push(row);
                            saved.push(Ok(ballot.receipt));
                        }
                        Err(problem) => saved.push(Err(problem)),
                    }
                } else {
                    let earlier = std::mem::take(&mut firsts);
                    store.ballots().receive_all(earlier, now).await?;
                    saved.push(ballot.save(store.as_mut(), &mut costs, now).await);
                }
            }
            results.push(saved);
        }
        store.ballots().receive_all(firsts, now).await?;
        store.save().await?;
        Ok(results)
    }
}

/// Returns the voters' weights by proposal, for the engine.
fn weights_by_proposal(
    batches: &[Vec<Checked>],
) -> BTreeMap<(String, ProposalId), Vec<(SeatId, u64)>> {
    let mut weights_by_proposal: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for ballot in batches.iter().flatten() {
        let proposal = (ballot.group.clone(), ballot.proposal);
        let weight = (ballot.voter.seat.seat, ballot.voter.weight);
        weights_by_proposal
            .entry(proposal)
            .or_default()
            .push(weight);
    }
    weights_by_proposal
}
