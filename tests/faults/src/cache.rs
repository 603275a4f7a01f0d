//! Past query responses, from which a lagging node answers.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};

use serde_json::Value;

use crate::call::{Answer, Call, number};

/// Raw ABCI query responses by request, oldest first. Few are ever reused, so they are only parsed on lookup.
#[derive(Debug, Default)]
pub(crate) struct Kept(Mutex<HashMap<String, Vec<Vec<u8>>>>);

impl Kept {
    /// Records the response if `call` is an ABCI query, and returns it.
    pub(crate) fn keep(&self, call: &Call, answer: Answer) -> Answer {
        if call.method == "abci_query" {
            let mut kept = self.0.lock().unwrap_or_else(PoisonError::into_inner);
            kept.entry(call.question())
                .or_default()
                .push(answer.body.to_vec());
        }
        answer
    }

    /// Returns the height and result of the latest recorded response at or below `height`.
    pub(crate) fn answer(&self, call: &Call, height: u64) -> Option<(u64, Value)> {
        let kept = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        kept.get(&call.question())?.iter().rev().find_map(|body| {
            let result = serde_json::from_slice::<Value>(body)
                .ok()?
                .get_mut("result")?
                .take();
            let own = number(&result["response"]["height"])?;
            (own <= height).then_some((own, result))
        })
    }
}
