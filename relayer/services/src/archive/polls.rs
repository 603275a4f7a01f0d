//! Keeps a poll's totals where its members' answers can't be kept.

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

/// A poll's stored details.
#[derive(Serialize, Deserialize)]
pub(crate) struct Totals {
    pub(crate) closes_at: u64,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    imported_answers: Vec<u32>,
    #[serde(flatten)]
    rest: Map<String, Value>,
}

impl Totals {
    /// Returns `None` if the poll was deleted.
    pub(crate) fn parse(details: &str) -> Option<Self> {
        serde_json::from_str(details).ok()
    }

    /// Returns the details to store, with more choices that name no member.
    pub(crate) fn with_anonymous(mut self, choices: impl IntoIterator<Item = u32>) -> String {
        self.imported_answers.extend(choices);
        self.imported_answers.sort_unstable();
        json!(self).to_string()
    }
}
