//! Errors about bylaws, elections and secret ballots.

use folkmoot_rules::ProposalId;
use folkmoot_wire::Coded;
use thiserror::Error;

use super::SecrecyNeed;

/// The reason that bylaws are invalid, or forbid something.
#[expect(missing_docs, reason = "each message explains its variant and fields")]
#[derive(Error, Coded, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum BylawsError {
    #[code("bylaws.out_of_range")]
    #[error("{what} must be from {min} to {max}, not {found}")]
    Range {
        what: &'static str,
        min: u64,
        max: u64,
        found: u64,
    },
    #[code("bylaws.vote_would_outlast_group")]
    #[error(
        "the seconds of notice and counting before the sunset must be from 0 to {max}, not {found}"
    )]
    BeyondSunset { max: u64, found: u64 },
    #[code("bylaws.member_listed_twice")]
    #[error("a member is listed twice")]
    ListedTwice,
    #[code("bylaws.not_adopted")]
    #[error("the group must adopt bylaws first")]
    Missing,
    #[code("bylaws.box_has_admin")]
    #[error("the ballot box must have no admin")]
    BoxHasAdmin,
    #[code("bylaws.election_must_be_alone")]
    #[error("an election must be the only action of a new proposal")]
    ElectionAlone,
    #[code("bylaws.needs_equal_votes")]
    #[error("elections and secret ballots need one vote per person, and no member groups")]
    Unequal,
    #[code("bylaws.secrecy_impossible")]
    #[error("the vote must be secret, which needs {needs}")]
    NoSecrecy { needs: SecrecyNeed },
    #[code("bylaws.version_needs_new_proposal")]
    #[error("the new version needs notice or a secret ballot, so it must be a new proposal")]
    Amendment,
    #[code("bylaws.ballots_go_to_box")]
    #[error("this proposal's ballots go to the ballot box")]
    UsesBox,
    #[code("bylaws.request_not_for_box")]
    #[error("the ballot box takes no such request for this proposal")]
    NotInBox,
    #[code("bylaws.candidate_in_office")]
    #[error("a holder of the role can stand only if their place is up for election")]
    InOffice,
    #[code("bylaws.voting_started")]
    #[error("voting has started")]
    VotingStarted,
    #[code("bylaws.ballot_box_refused")]
    #[error("{reason}")]
    Refused { reason: String },
    #[code("bylaws.unable_to_vote")]
    #[error(
        "these bylaws would leave the group unable to vote, because a secret ballot needs {needs}"
    )]
    UnableToVote { needs: SecrecyNeed },
    #[code("bylaws.tellers_gone")]
    #[error("the vote can't become secret, because its tellers have left or were replaced")]
    TellersGone,
    #[code("bylaws.new_holder_cannot_stand")]
    #[error("a member who took over their membership after the election was called can't stand")]
    NewHolder,
    #[code("bylaws.cannot_be_motion")]
    #[error("a veto, a rescission or a vote among member groups can't wait for a meeting")]
    NoMotion,
    #[code("bylaws.motion_not_waiting")]
    #[error("proposal {proposal} is not a motion that is waiting for its vote")]
    NotWaiting { proposal: ProposalId },
    #[code("bylaws.not_organiser")]
    #[error("only the meeting's organiser can postpone or cancel its motions")]
    NotOrganiser,
    #[code("bylaws.new_time_not_later")]
    #[error("the vote on a motion can only move to a later time")]
    NotLater,
    #[code("bylaws.amendment_must_be_alone")]
    #[error("an amendment to a motion must be the only action of a new proposal")]
    AmendmentAlone,
    #[code("bylaws.amendment_exceeds_motion")]
    #[error("an amendment can't add an action or a payee, or raise an amount")]
    BeyondMotion,
    #[code("bylaws.second_amendment")]
    #[error("a member can suggest only one amendment to a motion")]
    SecondAmendment,
    #[code("bylaws.unamendable")]
    #[error("an election, or a motion on which a member is recused, can't be amended")]
    Unamendable,
    #[code("bylaws.unrescindable")]
    #[error("a recall or an election can't be rescinded before its vote")]
    Unrescindable,
    #[code("bylaws.too_many_proxies")]
    #[error("the vote can't become secret, because too many of its voters have delegated")]
    TooManyProxies,
    #[error(transparent)]
    Special(super::SpecialRuleError),
}
