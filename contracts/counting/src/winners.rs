//! The result that every method returns.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The candidates who won a place, and the candidates who need a run-off.
#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, Default, PartialEq, Eq)]
pub struct Winners {
    /// In order of election, then by most votes, then by index. There may be fewer winners than places.
    pub elected: Vec<usize>,
    /// In order of index. Either empty, or longer than the number of open places.
    pub tied: Vec<usize>,
}
