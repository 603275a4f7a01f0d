//! The configuration of a chain that is reached over RPC.

use folkmoot_chain::{GasPrice, LocalSigner};
use folkmoot_embedded::group_code;
use folkmoot_localnet::{Clock, Config, Handle};

use super::setting::{BLOCK_INTERVAL, GENESIS};
use crate::error::{HostError, broken};
use crate::story::Story;
use crate::time_scale::TimeScale;

/// The gas that each account is funded for. It is more than any account uses in one story.
const GAS_ALLOWANCE: u64 = 20_000_000;
/// The coins that each account gets in addition to fees, so that it exists even where gas is free.
const COINS: u128 = 100;

/// How to connect to a chain and play a story on it.
#[derive(Debug, Clone)]
pub struct ChainConfig {
    /// The RPC addresses of the chain's nodes. The first that responds is used.
    pub nodes: Vec<String>,
    /// The key of a funded account, which creates and funds the groups.
    pub purse: LocalSigner,
    /// The bech32 prefix of addresses.
    pub prefix: String,
    /// The denomination that treasuries hold.
    pub denom: String,
    /// The price of a unit of gas.
    pub gas_price: GasPrice,
    /// The code ID of the group contract.
    pub code_id: u64,
    /// The ratio of story time to chain time. The default is [`TimeScale::REAL`] if the chain's clock can be moved, and
    /// [`TimeScale::FAST`] otherwise.
    pub time: Option<TimeScale>,
    /// A salt for every key and address, which separates runs on the same chain.
    pub edition: String,
}

impl ChainConfig {
    /// Describes a running embedded chain.
    pub(super) fn embedded(chain: &Handle) -> Result<Self, HostError> {
        let missing = |what: &str| HostError::Broken(format!("the embedded chain has no {what}"));
        let purse = chain.accounts().first().ok_or_else(|| missing("account"))?;
        let words = purse.mnemonic.as_str().into();
        let purse = LocalSigner::from_mnemonic_at(&words, &purse.path).map_err(broken)?;
        Ok(Self {
            nodes: vec![chain.rpc_url()],
            purse,
            prefix: chain.prefix().to_owned(),
            denom: chain.denom().to_owned(),
            gas_price: format!("0{}", chain.denom()).parse().map_err(broken)?,
            code_id: chain.codes().first().ok_or_else(|| missing("code"))?.0,
            time: Some(TimeScale::REAL),
            edition: String::new(),
        })
    }

    /// Returns the balance that the founder needs for a story: enough for every account, the treasuries and its own
    /// fees.
    #[must_use]
    pub fn cost(&self, story: &Story) -> u128 {
        let people = self.pocket_money().saturating_mul(story.accounts);
        let fees = self.gas_price.fee(GAS_ALLOWANCE);
        people.saturating_add(fees).saturating_add(story.coins)
    }

    /// Returns the amount sent to each account, to create it and pay its fees.
    pub(super) fn pocket_money(&self) -> u128 {
        self.gas_price.fee(GAS_ALLOWANCE).saturating_add(COINS)
    }
}

/// Returns the embedded chain's configuration. Its clock advances only with each block or on request.
pub(super) fn embedded_config() -> Config {
    Config {
        clock: Clock::Manual {
            start: GENESIS,
            step_millis: BLOCK_INTERVAL.0.saturating_mul(1_000),
        },
        codes: vec![group_code()],
        accounts: 1,
        ..Config::default()
    }
}
