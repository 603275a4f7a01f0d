//! Finding a ballot's evidence among a block's events.

#![expect(clippy::unwrap_used, reason = "the tests' helpers may panic")]

use folkmoot_audit::{AuditError, read_evidence};
use folkmoot_booth::RecordedBallot;
use folkmoot_chain::{
    Account, BlockView, ChainError, Event, Node, Simulation, Status, TxHash, TxResult,
};
use serde_json::{from_value, json};

/// A node whose every block has these transactions. Without any, it has pruned its blocks.
struct Archive(&'static str, Vec<TxResult>);

impl Node for Archive {
    async fn status(&self) -> Result<Status, ChainError> {
        Ok(Status {
            chain_id: self.0.into(),
            height: 9,
            hash: String::new(),
            time: 0,
            catching_up: false,
            is_embedded: false,
        })
    }

    async fn block(&self, height: u64) -> Result<Option<BlockView>, ChainError> {
        if self.1.is_empty() {
            return Err(ChainError::Pruned {
                node: "archive".into(),
                height,
                reason: String::new(),
            });
        }
        Ok(Some(BlockView {
            height,
            time: 0,
            hash: String::new(),
            parent: String::new(),
            txs: self.1.clone(),
            events: Vec::new(),
        }))
    }

    async fn account(&self, _: &str) -> Result<Option<Account>, ChainError> {
        panic!("an audit needs no account")
    }

    async fn simulate(&self, _: Vec<u8>) -> Result<Simulation, ChainError> {
        panic!("an audit only reads")
    }

    async fn broadcast(&self, _: Vec<u8>) -> Result<TxHash, ChainError> {
        panic!("an audit only reads")
    }

    async fn transaction(&self, _: TxHash) -> Result<Option<TxResult>, ChainError> {
        panic!("an audit must work without a transaction index")
    }
}

fn cast(number: u64, contract: &str, group: &str, proposal: u64, revision: u32) -> TxResult {
    let request = json!({
        "proposal": proposal, "sender": 3,
        "request": {"secret_vote": {"seat": 3, "revision": revision, "ballot": "AAAABBBB"}},
        "order": {"number": number, "expires": 1, "signatures": []},
    });
    let attributes = [
        ("_contract_address", contract),
        ("group", group),
        ("request", &request.to_string()),
    ];
    let attributes = attributes
        .map(|(key, value)| (key.into(), value.into()))
        .into();
    TxResult {
        hash: TxHash::of(&[]),
        height: 7,
        code: 0,
        codespace: String::new(),
        log: String::new(),
        gas_wanted: 0,
        gas_used: 0,
        events: vec![Event {
            kind: "wasm-secret_ballot".into(),
            attributes,
        }],
        data: Vec::new(),
    }
}

async fn read(node: Archive) -> Result<Vec<RecordedBallot>, AuditError> {
    let asked = json!({
        "chain": "first", "group": "group", "proposal": 4, "content_hash": "", "key": "",
        "candidates": [], "max_marks": 1, "voters": 5, "min_ballots": 5, "closes_at": 1,
    });
    let stored = json!([{"seat": 3, "cast_by": 3, "revision": 2, "height": 7, "content": {"secret": "AAAA"}}]);
    read_evidence(
        &node,
        "box",
        &from_value(asked).unwrap(),
        from_value(stored).unwrap(),
    )
    .await
}

#[tokio::test]
async fn look_alike_events_do_not_displace_a_ballots_evidence() {
    let txs = vec![
        cast(1, "impostor", "group", 4, 2),
        cast(2, "box", "impostor", 4, 2),
        cast(3, "box", "group", 5, 2),
        cast(4, "box", "group", 4, 1),
        TxResult {
            code: 5,
            ..cast(5, "box", "group", 4, 2)
        },
        cast(6, "box", "group", 4, 2),
    ];
    // Spawning also checks that the future is `Send`, as servers need.
    let ballots = tokio::spawn(read(Archive("first", txs))).await.unwrap();
    let evidence = ballots.unwrap().remove(0).evidence.unwrap();
    assert_eq!(evidence.number, "6");
    assert_eq!(evidence.proofs.to_base64(), "BBBB");
}

#[tokio::test]
async fn a_missing_block_is_explained() {
    for (chain, reason) in [
        ("first", "seat 3's ballot, which are in block 7"),
        (
            "second",
            "began on chain first, but the group has moved to second",
        ),
    ] {
        let error = read(Archive(chain, Vec::new())).await.unwrap_err();
        assert!(error.to_string().contains(reason), "{error}");
    }
}
