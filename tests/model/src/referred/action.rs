//! The steps that the search can take.

/// One thing that can happen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Somebody refers the decision to the house.
    Refer {
        /// Which carrier.
        by: usize,
        /// Whether the house's call runs out of gas.
        starved: bool,
    },
    /// A member of the house is concerned.
    Concern,
    /// A member of the house opens a veto.
    Stop,
    /// A member of the house votes on the last veto, or on the mirror.
    Vote {
        /// The member.
        member: u8,
        /// For it or against it.
        yes: bool,
    },
    /// Somebody moves the last veto on.
    MoveOn,
    /// Somebody executes a veto.
    Deliver {
        /// Which veto.
        veto: usize,
        /// Whether the cell's call runs out of gas.
        starved: bool,
    },
    /// Somebody reports that a veto has failed.
    Report {
        /// Which veto.
        veto: usize,
    },
    /// Somebody carries the house's answer to the cell.
    RollUp {
        /// Which carrier.
        by: usize,
    },
    /// Somebody executes the decision.
    Execute,
    /// Time passes until the next moment.
    Wait,
}
