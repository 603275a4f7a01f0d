//! Answers the clients in this process, without a socket and mostly without JSON.

use async_trait::async_trait;
use folkmoot_chain::in_process::InProcessNode;
use folkmoot_chain::{BlockView, Event, Refusal, Status, TxResult};
use futures::StreamExt;
use futures::stream::BoxStream;

use super::client::ChainClient;
use super::command::Command;
use crate::chain::block::{Block, TxRecord};
use crate::rpc::{self, Source};

const NANOS: u64 = 1_000_000_000;

#[async_trait]
impl InProcessNode for ChainClient {
    async fn call(&self, request: &str) -> Vec<u8> {
        let Ok(request) = serde_json::from_str(request) else {
            return Vec::new();
        };
        let response = rpc::answer(self, request, Source::Program).await;
        serde_json::to_vec(&response).unwrap_or_default()
    }

    fn status(&self) -> Option<Status> {
        let head = self.head.borrow().clone()?;
        Some(Status {
            chain_id: head.chain_id.clone(),
            height: head.height,
            hash: hex::encode_upper(head.hash),
            time: head.nanos / NANOS,
            catching_up: false,
            is_embedded: true,
        })
    }

    async fn block(&self, height: u64) -> Option<BlockView> {
        let head = self.head.borrow().clone()?;
        if head.height == height {
            return Some(block_view(&head));
        }
        let found = self.request(|reply| Command::Block { height, reply }).await;
        found.flatten().ok()?.as_deref().map(block_view)
    }

    async fn query(&self, path: &str, request: &[u8]) -> Option<Result<Vec<u8>, Refusal>> {
        let command = |reply| Command::Query {
            path: path.to_owned(),
            request: request.to_vec(),
            reply,
        };
        let answer = self.request(command).await.flatten().ok()?;
        Some(answer.map_err(|error| Refusal {
            code: error.code(),
            codespace: error.codespace().to_owned(),
            log: error.log().to_owned(),
        }))
    }

    fn new_blocks(&self) -> BoxStream<'static, ()> {
        let changes = futures::stream::unfold(self.head.clone(), |mut head| async move {
            head.changed().await.ok()?;
            Some(((), head))
        });
        changes.boxed()
    }
}

fn block_view(block: &Block) -> BlockView {
    BlockView {
        height: block.height,
        time: block.nanos / NANOS,
        hash: hex::encode_upper(block.hash),
        parent: block.last_hash.map(hex::encode_upper).unwrap_or_default(),
        txs: block.txs.iter().map(|tx| tx_result(tx)).collect(),
        events: Vec::new(),
    }
}

fn tx_result(tx: &TxRecord) -> TxResult {
    let result = &tx.result;
    TxResult {
        hash: tx.hash.into(),
        height: tx.height,
        code: result.code,
        codespace: result.codespace.clone(),
        log: result.log.clone(),
        gas_wanted: result.gas_wanted,
        gas_used: result.gas_used,
        events: result.events.iter().map(event).collect(),
        data: result.data.clone(),
    }
}

fn event(event: &cosmwasm_std::Event) -> Event {
    let attributes = event.attributes.iter();
    Event {
        kind: event.ty.clone(),
        attributes: attributes
            .map(|attribute| (attribute.key.clone(), attribute.value.clone()))
            .collect(),
    }
}
