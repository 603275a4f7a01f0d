//! Connects to the network that `scripts/suite-wasmd` starts. All stories run on it concurrently, each with its own
//! account.

use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{SystemTime, UNIX_EPOCH};

use folkmoot_chain::clock::SystemClock;
use folkmoot_chain::{
    Client, GasPrice, Job, LocalSigner, Writer, WriterConfig, gzipped, store_code,
};
use folkmoot_stories::{ChainConfig, HostError, Rpc};
use folkmoot_wasmd::Description;
use sha2::{Digest, Sha256};
use tokio::sync::OnceCell;

/// The environment variable with the path of the network's description.
const NETWORK: &str = "FOLKMOOT_NETWORK";
/// The environment variable with the path of the group contract's wasm.
const WASM: &str = "FOLKMOOT_WASM";
/// The environment variable with the number of story seconds per real second.
const TIME_SCALE: &str = "FOLKMOOT_TIME_SCALE";

/// The group contract's code ID, once it is uploaded.
static CODE: OnceCell<u64> = OnceCell::const_new();
/// The index of the next unused account. Account 0 uploads the code.
static NEXT: AtomicUsize = AtomicUsize::new(1);

/// Connects to the network with an account that no other story in this run uses.
pub async fn host() -> Result<Rpc, HostError> {
    Rpc::connect(place().await?).await
}

/// Returns the configuration that [`host`] connects with.
pub async fn place() -> Result<ChainConfig, HostError> {
    let network = network()?;
    let code_id = *CODE.get_or_try_init(|| stored(&network)).await?;
    let index = NEXT.fetch_add(1, Ordering::Relaxed);
    let scale = std::env::var(TIME_SCALE).ok();
    Ok(ChainConfig {
        nodes: network.nodes.iter().map(|node| node.rpc.clone()).collect(),
        purse: signer(&network, index)?,
        gas_price: gas_price(&network)?,
        prefix: network.prefix,
        denom: network.denom,
        code_id,
        time: scale.map(|it| it.parse()).transpose().map_err(host_error)?,
        edition: key_namespace(index)?,
    })
}

fn host_error(error: impl std::fmt::Display) -> HostError {
    HostError::Broken(error.to_string())
}

fn variable(name: &str) -> Result<PathBuf, HostError> {
    let found = std::env::var_os(name).map(PathBuf::from);
    found.ok_or_else(|| host_error(format!("{name} is not set: run scripts/suite-wasmd")))
}

/// The path of the network's description.
pub fn network_file() -> Result<PathBuf, HostError> {
    variable(NETWORK)
}

fn network() -> Result<Description, HostError> {
    let text = std::fs::read_to_string(network_file()?).map_err(host_error)?;
    serde_json::from_str(&text).map_err(host_error)
}

fn gas_price(network: &Description) -> Result<GasPrice, HostError> {
    let price = format!("{}{}", network.gas_price, network.denom);
    price.parse().map_err(host_error)
}

fn signer(network: &Description, index: usize) -> Result<LocalSigner, HostError> {
    let account = network.accounts.get(index);
    let account =
        account.ok_or_else(|| host_error(format!("the network has no account {index}")))?;
    let words = network.mnemonic.as_str().into();
    LocalSigner::from_mnemonic_at(&words, &account.path).map_err(host_error)
}

/// Returns a unique namespace for a story's keys, so that they differ from those of earlier runs on this network.
fn key_namespace(index: usize) -> Result<String, HostError> {
    let now = SystemTime::now().duration_since(UNIX_EPOCH);
    Ok(format!("{index} {}", now.map_err(host_error)?.as_nanos()))
}

async fn stored(network: &Description) -> Result<u64, HostError> {
    let wasm = std::fs::read(variable(WASM)?).map_err(host_error)?;
    let checksum: [u8; 32] = Sha256::digest(&wasm).into();
    let node = network.nodes.first().ok_or_else(|| host_error("no node"))?;
    let client = Client::connect(&node.rpc).await.map_err(host_error)?;
    let codes = client.codes().await.map_err(host_error)?;
    if let Some(code) = codes.iter().find(|code| code.checksum.0 == checksum) {
        return Ok(code.id);
    }
    let config = WriterConfig::new(&network.prefix, gas_price(network)?);
    let signer = Arc::new(signer(network, 0)?);
    let writer =
        Writer::spawn(client, signer, Arc::new(SystemClock), config).map_err(host_error)?;
    let packed = gzipped(&wasm).map_err(host_error)?;
    let store = store_code(writer.address(), packed);
    let included = writer
        .write(Job::of(vec![store]))
        .await
        .map_err(host_error)?;
    let id = included.attribute("store_code", "code_id");
    let id = id.ok_or_else(|| host_error("no code_id"))?;
    id.parse().map_err(host_error)
}
