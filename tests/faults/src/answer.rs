//! Builds the response that a node with each fault would send.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use cosmos_sdk_proto::cosmos::tx::v1beta1::SimulateResponse;
use cosmos_sdk_proto::cosmwasm::wasm::v1::QuerySmartContractStateResponse;
use prost::Message;
use serde_json::{Map, Value, json};
use sha2::{Digest, Sha256};

use crate::Fault;
use crate::cache::Kept;
use crate::call::{Answer, Call, Node, hash_of, unsent};
use crate::heights::{Heights, real_height};

/// The ABCI query path for simulating a transaction.
const SIMULATE: &str = "/cosmos.tx.v1beta1.Service/Simulate";
const MEMPOOL_FULL: &str =
    "mempool is full: number of txs 5000 (max: 5000), total txs bytes 1650000 (max: 1073741824)";
/// A name that no version of the contract uses.
const UNKNOWN_FIELD: &str = "not_known_to_anybody_yet";

/// How the proxy responds to a request.
#[derive(Debug, Clone)]
pub(crate) enum Reply {
    /// Send the whole response.
    Whole(Answer),
    /// Send half of the body, then close the connection.
    Half(Answer),
    /// Close the connection without responding.
    None,
}

/// Responds to `call` as a node with `fault` would.
pub(crate) async fn misbehave(node: &Node, kept: &Kept, fault: &Fault, call: Call) -> Reply {
    let answer = match fault {
        Fault::MempoolFull => call.error(MEMPOOL_FULL),
        Fault::NewerNode => {
            let answer = call.ask(node).await;
            answer.map(|result| of_a_newer_node(&call.method, result))
        }
        Fault::Gone => return Reply::None,
        Fault::Cut => return Reply::Half(call.ask(node).await),
        Fault::Twice => {
            call.ask(node).await;
            kept.keep(&call, call.ask(node).await)
        }
        Fault::Late(_) | Fault::Held(_) => kept.keep(&call, call.ask(node).await),
        Fault::Status(status) => of_status(*status),
        Fault::Nginx { .. } => of_status(503),
        Fault::NoBatches => of_status(400),
        Fault::Limited { .. } => too_many_requests(1),
        Fault::Blocking { seconds, .. } => too_many_requests(*seconds),
        Fault::UnknownMethod => call.unknown_method(),
        Fault::Html => Answer::text(
            200,
            "text/html",
            "<!doctype html><title>Sign in</title><p>Please log in to go on.",
        ),
        Fault::ErrorBody => call.error("upstream request failed"),
        Fault::Closed => call.error("endpoint is closed while node is catching up"),
        Fault::OtherJson => Answer::json(200, &json!({"error": "no upstream", "path": "/"})),
        Fault::Refused { code, log } => refused(node, &call, *code, log).await,
        Fault::Newer => {
            let answer = kept.keep(&call, call.ask(node).await);
            answer.map(|result| told(result, newer))
        }
        Fault::Unheard { proposal } => {
            let answer = kept.keep(&call, call.ask(node).await);
            answer.map(|result| told(result, |told| unheard(told, *proposal)))
        }
        Fault::Reworded(pairs) => {
            let answer = call.ask(node).await;
            answer.map(|result| told(result, |told| reworded(told, pairs)))
        }
        Fault::Exchanged => {
            let answer = call.ask(node).await;
            answer.map(|result| told(result, |told| *told = json!({"count": 1})))
        }
        Fault::Underestimated if call.params.get("path") == Some(&SIMULATE.into()) => {
            call.ask(node).await.map(underestimated)
        }
        Fault::Swallowed => swallowed(node, call).await,
        other => of_the_chain(node, kept, other, call).await,
    };
    Reply::Whole(answer)
}

/// Handles the faults that affect chain data: status, blocks, results and transaction lookups.
async fn of_the_chain(node: &Node, kept: &Kept, fault: &Fault, call: Call) -> Answer {
    match fault {
        Fault::Behind { blocks } | Fault::CatchingUp { blocks } => {
            let real = real_height(node).await.unwrap_or(1);
            let heights = Heights::UpTo(real.saturating_sub(*blocks).max(1));
            let catching_up = matches!(fault, Fault::CatchingUp { .. });
            heights.answer(node, kept, call, catching_up).await
        }
        Fault::Stalled { .. } if call.method.starts_with("broadcast_tx_") => {
            swallowed(node, call).await
        }
        Fault::Stalled { at } => Heights::UpTo(*at).answer(node, kept, call, false).await,
        Fault::Rollback { from, to } => {
            let (from, to) = (*from, *to);
            let heights = Heights::Without { from, to };
            heights.answer(node, kept, call, false).await
        }
        Fault::OtherChain { id } => call.ask(node).await.map(|result| {
            for place in [
                "/node_info/network",
                "/block/header/chain_id",
                "/header/chain_id",
            ] {
                if let Some(chain) = result.pointer_mut(place) {
                    *chain = id.as_str().into();
                }
            }
        }),
        Fault::Pruned { below } => pruned(node, call, *below).await,
        Fault::NoResults { heights } => match call.height() {
            Some(height) if heights.contains(&height) => {
                call.error(&format!("could not find results for height #{height}"))
            }
            _ => call.ask(node).await,
        },
        Fault::Eventless => call.ask(node).await.map(eventless),
        Fault::DiscardsResults => call.error("node is not persisting finalize block responses"),
        Fault::Unparsable { heights } => {
            let answer = call.ask(node).await;
            match call.height() {
                Some(height) if heights.contains(&height) => answer.map(unparsable),
                _ => answer,
            }
        }
        Fault::HiddenTx { hash } => hidden(node, call, hash.as_deref()).await,
        Fault::NoIndex if call.method != "status" => call.error("transaction indexing is disabled"),
        Fault::NoIndex => {
            let answer = call.ask(node).await;
            answer.map(|status| status["node_info"]["other"]["tx_index"] = "off".into())
        }
        _ => call.ask(node).await,
    }
}

fn of_status(status: u16) -> Answer {
    match status {
        401 => Answer::text(status, "text/plain", "unauthorized"),
        403 => Answer::json(status, &json!({"error": "api key expired"})),
        429 => too_many_requests(3_600),
        _ => {
            let page = format!("<html><h1>{status}</h1><hr>nginx</html>");
            Answer::text(status, "text/html", page)
        }
    }
}

fn too_many_requests(retry_after: u32) -> Answer {
    Answer {
        retry_after: Some(retry_after),
        ..Answer::json(429, &json!({"message": "API rate limit exceeded"}))
    }
}

/// Builds a failed ABCI query response at the current height.
async fn refused(node: &Node, call: &Call, code: u32, log: &str) -> Answer {
    let height = real_height(node).await.unwrap_or(1);
    call.result(json!({"response": {
        "code": code, "codespace": "sdk", "log": log, "info": "", "index": "0", "key": null, "value": null,
        "proofOps": null, "height": height.to_string(),
    }}))
}

/// Modifies an ABCI query's response, if it decodes as `M`.
fn answered<M: Message + Default>(result: &mut Value, change: impl FnOnce(&mut M)) {
    let value = &mut result["response"]["value"];
    let bytes = value
        .as_str()
        .and_then(|text| BASE64_STANDARD.decode(text).ok());
    if let Some(mut answer) = bytes.and_then(|bytes| M::decode(&*bytes).ok()) {
        change(&mut answer);
        *value = BASE64_STANDARD.encode(answer.encode_to_vec()).into();
    }
}

/// Modifies a contract's JSON response. Other responses about the contract, such as its code and admin, are unchanged.
fn told(result: &mut Value, change: impl FnOnce(&mut Value)) {
    let (mut changed, mut is_json) = (result.clone(), false);
    answered(
        &mut changed,
        |answer: &mut QuerySmartContractStateResponse| {
            if let Ok(mut told) = serde_json::from_slice::<Value>(&answer.data) {
                change(&mut told);
                answer.data = told.to_string().into_bytes();
                is_json = true;
            }
        },
    );
    if is_json {
        *result = changed;
    }
}

fn underestimated(result: &mut Value) {
    answered(result, |answer: &mut SimulateResponse| {
        if let Some(gas) = &mut answer.gas_info {
            gas.gas_used /= 2;
        }
    });
}

/// Returns the response itself if it is an object, or the objects in it if it is a list. A batch is a list of lists.
fn objects(told: &mut Value) -> Vec<&mut Map<String, Value>> {
    match told {
        Value::Object(fields) => vec![fields],
        Value::Array(entries) => entries.iter_mut().flat_map(objects).collect(),
        _ => vec![],
    }
}

/// Adds an unknown field to each object.
fn newer(told: &mut Value) {
    for fields in objects(told) {
        fields.insert(UNKNOWN_FIELD.to_owned(), true.into());
    }
}

fn reworded(told: &mut Value, pairs: &[(String, String)]) {
    let text = pairs
        .iter()
        .fold(told.to_string(), |text, (from, to)| text.replace(from, to));
    *told = serde_json::from_str(&text).unwrap_or_default();
}

/// Gives one proposal an unknown status.
fn unheard(told: &mut Value, proposal: u64) {
    let of_it = |fields: &&mut Map<String, Value>| {
        fields.contains_key("status") && fields.get("proposal") == Some(&proposal.into())
    };
    for fields in objects(told).into_iter().filter(of_it) {
        fields.insert("status".to_owned(), UNKNOWN_FIELD.into());
    }
}

/// Checks the transaction and responds as a broadcast would, but doesn't add it to the mempool.
async fn swallowed(node: &Node, call: Call) -> Answer {
    let tx = call
        .params
        .get("tx")
        .and_then(Value::as_str)
        .unwrap_or_default();
    let tx = BASE64_STANDARD.decode(tx).unwrap_or_default();
    let hash = hex::encode_upper(Sha256::digest(tx));
    call.instead("check_tx").ask(node).await.map(|checked| {
        let part = |name: &str| checked[name].clone();
        *checked = json!({
            "code": part("code"), "data": "", "log": part("log"), "codespace": part("codespace"), "hash": hash,
        });
    })
}

async fn pruned(node: &Node, call: Call, below: u64) -> Answer {
    match call.height() {
        Some(height) if height < below => call.error(&format!(
            "height {height} is not available, lowest height is {below}"
        )),
        _ => call.ask(node).await.map(|result| {
            if let Some(earliest) = result.pointer_mut("/sync_info/earliest_block_height") {
                *earliest = below.to_string().into();
            }
        }),
    }
}

fn eventless(results: &mut Value) {
    results["finalize_block_events"] = json!([]);
    let txs = results["txs_results"].as_array_mut();
    for tx in txs.into_iter().flatten() {
        tx["events"] = json!([]);
    }
}

fn unparsable(results: &mut Value) {
    results["txs_results"] = UNKNOWN_FIELD.into();
}

fn of_a_newer_node(method: &str, result: &mut Value) {
    let unknown = json!({"type": UNKNOWN_FIELD, "value": "AA=="});
    match method {
        "status" => result["validator_info"]["pub_key"] = unknown,
        "block" => result["block"]["evidence"] = json!({"evidence": [unknown]}),
        _ => {
            let update = json!({"power": "1", "pub_key_bytes": "AA==", "pub_key_type": "ed25519"});
            result["validator_updates"] = json!([update]);
            result["consensus_param_updates"]["validator"] =
                json!({"pub_key_types": ["ml_dsa_65"]});
        }
    }
}

async fn hidden(node: &Node, call: Call, hash: Option<&str>) -> Answer {
    let asked = hash_of(&call);
    let is_meant = hash.is_none_or(|hash| hash.eq_ignore_ascii_case(&asked));
    if is_meant {
        unsent(&call)
    } else {
        call.ask(node).await
    }
}
