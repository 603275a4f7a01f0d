//! Events about roles and proposal deposits.

use cosmwasm_std::Coin;
use folkmoot_wire::Event;

use crate::msg::{ProposalId, SeatId};

/// An event about a role or a deposit. Each field becomes an attribute of the same name.
#[expect(
    missing_docs,
    reason = "the fields have the same names and meanings as in the messages"
)]
#[derive(Event, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum RoleEvent<'a> {
    /// A seat was appointed to a role, or began a new term.
    RoleFilled {
        role: &'a str,
        seat: SeatId,
        until: Option<u64>,
    },
    /// A seat left a role before the end of its term, or ended its apprenticeship.
    RoleEnded { role: &'a str, seat: SeatId },
    /// A seat became an apprentice in a role.
    ApprenticeAppointed { role: &'a str, seat: SeatId },
    /// A seat was nominated for a role that is filled by acclamation.
    SeatNominated {
        role: &'a str,
        seat: SeatId,
        by: SeatId,
        until: u64,
    },
    /// A member objected to a nomination, or the nominee declined it.
    NominationStopped {
        role: &'a str,
        seat: SeatId,
        by: SeatId,
        reason: &'a str,
    },
    /// A rotation moved past this seat without appointing it.
    TurnPassed { role: &'a str, seat: SeatId },
    /// A role's holder made a payment from its allowance.
    AllowanceSpent {
        role: &'a str,
        seat: SeatId,
        to: &'a str,
        coins: &'a [Coin],
        reason: &'a str,
    },
    /// A proposer paid a deposit.
    DepositTaken {
        proposal: ProposalId,
        from: &'a str,
        coins: &'a [Coin],
    },
    /// The deposit of an ended proposal became a claim of the depositor.
    DepositReturned {
        proposal: ProposalId,
        to: &'a str,
        coins: &'a [Coin],
    },
    /// A decision reserved a place in a role for the person who claims this invitation.
    OfficeReserved {
        role: &'a str,
        batch: u32,
        index: u32,
    },
}
