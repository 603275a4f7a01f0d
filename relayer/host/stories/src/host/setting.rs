//! The parameters of the chain on which a story runs.

use folkmoot_chain::Checksum;
use folkmoot_rules::Seconds;

use crate::time_scale::TimeScale;

/// The start time of a chain that a story creates: 1 June 2026, 09:00 UTC.
pub(super) const GENESIS: u64 = 1_780_304_400;
/// The time between blocks on such a chain.
pub(super) const BLOCK_INTERVAL: Seconds = Seconds(5);

/// The chain parameters that a story needs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Setting {
    /// The chain ID, which signed ballots include.
    pub chain_id: String,
    /// The bech32 prefix of addresses.
    pub prefix: String,
    /// The denomination that treasuries hold.
    pub denom: String,
    /// The code ID of the group contract.
    pub code_id: u64,
    /// The checksum of that code.
    pub checksum: Checksum,
    /// The ratio of story time to chain time.
    pub time: TimeScale,
    /// A salt for every key and address, which separates runs on the same chain. It can be empty on a chain that the
    /// story has to itself.
    pub edition: String,
    /// The amount sent to each account. It pays for fees and creates the account, which doesn't exist until it has
    /// received coins.
    pub pocket_money: u128,
}
