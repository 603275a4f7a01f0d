//! The steps that the search can take.

/// A step that the search can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// A relayer refers the decision to the oversight group.
    Refer {
        /// The index of the relayer.
        by: usize,
        /// Whether the call to the oversight group runs out of gas.
        starved: bool,
    },
    /// A member of the oversight group raises a concern.
    Concern,
    /// A member of the oversight group proposes a veto.
    Stop,
    /// A member of the oversight group votes on the latest veto, or on the mirror if there is none.
    Vote {
        /// The member's index.
        member: u8,
        /// Whether the vote is yes or no.
        yes: bool,
    },
    /// A relayer sends `move_on` for the latest veto.
    MoveOn,
    /// A relayer executes a veto, which delivers it to the deciding group.
    Deliver {
        /// The index of the veto.
        veto: usize,
        /// Whether the call to the deciding group runs out of gas.
        starved: bool,
    },
    /// A relayer reports that a veto has failed.
    Report {
        /// The index of the veto.
        veto: usize,
    },
    /// A relayer rolls the oversight group's result up to the deciding group.
    RollUp {
        /// The index of the relayer.
        by: usize,
    },
    /// A relayer executes the decision.
    Execute,
    /// Time advances to the scenario's next point.
    Wait,
}
