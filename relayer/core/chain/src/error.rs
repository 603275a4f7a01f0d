//! Errors from requests to a node, and their classification for retries and failover.

use std::fmt;
use std::time::Duration;

use reqwest::StatusCode;
use tendermint_rpc::error::ErrorDetail;
use thiserror::Error;

use crate::node_url::redact_urls;
use crate::read_rule::DENIED;

/// An error returned by the chain's application, with its ABCI code, codespace and log.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Refusal {
    /// The error code within the codespace. It is never 0.
    pub code: u32,
    /// The module that defines the code, such as `sdk` or `wasm`.
    pub codespace: String,
    /// The error message, exactly as the chain sent it.
    pub log: String,
}

impl Refusal {
    /// Returns whether this is the Cosmos SDK error with this code.
    pub fn is_sdk(&self, code: u32) -> bool {
        self.codespace == "sdk" && self.code == code
    }

    /// Whether the fee is too small, or in a denomination that the chain doesn't accept.
    pub fn is_fee_too_low(&self) -> bool {
        const INSUFFICIENT_FEE: u32 = 13;
        self.is_sdk(INSUFFICIENT_FEE)
    }

    /// Returns the sequence that the chain expects, if this is a sequence mismatch.
    pub(crate) fn expected_sequence(&self) -> Option<u64> {
        let (_, rest) = self
            .log
            .split_once("account sequence mismatch, expected ")?;
        let digits: String = rest.chars().take_while(char::is_ascii_digit).collect();
        digits.parse().ok()
    }

    /// Returns the index of the message that failed, if the log names one.
    pub fn message(&self) -> Option<usize> {
        let (_, rest) = self
            .log
            .split_once("failed to execute message; message index: ")?;
        let digits: String = rest.chars().take_while(char::is_ascii_digit).collect();
        digits.parse().ok()
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} (code {} of {})", self.log, self.code, self.codespace)
    }
}

/// A failed request to the chain. [`ChainError::is_retry`] separates transient failures from definite answers.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum ChainError {
    /// The node didn't respond, or a proxy responded in its place.
    #[error("node {node} does not answer: {reason}")]
    Transport {
        /// The node's redacted URL.
        node: String,
        /// The underlying error.
        reason: String,
    },
    /// The node or its proxy rejected the request without processing it.
    #[error("node {node} is rejecting requests: {reason}")]
    TurnedAway {
        /// The node's redacted URL.
        node: String,
        /// Whether the cause is a rate limit (HTTP 429).
        is_limit: bool,
        /// How long the node asked to be left alone.
        retry_after: Duration,
        /// The HTTP status, or the node's explanation.
        reason: String,
    },
    /// None of the nodes responded.
    #[error("{}{reason}", node_count_prefix(*.count))]
    NoNode {
        /// The number of configured nodes.
        count: usize,
        /// Each node's error, separated by semicolons.
        reason: String,
    },
    /// A node's URL is invalid.
    #[error("node address {url} can't be used: {reason}")]
    Address {
        /// Only the scheme, host and port, because the rest may contain an API key.
        url: String,
        /// Why the URL is invalid.
        reason: String,
    },
    /// The node returned a JSON-RPC error.
    #[error("node {node} refused the request: {message} (JSON-RPC code {code}){data}")]
    Rpc {
        /// The node's redacted URL.
        node: String,
        /// The JSON-RPC error code.
        code: i32,
        /// The JSON-RPC error message.
        message: String,
        /// The error's details after a leading `: `, or an empty string.
        data: String,
    },
    /// The application rejected the query or transaction.
    #[error("{path}: {refusal}")]
    Refused {
        /// The query path, or a description of the transaction.
        path: String,
        /// The application's error.
        refusal: Refusal,
    },
    /// The response can't be decoded.
    #[error("the answer to {what} can't be read: {reason}")]
    Decode {
        /// A description of the request.
        what: String,
        /// The decoder's error.
        reason: String,
    },
    /// The request can't be encoded.
    #[error("{what} can't be encoded: {reason}")]
    Encode {
        /// A description of the value.
        what: String,
        /// The encoder's error.
        reason: String,
    },
    /// The node belongs to a different chain.
    #[error("node {node} belongs to chain {found}, not to {expected}")]
    OtherChain {
        /// The node's redacted URL.
        node: String,
        /// The client's chain id.
        expected: String,
        /// The node's chain id.
        found: String,
    },
    /// The node has pruned the block.
    #[error("block {height} is no longer kept by node {node}: {reason}")]
    Pruned {
        /// The node's redacted URL.
        node: String,
        /// The requested height.
        height: u64,
        /// The node's error message.
        reason: String,
    },
}

impl ChainError {
    /// Returns whether the same request may succeed later.
    pub fn is_retry(&self) -> bool {
        matches!(
            self,
            Self::Transport { .. }
                | Self::TurnedAway { .. }
                | Self::NoNode { .. }
                | Self::OtherChain { .. }
        )
    }

    /// Returns whether a requested block exists but is unavailable, because it was pruned or can't be decoded.
    pub fn is_block_gone(&self) -> bool {
        matches!(self, Self::Pruned { .. } | Self::Decode { .. })
    }

    /// Whether the error comes from a contract's response. A stopped or unreachable node causes other kinds.
    pub fn is_contract_error(&self) -> bool {
        matches!(self, Self::Refused { .. } | Self::Decode { .. })
    }

    /// Returns whether the node is rate limiting this client.
    pub(super) fn is_limit(&self) -> bool {
        matches!(self, Self::TurnedAway { is_limit: true, .. })
    }

    /// Records the pause that a rate-limited node asked for.
    pub(super) fn with_retry_after(mut self, pause: Duration) -> Self {
        if let Self::TurnedAway { retry_after, .. } = &mut self {
            *retry_after = pause;
        }
        self
    }

    /// Returns the pause that a rate-limited node asked for, or zero.
    pub(super) fn retry_after(&self) -> Duration {
        match self {
            Self::TurnedAway { retry_after, .. } if self.is_limit() => *retry_after,
            _ => Duration::ZERO,
        }
    }

    /// Classifies the error, to decide whether to try another node.
    pub(super) fn blame(&self) -> Blame {
        match self {
            Self::Address { .. } | Self::Refused { .. } | Self::Encode { .. } => Blame::Nobody,
            Self::Pruned { .. } => Blame::MissingData,
            Self::Rpc { .. } if self.is_without_results() || self.is_pruned() => Blame::MissingData,
            Self::Rpc { .. } if self.is_unindexed() || self.is_unknown_method() => {
                Blame::MissingData
            }
            Self::Rpc { .. }
                if self.is_unknown_tx() || self.is_known_tx() || self.is_future_block() =>
            {
                Blame::Nobody
            }
            Self::Transport { .. }
            | Self::TurnedAway { .. }
            | Self::NoNode { .. }
            | Self::Rpc { .. }
            | Self::Decode { .. }
            | Self::OtherChain { .. } => Blame::Node,
        }
    }

    /// Returns the application's error, if this is [`ChainError::Refused`].
    pub fn refusal(&self) -> Option<&Refusal> {
        match self {
            Self::Refused { refusal, .. } => Some(refusal),
            _ => None,
        }
    }

    /// Whether a site's node denied the request, because the caller may not read the answer.
    pub fn is_private(&self) -> bool {
        let text = match self {
            Self::Refused { refusal, .. } => &refusal.log,
            Self::Rpc { data, .. } => data,
            _ => return false,
        };
        // A contract's error can quote any text.
        text.contains(DENIED) && !text.contains(" wasm contract failed")
    }

    /// Whether a contract refused a query that it doesn't know, as a contract of an earlier release does.
    pub fn is_unknown_query(&self) -> bool {
        let refusal = self.refusal();
        refusal.is_some_and(|refusal| refusal.log.contains("unknown variant"))
    }

    /// Classifies an error from `tendermint-rpc`.
    pub(super) fn of_rpc(node: &str, error: &tendermint_rpc::Error) -> Self {
        let node = node.to_owned();
        match error.detail() {
            ErrorDetail::Response(answer) if is_catching_up(&answer.source) => Self::TurnedAway {
                node,
                is_limit: false,
                retry_after: Duration::ZERO,
                reason: "it is catching up".to_owned(),
            },
            ErrorDetail::Response(answer) => {
                let answer = &answer.source;
                Self::Rpc {
                    node,
                    code: answer.code().value(),
                    message: answer.message().to_owned(),
                    data: answer
                        .data()
                        .map(|data| format!(": {data}"))
                        .unwrap_or_default(),
                }
            }
            _ => Self::Transport {
                node,
                reason: one_line(error),
            },
        }
    }

    /// Classifies a response other than 200 OK, which usually comes from a proxy in front of the node.
    pub(super) fn of_http_status(node: &str, status: StatusCode) -> Self {
        let advice = match status {
            StatusCode::FORBIDDEN => {
                " (if this is a Folkmoot site, its node is at its address followed by /rpc)"
            }
            StatusCode::UNAUTHORIZED => {
                " (if this is a Folkmoot site, a members-only group needs a member's current token as the URL's password)"
            }
            _ => "",
        };
        let (node, reason) = (node.to_owned(), format!("HTTP status {status}{advice}"));
        if status.is_client_error() {
            let is_limit = status == StatusCode::TOO_MANY_REQUESTS;
            Self::TurnedAway {
                node,
                is_limit,
                retry_after: Duration::ZERO,
                reason,
            }
        } else {
            Self::Transport { node, reason }
        }
    }

    /// Returns whether the transaction exceeds the node's size limit.
    pub(super) fn is_too_large(&self) -> bool {
        matches!(self, Self::Rpc { data, message, .. }
            if data.contains("Tx too large") || message.contains("Tx too large"))
    }

    /// Returns whether the node didn't find the transaction.
    pub(super) fn is_unknown_tx(&self) -> bool {
        matches!(self, Self::Rpc { data, message, .. } if [data, message].iter().any(|text|
            text.contains("tx (") && text.contains("not found")))
    }

    /// Returns whether the node or its gateway doesn't offer the method.
    pub(super) fn is_unknown_method(&self) -> bool {
        const METHOD_NOT_FOUND: i32 = -32_601;
        matches!(self, Self::Rpc { code, .. } if *code == METHOD_NOT_FOUND)
    }

    /// Returns whether the node's transaction index is disabled.
    pub(super) fn is_unindexed(&self) -> bool {
        matches!(self, Self::Rpc { data, message, .. }
            if data.contains("indexing is disabled") || message.contains("indexing is disabled"))
    }

    /// Returns whether the node already has this exact transaction.
    pub(super) fn is_known_tx(&self) -> bool {
        matches!(self, Self::Rpc { data, message, .. }
            if data.contains("tx already exists in cache") || message.contains("tx already exists in cache"))
    }

    /// Returns whether the requested height is above the node's latest block.
    pub(super) fn is_future_block(&self) -> bool {
        matches!(self, Self::Rpc { data, message, .. } if [data, message].iter().any(|text|
            text.contains("must be less than or equal to")))
    }

    /// Returns whether the node has no results for the height. They are either still being written or were discarded.
    pub(super) fn is_without_results(&self) -> bool {
        matches!(self, Self::Rpc { data, message, .. } if [data, message].iter().any(|text|
            text.contains("could not find results for height")
                || text.contains("not persisting")))
    }

    /// Returns whether the requested height is below the node's oldest block.
    pub(super) fn is_pruned(&self) -> bool {
        matches!(self, Self::Rpc { data, message, .. } if [data, message].iter().any(|text|
            text.contains("is not available, lowest height")))
    }
}

/// Returns the prefix of a `NoNode` message. A single node's error needs none.
fn node_count_prefix(count: usize) -> String {
    match count {
        1 => String::new(),
        count => format!("none of {count} nodes answers: "),
    }
}

/// The cause of a failed request, as far as failover is concerned.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Blame {
    /// The error is the real answer, and any node would return it.
    Nobody,
    /// The node is healthy but doesn't store the requested data.
    MissingData,
    /// The node or its proxy is faulty.
    Node,
}

/// Returns whether the node rejects requests because it is catching up, in the wording of CometBFT 0.39 and later.
fn is_catching_up(answer: &tendermint_rpc::response_error::ResponseError) -> bool {
    let words = "closed while node is catching up";
    answer.message().contains(words) || answer.data().is_some_and(|data| data.contains(words))
}

/// Formats the error on one line with its URLs redacted. Its `Debug` form would be a backtrace.
fn one_line(error: &tendermint_rpc::Error) -> String {
    redact_urls(&error.detail().to_string().replace('\n', " "))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rpc(data: &str) -> ChainError {
        ChainError::Rpc {
            node: "n".to_owned(),
            code: -32603,
            message: "Internal error".to_owned(),
            data: format!(": {data}"),
        }
    }

    #[test]
    fn only_a_forbidden_request_suggests_the_path_of_a_site() {
        let message = |status| ChainError::of_http_status("n", status).to_string();
        assert!(message(StatusCode::FORBIDDEN).contains("followed by /rpc"));
        assert!(!message(StatusCode::TOO_MANY_REQUESTS).contains("/rpc"));
    }

    #[test]
    fn a_wrong_sequence_is_read_out_of_the_text() {
        let refusal = Refusal {
            code: 32,
            codespace: "sdk".to_owned(),
            log: "account sequence mismatch, expected 17, got 4: incorrect account sequence"
                .to_owned(),
        };
        assert_eq!(refusal.expected_sequence(), Some(17));
        assert!(refusal.is_sdk(32));
        let other = Refusal {
            log: "insufficient fee".to_owned(),
            ..refusal
        };
        assert_eq!(other.expected_sequence(), None);
    }

    #[test]
    fn node_errors_are_classified_by_their_messages() {
        assert!(rpc("tx (AB) not found").is_unknown_tx());
        assert_eq!(rpc("upstream not found").blame(), Blame::Node);
        assert!(rpc("transaction indexing is disabled").is_unindexed());
        assert!(rpc("tx already exists in cache").is_known_tx());
        assert!(
            rpc("height 9 must be less than or equal to the current blockchain height 8")
                .is_future_block()
        );
        assert!(!rpc("could not find results for height #9").is_future_block());
        assert!(rpc("could not find results for height #9").is_without_results());
        assert!(rpc("height 1 is not available, lowest height is 50").is_pruned());
        assert!(!rpc("anything else").is_retry());
        let gone = ChainError::Transport {
            node: "n".to_owned(),
            reason: "refused".to_owned(),
        };
        assert!(gone.is_retry());
    }
}
