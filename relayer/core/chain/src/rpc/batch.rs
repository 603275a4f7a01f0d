//! Joins concurrent background calls into JSON-RPC batches, which a limit on HTTP requests counts only once.
//!
//! A batch is only an optimisation. A call that it doesn't answer is sent again by itself.

use std::collections::VecDeque;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use serde_json::Value;
use tendermint_rpc::Method;
use tendermint_rpc::request::RequestMessage;
use tokio::sync::oneshot;
use tokio::time::Instant;
use tracing::info;

use super::lanes::Lane;
use super::transport::{MIN_RATE_FOR_BATCHES, Refusals, Transport};
use crate::{ChainError, in_process};

/// CometBFT's default for `max_request_batch_size`.
const MAX_CALLS: usize = 10;
/// How long a node that has failed at a batch gets none.
const SUSPENSION: Duration = Duration::from_secs(3_600);
/// The JSON-RPC code of CometBFT's own errors. Another code may be a gateway's objection to the batch.
const NODE_ERROR: i64 = -32_603;

/// An encoded JSON-RPC request.
#[derive(Debug, Clone)]
pub(super) struct Call {
    pub method: Method,
    pub json: String,
}

impl Call {
    pub(super) fn new(request: impl RequestMessage) -> Self {
        Self {
            method: request.method(),
            json: request.into_json(),
        }
    }

    pub(super) async fn send_alone(
        &self,
        node: &Transport,
        lane: Lane,
    ) -> Result<Vec<u8>, ChainError> {
        let mut refusals = Refusals::default();
        node.post(lane, &[self.method], &self.json, &mut refusals)
            .await
    }
}

#[derive(Debug)]
enum Outcome {
    Finished(Result<Vec<u8>, ChainError>),
    Unanswered,
}

#[derive(Debug)]
struct Queued {
    call: Call,
    outcome: oneshot::Sender<Outcome>,
}

#[derive(Debug, Default)]
struct State {
    queue: VecDeque<Queued>,
    suspended_at: Option<Instant>,
}

/// The callers take turns at sending what has been queued, so no task is needed.
#[derive(Debug, Default)]
pub(super) struct Batcher {
    state: Mutex<State>,
    turn: tokio::sync::Mutex<()>,
}

impl Batcher {
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the body that the call would have got by itself.
    pub(super) async fn send(&self, node: &Transport, call: &Call) -> Result<Vec<u8>, ChainError> {
        if self.is_suspended() || in_process::find(&node.url).is_some() {
            return call.send_alone(node, Lane::Background).await;
        }
        let (outcome, mut receiver) = oneshot::channel();
        let queued = Queued {
            call: call.clone(),
            outcome,
        };
        self.state().queue.push_back(queued);
        let outcome = loop {
            tokio::select! {
                biased;
                outcome = &mut receiver => break outcome,
                _turn = self.turn.lock() => self.send_queued(node).await,
            }
        };
        match outcome {
            Ok(Outcome::Finished(body)) => body,
            Ok(Outcome::Unanswered) => {
                let body = call.send_alone(node, Lane::Background).await?;
                self.suspend(node);
                Ok(body)
            }
            // The caller that was sending the batch has been cancelled.
            Err(_) => call.send_alone(node, Lane::Background).await,
        }
    }

    fn is_suspended(&self) -> bool {
        let suspended_at = self.state().suspended_at;
        suspended_at.is_some_and(|since| since.elapsed() < SUSPENSION)
    }

    fn suspend(&self, node: &Transport) {
        if !self.is_suspended() {
            info!(
                node = node.redacted,
                "the node didn't answer a batch, so calls will be sent singly"
            );
            self.state().suspended_at = Some(Instant::now());
        }
    }

    fn take_queued(&self) -> Vec<Queued> {
        let max_calls = if self.is_suspended() { 1 } else { MAX_CALLS };
        let queue = &mut self.state().queue;
        queue.retain(|queued| !queued.outcome.is_closed());
        let count = queue.len().min(max_calls);
        queue.drain(..count).collect()
    }

    async fn send_queued(&self, node: &Transport) {
        // The callers that the last batch has answered may have their next calls ready.
        tokio::task::yield_now().await;
        let queued = self.take_queued();
        let calls: Vec<&Call> = queued.iter().map(|queued| &queued.call).collect();
        let outcomes = match calls.as_slice() {
            [] => Vec::new(),
            [call] => vec![Outcome::Finished(
                call.send_alone(node, Lane::Background).await,
            )],
            calls => send_batch(node, calls).await,
        };
        for (queued, outcome) in queued.into_iter().zip(outcomes) {
            // The caller may have been cancelled.
            drop(queued.outcome.send(outcome));
        }
    }
}

async fn send_batch(node: &Transport, calls: &[&Call]) -> Vec<Outcome> {
    let methods: Vec<Method> = calls.iter().map(|call| call.method).collect();
    let parts: Vec<&str> = calls.iter().map(|call| call.json.as_str()).collect();
    let json = format!("[{}]", parts.join(","));
    let mut refusals = Refusals::default();
    let answers: Vec<Value> = match node
        .post(Lane::Background, &methods, &json, &mut refusals)
        .await
    {
        Ok(body) => serde_json::from_slice(&body).unwrap_or_default(),
        Err(_) => {
            // The rate that suits batches would starve the other lanes.
            if node.throttle.rate() < MIN_RATE_FOR_BATCHES {
                node.throttle.start_over();
            }
            Vec::new()
        }
    };
    let outcome = |call: &&Call| match answer_to(call, &answers) {
        Some(answer) => Outcome::Finished(Ok(answer.to_string().into_bytes())),
        None => Outcome::Unanswered,
    };
    calls.iter().map(outcome).collect()
}

/// Answers may come in any order.
fn answer_to<'a>(call: &Call, answers: &'a [Value]) -> Option<&'a Value> {
    let request: Value = serde_json::from_slice(call.json.as_bytes()).ok()?;
    let answer = answers
        .iter()
        .find(|answer| answer["id"] == request["id"])?;
    (answer["result"].is_object() || answer["error"]["code"] == NODE_ERROR).then_some(answer)
}
