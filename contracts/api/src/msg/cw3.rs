//! Responses in the cw3 format, which let tools read a group as a multisig. `docs/integrating/interop.md` describes the
//! mapping. Use the group's own queries for anything that cw3 can't express.

use cosmwasm_std::{Binary, Coin, Decimal, Timestamp};
use folkmoot_rules::Choice;
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::ProposalId;
use super::cw4::Member;

/// A proposal in the cw3 format.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct ProposalResponse {
    /// The proposal's number in the group.
    pub id: ProposalId,
    /// The title of the current version.
    pub title: String,
    /// The stored text, or the location and hash of a text stored elsewhere.
    pub description: String,
    /// The messages sent on execution. Actions other than payments and calls appear as one `perform_actions` call.
    pub msgs: Vec<Message>,
    /// The closest cw3 equivalent of the proposal's status.
    pub status: Status,
    /// The voting deadline.
    pub expires: Expiration,
    /// The closest cw3 equivalent of the proposal's rule.
    pub threshold: ThresholdResponse,
    /// The proposer's address.
    pub proposer: String,
    /// Always null, even if the proposer paid a deposit.
    pub deposit: Option<()>,
}

/// A message that a proposal sends, in the chain's standard format.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum Message {
    /// A message to the bank module.
    Bank(BankMessage),
    /// A message to a contract.
    Wasm(WasmMessage),
}

/// The bank messages that a proposal can send.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum BankMessage {
    /// Transfers coins from the group.
    Send {
        /// The recipient's address.
        to_address: String,
        /// The coins to transfer.
        amount: Vec<Coin>,
    },
}

/// The contract messages that a proposal can send.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum WasmMessage {
    /// Calls a contract, with the group as the sender.
    Execute {
        /// The address of the contract to call.
        contract_addr: String,
        /// The JSON message, encoded in base64.
        msg: Binary,
        /// The coins attached to the call.
        funds: Vec<Coin>,
    },
}

/// A voting deadline. It is always a time, never a block height.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum Expiration {
    /// Nanoseconds since the Unix epoch.
    AtTime(Timestamp),
}

/// A voting rule in the cw3 format. A group never returns cw3's third form, `absolute_percentage`.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum ThresholdResponse {
    /// Passes with a fixed weight of Yes votes.
    AbsoluteCount {
        /// The minimum weight of Yes votes.
        weight: u64,
        /// The electorate's total weight, or its number of seats if the rule counts seats.
        total_weight: u64,
    },
    /// Passes with a share of the votes cast, if turnout reaches the quorum.
    ThresholdQuorum {
        /// The minimum share of Yes among the Yes and No votes.
        threshold: Decimal,
        /// The minimum share of the electorate that must vote.
        quorum: Decimal,
        /// The electorate's total weight, or its number of seats if the rule counts seats.
        total_weight: u64,
    },
}

/// A proposal's status in the cw3 format. `pending` never occurs.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum Status {
    /// Ballots are accepted, and the outcome is undecided.
    Open,
    /// The proposal didn't pass, or can no longer be executed.
    Rejected,
    /// The proposal passed, and can be executed now or after its delay.
    Passed,
    /// The proposal was executed. For a mirror, the group's vote was cast.
    Executed,
}

/// The response to `list_proposals` and `reverse_proposals`.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct ProposalListResponse {
    /// One page, in the order that the query specifies.
    pub proposals: Vec<ProposalResponse>,
}

/// A ballot in the cw3 format.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct VoteInfo {
    /// The proposal's number in the group.
    pub proposal_id: ProposalId,
    /// The wallet that signed the ballot, or the contract that sent it.
    pub voter: String,
    /// The choice. A block appears as `no`, and standing aside as `abstain`.
    pub vote: Choice,
    /// The seat's weight, or 1 if the rule counts seats.
    pub weight: u64,
}

/// The response to the `vote` query.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct VoteResponse {
    /// Null if the seat has cast no ballot.
    pub vote: Option<VoteInfo>,
}

/// The response to `list_votes`.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct VoteListResponse {
    /// One page, in seat order.
    pub votes: Vec<VoteInfo>,
}

/// The response to `list_voters`.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct VoterListResponse {
    /// One page, with one entry per seat.
    pub voters: Vec<Member>,
}
