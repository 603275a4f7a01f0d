//! A client and test accounts for the network that `scripts/neighbours-wasmd` starts. Each transaction waits for its
//! block.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use folkmoot_chain::{
    Account, Client, Draft, LocalSigner, Node, Signer, Status, TxResult, coin, execute, gzipped,
    instantiate, store_code,
};
use folkmoot_wasmd::Description;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use sha2::{Digest, Sha256};
use tokio::sync::OnceCell;

/// The environment variable with the path of the network's description.
const NETWORK: &str = "FOLKMOOT_NETWORK";
/// The environment variable with the path of the group contract's wasm.
const WASM: &str = "FOLKMOOT_WASM";
/// The environment variable with the output folder of `scripts/build-neighbours`.
const NEIGHBOURS: &str = "FOLKMOOT_NEIGHBOURS";

/// The default gas limit, which is much more than one called contract may burn.
const GAS_LIMIT: u64 = 6_000_000;
/// The gas limit for uploading code.
const STORING: u64 = 30_000_000;
/// The interval for polling a transaction.
const POLL: Duration = Duration::from_millis(50);
/// The maximum number of polls.
const LOOKS: u32 = 1_200;

/// The uploaded codes, by name. The first test to connect uploads them.
static CODES: OnceCell<BTreeMap<String, Code>> = OnceCell::const_new();
/// The index of the next unused account. Account 0 uploads the codes.
static NEXT: AtomicUsize = AtomicUsize::new(1);

/// An uploaded contract code.
#[derive(Clone)]
pub struct Code {
    pub id: u64,
    /// Its checksum, in hex.
    pub checksum: String,
}

/// A connection to the chain, on which all the contracts' codes are uploaded.
pub struct Chain {
    client: Client,
    network: Description,
    codes: BTreeMap<String, Code>,
}

/// A funded test account.
pub struct Person {
    pub address: String,
    signer: LocalSigner,
    numbers: Cell<Account>,
}

impl Chain {
    /// Connects to the running network, and uploads the codes if necessary.
    pub async fn connect() -> Self {
        let text = std::fs::read_to_string(variable(NETWORK)).unwrap();
        let network: Description = serde_json::from_str(&text).unwrap();
        let client = Client::connect(&network.nodes[0].rpc).await.unwrap();
        let mut chain = Self {
            client,
            network,
            codes: BTreeMap::new(),
        };
        chain.codes = CODES.get_or_init(|| chain.stored()).await.clone();
        chain
    }

    /// Looks up a code by name: `group`, or the stem of a wasm file from `scripts/build-neighbours`.
    pub fn code(&self, name: &str) -> &Code {
        &self.codes[name]
    }

    pub fn denom(&self) -> &str {
        &self.network.denom
    }

    /// Returns an account that no other test in this run uses.
    pub async fn person(&self) -> Person {
        self.account(NEXT.fetch_add(1, Ordering::Relaxed)).await
    }

    async fn account(&self, index: usize) -> Person {
        let account = &self.network.accounts[index];
        let words = self.network.mnemonic.as_str().into();
        let signer = LocalSigner::from_mnemonic_at(&words, &account.path).unwrap();
        let address = signer.address(&self.network.prefix).unwrap();
        let numbers = self.client.account(&address).await.unwrap();
        Person {
            numbers: Cell::new(numbers.expect("a funded account")),
            address,
            signer,
        }
    }

    async fn stored(&self) -> BTreeMap<String, Code> {
        let neighbours = std::fs::read_dir(variable(NEIGHBOURS)).unwrap();
        let mut files: Vec<(String, PathBuf)> = neighbours
            .map(|entry| entry.unwrap().path())
            .filter(|path| path.extension().is_some_and(|end| end == "wasm"))
            .map(|path| (path.file_stem().unwrap().to_str().unwrap().to_owned(), path))
            .collect();
        files.push(("group".to_owned(), variable(WASM)));
        let keeper = self.account(0).await;
        let there = self.client.codes().await.unwrap();
        let mut codes = BTreeMap::new();
        for (name, file) in files {
            let wasm = std::fs::read(&file).unwrap();
            let checksum: [u8; 32] = Sha256::digest(&wasm).into();
            let id = match there.iter().find(|code| code.checksum.0 == checksum) {
                Some(code) => code.id,
                None => {
                    let store = store_code(&keeper.address, gzipped(&wasm).unwrap());
                    let done = self.sent(&keeper, vec![store], STORING).await.ok();
                    let id = done.attribute("store_code", "code_id").unwrap();
                    id.parse().unwrap()
                }
            };
            let checksum = hex(&checksum);
            codes.insert(name, Code { id, checksum });
        }
        codes
    }

    /// Instantiates a contract with no admin. Returns the code ID and address of every contract that this created.
    pub async fn make(&self, by: &Person, code: &str, msg: &impl Serialize) -> Vec<(u64, String)> {
        let done = self.try_make(by, code, msg).await.ok();
        let events = &done.0.events;
        let made = events.iter().filter(|event| event.kind == "instantiate");
        made.map(|event| {
            let part = |key| event.attribute(key).unwrap();
            let address = part("_contract_address").to_owned();
            (part("code_id").parse().unwrap(), address)
        })
        .collect()
    }

    /// Tries to instantiate a contract with no admin.
    pub async fn try_make(&self, by: &Person, code: &str, msg: &impl Serialize) -> Done {
        let code = self.code(code).id;
        let made = instantiate(&by.address, None, code, "a neighbour", msg, vec![]).unwrap();
        self.sent(by, vec![made], GAS_LIMIT).await
    }

    /// Instantiates a contract and returns its address.
    pub async fn contract(&self, by: &Person, code: &str, msg: &impl Serialize) -> String {
        let id = self.code(code).id;
        let made = self.make(by, code, msg).await;
        made.into_iter().find(|made| made.0 == id).unwrap().1
    }

    pub async fn call(&self, by: &Person, contract: &str, msg: &impl Serialize) -> Done {
        self.call_with(by, contract, msg, 0, GAS_LIMIT).await
    }

    /// Calls a contract with `amount` coins attached and the given gas limit.
    pub async fn call_with(
        &self,
        by: &Person,
        contract: &str,
        msg: &impl Serialize,
        amount: u128,
        gas_limit: u64,
    ) -> Done {
        let coins = match amount {
            0 => vec![],
            amount => vec![coin(amount, self.denom())],
        };
        let call = execute(&by.address, contract, msg, coins).unwrap();
        self.sent(by, vec![call], gas_limit).await
    }

    async fn sent(
        &self,
        by: &Person,
        messages: Vec<cosmos_sdk_proto::Any>,
        gas_limit: u64,
    ) -> Done {
        let account = by.numbers.get();
        let price = format!("{}{}", self.network.gas_price, self.denom());
        let price: folkmoot_chain::GasPrice = price.parse().unwrap();
        let draft = Draft {
            messages,
            memo: String::new(),
            timeout_height: 0,
            gas_limit,
            fee: vec![coin(price.fee(gas_limit), self.denom())],
            granter: None,
            chain_id: self.client.chain_id().to_owned(),
            account,
        };
        let signed = draft.sign(&by.signer).await.unwrap();
        let hash = self.client.broadcast(signed.bytes).await.unwrap();
        by.numbers.set(Account {
            sequence: account.sequence + 1,
            ..account
        });
        for _ in 0..LOOKS {
            if let Some(result) = self.client.transaction(hash).await.unwrap() {
                return Done(result);
            }
            tokio::time::sleep(POLL).await;
        }
        panic!("a transaction is in no block after {:?}", POLL * LOOKS);
    }

    /// Queries a contract.
    pub async fn ask<T: DeserializeOwned>(
        &self,
        contract: &str,
        query: &(impl Serialize + Sync),
    ) -> T {
        let answer: Value = self.client.smart(contract, query).await.unwrap();
        serde_json::from_value(answer.clone()).unwrap_or_else(|error| panic!("{error}: {answer}"))
    }

    pub async fn status(&self) -> Status {
        self.client.status().await.unwrap()
    }

    pub async fn balance(&self, address: &str) -> u128 {
        self.client.balance(address, self.denom()).await.unwrap()
    }
}

/// The result of a transaction, which may have failed.
#[must_use = "say whether it goes well"]
pub struct Done(TxResult);

/// The result of a successful transaction.
pub struct Went(TxResult);

impl Done {
    /// Asserts that the transaction succeeded.
    #[track_caller]
    pub fn ok(self) -> Went {
        assert_eq!(self.0.code, 0, "refused: {}", self.0.log);
        Went(self.0)
    }

    /// Asserts that the transaction failed with an error that contains `reason`.
    #[track_caller]
    pub fn refused(self, reason: &str) {
        let log = folkmoot_api::error::with_sentence(&self.0.log);
        assert_ne!(self.0.code, 0, "was not refused, though: {reason}");
        assert!(log.contains(reason), "refused for another reason: {log}");
    }

    /// Returns the log, whether or not the transaction succeeded.
    pub fn either(self) -> String {
        self.0.log
    }
}

impl Went {
    /// The gas used.
    pub fn gas(&self) -> u64 {
        self.0.gas_used
    }

    /// Returns the first value of `key` in an event of this kind.
    pub fn attribute(&self, kind: &str, key: &str) -> Option<&str> {
        folkmoot_chain::attribute(&self.0.events, kind, key)
    }
}

fn variable(name: &str) -> PathBuf {
    let found = std::env::var_os(name).map(PathBuf::from);
    found.unwrap_or_else(|| panic!("{name} is not set: run scripts/neighbours-wasmd"))
}

pub fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}
