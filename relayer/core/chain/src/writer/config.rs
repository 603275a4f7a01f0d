//! The writer's settings.

use std::time::Duration;

use super::prices::Prices;
use crate::{BlockFeed, GasPrice};

/// The fee, gas and timeout settings of a [`crate::Writer`].
#[derive(Debug, Clone)]
pub struct WriterConfig {
    /// The chain's bech32 address prefix.
    pub prefix: String,
    /// The gas price to pay if `prices` is `None`. It always sets the fee denomination.
    pub gas_price: GasPrice,
    /// A gas price that follows the chain's, and overrides `gas_price`.
    pub prices: Option<Prices>,
    /// The highest gas limit of any transaction.
    pub max_gas: u64,
    /// The highest gas limit of a transaction that several jobs share. With 0, each job gets its own transaction.
    pub joined_gas: u64,
    /// An account that pays the fees through a fee grant, instead of the writer's own.
    pub fee_granter: Option<String>,
    /// The gas limit, as a percentage of the simulated gas.
    pub gas_percent: u64,
    /// The number of blocks for which a transaction is valid.
    pub timeout_blocks: u64,
    /// A feed of blocks that confirms transactions. Without one, the writer polls the node.
    pub blocks: Option<BlockFeed>,
    /// The longest interval between polls for a transaction, when no feed confirms it.
    pub poll: Duration,
    /// How long to keep polling while the chain produces no blocks.
    pub patience: Duration,
    /// The most attempts at a transaction whose sequence is wrong or whose fee is too low.
    pub attempts: u32,
}

impl WriterConfig {
    /// Transactions get 150% of the simulated gas and are valid for 20 blocks.
    ///
    /// A simulation has no fee, so it leaves out the transfers that a fee market makes. 130% is too little for those.
    pub fn new(prefix: &str, gas_price: GasPrice) -> Self {
        Self {
            prefix: prefix.to_owned(),
            gas_price,
            prices: None,
            max_gas: u64::MAX,
            joined_gas: 0,
            fee_granter: None,
            gas_percent: 150,
            timeout_blocks: 20,
            blocks: None,
            poll: Duration::from_millis(500),
            patience: Duration::from_secs(300),
            attempts: 5,
        }
    }
}
