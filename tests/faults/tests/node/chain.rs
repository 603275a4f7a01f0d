//! Faults in the chain data that a node reports.

use faults::{Fault, Rule};
use serde_json::{Value, json};

use super::stage::{Stage, at, height};

/// Returns the height that `status` reports, after checking that the block at that height agrees with it.
async fn told(stage: &Stage) -> u64 {
    let status = stage.see("status", &json!({})).await;
    let sync = &status["sync_info"];
    let top = height(&sync["latest_block_height"]);
    let block = stage.see("block", &at(top)).await;
    assert_eq!(height(&block["block"]["header"]["height"]), top);
    assert_eq!(block["block_id"]["hash"], sync["latest_block_hash"]);
    assert_eq!(block["block"]["header"]["time"], sync["latest_block_time"]);
    top
}

async fn applied(stage: &Stage) -> u64 {
    let info = stage.see("abci_info", &json!({})).await;
    height(&info["response"]["last_block_height"])
}

/// Returns the encoded balance of the account that receives the test transfers, and the response's height.
async fn balance(stage: &Stage) -> (String, u64) {
    let query = balance_query(stage);
    let answer = stage.see("abci_query", &query).await;
    let value = answer["response"]["value"].as_str().unwrap().to_owned();
    (value, height(&answer["response"]["height"]))
}

fn balance_query(stage: &Stage) -> Value {
    use cosmrs::proto::cosmos::bank::v1beta1::QueryBalanceRequest;
    use prost::Message;
    let request = QueryBalanceRequest {
        address: stage.real.people[1].address.clone(),
        denom: conformance::draft::DENOM.to_owned(),
    };
    let data = hex::encode(request.encode_to_vec());
    json!({"path": "/cosmos.bank.v1beta1.Query/Balance", "data": data})
}

fn future(height: u64, top: u64) -> String {
    format!("height {height} must be less than or equal to the current blockchain height {top}")
}

pub async fn a_node_behind_answers_as_a_shorter_chain(stage: &Stage) {
    let old = balance(stage).await;
    let from = stage.real.height().await.unwrap();
    let sent = stage.sent().await;
    stage.proxy.set(Fault::Behind { blocks: 200 });
    // While the chain is shorter than the lag, the node reports its first block.
    assert_eq!(told(stage).await, 1);
    stage.proxy.clear();
    stage.proxy.set(Fault::Stalled { at: from });
    assert_eq!(balance(stage).await.0, old.0);

    stage.proxy.clear();
    let blocks = 2;
    stage.proxy.set(Fault::Behind { blocks });
    let before = stage.real.height().await.unwrap();
    let top = told(stage).await;
    let after = stage.real.height().await.unwrap();
    assert!((before - blocks..=after - blocks).contains(&top));
    assert!(applied(stage).await >= top);
    let beyond = after + 50;
    for method in ["block", "block_results", "commit"] {
        let said = stage.error(method, &at(beyond)).await;
        let start = format!("height {beyond} must be less than or equal to the current");
        assert!(said.starts_with(&start), "{method}: {said}");
    }
    let results = stage.see("block_results", &at(sent.height.min(top))).await;
    assert_eq!(height(&results["height"]), sent.height.min(top));
    // The transaction appears once the node reaches its block.
    stage.blocks(blocks + 1).await;
    let found = stage.look_up(&sent.hash).await;
    assert_eq!(height(&found["result"]["height"]), sent.height);
    assert_ne!(balance(stage).await.0, old.0);
}

pub async fn a_node_that_catches_up_says_so(stage: &Stage) {
    let status = stage.see("status", &json!({})).await;
    assert_eq!(status["sync_info"]["catching_up"], false);
    let before = stage.real.height().await.unwrap();
    stage.proxy.set(Fault::CatchingUp { blocks: 2 });
    let status = stage.see("status", &json!({})).await;
    assert_eq!(status["sync_info"]["catching_up"], true);
    let top = height(&status["sync_info"]["latest_block_height"]);
    let after = stage.real.height().await.unwrap();
    assert!((before - 2..=after - 2).contains(&top));
}

pub async fn a_stalled_node_stays_where_it_is(stage: &Stage) {
    let old = balance(stage).await;
    let top = stage.proxy.height().await.unwrap();
    stage.proxy.set(Fault::Stalled { at: top });
    let sent = stage.sent().await;
    stage.blocks(3).await;
    assert_eq!(told(stage).await, top);
    assert_eq!(applied(stage).await, top);
    assert_eq!(
        stage.error("block", &at(top + 1)).await,
        future(top + 1, top)
    );
    let said = stage.error("block_results", &at(top + 2)).await;
    assert_eq!(said, future(top + 2, top));
    let latest = stage.see("block", &json!({})).await;
    assert_eq!(height(&latest["block"]["header"]["height"]), top);
    let found = stage.look_up(&sent.hash).await;
    let hash = &sent.hash;
    assert_eq!(found["error"]["data"], format!("tx ({hash}) not found"));
    let (value, at) = balance(stage).await;
    assert_eq!(value, old.0);
    assert!(at <= top);

    // The node accepts transactions, but never passes them on.
    let tx = stage.gift().await;
    let taken = stage.seen.broadcast("broadcast_tx_sync", &tx).await;
    let taken = &taken.unwrap()["body"]["result"];
    assert_eq!(taken["code"], 0);
    stage.blocks(2).await;
    stage.proxy.clear();
    let found = stage.look_up(taken["hash"].as_str().unwrap()).await;
    assert!(found.get("error").is_some(), "{found}");
    assert!(told(stage).await > top);
}

pub async fn a_stale_state_is_that_of_its_height(stage: &Stage) {
    let old = balance(stage).await;
    let stale = stage.real.height().await.unwrap();
    let sent = stage.sent().await;
    let fault = Fault::Stalled { at: stale };
    stage
        .proxy
        .set(Rule::of(fault).only(&["abci_query"]).times(1));
    // The same node still reports the newer block.
    assert!(told(stage).await >= sent.height);
    let (value, at) = balance(stage).await;
    assert_eq!(value, old.0);
    assert!(at <= stale);
    let (value, at) = balance(stage).await;
    assert_ne!(value, old.0);
    assert!(at >= sent.height);
}

pub async fn a_chain_set_back_goes_on_from_there(stage: &Stage) {
    let lost = stage.sent().await;
    let (from, to) = (stage.proxy.height().await.unwrap(), lost.height - 1);
    let lost_block = stage.see("block", &at(lost.height)).await;
    stage.proxy.set(Fault::Rollback { from, to });
    if stage.real.height().await.unwrap() == from {
        assert_eq!(told(stage).await, to);
        assert_eq!(applied(stage).await, to);
        assert_eq!(stage.error("block", &at(to + 1)).await, future(to + 1, to));
    }
    let found = stage.look_up(&lost.hash).await;
    let hash = &lost.hash;
    assert_eq!(found["error"]["data"], format!("tx ({hash}) not found"));

    let sent = stage.sent().await;
    let shown = sent.height - (from - to);
    assert!(told(stage).await >= shown);
    let found = stage.look_up(&sent.hash).await;
    assert_eq!(height(&found["result"]["height"]), shown);
    let block = stage.see("block", &at(shown)).await;
    assert_eq!(height(&block["block"]["header"]["height"]), shown);
    assert_eq!(block["block"]["data"]["txs"].as_array().unwrap().len(), 1);
    let results = stage.see("block_results", &at(shown)).await;
    assert_eq!(height(&results["height"]), shown);
    let (_, state) = balance(stage).await;
    assert!(state >= shown && state < sent.height + 50);
    // A different block now has the lost block's height.
    let block = stage.see("block", &at(lost.height)).await;
    assert_ne!(block["block_id"]["hash"], lost_block["block_id"]["hash"]);
    let kept = stage.see("block", &at(to)).await;
    let real = stage.real.result("block", &at(to)).await.unwrap();
    assert_eq!(kept, real);
}

pub async fn another_chain_has_another_name(stage: &Stage) {
    let id = "elsewhere-7";
    stage.proxy.set(Fault::OtherChain { id: id.to_owned() });
    let status = stage.see("status", &json!({})).await;
    assert_eq!(status["node_info"]["network"], id);
    let block = stage.see("block", &at(2)).await;
    assert_eq!(block["block"]["header"]["chain_id"], id);
}

pub async fn pruned_blocks_are_not_available(stage: &Stage) {
    stage.proxy.set(Fault::Pruned { below: 3 });
    let status = stage.see("status", &json!({})).await;
    assert_eq!(status["sync_info"]["earliest_block_height"], "3");
    for method in ["block", "block_results"] {
        let said = stage.error(method, &at(2)).await;
        assert_eq!(said, "height 2 is not available, lowest height is 3");
        stage.see(method, &at(3)).await;
    }
}

pub async fn results_that_are_gone_and_that_are_not_kept(stage: &Stage) {
    stage.proxy.set(Fault::NoResults { heights: 1..=2 });
    let said = stage.error("block_results", &at(2)).await;
    assert_eq!(said, "could not find results for height #2");
    stage.see("block", &at(2)).await;
    stage.see("block_results", &at(3)).await;
    stage.proxy.clear();
    stage.proxy.set(Fault::DiscardsResults);
    let said = stage.error("block_results", &at(3)).await;
    assert_eq!(said, "node is not persisting finalize block responses");
    let answer = stage.seen.get("/block_results?height=3").await.unwrap();
    assert_eq!(answer["http"], 500, "as CometBFT does by GET");
}

pub async fn a_block_nobody_can_parse(stage: &Stage) {
    stage.proxy.set(Fault::Unparsable { heights: 2..=2 });
    let results = stage.see("block_results", &at(2)).await;
    assert!(results["txs_results"].is_string(), "{results}");
    let (seen, real) = (
        stage.see("block_results", &at(3)).await,
        stage.real.result("block_results", &at(3)).await.unwrap(),
    );
    assert_eq!(seen, real);
}

pub async fn a_hidden_transaction_is_in_its_block(stage: &Stage) {
    let (one, other) = (stage.sent().await, stage.sent().await);
    let found = stage.look_up(&one.hash).await;
    let its_block = json!({"height": found["result"]["height"]});
    stage.proxy.set(Fault::Eventless);
    let results = stage.see("block_results", &its_block).await;
    assert_eq!(results["txs_results"][0]["events"], json!([]));
    stage.proxy.clear();
    let hash = Some(one.hash.to_lowercase());
    stage.proxy.set(Fault::HiddenTx { hash });
    let found = stage.look_up(&one.hash).await;
    assert_eq!(
        found["error"]["data"],
        format!("tx ({}) not found", one.hash)
    );
    let by_uri = stage.seen.get(&format!("/tx?hash=0x{}", one.hash)).await;
    let by_uri = by_uri.unwrap();
    assert_eq!(by_uri["body"]["error"], found["error"]);
    let found = stage.look_up(&other.hash).await;
    assert_eq!(height(&found["result"]["height"]), other.height);
    let block = stage.see("block", &at(one.height)).await;
    assert_eq!(block["block"]["data"]["txs"].as_array().unwrap().len(), 1);
    stage.proxy.clear();
    stage.proxy.set(Fault::HiddenTx { hash: None });
    let found = stage.look_up(&other.hash).await;
    assert!(found.get("error").is_some(), "{found}");
}

pub async fn a_node_without_an_index_says_so(stage: &Stage) {
    let sent = stage.sent().await;
    stage.proxy.set(Fault::NoIndex);
    let found = stage.look_up(&sent.hash).await;
    assert_eq!(found["error"]["data"], "transaction indexing is disabled");
    let status = stage.see("status", &json!({})).await;
    assert_eq!(status["node_info"]["other"]["tx_index"], "off");
}
