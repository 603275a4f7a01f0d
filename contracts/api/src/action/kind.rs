//! The categories of actions, which charters and bylaws refer to.

use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A category of actions. A charter uses these to assign actions to procedures.
#[derive(
    Serialize,
    Encode,
    Deserialize,
    Decode,
    JsonSchema,
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum ActionKind {
    /// `spend`, `contribute`, `stake`, `pledge` and `pay_share`, and any `call` or `found_subgroup` that sends coins.
    Spend,
    /// `admit_seat`, `remove_seat`, `change_seat`, `recover_seat`, `settle_recovery`, `appoint`, `release`,
    /// `invite`, `appoint_invited`, `cancel_invitations`, `appoint_tellers`, `elect` and `close_venture`.
    Seats,
    /// `join`, `leave`, `appoint_house`, `dismiss_house`, `become_house` and `end_review`.
    Links,
    /// `change_rules`, `change_bylaws`, `amend_charter`, `adopt_bylaws` and `set_meeting_rules`.
    AmendCharter,
    /// `propose_upstream`, `withdraw_upstream` and `withdraw_objection`.
    ProposeUpstream,
    /// `upgrade`, which replaces the contract's code.
    Upgrade,
    /// `call` without coins. This includes transfers of cw20 tokens.
    Call,
    /// `adopt_document`.
    Documents,
    /// `found_subgroup` without coins.
    Subgroups,
    /// `open_cycle`, `accept_stake`, `cancel_payment`, `take_stake`, `start_books`, `request_shares` and `confirm_entry`.
    Cycles,
    /// `answer_concern`.
    Concerns,
    /// `veto`, by which an oversight group stops a decision.
    Veto,
    /// A proposal with no actions, which only records a decision.
    Statement,
}

impl ActionKind {
    /// Returns the name used in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Spend => "spend",
            Self::Seats => "seats",
            Self::Links => "links",
            Self::AmendCharter => "amend_charter",
            Self::ProposeUpstream => "propose_upstream",
            Self::Upgrade => "upgrade",
            Self::Call => "call",
            Self::Documents => "documents",
            Self::Subgroups => "subgroups",
            Self::Cycles => "cycles",
            Self::Concerns => "concerns",
            Self::Veto => "veto",
            Self::Statement => "statement",
        }
    }
}
