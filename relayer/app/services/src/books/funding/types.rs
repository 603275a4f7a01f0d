//! The inputs and results of the operations on stakes. Amounts are in the currency's smallest unit, and times in Unix seconds.

use cosmwasm_std::Uint256;
use folkmoot_api::funding::StakeStage;
use folkmoot_rules::{ProposalId, SeatId};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::books::common::types::Money;

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct FundingSummary {
    pub currency: String,
    /// The round that is running.
    pub round: Option<FundingRound>,
    /// The total committed to the next round, without the stakes that are waiting.
    pub next_round: Uint256,
    pub may_start_round: bool,
    /// Whether the caller may record other members' stakes.
    pub may_record: bool,
    pub waiting: Vec<WaitingStake>,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct FundingRound {
    pub number: u32,
    pub ends_at: u64,
    pub committed: Uint256,
    pub spent: Uint256,
    /// Payments that have passed, and are waiting for a review or a delay.
    pub approved: Uint256,
}

/// Money that a member says they have paid in, and that doesn't count yet.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct WaitingStake {
    pub member: SeatId,
    /// The block in which it was recorded.
    pub height: u64,
    pub heading: String,
    /// Says what it is waiting for.
    pub note: String,
    #[serde(flatten)]
    pub money: Money,
    /// The part that goes into the next round.
    pub commit: Uint256,
    pub stage: StakeStage,
    /// Whether it can't count by notice: it was contested, its currency determines votes, or payments are reviewed.
    pub needs_decision: bool,
    /// Whether the decision that starts the next round accepts it too.
    #[serde(skip)]
    pub joins_round: bool,
    /// An unfinished proposal to accept it.
    pub proposal: Option<ProposalId>,
    pub may_confirm: bool,
    pub may_contest: bool,
    pub may_discard: bool,
    pub may_propose: bool,
}

/// The money that a group holds for the caller, or owes them. A former member sees it too.
#[derive(Debug, Clone, Default, Serialize, Deserialize, JsonSchema)]
pub struct OwnMoney {
    pub currency: String,
    /// Recorded, and not counted yet.
    pub waiting: Uint256,
    /// The amount that the caller can take back without a vote.
    pub free: Uint256,
    /// The part of `free` that goes into the next round.
    pub next_round: Uint256,
    pub in_round: Option<RoundShare>,
    /// Repayments and approved expenses that the treasurer has yet to transfer.
    pub owed: Uint256,
}

impl OwnMoney {
    /// Returns all that the caller gets if nothing more is spent, without a stake that is still waiting.
    pub fn total(&self) -> Uint256 {
        let unspent = self.in_round.as_ref().map(|share| share.unspent);
        self.free
            .saturating_add(self.owed)
            .saturating_add(unspent.unwrap_or_default())
    }
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct RoundShare {
    pub ends_at: u64,
    pub committed: Uint256,
    /// The amount that comes back if nothing more is spent.
    pub unspent: Uint256,
}

/// A step that needs no vote. `member` is the owner of a stake.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum StakeStep {
    /// Records the caller's own money, of which `commit` goes into the next round.
    PayIn {
        amount: u64,
        #[serde(default)]
        commit: u64,
    },
    /// As the treasurer, records and confirms another member's money.
    Record {
        member: SeatId,
        amount: u64,
    },
    Confirm {
        member: SeatId,
    },
    Contest {
        member: SeatId,
    },
    Discard {
        member: SeatId,
    },
    /// Sets the caller's total for the next round. 0 cancels it.
    Commit {
        amount: u64,
    },
    TakeBack {
        amount: u64,
    },
}
