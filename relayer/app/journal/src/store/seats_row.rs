//! The row `seats`, which also holds the group's bylaws, governance and books.

use std::sync::Arc;

use folkmoot_api::accounts::Accounts;
use folkmoot_api::invitation::Batch;
use folkmoot_api::joint_books::JointBooks;
use folkmoot_api::msg::{KeysView, SeatView};
use folkmoot_api::silence::Silence;
use serde::{Deserialize, Serialize};

use crate::model::bylaws::GroupBylaws;
use crate::model::funding::Funding;
use crate::model::seats::Departure;
use crate::model::state::{Governance, State};

/// It is an empty list while it has nothing to hold. `journal check` compares this JSON with the stored row.
#[derive(PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub(super) enum SeatsRow {
    Plain(Vec<SeatView>),
    Full(Box<FullRow>),
}

#[derive(Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct FullRow {
    pub(super) all: Vec<SeatView>,
    pub(super) keys: Vec<KeysView>,
    pub(super) departures: Vec<Departure>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) batches: Vec<Batch>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) silent: Vec<Silence>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) bylaws: Option<Arc<GroupBylaws>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) joint_books: Option<JointBooks>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) accounts: Option<Accounts>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) funding: Option<Funding>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) governance: Option<Arc<Governance>>,
}

impl SeatsRow {
    /// Leaves out the seats and their keys, which have rows of their own.
    pub(super) fn of(state: &State) -> Self {
        let row = FullRow {
            all: Vec::new(),
            keys: Vec::new(),
            departures: state.seats.departures.clone(),
            batches: state.seats.batches.clone(),
            silent: state.seats.silent.clone(),
            bylaws: state.bylaws.clone(),
            joint_books: state.books.joint_books.clone(),
            accounts: state.books.accounts.clone(),
            funding: state.books.funding.clone(),
            governance: state.governance.clone(),
        };
        if row == FullRow::default() {
            Self::Plain(Vec::new())
        } else {
            Self::Full(Box::new(row))
        }
    }

    pub(super) fn into_full(self) -> FullRow {
        match self {
            Self::Plain(all) => FullRow {
                all,
                ..FullRow::default()
            },
            Self::Full(row) => *row,
        }
    }
}
