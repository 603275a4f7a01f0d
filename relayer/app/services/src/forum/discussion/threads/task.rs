//! The fields that make an opening post a task. Their JSON form is stored as the post's details.

use cosmwasm_std::Coin;
use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};

use crate::base::posts::post::Post;

/// The SQL condition for the post of an open task.
pub(super) const IS_OPEN: &str = r#"details LIKE '%"task":"open"%'"#;

#[derive(Clone, Serialize, Deserialize)]
pub struct Task {
    #[serde(rename = "task")]
    pub state: TaskState,
    pub assignee: Assignee,
    /// The end of the day by which it should be done, in Unix seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub due: Option<u64>,
    /// It commits no money, and only fills in a request for payment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount: Option<Coin>,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum TaskState {
    Open,
    Done,
    Declined,
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Assignee {
    /// A number on the member list. She needn't have signed in.
    Member(SeatId),
    /// A subgroup's address.
    Subgroup(String),
}

impl Task {
    pub(super) fn of(post: &Post) -> Option<Self> {
        serde_json::from_slice(post.details.as_bytes()).ok()
    }

    pub fn is_open(&self) -> bool {
        self.state == TaskState::Open
    }
}

impl TaskState {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Done => "done",
            Self::Declined => "declined",
        }
    }
}
