//! Disputes and corrections. Both append events: the log is never edited.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::Money;

/// The grounds for a dispute.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Complaint {
    /// The disputed aggregate.
    pub about: Uuid,
    /// A one-line reason.
    pub reason: String,
    /// The other parties. For a member's complaint, the server fills in all participants of the aggregate.
    #[serde(default)]
    pub against: Vec<Uuid>,
    /// Whether all cooperatives can read it. The server sets this for mutual aid, so that all can verify an annulment.
    #[serde(default)]
    pub public: bool,
    /// Supporting texts. When a server raises the dispute, it quotes each log verbatim.
    #[serde(default)]
    pub evidence: Vec<String>,
}

/// Proposed terms for ending a dispute.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Resolution {
    /// The text that the parties agree to.
    pub agreement: String,
    /// Whether to end the disputed agreement and cancel everything still owed. Otherwise it continues.
    #[serde(default)]
    pub annul: bool,
}

/// The grounds for annulling an agreement.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Annulment {
    /// The dispute whose resolution annuls it.
    pub dispute: Uuid,
}

/// Notes a mistake in an earlier event. It is one side's statement, and doesn't change what is owed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Correction {
    /// The version of the mistaken event.
    pub version: u32,
    /// A one-line statement of what is correct.
    pub reason: String,
    /// The adjustment to an amount: positive if it was too low, negative if too high.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount: Option<Money>,
    /// The corrected duration of labour, which must then be confirmed again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub minutes: Option<u32>,
}

/// A disagreement. The complainant's server writes it, so the other side can't keep it off the record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Dispute {
    /// The subject, parties and evidence.
    pub complaint: Complaint,
    /// The resolution that is proposed or was adopted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub resolution: Option<Resolution>,
}
