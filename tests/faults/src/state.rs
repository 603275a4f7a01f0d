//! The state that the proxy's connections share: the active faults and the request counts.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use serde_json::{Value, json};

use crate::answer::{Reply, misbehave};
use crate::cache::Kept;
use crate::call::{Answer, Call, Node};
use crate::{Fault, Rule};

#[derive(Debug)]
pub(crate) struct State {
    pub node: Node,
    pub seed: u64,
    /// Whether to print the seed when a random rule is set.
    pub tells_seed: bool,
    kept: Kept,
    switches: Mutex<Switches>,
}

#[derive(Debug, Default)]
pub(crate) struct Switches {
    pub rules: Vec<Rule>,
    pub requests: BTreeMap<String, u64>,
    pub http_requests: u64,
    pub spoilt: u64,
}

impl State {
    pub(crate) fn new(node: Node, seed: u64, tells_seed: bool) -> Self {
        Self {
            node,
            seed,
            tells_seed,
            kept: Kept::default(),
            switches: Mutex::default(),
        }
    }

    pub(crate) fn switches(&self) -> MutexGuard<'_, Switches> {
        self.switches.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Counts a request, and returns the faults that apply to it: any delays, then at most one other fault.
    fn take(&self, call: &Call) -> Vec<Fault> {
        let mut switches = self.switches();
        let Switches {
            rules,
            requests,
            spoilt,
            ..
        } = &mut *switches;
        let nth = requests.entry(call.method.clone()).or_default();
        *nth += 1;
        let (mut waits, mut other) = (Vec::new(), None);
        for rule in rules {
            let is_wait = matches!(rule.fault, Fault::Late(_) | Fault::Held(_));
            if (is_wait || other.is_none()) && rule.takes(call, *nth, self.seed) {
                if is_wait {
                    waits.push(rule.fault.clone());
                } else {
                    other = Some(rule.current_fault());
                }
            }
        }
        *spoilt += u64::from(other.is_some());
        waits.extend(other);
        waits
    }

    /// Whether websocket messages from the node should be dropped.
    pub(crate) fn is_silent(&self) -> bool {
        let switches = self.switches();
        let mut faults = switches.rules.iter().map(|rule| &rule.fault);
        faults.any(|fault| matches!(fault, Fault::Stalled { .. }))
    }

    /// Responds to each call in turn. A fault that replaces the HTTP response does so for the whole batch.
    pub(crate) async fn answer_batch(&self, calls: Vec<Call>) -> Reply {
        let batch = "batch".to_owned();
        *self.switches().requests.entry(batch).or_default() += 1;
        let mut answers = Vec::new();
        for call in calls {
            let reply = self.answer(call).await;
            let parsed: Option<Value> = match &reply {
                Reply::Whole(answer) if answer.status == 200 => {
                    serde_json::from_slice(&answer.body).ok()
                }
                _ => None,
            };
            match parsed {
                Some(answer) => answers.push(answer),
                None => return reply,
            }
        }
        Reply::Whole(Answer::json(200, &Value::Array(answers)))
    }

    /// Counts a request and responds to it. An empty response to `websocket` means that the upgrade may proceed.
    pub(crate) async fn answer(&self, call: Call) -> Reply {
        for fault in self.take(&call) {
            match fault {
                Fault::Late(by) => tokio::time::sleep(by).await,
                Fault::Held(gate) => gate.pass().await,
                Fault::Stalled { .. } if call.method == "websocket" => {}
                other => return misbehave(&self.node, &self.kept, &other, call).await,
            }
        }
        if call.method == "websocket" {
            return Reply::Whole(Answer::json(200, &json!({})));
        }
        Reply::Whole(self.kept.keep(&call, call.ask(&self.node).await))
    }
}
