//! Remaps block heights, to simulate a chain that lags behind the real one or has been rolled back.

use serde_json::{Value, json};

use crate::cache::Kept;
use crate::call::{Answer, Call, Node, number, unsent};

/// The errors for a query at a height whose state is gone, from the embedded chain and the Cosmos SDK.
const NOT_KEPT: [&str; 2] = ["is not kept", "failed to load state at height"];

/// How the reported heights differ from the real ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Heights {
    /// The node has no blocks above this height.
    UpTo(u64),
    /// The node has lost the blocks above `to`, up to and including `from`. Later blocks are renumbered to follow `to`.
    Without { from: u64, to: u64 },
}

impl Heights {
    /// Converts a real height to the reported one. Returns `None` if the node doesn't have that block.
    fn shown(self, real: u64) -> Option<u64> {
        match self {
            Self::UpTo(top) => (real <= top).then_some(real),
            Self::Without { from, to } if real > from => {
                Some(real.saturating_sub(from - to.min(from)))
            }
            Self::Without { to, .. } => (real <= to).then_some(real),
        }
    }

    /// Converts a reported height to the real one.
    fn real(self, shown: u64) -> u64 {
        match self {
            Self::Without { from, to } if shown > to => shown.saturating_add(from - to.min(from)),
            Self::UpTo(_) | Self::Without { .. } => shown,
        }
    }

    /// The latest height that the node reports when the real chain is at `real`.
    fn last(self, real: u64) -> u64 {
        match self {
            Self::UpTo(top) => real.min(top),
            Self::Without { from, to } if real > from => real.saturating_sub(from - to.min(from)),
            Self::Without { to, .. } => real.min(to),
        }
    }

    /// Responds to `call` with remapped heights.
    pub(crate) async fn answer(
        self,
        node: &Node,
        kept: &Kept,
        call: Call,
        catching_up: bool,
    ) -> Answer {
        let Some(real) = real_height(node).await else {
            return call.ask(node).await;
        };
        let last = self.last(real);
        match call.method.as_str() {
            "status" => self.status(node, call, last, catching_up).await,
            "abci_info" => {
                let answer = call.ask(node).await;
                answer.map(|info| info["response"]["last_block_height"] = last.to_string().into())
            }
            "abci_query" => {
                let answer = state(node, kept, call, self.real(last)).await;
                answer.map(|result| self.rename(&mut result["response"]["height"], last))
            }
            "tx" => {
                let answer = call.ask(node).await;
                let height = answer.result().and_then(|found| number(&found["height"]));
                match height.map(|height| self.shown(height)) {
                    Some(None) => unsent(&call),
                    _ => answer.map(|found| self.rename(&mut found["height"], last)),
                }
            }
            _ => self.block(node, call, last).await,
        }
    }

    async fn status(self, node: &Node, call: Call, last: u64, catching_up: bool) -> Answer {
        let params = json!({"height": self.real(last).to_string()});
        let block = node.result("block", &params).await.unwrap_or_default();
        call.ask(node).await.map(|status| {
            let sync = &mut status["sync_info"];
            sync["latest_block_height"] = last.to_string().into();
            sync["latest_block_hash"] = block["block_id"]["hash"].clone();
            sync["latest_block_time"] = block["block"]["header"]["time"].clone();
            sync["latest_app_hash"] = block["block"]["header"]["app_hash"].clone();
            if last == 0 {
                // CometBFT reports these before its first block.
                sync["latest_block_hash"] = "".into();
                sync["latest_block_time"] = "1970-01-01T00:00:00Z".into();
                sync["latest_app_hash"] = "".into();
            }
            if catching_up {
                sync["catching_up"] = true.into();
            }
        })
    }

    /// Responds to a request for a block, or for its results, header or commit.
    async fn block(self, node: &Node, call: Call, last: u64) -> Answer {
        let asked = call.height().unwrap_or(last);
        if asked > last {
            return call.error(&format!(
                "height {asked} must be less than or equal to the current blockchain height {last}"
            ));
        }
        let answer = call.at(self.real(asked)).ask(node).await;
        answer.map(|found| {
            for place in [
                "/height",
                "/block/header/height",
                "/header/height",
                "/signed_header/header/height",
                "/signed_header/commit/height",
                "/block/last_commit/height",
            ] {
                if let Some(height) = found.pointer_mut(place) {
                    self.rename(height, last);
                }
            }
        })
    }

    /// Rewrites a real height as the reported one. A height that the node doesn't have becomes `last`.
    fn rename(self, height: &mut Value, last: u64) {
        if let Some(real) = number(height) {
            let shown = self.shown(real).unwrap_or(last);
            *height = shown.to_string().into();
        }
    }
}

/// Runs an ABCI query at a past height. If the node keeps no past state, falls back to a recorded response that no
/// transaction has invalidated, and then to the current state.
async fn state(node: &Node, kept: &Kept, call: Call, height: u64) -> Answer {
    let answer = call.clone().at(height).ask(node).await;
    let log = answer
        .result()
        .map(|result| result["response"]["log"].clone());
    let log = log.as_ref().and_then(Value::as_str).unwrap_or_default();
    if !NOT_KEPT.iter().any(|words| log.contains(words)) {
        return answer;
    }
    if let Some((since, result)) = kept.answer(&call, height)
        && is_quiet(node, since, height).await
    {
        return call.result(result);
    }
    kept.keep(&call, call.ask(node).await)
}

/// Whether the blocks above `since`, up to and including `height`, have no transactions.
async fn is_quiet(node: &Node, since: u64, height: u64) -> bool {
    let query = format!("tx.height>{since} AND tx.height<={height}");
    let params = json!({"query": query, "page": "1", "per_page": "1"});
    let found = node.result("tx_search", &params).await;
    found.is_some_and(|found| found["total_count"] == "0")
}

/// Returns the real chain's latest height.
pub(crate) async fn real_height(node: &Node) -> Option<u64> {
    let status = node.result("status", &json!({})).await?;
    number(&status["sync_info"]["latest_block_height"])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_chain_that_was_set_back_numbers_on_from_there() {
        let heights = Heights::Without { from: 9, to: 5 };
        let shown: Vec<_> = (4..12).map(|real| heights.shown(real)).collect();
        let (none, some) = (None, Some);
        assert_eq!(
            shown,
            [some(4), some(5), none, none, none, none, some(6), some(7)]
        );
        assert_eq!([5, 6, 7].map(|shown| heights.real(shown)), [5, 10, 11]);
        assert_eq!([9, 10, 11].map(|real| heights.last(real)), [5, 6, 7]);
    }

    #[test]
    fn a_chain_that_is_shorter_has_nothing_above() {
        let heights = Heights::UpTo(5);
        assert_eq!([5, 6].map(|real| heights.shown(real)), [Some(5), None]);
        assert_eq!([4, 6].map(|real| heights.last(real)), [4, 5]);
    }
}
