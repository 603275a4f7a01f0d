//! The messages that open a proposal, and what they have in common.

use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{ExecuteMsg, ProposalSpec};
use crate::meetings::MeetingSpec;
use crate::permission::Permission;

/// Opens a proposal under one of the group's special rules: an office's rule, or a stricter rule for the members' vote.
/// Attach coins only if the procedure requires a deposit from the sender.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ProposeUnder {
    /// As in `propose`.
    pub proposal: ProposalSpec,
    /// The name of the special rule. With `vote`, an empty name stands for the usual rule.
    pub rule: String,
    /// Makes the proposal a motion for this meeting, as in `propose_motion`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub meeting: Option<MeetingSpec>,
    /// Opens the proposal in this parent group and under its rule, as in `propose_upstream`. The sender must then be a
    /// representative, and can't name a meeting.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    /// Also casts the sender's Yes. The whole message is refused if the sender can't vote at once, and with `group`.
    /// Needs contract 0.4.4 or later.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub vote: bool,
}

impl ProposeUnder {
    /// Builds the message for a proposal that isn't a motion for a meeting.
    #[must_use]
    pub fn new(proposal: ProposalSpec, rule: impl Into<String>) -> Self {
        Self {
            proposal,
            rule: rule.into(),
            meeting: None,
            group: None,
            vote: false,
        }
    }
}

impl From<ProposeUnder> for ExecuteMsg {
    fn from(msg: ProposeUnder) -> Self {
        Self::ProposeUnder(msg)
    }
}

impl ExecuteMsg {
    /// Returns the senders that this message allows. Only a representative can open a proposal in a parent group.
    #[must_use]
    pub const fn permission(&self) -> Permission {
        match self {
            Self::ProposeUnder(ProposeUnder { group: Some(_), .. }) => Permission::Representative,
            _ => self.listed_permission(),
        }
    }

    /// Returns the proposal that `propose`, `propose_motion` or `propose_under` opens in the receiving group.
    #[must_use]
    pub const fn proposal(&self) -> Option<&ProposalSpec> {
        match self {
            Self::Propose { proposal }
            | Self::ProposeMotion { proposal, .. }
            | Self::ProposeUnder(ProposeUnder {
                proposal,
                group: None,
                ..
            }) => Some(proposal),
            _ => None,
        }
    }

    /// Returns a parent group's address, and the proposal that a representative opens there.
    #[must_use]
    pub const fn upstream_proposal(&self) -> Option<(&str, &ProposalSpec)> {
        match self {
            Self::ProposeUpstream { group, proposal }
            | Self::ProposeUnder(ProposeUnder {
                proposal,
                group: Some(group),
                ..
            }) => Some((group.as_str(), proposal)),
            _ => None,
        }
    }

    /// Returns the meeting, if the message proposes a motion.
    #[must_use]
    pub const fn meeting(&self) -> Option<&MeetingSpec> {
        match self {
            Self::ProposeMotion { meeting, .. } => Some(meeting),
            Self::ProposeUnder(under) => under.meeting.as_ref(),
            _ => None,
        }
    }
}
