//! A question about what a value in a list means for the people who have it.

use folkmoot_api::msg::Standing;

use super::problem::Column;

/// Asks for the meaning of `value` in `column`. The value has no effect until this is answered.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StatusQuestion {
    /// The column that has the value.
    pub column: Column,
    /// As its first row writes it. It may be empty.
    pub value: String,
    /// The rows that have the value, in order.
    pub lines: Vec<usize>,
    /// How likely it is that the answer matters.
    pub need: Need,
    /// The answer to preselect, if the value suggests one.
    pub suggested: Option<StatusAnswer>,
    /// Whether the value may say that these people have left, as `2024` does under `Left`.
    pub is_departure: bool,
}

/// How much a question needs an answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Need {
    /// Nothing suggests that these people don't vote.
    Optional,
    /// The column may or may not be about membership, as with `Type`.
    Advised,
    /// The column is about membership, and sets these people apart from others.
    Required,
}

/// A value's meaning. Of several answers about one person, the last in this order applies.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum StatusAnswer {
    /// The value is no reason to withhold a vote.
    Voter,
    /// They join without a vote, as contributors.
    Contributor,
    /// They join without a vote, as observers.
    Observer,
    /// They are former members. Their rows stay, marked as lapsed.
    Left,
    /// They are removed from the list.
    LeaveOut,
}

impl StatusAnswer {
    /// Every answer, in the order in which a form offers them.
    pub const ALL: [Self; 5] = [
        Self::Voter,
        Self::Contributor,
        Self::Observer,
        Self::Left,
        Self::LeaveOut,
    ];

    /// Returns the name in forms and on the command line.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Voter => "voter",
            Self::Contributor => "contributor",
            Self::Observer => "observer",
            Self::Left => "left",
            Self::LeaveOut => "leave-out",
        }
    }

    /// Finds the answer with this [`name`](Self::name).
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|answer| answer.name() == name)
    }

    pub(super) const fn limit(self, standing: Standing) -> Standing {
        match (self, standing) {
            (Self::Observer, _) => Standing::Observer,
            (Self::Contributor, Standing::Core) => Standing::Contributor,
            _ => standing,
        }
    }
}
