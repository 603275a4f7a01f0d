//! The row `seats`, which also holds the group's bylaws, governance and books.

use std::sync::Arc;

use folkmoot_api::accounts::Accounts;
use folkmoot_api::invitation::Batch;
use folkmoot_api::joint_books::JointBooks;
use folkmoot_api::silence::Silence;
use serde::{Deserialize, Serialize};

use crate::model::bylaws::GroupBylaws;
use crate::model::funding::Funding;
use crate::model::seats::Departure;
use crate::model::state::{Governance, State};

/// An empty row may also be stored as `[]`, which the defaults accept.
#[derive(Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct SeatsRow {
    pub(super) departures: Vec<Departure>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) batches: Vec<Batch>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) silent: Vec<Silence>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) bylaws: Option<Arc<GroupBylaws>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) joint_books: Option<JointBooks>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) accounts: Option<Accounts>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) funding: Option<Funding>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) governance: Option<Arc<Governance>>,
}

impl SeatsRow {
    /// Leaves out the seats and their keys, which have rows of their own.
    pub(super) fn of(state: &State) -> Self {
        Self {
            departures: state.seats.departures.clone(),
            batches: state.seats.batches.clone(),
            silent: state.seats.silent.clone(),
            bylaws: state.bylaws.clone(),
            joint_books: state.books.joint_books.clone(),
            accounts: state.books.accounts.clone(),
            funding: state.books.funding.clone(),
            governance: state.governance.clone(),
        }
    }
}
