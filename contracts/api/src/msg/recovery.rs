//! Recovery of a seat whose wallets are lost or stolen, and the other pending changes to a seat's keys.

use folkmoot_rules::{Height, SeatId};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::wallet::Wallet;

/// A member's own arrangements for a lost key.
#[derive(
    Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, Default, PartialEq, Eq,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct RecoveryPlan {
    /// Either empty, or 2 to 10 other seats, which replace the charter's guardians. More than half of them, and at
    /// least 2, must approve a recovery.
    #[serde(default)]
    pub guardians: Vec<SeatId>,
    /// The public key of a recovery code, which can start a recovery but can't act for the seat. Default: none.
    #[serde(default)]
    pub code: Option<Wallet>,
}

impl RecoveryPlan {
    /// Returns true if the plan has neither guardians nor a code.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.guardians.is_empty() && self.code.is_none()
    }
}

/// The party that started a recovery.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Initiator {
    /// A decision of the group.
    Decision,
    /// The holders of the charter's role `recovery-guardian`.
    CharterGuardians,
    /// The guardians in the member's plan.
    OwnGuardians,
    /// The recovery code in the member's plan.
    Code,
    /// All other core seats, if there are at most 10. The notice period is at least 90 days, the seat isn't frozen, and
    /// contesting the recovery ends it.
    AllOthers,
    /// Two officers of a federation, who hand the seat to another person. Completing it ends the seat's offices.
    Officers,
}

impl Initiator {
    /// Returns the name used in JSON and events.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Decision => "decision",
            Self::CharterGuardians => "charter_guardians",
            Self::OwnGuardians => "own_guardians",
            Self::Code => "code",
            Self::AllOthers => "all_others",
            Self::Officers => "officers",
        }
    }

    /// Returns true if the initiator comes from the member's own plan.
    #[must_use]
    pub const fn is_own(self) -> bool {
        matches!(self, Self::OwnGuardians | Self::Code)
    }
}

/// The state of a pending recovery.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum RecoveryState {
    /// The recovery can be completed after the notice period, unless it is contested.
    Announced,
    /// The recovery was contested in this block. Only a decision that is proposed after that block can settle it.
    Contested(Height),
    /// A decision has confirmed the recovery, which can't be contested again.
    Upheld,
}

/// A recovery that has started but isn't complete.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Recovery {
    /// The wallet that will replace all wallets of the seat.
    pub wallet: Wallet,
    /// The party that started the recovery.
    pub initiator: Initiator,
    /// The time from which `complete_recovery` is allowed, in Unix seconds.
    pub from: u64,
    /// Whether the recovery is uncontested, contested or upheld.
    pub state: RecoveryState,
    /// True if a wallet of the seat contested the recovery, rather than two initiators naming different wallets.
    pub contested_by_seat: bool,
    /// A wallet that the member's own guardians or code have named. If they disagree, it is one other than `wallet`.
    pub endorsed: Option<Wallet>,
}

impl Recovery {
    /// Returns true if the recovery is waiting for a decision to settle it.
    #[must_use]
    pub const fn is_contested(&self) -> bool {
        matches!(self.state, RecoveryState::Contested(_))
    }
}

/// One member's approval of a new wallet for another member's seat.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Approval {
    /// The approving member's seat number.
    pub seat: SeatId,
    /// The key that signed. The approval counts only while this key acts for the approving seat.
    pub signer: String,
    /// The new wallet. Only approvals of the same wallet count together.
    pub wallet: Wallet,
    /// When the approval expires, in Unix seconds.
    pub until: u64,
}

/// A change that a wallet of the seat has requested, and that any of its wallets can still cancel.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum PendingChange {
    /// A wallet has been invited to join the seat.
    Offer {
        /// The invited wallet, which accepts with `confirm_wallet`.
        wallet: Wallet,
        /// When the invitation expires, in Unix seconds.
        until: u64,
    },
    /// The seat's payout address will change.
    PayOut {
        /// The new payout address.
        address: String,
        /// When the change takes effect, in Unix seconds.
        from: u64,
    },
    /// The recovery plan will be replaced.
    Plan {
        /// The complete new plan.
        plan: RecoveryPlan,
        /// When the change takes effect, in Unix seconds.
        from: u64,
    },
    /// A party in the recovery plan can't start a recovery until the member sets a new plan. It can still take a side in one.
    Suspended {
        /// `code` or `own_guardians`.
        initiator: Initiator,
    },
}

impl PendingChange {
    /// Returns the time at which the change takes effect or expires, in Unix seconds. A suspension never expires.
    #[must_use]
    pub const fn until(&self) -> u64 {
        match self {
            Self::Offer { until, .. } => *until,
            Self::PayOut { from, .. } | Self::Plan { from, .. } => *from,
            Self::Suspended { .. } => u64::MAX,
        }
    }
}

/// A seat's recovery plan and the pending changes to its keys. The `seat` query lists pending removals of wallets.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct KeysView {
    /// The seat's number.
    pub seat: SeatId,
    /// The current plan, which is empty if the member has set none.
    pub plan: RecoveryPlan,
    /// Changes that the seat can still cancel.
    pub pending: Vec<PendingChange>,
    /// Unexpired approvals that haven't started a recovery yet.
    pub approvals: Vec<Approval>,
    /// The pending recovery, or null if there is none.
    pub recovery: Option<Recovery>,
    /// Officers' unexpired approvals of a handover that hasn't started yet.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub handovers: Vec<Approval>,
}

impl KeysView {
    /// Internal: returns the plan without its suspended parties, which may be hostile and don't belong in the next plan.
    #[doc(hidden)]
    #[must_use]
    pub fn usable_plan(&self) -> RecoveryPlan {
        let mut plan = self.plan.clone();
        for change in &self.pending {
            match change {
                PendingChange::Suspended {
                    initiator: Initiator::Code,
                } => plan.code = None,
                PendingChange::Suspended { .. } => plan.guardians.clear(),
                _ => {}
            }
        }
        plan
    }
}
