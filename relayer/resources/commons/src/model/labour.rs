//! Labour: work that one member records and another confirms.

use chrono::NaiveDate;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

/// One day's work on one task.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Labour {
    /// A one-line description of the work.
    pub work: String,
    /// The cooperative that the work was for.
    pub beneficiary: Uuid,
    /// The day of the work.
    pub date: NaiveDate,
    /// The duration, from 1 to 1,440 minutes.
    pub minutes: u32,
}
