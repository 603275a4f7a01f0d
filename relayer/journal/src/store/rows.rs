//! Converts a group's state to and from stored rows.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::error::JournalError;
use crate::model::state::{About, Proposal, State};
use crate::store::{Row, Store};

/// The row that records when the others were read.
pub(crate) const STAMP: &str = "stamp";
const ABOUT: &str = "about";
const PROPOSALS: &str = "proposals/";

/// The point at which a state was read. The state reflects everything up to here, and possibly later changes.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Stamp {
    /// The position of the journal's last event.
    pub(crate) position: u64,
    /// The chain time, in Unix seconds.
    pub(crate) at: u64,
}

/// Returns the rows that changed since `before`, or all rows if there is no earlier state.
pub(crate) fn rows(
    state: &State,
    before: Option<&State>,
    stamp: Stamp,
) -> Result<Vec<Row>, serde_json::Error> {
    let parts = [
        row(STAMP, &Arc::new(stamp), None),
        row(ABOUT, &state.about, before.map(|before| &before.about)),
        row("seats", &state.seats, before.map(|before| &before.seats)),
        row(
            "treasury",
            &state.treasury,
            before.map(|before| &before.treasury),
        ),
        row(
            "notices",
            &state.notices,
            before.map(|before| &before.notices),
        ),
        row(
            "unreadable",
            &state.unreadable,
            before.map(|before| &before.unreadable),
        ),
    ];
    let proposals = state.proposals.iter();
    let proposals = proposals.map(|(id, now)| {
        row(
            &format!("{PROPOSALS}{id}"),
            now,
            before.and_then(|before| before.proposals.get(id)),
        )
    });
    parts.into_iter().chain(proposals).flatten().collect()
}

fn row<T: Serialize + Eq>(
    part: &str,
    now: &Arc<T>,
    before: Option<&Arc<T>>,
) -> Option<Result<Row, serde_json::Error>> {
    let written = || {
        serde_json::to_string(now.as_ref()).map(|body| Row {
            part: part.to_owned(),
            body,
        })
    };
    (before != Some(now)).then(written)
}

/// Decodes a state. Returns `None` if a row is missing or has another format, and the group is then read again.
///
/// Each proposal goes through `shrink` before the next is parsed, so that a long history is never fully in memory.
pub(crate) fn state(
    rows: Vec<Row>,
    mut shrink: impl FnMut(&mut Arc<Proposal>),
) -> Option<(State, Stamp)> {
    let is_proposal = |row: &Row| row.part.starts_with(PROPOSALS);
    let (of_proposals, rows): (Vec<_>, Vec<_>) = rows.into_iter().partition(is_proposal);
    let mut proposals = BTreeMap::new();
    for row in of_proposals {
        let mut proposal = Arc::new(serde_json::from_str(&row.body).ok()?);
        shrink(&mut proposal);
        proposals.insert(proposal.view.proposal, proposal);
    }
    let state = State {
        about: part(&rows, ABOUT)?,
        seats: part(&rows, "seats")?,
        treasury: part(&rows, "treasury")?,
        notices: part(&rows, "notices")?,
        proposals,
        unreadable: part(&rows, "unreadable")?,
    };
    Some((state, *part(&rows, STAMP)?))
}

impl About {
    /// Loads a group's details as the journal last stored them, without querying a node. Returns `None` if there are
    /// none.
    ///
    /// # Errors
    /// The database is unreachable.
    pub async fn kept(store: &dyn Store, group: &str) -> Result<Option<Arc<Self>>, JournalError> {
        Ok(part(&store.rows(group).await?, ABOUT))
    }
}

fn part<T: DeserializeOwned>(rows: &[Row], name: &str) -> Option<Arc<T>> {
    let row = rows.iter().find(|row| row.part == name)?;
    serde_json::from_str(&row.body).ok().map(Arc::new)
}
