//! Released paths of items that were renamed, or now live in `folkmoot-engine`.

use axum::response::{IntoResponse, Response};
use folkmoot_chain::ChainError;
use folkmoot_engine::intake::problems;
pub use folkmoot_engine::{health, metrics};
use folkmoot_http::ApiError;
use folkmoot_store::StoreError;
use schemars::JsonSchema;
use serde::Serialize;

/// The released form of [`ApiError`]. An alias would lack these conversions, which need the engine.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(transparent)]
pub struct Problem(folkmoot_protocol::intake::Problem);

impl Problem {
    /// Returns the problem's type: `/problems/` followed by a stable identifier.
    pub fn kind(&self) -> &str {
        self.0.code.as_str()
    }
}

impl From<ChainError> for Problem {
    fn from(error: ChainError) -> Self {
        Self(problems::node_error(error))
    }
}

impl From<StoreError> for Problem {
    fn from(error: StoreError) -> Self {
        Self(problems::store_error(error))
    }
}

impl From<Problem> for folkmoot_pages::Refusal {
    fn from(problem: Problem) -> Self {
        problem.0.into()
    }
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        ApiError::from(self.0).into_response()
    }
}

/// The former home of [`folkmoot_engine::jobs`] and [`folkmoot_engine::faults`].
pub mod duty {
    pub use folkmoot_engine::Context;
    pub use folkmoot_engine::faults::{FaultPoint as Point, Faults, NoFaults};
    pub use folkmoot_engine::jobs::{Done, JobError as DutyError, Perform, Reason, performer};
}

/// The former home of [`folkmoot_engine::peers`].
pub mod peers {
    pub use folkmoot_engine::PeerAddresses;
    pub use folkmoot_engine::peers::Peers;
}
