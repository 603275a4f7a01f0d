//! The test fixture: a chain with one client that connects directly, and one that goes through the proxy.

use std::any::Any;

use conformance::chain::Chain;
use conformance::draft::{DENOM, Draft, Person};
use cosmrs::proto::cosmos::bank::v1beta1::MsgSend;
use cosmrs::proto::cosmos::base::v1beta1::Coin;
use faults::Proxy;
use folkmoot_embedded::group_code;
use folkmoot_localnet::Config;
use folkmoot_wasmd::{MNEMONIC, Network, Options};
use serde_json::{Value, json};

pub struct Stage {
    /// A client that connects directly to the node.
    pub real: Chain,
    /// A client that connects through the proxy.
    pub seen: Chain,
    pub proxy: Proxy,
    /// Whether the chain produces blocks on a timer.
    runs_by_itself: bool,
    _guard: Box<dyn Any>,
}

/// An included transaction.
pub struct Sent {
    /// The hash, in upper-case hex.
    pub hash: String,
    pub height: u64,
}

impl Stage {
    /// Starts an embedded chain that produces a block for each transaction.
    pub async fn embedded() -> Self {
        let config = Config {
            accounts: 2,
            codes: vec![group_code()],
            ..Config::default()
        };
        let handle = folkmoot_localnet::spawn(config).await.unwrap();
        let people = handle.accounts().iter();
        let people = people.map(|one| Person::of(&one.mnemonic, &one.path).unwrap());
        let real = Chain::new(
            handle.rpc_url(),
            handle.chain_id().to_owned(),
            people.collect(),
        );
        Self::of(real, false, Box::new(handle)).await
    }

    /// Starts a single wasmd node.
    pub async fn wasmd() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let options = Options::new(folder.path().join("wasmd"));
        let started = tokio::task::spawn_blocking(move || Network::start(&options));
        let network = started.await.unwrap().unwrap();
        let accounts = network.description().accounts.iter().take(2);
        let people = accounts.map(|one| Person::of(MNEMONIC, &one.path).unwrap());
        let real = Chain::new(
            network.nodes()[0].rpc.clone(),
            network.description().chain_id.clone(),
            people.collect(),
        );
        Self::of(real, true, Box::new((network, folder))).await
    }

    async fn of(real: Chain, runs_by_itself: bool, guard: Box<dyn Any>) -> Self {
        let proxy = Proxy::before(&real.rpc).await.unwrap();
        let stage = Self {
            seen: Chain::new(proxy.url(), real.id.clone(), vec![]),
            real,
            proxy,
            runs_by_itself,
            _guard: guard,
        };
        stage.blocks(3).await;
        stage
    }

    /// Produces or waits for this many more blocks.
    pub async fn blocks(&self, blocks: u64) {
        if self.runs_by_itself {
            let height = self.real.height().await.unwrap();
            return self.real.reach(height + blocks).await.unwrap();
        }
        let params = json!({"blocks": blocks.to_string()});
        self.real.result("folkmoot_mine", &params).await.unwrap();
    }

    /// Signs a transfer of one coin between the two accounts, without sending it.
    pub async fn gift(&self) -> Vec<u8> {
        let [from, to] = self.real.people.as_slice() else {
            panic!("there are two people")
        };
        let gift = MsgSend {
            from_address: from.address.clone(),
            to_address: to.address.clone(),
            amount: vec![Coin {
                denom: DENOM.to_owned(),
                amount: "1".to_owned(),
            }],
        };
        let account = self.real.account(&from.address).await.unwrap();
        let draft = Draft::of(&gift);
        draft.sign(from, &self.real.id, &account).unwrap()
    }

    /// Sends a transfer directly to the node, and waits until it is included.
    pub async fn sent(&self) -> Sent {
        let tx = self.gift().await;
        let answer = self.real.broadcast("broadcast_tx_sync", &tx).await;
        let answer = answer.unwrap();
        let hash = answer["body"]["result"]["hash"].as_str().unwrap();
        let found = self.real.included(hash).await.unwrap();
        // Add a block, so that later queries see the transaction's effects.
        self.blocks(1).await;
        Sent {
            hash: hash.to_owned(),
            height: height(&found["body"]["result"]["height"]),
        }
    }

    /// Calls a method through the proxy, and returns its result.
    pub async fn see(&self, method: &str, params: &Value) -> Value {
        self.seen.result(method, params).await.unwrap()
    }

    /// Calls a method through the proxy, expecting an error, and returns the error's text.
    pub async fn error(&self, method: &str, params: &Value) -> String {
        let answer = self.seen.call(method, params).await.unwrap();
        assert_eq!(answer["http"], 200, "{answer}");
        assert_eq!(answer["body"]["error"]["code"], -32603, "{answer}");
        let data = answer["body"]["error"]["data"].as_str();
        data.unwrap_or_default().to_owned()
    }

    /// Looks up a transaction by its hex hash through the proxy, and returns the response body.
    pub async fn look_up(&self, hash: &str) -> Value {
        let answer = self.seen.call("tx", &by_hash(hash)).await;
        answer.unwrap()["body"].clone()
    }
}

/// Builds the parameters for `tx` from a hex hash.
pub fn by_hash(hash: &str) -> Value {
    use base64::Engine;
    let hash = base64::prelude::BASE64_STANDARD.encode(hex::decode(hash).unwrap());
    json!({ "hash": hash })
}

/// Builds the parameters for a request at `height`.
pub fn at(height: u64) -> Value {
    json!({"height": height.to_string()})
}

/// Parses a height, which CometBFT writes as a string.
pub fn height(value: &Value) -> u64 {
    let text = value.as_str();
    text.unwrap_or_else(|| panic!("{value} is no height"))
        .parse()
        .unwrap()
}
