//! Errors about bylaws, elections and secret ballots.

use folkmoot_rules::ProposalId;
use thiserror::Error;

/// The reason that bylaws are invalid, or forbid something.
#[expect(missing_docs, reason = "each message explains its variant and fields")]
#[derive(Error, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum BylawsError {
    #[error("{what} must be from {min} to {max}, not {found}")]
    Range {
        what: &'static str,
        min: u64,
        max: u64,
        found: u64,
    },
    #[error("a member is listed twice")]
    ListedTwice,
    #[error("the group must adopt bylaws first")]
    Missing,
    #[error("the ballot box must have no admin")]
    BoxHasAdmin,
    #[error("an election must be the only action of a new proposal")]
    ElectionAlone,
    #[error("elections and secret ballots need one vote per person, and no member groups")]
    Unequal,
    #[error("the vote must be secret, which needs {0}")]
    NoSecrecy(&'static str),
    #[error("the new version needs notice or a secret ballot, so it must be a new proposal")]
    Amendment,
    #[error("this proposal's ballots go to the ballot box")]
    UsesBox,
    #[error("the ballot box takes no such request for this proposal")]
    NotInBox,
    #[error("a holder of the role can stand only if their place is up for election")]
    InOffice,
    #[error("voting has started")]
    VotingStarted,
    #[error("{0}")]
    Refused(String),
    #[error("these bylaws would leave the group unable to vote, because a secret ballot needs {0}")]
    UnableToVote(&'static str),
    #[error("the vote can't become secret, because its tellers have left or were replaced")]
    TellersGone,
    #[error("a member who took over their membership after the election was called can't stand")]
    NewHolder,
    #[error("a veto, a rescission or a vote among member groups can't wait for a meeting")]
    NoMotion,
    #[error("proposal {proposal} is not a motion that is waiting for its vote")]
    NotWaiting { proposal: ProposalId },
    #[error("only the meeting's organiser can postpone or cancel its motions")]
    NotOrganiser,
    #[error("the vote on a motion can only move to a later time")]
    NotLater,
    #[error("an amendment to a motion must be the only action of a new proposal")]
    AmendmentAlone,
    #[error("an amendment can't add an action or a payee, or raise an amount")]
    BeyondMotion,
    #[error("a member can suggest only one amendment to a motion")]
    SecondAmendment,
    #[error("an election, or a motion on which a member is recused, can't be amended")]
    Unamendable,
    #[error("a recall or an election can't be rescinded before its vote")]
    Unrescindable,
    #[error("the vote can't become secret, because too many of its voters have delegated")]
    TooManyProxies,
    #[error(transparent)]
    Special(super::SpecialRuleError),
}
