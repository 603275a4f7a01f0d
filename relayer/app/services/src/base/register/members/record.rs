//! The record whose hash a batch names. Its approvers therefore approve all of it.

use std::collections::BTreeMap;

use folkmoot_rules::SeatId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The standing of the people on a list until they sign in.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ListKind {
    /// They owe dues and get notices, even if they never sign in.
    Members,
    /// They become members when they sign in.
    #[default]
    Invited,
}

impl ListKind {
    pub const ALL: [Self; 2] = [Self::Members, Self::Invited];

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Members => "members",
            Self::Invited => "invited",
        }
    }
}

/// A new person's details from a later list. The amounts are in the currency's smallest unit, and become a draft for the
/// treasurer.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListedFigures {
    /// Such as `2019-05-01`.
    pub joined_on: Option<String>,
    pub share: i64,
    /// Negative if the person has paid in advance.
    pub owed: i64,
    /// For each period of the group's dues.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dues: Option<i64>,
}

impl ListedFigures {
    pub const fn has_money(&self) -> bool {
        self.share != 0 || self.owed != 0 || self.dues.is_some()
    }
}

#[derive(Serialize, Deserialize)]
#[serde(from = "StoredRecord")]
pub(crate) struct ListRecord {
    /// A reference for each place. A public group's list from release 0.1.2 or earlier has the names themselves.
    pub(crate) names: Vec<String>,
    /// `None` for a list from release 0.1.2 or earlier.
    pub(crate) kind: Option<ListKind>,
    /// The places that continue an entry, each with that entry's number.
    pub(crate) entries: Vec<(u32, SeatId)>,
    /// By place, in order.
    pub(crate) figures: Vec<(u32, ListedFigures)>,
}

#[derive(Deserialize)]
#[serde(untagged)]
enum StoredRecord {
    Names(Vec<String>),
    Full {
        names: Vec<String>,
        kind: ListKind,
        entries: Vec<(u32, SeatId)>,
        figures: Vec<(u32, ListedFigures)>,
    },
}

impl From<StoredRecord> for ListRecord {
    fn from(stored: StoredRecord) -> Self {
        match stored {
            StoredRecord::Names(names) => Self {
                names,
                kind: None,
                entries: Vec::new(),
                figures: Vec::new(),
            },
            StoredRecord::Full {
                names,
                kind,
                entries,
                figures,
            } => Self {
                names,
                kind: Some(kind),
                entries,
                figures,
            },
        }
    }
}

impl ListRecord {
    pub(crate) fn entries_by_place(&self) -> BTreeMap<u32, SeatId> {
        self.entries.iter().copied().collect()
    }
}
