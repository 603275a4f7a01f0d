//! Mutual aid: help with nothing in return. Every cooperative can read the requests.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::Money;

/// A cooperative's request for help.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AidRequest {
    /// A one-line summary.
    pub need: String,
    /// Further details.
    #[serde(default)]
    pub description: String,
}

/// Another cooperative's offer of help.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AidOffer {
    /// A one-line summary.
    pub help: String,
    /// The money offered, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount: Option<Money>,
}

/// Selects the offer to accept.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AidAcceptance {
    /// The cooperative that made the offer.
    pub cooperative: Uuid,
}

/// A request for help, and the offers made in response.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct MutualAid {
    /// The help that is needed.
    pub request: AidRequest,
    /// Each cooperative's latest offer.
    pub offers: BTreeMap<Uuid, AidOffer>,
    /// The cooperative whose offer was accepted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub helper: Option<Uuid>,
}
