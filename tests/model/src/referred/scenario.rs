//! The parameters and time limits of the scenario.

use std::fmt;

use folkmoot_rules::{ReviewMode, Seconds};

/// How long the house has after a notice, and from the decision on for ratifying it.
pub(super) const WINDOW: Seconds = Seconds::days(4);
/// What the house promises: its veto, and its upstream round, take as long.
pub(super) const RESPONSE: Seconds = Seconds::days(2);
/// The cell's relay buffer: a veto that was decided is carried within it, and a ratification is asked for within its half.
pub(super) const BUFFER: Seconds = Seconds::days(2);
/// How long what is let go on may be executed, and how long a decision waits for being referred to a house by notice.
pub(super) const EXECUTION: Seconds = Seconds::days(5);
/// Who calls: nobody with a seat.
pub(super) const CARRIERS: [u8; 2] = [201, 202];

/// What is searched through.
#[derive(Clone, Debug)]
pub struct Referred {
    /// How the house is asked.
    pub mode: ReviewMode,
    /// How many members the house has.
    pub members: u8,
    /// How many vetoes are opened at most.
    pub vetoes: usize,
    /// Whether calls from one group to the other may run out of gas.
    pub starving: bool,
    /// The moments between which anything may happen, in hours from the decision.
    pub hours: Vec<u64>,
}

impl Referred {
    /// The decision, in the window, when it ends, when it ends after a concern, when a late hold ends, when nobody
    /// answered.
    pub const BY_NOTICE: [u64; 6] = [0, 72, 96, 120, 168, 216];
    /// The same with more moments between them, up to when nothing can be executed any more.
    pub const BY_NOTICE_MORE: [u64; 11] = [0, 24, 48, 72, 96, 120, 144, 168, 192, 216, 336];
    /// The decision, while asking is possible, when it is over, when the mirror ends, when the time to ratify ends.
    pub const RATIFIED: [u64; 6] = [0, 12, 24, 48, 72, 96];
    /// The same up to when nothing can be executed any more.
    pub const RATIFIED_MORE: [u64; 9] = [0, 12, 23, 24, 48, 60, 72, 96, 240];
}

impl Referred {
    /// Whether it goes on only with the house's yes.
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
