//! The RPC methods and their parameters.

use std::fmt::Display;

use serde::Deserialize;
use serde_json::{Value, json};

use super::error::RpcError;
use super::params::{self, Bytes, Count, Flag, Hex, Number, Page, Text, TxBytes};

/// A parsed RPC call.
///
/// Names and parameters follow CometBFT 0.38. The `Folkmoot*` methods are extensions.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(tag = "method", content = "params", rename_all = "snake_case")]
pub enum Method {
    Health {},
    Status {},
    NetInfo {},
    AbciInfo {},
    AbciQuery {
        #[serde(default)]
        path: Text,
        #[serde(default)]
        data: Hex,
        #[serde(default)]
        height: Number,
        #[serde(default)]
        prove: Flag,
    },
    BroadcastTxSync {
        #[serde(default)]
        tx: TxBytes,
    },
    BroadcastTxAsync {
        #[serde(default)]
        tx: TxBytes,
    },
    BroadcastTxCommit {
        #[serde(default)]
        tx: TxBytes,
    },
    CheckTx {
        #[serde(default)]
        tx: TxBytes,
    },
    Tx {
        #[serde(default)]
        hash: Bytes,
        #[serde(default)]
        prove: Flag,
    },
    TxSearch {
        #[serde(default)]
        query: Text,
        #[serde(default)]
        prove: Flag,
        #[serde(flatten)]
        page: Page,
    },
    BlockSearch {
        #[serde(default)]
        query: Text,
        #[serde(flatten)]
        page: Page,
    },
    Block {
        #[serde(default)]
        height: Number,
    },
    BlockByHash {
        #[serde(default)]
        hash: Bytes,
    },
    BlockResults {
        #[serde(default)]
        height: Number,
    },
    Header {
        #[serde(default)]
        height: Number,
    },
    HeaderByHash {
        #[serde(default)]
        hash: Hex,
    },
    Blockchain {
        #[serde(default, rename = "minHeight")]
        min_height: Number,
        #[serde(default, rename = "maxHeight")]
        max_height: Number,
    },
    Commit {
        #[serde(default)]
        height: Number,
    },
    Validators {
        #[serde(default)]
        height: Number,
        #[serde(flatten)]
        page: Page,
    },
    Genesis {},
    ConsensusParams {
        #[serde(default)]
        height: Number,
    },
    UnconfirmedTxs {
        #[serde(default)]
        limit: Number,
    },
    NumUnconfirmedTxs {},
    Subscribe {
        #[serde(default)]
        query: Text,
    },
    Unsubscribe {
        #[serde(default)]
        query: Text,
    },
    UnsubscribeAll {},
    /// Skips time ahead and produces a block.
    FolkmootAdvanceTime {
        seconds: Count,
    },
    /// Produces blocks.
    FolkmootMine {
        #[serde(default)]
        blocks: Count,
    },
    /// Takes a snapshot of the chain.
    FolkmootSnapshot {},
    /// Reverts the chain to a snapshot.
    FolkmootRevert {
        id: Count,
    },
    /// Sets the minimum gas price.
    FolkmootSetGasPrice {
        price: String,
    },
    /// Saves the chain to a file on the server.
    FolkmootSave {
        path: String,
    },
    /// Replaces the chain with a saved one.
    FolkmootLoad {
        path: String,
    },
}

/// How a request arrived. CometBFT mentions this in its error messages.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ParamEncoding {
    /// By POST or WebSocket.
    Json,
    /// In a URI.
    Http,
}

impl ParamEncoding {
    /// Builds an "Invalid params" error with CometBFT's wording.
    pub(crate) fn invalid_params(self, reason: impl Display) -> RpcError {
        let encoding = match self {
            Self::Json => "json",
            Self::Http => "http",
        };
        RpcError::invalid_params(format!(
            "error converting {encoding} params to arguments: {reason}"
        ))
    }
}

impl Method {
    /// Whether this is one of the development methods, which bypass every rule.
    pub(crate) fn is_dev_method(&self) -> bool {
        matches!(
            self,
            Self::FolkmootAdvanceTime { .. }
                | Self::FolkmootMine { .. }
                | Self::FolkmootSnapshot {}
                | Self::FolkmootRevert { .. }
                | Self::FolkmootSetGasPrice { .. }
                | Self::FolkmootSave { .. }
                | Self::FolkmootLoad { .. }
        )
    }

    /// Parses a method and its named or positional parameters.
    pub fn parse(name: &str, params: Value, encoding: ParamEncoding) -> Result<Self, RpcError> {
        let names = parameters(name).ok_or_else(RpcError::method_not_found)?;
        let params = match params {
            Value::Null => json!({}),
            Value::Array(values) => {
                by_name(names, values).map_err(|error| encoding.invalid_params(error))?
            }
            Value::Object(params) => Value::Object(params),
            other => {
                let kind = params::kind(&other);
                return Err(encoding.invalid_params(format!(
                    "unknown type for JSON params: json: cannot unmarshal {kind} into Go value of type \
                     []jsontext.Value. Expected map or array"
                )));
            }
        };
        serde_json::from_value(json!({"method": name, "params": params}))
            .map_err(|error| encoding.invalid_params(error))
    }
}

/// The names of a method's parameters, in order.
fn parameters(method: &str) -> Option<&'static [&'static str]> {
    Some(match method {
        "health"
        | "status"
        | "net_info"
        | "abci_info"
        | "genesis"
        | "num_unconfirmed_txs"
        | "unsubscribe_all"
        | "folkmoot_snapshot" => &[],
        "abci_query" => &["path", "data", "height", "prove"],
        "broadcast_tx_sync" | "broadcast_tx_async" | "broadcast_tx_commit" | "check_tx" => &["tx"],
        "tx" => &["hash", "prove"],
        "tx_search" => &["query", "prove", "page", "per_page", "order_by"],
        "block_search" => &["query", "page", "per_page", "order_by"],
        "block" | "block_results" | "header" | "commit" | "consensus_params" => &["height"],
        "block_by_hash" | "header_by_hash" => &["hash"],
        "blockchain" => &["minHeight", "maxHeight"],
        "validators" => &["height", "page", "per_page"],
        "unconfirmed_txs" => &["limit"],
        "subscribe" | "unsubscribe" => &["query"],
        "folkmoot_advance_time" => &["seconds"],
        "folkmoot_mine" => &["blocks"],
        "folkmoot_revert" => &["id"],
        "folkmoot_set_gas_price" => &["price"],
        "folkmoot_save" | "folkmoot_load" => &["path"],
        _ => return None,
    })
}

/// Converts positional parameters to named ones. All are required, and the error copies Go's wording and formatting.
fn by_name(names: &[&str], values: Vec<Value>) -> Result<Value, String> {
    let (wanted, got) = (names.len(), values.len());
    if wanted != got {
        let names = names.join(" ");
        let values: Vec<String> = values.iter().map(Value::to_string).collect();
        let values = values.join(" ");
        return Err(format!(
            "expected {wanted} parameters ([{names}]), got {got} ([{values}])"
        ));
    }
    let named = names.iter().map(|name| (*name).to_owned()).zip(values);
    Ok(Value::Object(named.collect()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn refusal(params: Value) -> String {
        Method::parse("block", params, ParamEncoding::Json)
            .unwrap_err()
            .data
    }

    #[test]
    fn parameters_can_be_named_positional_or_omitted() {
        let block = |params| Method::parse("block", params, ParamEncoding::Json).unwrap();
        let seven = Method::Block {
            height: Number(Some(7)),
        };
        for params in [json!({"height": "7"}), json!(["7"])] {
            assert_eq!(block(params), seven);
        }
        let latest = Method::Block {
            height: Number(None),
        };
        for params in [Value::Null, json!({}), json!({"height": null})] {
            assert_eq!(block(params), latest);
        }
    }

    #[test]
    fn parameter_errors_match_cometbfts_text() {
        for (params, reason) in [
            (
                json!(["1", "2"]),
                r#"expected 1 parameters ([height]), got 2 (["1" "2"])"#,
            ),
            (
                json!({"height": 1}),
                r#"invalid 64-bit integer encoding "1", expected string"#,
            ),
            (json!({"height": ""}), "unexpected end of JSON input"),
            (
                json!({"height": "s"}),
                "invalid character 's' looking for beginning of value",
            ),
            (
                json!({"height": "5x"}),
                "invalid character 'x' after top-level value",
            ),
        ] {
            let whole = format!("error converting json params to arguments: {reason}");
            assert_eq!(refusal(params), whole);
        }
        assert_eq!(
            Method::parse("nope", json!({}), ParamEncoding::Json)
                .unwrap_err()
                .code,
            -32601
        );
    }

    #[test]
    fn every_method_has_a_variant() {
        for name in [
            "health",
            "abci_query",
            "tx_search",
            "validators",
            "folkmoot_mine",
            "folkmoot_revert",
        ] {
            assert!(
                Method::parse(name, json!({}), ParamEncoding::Json).is_ok()
                    || name == "folkmoot_revert"
            );
        }
        assert!(Method::parse("folkmoot_revert", json!({"id": 1}), ParamEncoding::Json).is_ok());
    }
}
