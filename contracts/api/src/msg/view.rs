//! Answers: the group as a page, a relayer or an auditor sees it.

use cosmwasm_std::HexBinary;
use folkmoot_rules::{
    Choice, Counted, Electorate, Heard, Height, Outcome, Seconds, Tally, UpstreamBallot,
};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{ProposalId, SeatId, Standing, is_false};
use crate::charter::CharterSpec;
use crate::wallet::{Holder, Wallet};

/// The group.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct GroupView {
    /// Its name.
    pub name: String,
    /// Its contract.
    pub address: String,
    /// The chain it lives on.
    pub chain_id: String,
    /// Who founds or founded it.
    pub founder: String,
    /// When founding was completed, unix seconds.
    pub founded_at: Option<u64>,
    /// Whether nobody but the group itself can change its code.
    pub sealed: bool,
    /// The charter in force.
    pub charter_version: u32,
    /// All core seats that vote.
    pub electorate: Electorate,
    /// The group seats among them.
    pub group_electorate: Electorate,
    /// How many seats are core, whatever they weigh.
    pub core_seats: u64,
    /// The longest lead time agreed with or offered to a group seat.
    #[serde(alias = "longest_lead")]
    pub max_lead_time: Option<Seconds>,
    /// The longest that it takes itself to decide what a group above asks.
    pub lead_time: Seconds,
    /// How many proposals were opened.
    pub proposals: u64,
    /// The contract's name and version.
    pub contract: String,
}

/// A charter and when it came into force.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct CharterView {
    /// Its version, from 1.
    pub version: u32,
    /// The height from whose end on it is in force.
    pub since_height: Height,
    /// The rules.
    pub charter: CharterSpec,
}

/// A seat.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct SeatView {
    /// Its number.
    pub seat: SeatId,
    /// Display name.
    pub name: String,
    /// Who sits in it.
    pub holder: Holder,
    /// What it may do.
    pub standing: Standing,
    /// What it weighs now.
    pub weight: u64,
    /// Since when, unix seconds.
    pub since: u64,
    /// Counted up at each change of the seat by a decision.
    pub revision: u32,
    /// For a group seat, how far the link is.
    pub link: Option<LinkState>,
    /// A rise of weight that is announced.
    pub announced_weight: Option<AnnouncedWeight>,
    /// Wallets that will be dropped.
    pub dropping: Vec<DroppingWallet>,
    /// When it was given up or removed, unix seconds.
    pub left_at: Option<u64>,
    /// Wallets that the seat offered a place; each joins it by its own transaction or signature.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub offered: Vec<Wallet>,
}

/// How far a seat link is.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum LinkState {
    /// One side has decided.
    Offered,
    /// Both have.
    Linked,
}

/// A weight that is announced.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct AnnouncedWeight {
    /// The weight.
    pub weight: u64,
    /// From when a refresh puts it into force, unix seconds.
    pub from: u64,
}

/// A wallet that will be dropped.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct DroppingWallet {
    /// The wallet.
    pub wallet: Wallet,
    /// From when it no longer acts, unix seconds.
    pub from: u64,
}

/// A link to a group above.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct UplinkView {
    /// The group above.
    pub group: String,
    /// The agreed or offered lead time.
    pub lead_time: Seconds,
    /// How far the link is.
    pub state: LinkState,
    /// The height at which it was completed.
    pub since_height: Option<Height>,
}

/// A ballot.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct BallotView {
    /// The seat that cast it.
    pub seat: SeatId,
    /// What was cast.
    pub cast: Cast,
    /// Why.
    pub reason: String,
    /// What it weighs.
    pub weight: u64,
    /// The wallet that signed, or the group or contract that sent it.
    pub by: String,
    /// When, unix seconds.
    pub at: u64,
    /// The seat's count of ballots on the proposal.
    pub revision: u32,
    /// Whether it was cast on an earlier version, or in the round before the fallback, and no longer counts.
    #[serde(default, skip_serializing_if = "is_false")]
    pub lapsed: bool,
}

/// What a seat cast.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Cast {
    /// A person's or contract's choice.
    Choice(Choice),
    /// A group's vote, rolled up from this mirror.
    Upstream {
        /// The vote.
        ballot: UpstreamBallot,
        /// The mirror in the group below.
        mirror: ProposalId,
        /// Whether a group account signed it.
        by_group_account: bool,
    },
    /// The seat left without a ballot, which counts as not cast.
    Absent {},
    /// What its delegate chose for it; its own ballot takes that one's place.
    Carried {
        /// The choice.
        choice: Choice,
        /// The delegate's seat.
        delegate: SeatId,
    },
}

impl Cast {
    /// As a tally counts it: what a person's or a contract's seat of this weight chose, or its delegate for it.
    #[must_use]
    pub const fn counted(&self, weight: u64) -> Option<Counted> {
        match self {
            Self::Choice(choice) => Some(Counted::own(*choice, weight)),
            Self::Carried { choice, .. } => Some(Counted::carried(*choice, weight)),
            Self::Upstream { .. } | Self::Absent {} => None,
        }
    }

    /// What it says of its seat, where it counts in the round that runs.
    #[must_use]
    pub const fn heard(&self) -> Heard {
        match self {
            Self::Carried { .. } => Heard::Carried,
            Self::Choice(_) | Self::Upstream { .. } | Self::Absent {} => Heard::Counted,
        }
    }
}

/// A seat that lets another one carry its weight.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct DelegationView {
    /// Whose weight it is.
    pub seat: SeatId,
    /// The delegate.
    pub to: SeatId,
    /// For proposals of these procedures; none names all but mirrors.
    pub procedures: Vec<String>,
    /// Until when, unix seconds.
    pub until: u64,
}

/// What a seat weighs in a proposal's electorate.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct WeightView {
    /// Its weight; 0 if it has no vote.
    pub weight: u64,
    /// The seats for which its ballot would count now as well, as their delegate's.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub carries: Vec<CarriedSeat>,
}

/// A seat for which a delegate speaks.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct CarriedSeat {
    /// The seat.
    pub seat: SeatId,
    /// What it weighs in the proposal's electorate.
    pub weight: u64,
    /// What its delegate chose for it before.
    pub choice: Option<Choice>,
}

/// How a group seat was asked.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct AskView {
    /// The seat.
    pub seat: SeatId,
    /// The group in it.
    pub group: String,
    /// How it was asked.
    pub state: AskState,
}

/// How a group seat was asked.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum AskState {
    /// Not yet, and it still can be.
    Waiting {},
    /// It has a mirror.
    Asked {
        /// Since when, unix seconds.
        at: u64,
    },
    /// The last try failed, and it can be tried again.
    Failed {
        /// Why.
        reason: String,
    },
    /// It can't be asked any more.
    NotAsked {
        /// Why the last try failed, if there was one.
        reason: Option<String>,
    },
}

impl AskState {
    /// Whether it can be asked now.
    #[must_use]
    pub const fn may_be_asked(&self) -> bool {
        matches!(self, Self::Waiting {} | Self::Failed { .. })
    }
}

/// What a decision was and how it came about: what votes above, bookings and auditors rely on.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Receipt {
    /// The chain.
    pub chain_id: String,
    /// The group.
    pub group: String,
    /// The proposal.
    pub proposal: ProposalId,
    /// Its version.
    pub version: u32,
    /// Its content hash.
    pub content_hash: HexBinary,
    /// The ballots.
    pub tally: Tally,
    /// Who decided.
    pub electorate: Electorate,
    /// What was decided.
    pub outcome: Outcome,
    /// When it was decided, unix seconds.
    pub decided_at: u64,
    /// The block whose transaction moved it on or ended it; none where only time has passed.
    pub height: Option<Height>,
    /// Whether a group account signed that transaction.
    pub by_group_account: bool,
    /// The group seats between which it was decided; none where all decided.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub parties: Vec<SeatId>,
}
