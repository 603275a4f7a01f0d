//! The parameters and time limits of the scenario.

use std::fmt;

use folkmoot_rules::{ReviewMode, Seconds};

/// The review window. It runs from the referral for a veto, and from the decision for a ratification.
pub(super) const WINDOW: Seconds = Seconds::days(4);
/// The oversight group's promised response time, which is also its voting period for vetoes and mirrors.
pub(super) const RESPONSE: Seconds = Seconds::days(2);
/// The deciding group's relay buffer. A veto that passed must be delivered within it, and a ratification must be
/// requested within half of it.
pub(super) const BUFFER: Seconds = Seconds::days(2);
/// The execution window. It also limits how long a decision that may be vetoed waits to be referred.
pub(super) const EXECUTION: Seconds = Seconds::days(5);
/// The relayers' accounts, which hold no seats.
pub(super) const CARRIERS: [u8; 2] = [201, 202];

/// The parameters of a search.
#[derive(Clone, Debug)]
pub struct Referred {
    /// The kind of review.
    pub mode: ReviewMode,
    /// The number of members in the oversight group.
    pub members: u8,
    /// The maximum number of vetoes to propose.
    pub vetoes: usize,
    /// Whether calls from one group to the other may run out of gas.
    pub starving: bool,
    /// The times at which actions may happen, in hours since the decision.
    pub hours: Vec<u64>,
}

impl Referred {
    /// The key times for a veto: the decision, a time within the window, the window's normal end, and later times that
    /// matter when a concern, a late veto or an unanswered referral extends the review.
    pub const BY_NOTICE: [u64; 6] = [0, 72, 96, 120, 168, 216];
    /// [`Self::BY_NOTICE`] with more times in between, continuing until execution is no longer possible.
    pub const BY_NOTICE_MORE: [u64; 11] = [0, 24, 48, 72, 96, 120, 144, 168, 192, 216, 336];
    /// The key times for a ratification: the decision, during and at the end of the referral period, the mirror's
    /// deadlines, and the end of the window.
    pub const RATIFIED: [u64; 6] = [0, 12, 24, 48, 72, 96];
    /// [`Self::RATIFIED`] with more times in between, continuing until execution is no longer possible.
    pub const RATIFIED_MORE: [u64; 9] = [0, 12, 23, 24, 48, 60, 72, 96, 240];
}

impl Referred {
    /// Whether the decision needs the oversight group's approval.
    pub(super) fn ratifies(&self) -> bool {
        self.mode != ReviewMode::Optimistic
    }
}

impl fmt::Display for Referred {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let how = match self.mode {
            ReviewMode::Ratify => "must ratify",
            ReviewMode::Optimistic => "may stop",
            ReviewMode::Escalate => "decides in the cell's place",
        };
        let members = self.members;
        write!(f, "a decision that a house of {members} {how}")
    }
}
