//! Errors about oversight groups (houses), reviews, vetoes and concerns.

use folkmoot_rules::{ProposalId, SeatId, Seconds};
use folkmoot_wire::Coded;
use thiserror::Error;

/// The reason that an oversight link or a step of a review is rejected.
#[derive(Error, Coded, Debug, PartialEq, Eq)]
pub enum HouseError {
    /// The response time is 0 or too long.
    #[code("review.response_time_out_of_range")]
    #[error("a response time lies between 1 s and {limit}, not {response_time}")]
    ResponseTime {
        /// The maximum response time.
        limit: Seconds,
        /// The response time as submitted.
        response_time: Seconds,
    },
    /// The oversight group can't be dismissed while it is able to decide. It must end the link itself.
    #[code("review.house_still_active")]
    #[error(
        "a house lets a group go by its own decision, or when nobody in it has a vote: {seats} seats have one"
    )]
    StillSits {
        /// The number of voting seats in the oversight group.
        seats: u32,
    },
    /// The proposal changes the charter or code, and a required review was added or made stricter after it opened.
    #[code("review.required_review_missing")]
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
    #[code("review.house_not_reached")]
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
    #[code("review.not_referred")]
    #[error("proposal {proposal} is {status}: it is not waiting for a house")]
    NotReferred {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The name of the proposal's current status.
        status: &'static str,
    },
    /// The proposal is still under review.
    #[code("review.in_progress")]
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
    #[code("review.window_over")]
    #[error("proposal {proposal} of {group} can't be stopped any more: its window has ended")]
    WindowOver {
        /// The reviewed group's address.
        group: String,
        /// The proposal's number in the reviewed group.
        proposal: ProposalId,
    },
    /// The oversight group refuses a notice, because it has recently vetoed the same decision.
    #[code("review.recently_vetoed")]
    #[error("the same was vetoed: not before {until} (unix seconds)")]
    RecentlyVetoed {
        /// When the veto stops holding, in Unix seconds.
        until: u64,
    },
    /// The oversight group refuses a notice, because it has too many others from this group.
    #[code("review.too_many_notices")]
    #[error("{limit} notices are open")]
    TooManyNotices {
        /// The maximum per reviewed group.
        limit: usize,
    },
    /// The oversight group refuses a notice, because it couldn't decide on a veto in time.
    #[code("review.window_too_short")]
    #[error("the window is shorter than {response_time}")]
    WindowTooShort {
        /// The agreed response time.
        response_time: Seconds,
    },
    /// This group has accepted no notice of the proposal.
    #[code("review.no_notice")]
    #[error("there is no notice of proposal {proposal} of {group}")]
    NoNotice {
        /// The reviewed group's address.
        group: String,
        /// The proposal's number in the reviewed group.
        proposal: ProposalId,
    },
    /// The proposal needs ratification, so the oversight group stops it by withholding its Yes, not by a veto.
    #[code("review.needs_ratification")]
    #[error("proposal {proposal} of {group} needs the yes of this group: there is nothing to veto")]
    Ratified {
        /// The reviewed group's address.
        group: String,
        /// The proposal's number in the reviewed group.
        proposal: ProposalId,
    },
    /// Another veto of the same decision is still open.
    #[code("review.veto_already_open")]
    #[error("veto {veto} about proposal {proposal} is open: only one can be open at a time")]
    VetoOpen {
        /// The number of the open veto proposal in this group.
        veto: ProposalId,
        /// The proposal's number in the reviewed group.
        proposal: ProposalId,
    },
    /// `report_veto` names a proposal that isn't a veto.
    #[code("review.not_a_veto")]
    #[error("proposal {proposal} is not a veto")]
    NoVeto {
        /// The proposal's number in this group.
        proposal: ProposalId,
    },
    /// The veto has passed, or still can.
    #[code("review.veto_not_failed")]
    #[error("veto {proposal} is {status}: there is no failure to report")]
    NotFailed {
        /// The number of the veto proposal in this group.
        proposal: ProposalId,
        /// The name of the proposal's current status.
        status: &'static str,
    },
    /// A veto can't be withdrawn or amended once it is open.
    #[code("review.veto_cannot_be_withdrawn")]
    #[error("proposal {proposal} is a veto, which can't be withdrawn or amended")]
    VetoStands {
        /// The proposal's number in this group.
        proposal: ProposalId,
    },
    /// A warning: the proposal repeats an action of a recently vetoed one.
    #[code("review.repeats_veto")]
    #[error(
        "this repeats proposal {proposal}, which was vetoed, so it goes ahead only if the oversight group votes Yes"
    )]
    RepeatsVeto {
        /// The vetoed proposal's number in this group.
        proposal: ProposalId,
    },
    /// A concern or its answer is empty or too long.
    #[code("review.concern_length")]
    #[error("a concern or its answer has 1 to {limit} bytes, not {bytes}")]
    Text {
        /// The maximum length, in bytes.
        limit: usize,
        /// The submitted length, in bytes.
        bytes: usize,
    },
    /// The seat already has an active concern about this decision.
    #[code("review.concern_already_raised")]
    #[error("seat {seat} has raised a concern about proposal {proposal}")]
    AlreadyRaised {
        /// The seat's number.
        seat: SeatId,
        /// The proposal's number in the reviewed group.
        proposal: ProposalId,
    },
    /// The decision already has the maximum number of active concerns.
    #[code("review.too_many_concerns")]
    #[error("at most {limit} concerns are raised about a proposal")]
    TooManyConcerns {
        /// The maximum per decision.
        limit: u32,
    },
    /// The seat has no concern about this decision.
    #[code("review.no_concern")]
    #[error("seat {seat} has no concern about proposal {proposal}")]
    NoConcern {
        /// The seat's number.
        seat: SeatId,
        /// The proposal's number in the reviewed group.
        proposal: ProposalId,
    },
}
