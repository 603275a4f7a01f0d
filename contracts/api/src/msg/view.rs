//! Query responses about the group, its seats, ballots and decisions.

use cosmwasm_std::HexBinary;
use folkmoot_rules::{
    Choice, Counted, Electorate, Heard, Height, Outcome, Seconds, Tally, UpstreamBallot,
};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{ProposalId, SeatId, Standing, is_false};
use crate::charter::CharterSpec;
use crate::invitation::Batch;
use crate::wallet::{Holder, Wallet};

/// A summary of the group's current state.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct GroupView {
    /// The display name given when the group was created.
    pub name: String,
    /// The group's contract address.
    pub address: String,
    /// The ID of the chain that the group runs on.
    pub chain_id: String,
    /// The address that created the group.
    pub founder: String,
    /// When the group was marked as founded, in Unix seconds, or null if it hasn't been yet.
    pub founded_at: Option<u64>,
    /// True if the contract has no outside admin. An unsealed group can't open proposals, accept contributions or form links.
    pub sealed: bool,
    /// The version of the current charter, starting at 1.
    pub charter_version: u32,
    /// The current totals of the core seats that have a vote.
    pub electorate: Electorate,
    /// The part of `electorate` that member groups hold.
    pub group_electorate: Electorate,
    /// The number of core seats, including any with weight 0.
    pub core_seats: u64,
    /// The longest lead time agreed with or offered to a member group, in seconds, or null if there is none.
    #[serde(alias = "longest_lead")]
    pub max_lead_time: Option<Seconds>,
    /// The longest time that this group can take to decide a mirror, in seconds.
    pub lead_time: Seconds,
    /// The number of proposals ever opened, which is also the latest proposal's number.
    pub proposals: u64,
    /// The contract's name and version, separated by a space.
    pub contract: String,
}

/// One version of a group's rules.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct CharterView {
    /// Starts at 1, and increases with each amendment.
    pub version: u32,
    /// The block in which this version was adopted. It applies to proposals that open in later blocks.
    pub since_height: Height,
    /// The complete rules of this version.
    pub charter: CharterSpec,
}

/// A current or former membership.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct SeatView {
    /// The seat's number in this group, starting at 1.
    pub seat: SeatId,
    /// The display name, which doesn't have to be unique.
    pub name: String,
    /// The person, group or contract that has the seat.
    pub holder: Holder,
    /// Determines whether the seat votes.
    pub standing: Standing,
    /// The seat's current number of votes. Use the `weight` query for its votes on a specific proposal.
    pub weight: u64,
    /// When the seat was admitted, in Unix seconds.
    pub since: u64,
    /// Starts at 1, and increases each time that a decision changes the seat. `change_seat` must name it.
    pub revision: u32,
    /// For a member group, whether it has joined yet. Otherwise null.
    pub link: Option<LinkState>,
    /// For a member group, a pending increase in its number of members.
    pub announced_weight: Option<AnnouncedWeight>,
    /// Wallets whose removal is pending. They can still sign until then.
    pub dropping: Vec<DroppingWallet>,
    /// When the member left or was removed, in Unix seconds, or null for a current member.
    pub left_at: Option<u64>,
    /// Wallets invited with `add_wallet`. Each joins the seat by sending or signing `confirm_wallet`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub offered: Vec<Wallet>,
}

/// Whether both groups have decided on a link.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum LinkState {
    /// Only one group has decided, so the link isn't active yet.
    Offered,
    /// Both groups have decided, and the link is active.
    Linked,
}

/// An increase in a member group's weight that is waiting for the charter's `weight_notice` to pass.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct AnnouncedWeight {
    /// The member group's new number of core seats, before any cap applies.
    pub weight: u64,
    /// The time from which `refresh_weight` applies the increase, in Unix seconds.
    pub from: u64,
}

/// The pending removal of a wallet. `keep_wallet` cancels it.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct DroppingWallet {
    /// The wallet to be removed.
    pub wallet: Wallet,
    /// The time from which the wallet can no longer sign for the seat, in Unix seconds.
    pub from: u64,
}

/// This group's membership of a parent group, or its offer to join.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct UplinkView {
    /// The parent group's address.
    pub group: String,
    /// The agreed or offered time for deciding a mirror, in seconds.
    pub lead_time: Seconds,
    /// Whether both groups have decided on the link.
    pub state: LinkState,
    /// The block in which the link was completed, or null while it is only offered.
    pub since_height: Option<Height>,
}

/// A seat's latest ballot on a proposal. Ballots are public.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct BallotView {
    /// The seat that the ballot counts for.
    pub seat: SeatId,
    /// The vote, and how it was cast.
    pub cast: Cast,
    /// The voter's explanation. May be empty.
    pub reason: String,
    /// The seat's number of votes on this proposal.
    pub weight: u64,
    /// The signing wallets, separated by commas, or the group or contract that sent it. Empty if the seat didn't vote itself.
    pub by: String,
    /// When the ballot was recorded, in Unix seconds.
    pub at: u64,
    /// Increases with each ballot that the seat casts on the proposal. The seat's next signed ballot must continue from it.
    pub revision: u32,
    /// True if the ballot no longer counts, because an amendment or the fallback vote followed it. Omitted if false.
    #[serde(default, skip_serializing_if = "is_false")]
    pub lapsed: bool,
}

/// A seat's vote, and how it was cast.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Cast {
    /// A person or contract voted directly.
    Choice(Choice),
    /// A member group's vote, cast by `roll_up`.
    Upstream {
        /// The group's vote, computed from the mirror's result.
        ballot: UpstreamBallot,
        /// The mirror's proposal number in the member group.
        mirror: ProposalId,
        /// True if one of the member group's `group_accounts` sent the `roll_up`.
        by_group_account: bool,
    },
    /// The member left without voting, which counts as not cast.
    Absent {},
    /// A delegate voted for the seat. The seat's own ballot would replace this one.
    Carried {
        /// The delegate's choice, counted with the represented seat's weight.
        choice: Choice,
        /// The delegate's seat number.
        delegate: SeatId,
    },
}

impl Cast {
    /// Returns the tally entry for a direct or delegated choice of this weight, or `None` for a group's vote or an absence.
    #[must_use]
    pub const fn counted(&self, weight: u64) -> Option<Counted> {
        match self {
            Self::Choice(choice) => Some(Counted::own(*choice, weight)),
            Self::Carried { choice, .. } => Some(Counted::carried(*choice, weight)),
            Self::Upstream { .. } | Self::Absent {} => None,
        }
    }

    /// Returns whether the ballot is delegated or is the seat's own, assuming that it belongs to the current round.
    #[must_use]
    pub const fn heard(&self) -> Heard {
        match self {
            Self::Carried { .. } => Heard::Carried,
            Self::Choice(_) | Self::Upstream { .. } | Self::Absent {} => Heard::Counted,
        }
    }
}

/// A member's permission for another member to vote on their behalf.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct DelegationView {
    /// The represented member's seat number.
    pub seat: SeatId,
    /// The delegate's seat number.
    pub to: SeatId,
    /// The names of the procedures covered. Empty means all except `upstream`.
    pub procedures: Vec<String>,
    /// When the delegation ends, in Unix seconds.
    pub until: u64,
}

/// A seat's voting power on one proposal.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct WeightView {
    /// The seat's own number of votes, or 0 if it isn't in the electorate.
    pub weight: u64,
    /// The seats that this seat's ballot would currently also count for, as their delegate. Omitted if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub carries: Vec<CarriedSeat>,
}

/// A seat's weight on one proposal, and its latest ballot there.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct SeatVoteView {
    /// The seat's own number of votes, or 0 if it isn't in the electorate.
    pub weight: u64,
    /// Null if the seat has no ballot.
    pub ballot: Option<BallotView>,
}

/// A seat that a delegate represents on a proposal.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct CarriedSeat {
    /// The represented member's seat number.
    pub seat: SeatId,
    /// The represented seat's number of votes on the proposal.
    pub weight: u64,
    /// The choice that the delegate has already cast for the seat, if any.
    pub choice: Option<Choice>,
}

/// The progress of the request for one member group's vote.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct AskView {
    /// The member group's seat number.
    pub seat: SeatId,
    /// The member group's address.
    pub group: String,
    /// Whether `fan_out` has reached the group.
    pub state: AskState,
}

/// Whether `fan_out` has opened a mirror in a member group.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum AskState {
    /// The group hasn't been asked yet, and there is still time.
    Waiting {},
    /// The group has opened its mirror.
    Asked {
        /// When the group was asked, in Unix seconds.
        at: u64,
    },
    /// The last attempt failed, and can be retried.
    Failed {
        /// The error from that attempt.
        reason: String,
    },
    /// The deadline for asking has passed, so the group casts no vote.
    NotAsked {
        /// The error from the last attempt, or null if none was made.
        reason: Option<String>,
    },
}

impl AskState {
    /// Returns true if `fan_out` can still ask the group.
    #[must_use]
    pub const fn may_be_asked(&self) -> bool {
        matches!(self, Self::Waiting {} | Self::Failed { .. })
    }
}

/// The record of a decision and its vote count. Votes in parent groups, bookings and audits rely on it.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Receipt {
    /// The ID of the chain that the group runs on.
    pub chain_id: String,
    /// The group's contract address.
    pub group: String,
    /// The proposal's number in the group.
    pub proposal: ProposalId,
    /// The version that was decided, starting at 1.
    pub version: u32,
    /// The SHA-256 hash that identifies the version's title, text and actions.
    pub content_hash: HexBinary,
    /// The vote count that produced the outcome.
    pub tally: Tally,
    /// The totals of the seats that were entitled to vote.
    pub electorate: Electorate,
    /// The result of the vote. A later veto or execution doesn't change it.
    pub outcome: Outcome,
    /// When the vote was decided, in Unix seconds.
    pub decided_at: u64,
    /// The block of the latest transaction that moved the proposal on or ended it, or null if only time has passed.
    pub height: Option<Height>,
    /// True if a group account sent the transaction that moved the proposal on or ended it.
    pub by_group_account: bool,
    /// For an agreement between some member groups, their seats. Omitted if the procedure's electorate decided.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub parties: Vec<SeatId>,
}

impl Batch {
    /// Internal: whether this is the inviter's seat, and is keeping the key that set the root.
    #[doc(hidden)]
    #[must_use]
    pub fn is_issued_by(&self, seat: &SeatView) -> bool {
        let mut removals = seat.dropping.iter();
        seat.seat == self.spec.inviter
            && seat.holder.keys().contains(&self.issuer.as_str())
            && removals.all(|removal| removal.wallet.key() != self.issuer)
    }
}
