//! Events about the treasury.

use cosmwasm_std::Coin;
use folkmoot_wire::Event;

use crate::msg::{Claimant, SeatId};

/// An event about stakes, funding cycles, claims or payouts. Each field becomes an attribute of the same name.
#[expect(
    missing_docs,
    reason = "the fields have the same names and meanings as in the messages"
)]
#[derive(Event, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum TreasuryEvent<'a> {
    /// Coins were added to a seat's stake.
    StakeReceived { seat: SeatId, coins: &'a [Coin] },
    /// A seat withdrew free stake.
    StakeReturned {
        seat: SeatId,
        to: &'a str,
        coins: &'a [Coin],
    },
    /// A seat set its pledge for the next funding cycle.
    StakePledged {
        seat: SeatId,
        cycle: u32,
        amount: &'a Coin,
    },
    /// A funding cycle opened with this pool.
    CycleOpened {
        cycle: u32,
        pool: &'a Coin,
        ends_at: u64,
    },
    /// A seat's share of an ended cycle became its claim.
    ShareSettled { seat: SeatId, amount: &'a Coin },
    /// A claim was paid.
    ClaimPaid {
        claimant: &'a Claimant,
        to: &'a str,
        amount: &'a Coin,
    },
    /// The common fund became a claim of the heir.
    CommonFundBequeathed {
        claimant: &'a Claimant,
        coins: &'a [Coin],
    },
    /// A seat announced a new payout address.
    PayOutAnnounced {
        seat: SeatId,
        address: &'a str,
        from: u64,
    },
    /// The pending change of a payout address was cancelled.
    PayOutKept { seat: SeatId },
}
