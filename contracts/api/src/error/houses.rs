//! Errors about oversight groups (houses), reviews, vetoes and concerns.

use folkmoot_rules::{ProposalId, SeatId, Seconds};
use thiserror::Error;

/// The reason that an oversight link or a step of a review is rejected.
#[derive(Error, Debug, PartialEq, Eq)]
pub enum HouseError {
    /// The response time is 0 or too long.
    #[error("a response time lies between 1 s and {limit}, not {response_time}")]
    ResponseTime {
        /// The maximum response time.
        limit: Seconds,
        /// The response time as submitted.
        response_time: Seconds,
    },
    /// The oversight group can't be dismissed while it is able to decide. It must end the link itself.
    #[error(
        "a house lets a group go by its own decision, or when nobody in it has a vote: {seats} seats have one"
    )]
    StillSits {
        /// The number of voting seats in the oversight group.
        seats: u32,
    },
    /// The proposal changes the charter or code, and a required review was added or made stricter after it opened.
    #[error(
        "{house} guards the rules and the code, and has not reviewed proposal {proposal} as the guard in force asks: open it again"
    )]
    Unguarded {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The oversight group's address.
        house: String,
    },
    /// The oversight group didn't answer a `refer` that a contract sent. This doesn't count as an unanswered notice,
    /// because a calling contract can make the call fail on purpose.
    #[error(
        "{house} did not answer about proposal {proposal}; when a contract asks, that counts for nothing: refer it from an account"
    )]
    NotReached {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The oversight group's address.
        house: String,
    },
    /// The proposal isn't in a review stage.
    #[error("proposal {proposal} is {status}: it is not waiting for a house")]
    NotReferred {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The name of the proposal's current status.
        status: &'static str,
    },
    /// The proposal is still under review.
    #[error(
        "proposal {proposal} is under review by a house until {until} (unix seconds), it is {now}"
    )]
    Referred {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// When the review ends, in Unix seconds. It lasts longer if too few blocks have passed.
        until: u64,
        /// The current block time, in Unix seconds.
        now: u64,
    },
    /// The notice's window has ended, or the notice is closed.
    #[error("proposal {proposal} of {group} can't be stopped any more: its window has ended")]
    WindowOver {
        /// The reviewed group's address.
        group: String,
        /// The proposal's number in the reviewed group.
        proposal: ProposalId,
    },
    /// This group has accepted no notice of the proposal.
    #[error("there is no notice of proposal {proposal} of {group}")]
    NoNotice {
        /// The reviewed group's address.
        group: String,
        /// The proposal's number in the reviewed group.
        proposal: ProposalId,
    },
    /// The proposal needs ratification, so the oversight group stops it by withholding its Yes, not by a veto.
    #[error("proposal {proposal} of {group} needs the yes of this group: there is nothing to veto")]
    Ratified {
        /// The reviewed group's address.
        group: String,
        /// The proposal's number in the reviewed group.
        proposal: ProposalId,
    },
    /// Another veto of the same decision is still open.
    #[error("veto {veto} about proposal {proposal} is open: only one can be open at a time")]
    VetoOpen {
        /// The number of the open veto proposal in this group.
        veto: ProposalId,
        /// The proposal's number in the reviewed group.
        proposal: ProposalId,
    },
    /// `report_veto` names a proposal that isn't a veto.
    #[error("proposal {proposal} is not a veto")]
    NoVeto {
        /// The proposal's number in this group.
        proposal: ProposalId,
    },
    /// The veto has passed, or still can.
    #[error("veto {proposal} is {status}: there is no failure to report")]
    NotFailed {
        /// The number of the veto proposal in this group.
        proposal: ProposalId,
        /// The name of the proposal's current status.
        status: &'static str,
    },
    /// A veto can't be withdrawn or amended once it is open.
    #[error("proposal {proposal} is a veto, which can't be withdrawn or amended")]
    VetoStands {
        /// The proposal's number in this group.
        proposal: ProposalId,
    },
    /// A concern or its answer is empty or too long.
    #[error("a concern or its answer has 1 to {limit} bytes, not {bytes}")]
    Text {
        /// The maximum length, in bytes.
        limit: usize,
        /// The submitted length, in bytes.
        bytes: usize,
    },
    /// The seat already has an active concern about this decision.
    #[error("seat {seat} has raised a concern about proposal {proposal}")]
    AlreadyRaised {
        /// The seat's number.
        seat: SeatId,
        /// The proposal's number in the reviewed group.
        proposal: ProposalId,
    },
    /// The decision already has the maximum number of active concerns.
    #[error("at most {limit} concerns are raised about a proposal")]
    TooManyConcerns {
        /// The maximum per decision.
        limit: u32,
    },
    /// The seat has no concern about this decision.
    #[error("seat {seat} has no concern about proposal {proposal}")]
    NoConcern {
        /// The seat's number.
        seat: SeatId,
        /// The proposal's number in the reviewed group.
        proposal: ProposalId,
    },
}
