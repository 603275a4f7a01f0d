//! The contract's messages, queries and query responses.
//!
//! Queries with a cw3 or cw4 name, such as `threshold`, `proposal`, `vote` and `member`, return the standard responses in
//! [`cw3`] and [`cw4`]. Folkmoot's own queries have other names.

mod ballots;
mod books_step;
mod cells;
mod consent;
pub mod cw3;
pub mod cw4;
mod execute;
mod houses;
mod neighbours;
mod orders;
mod parameters;
mod proposal;
mod proposing;
mod query;
mod recovery;
mod reply;
mod roles;
mod specs;
mod standing;
mod treasury;
mod view;
mod warning;

use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::charter::CharterSpec;

pub use folkmoot_rules::{Height, ProposalId, SeatId};

pub use crate::founding::{ConfirmOfficers, SetUp};

pub use ballots::{BallotResult, SignedBallot, WalletSignature};
pub use books_step::BooksStep;
pub use cells::{AdmissionView, Condition, ConditionView, DocumentView, SubgroupView};
pub use consent::{
    ConsentView, ObjectionRef, ObjectionState, ObjectionView, Resolution, VersionView,
};
pub use execute::ExecuteMsg;
pub use houses::{ConcernView, HouseView, NoticeView};
pub use neighbours::{
    Handshake, HandshakeAnswer, HouseSays, LinkSide, MirrorSpec, NoticeAnswer, NoticeSpec,
    SignalSpec, Verdict,
};

pub use orders::{OrderPlace, Ordered, SignedOrder, Subject};
pub use parameters::{MemberPage, NoDetails};
pub use proposal::{ContentView, Origin, ProposalView, RollUpView, StageView, TextView};
pub use proposing::ProposeUnder;
pub use query::QueryMsg;
pub use recovery::{
    Approval, Initiator, KeysView, PendingChange, Recovery, RecoveryPlan, RecoveryState,
};
pub use reply::{Awaited, AwaitedRequest, CarriedVote, SignalAnswer};
pub use roles::{
    AllowanceLeft, AllowanceSpendView, NominationObjection, NominationView, RoleHolder, RoleView,
};
pub use specs::{ProposalSpec, SeatSpec, SubgroupSpec, Text};
pub use standing::Standing;
pub use treasury::{
    ClaimKey, ClaimView, Claimant, CommittedView, CycleView, PayOutView, StakeView, TreasurySum,
    TreasuryView,
};
pub use view::{
    AnnouncedWeight, AskState, AskView, BallotView, CarriedSeat, Cast, CharterView, DelegationView,
    DroppingWallet, GroupView, LinkState, Receipt, SeatView, SeatVoteView, UplinkView, WeightView,
};
pub use warning::{Hindrance, Warning};

/// Creates a group. Anyone can send it, and the sender becomes the group's founder.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct InstantiateMsg {
    /// One line of 1 to 100 bytes.
    pub name: String,
    /// The group's initial rules, stored as charter version 1.
    pub charter: CharterSpec,
    /// The initial members, at most 200. Use `add_seats` for more. Default: none.
    #[serde(default)]
    pub seats: Vec<SeatSpec>,
    /// If false (the default), the founder can still send `add_seats`, and must send `found` before the group can act.
    #[serde(default)]
    pub founded: bool,
}

#[expect(
    clippy::trivially_copy_pass_by_ref,
    reason = "serde hands in a reference"
)]
pub(crate) const fn is_false(fact: &bool) -> bool {
    !*fact
}

/// Migrates a group's stored data to this code's version. The `upgrade` action sends it.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct MigrateMsg {}
