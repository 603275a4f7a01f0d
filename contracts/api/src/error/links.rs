//! Errors about links between groups.

use folkmoot_rules::{Height, ProposalId, Seconds};
use folkmoot_wire::Coded;
use thiserror::Error;

/// The reason that a link with another group, or a message across one, is rejected.
#[derive(Error, Coded, Debug, PartialEq, Eq)]
pub enum LinkError {
    /// The address is not a contract on this chain.
    #[code("link.not_a_contract")]
    #[error("{address} is not a contract on this chain")]
    NotAContract {
        /// The address as submitted.
        address: String,
    },
    /// The other contract runs code that the charter doesn't trust.
    #[code("link.code_not_trusted")]
    #[error("{address} runs code {checksum}, which the charter does not trust")]
    Code {
        /// The other contract's address.
        address: String,
        /// The checksum of its code, in hex.
        checksum: String,
    },
    /// The other contract has an outside admin, who could replace its code.
    #[code("link.unsealed")]
    #[error(
        "{address} is unsealed: its admin is {admin}, and must be the contract itself or nobody"
    )]
    Unsealed {
        /// The other contract's address.
        address: String,
        /// The admin's address.
        admin: String,
    },
    /// A group can't be its own member.
    #[code("link.own_member")]
    #[error("a group can't sit in itself")]
    Itself,
    /// A group can't oversee itself.
    #[code("link.own_house")]
    #[error("a group can't be its own house")]
    OwnHouse,
    /// The link already exists.
    #[code("link.already_exists")]
    #[error("there is already a link with {group}")]
    Exists {
        /// The other group's address.
        group: String,
    },
    /// The link doesn't exist.
    #[code("link.unknown")]
    #[error("there is no link with {group}")]
    None {
        /// The other group's address.
        group: String,
    },
    /// A representative can't withdraw or amend a proposal that a decision opened in the parent group.
    #[code("link.proposal_needs_decision")]
    #[error(
        "this group decided to open proposal {proposal} in {group}: only a decision withdraws it, and no representative"
    )]
    Decided {
        /// The parent group's address.
        group: String,
        /// The proposal's number in the parent group.
        proposal: ProposalId,
    },
    /// The link isn't active, because only one group has decided on it.
    #[code("link.only_offered")]
    #[error("the link with {group} is only offered: the other side has not decided on it")]
    Offered {
        /// The other group's address.
        group: String,
    },
    /// `let_go` has no failed notification to resend, and no link that it can end without a decision.
    #[code("link.nothing_to_end")]
    #[error(
        "there is nothing to let go of: {group} has heard of every ended link, and until this group itself has ended, links end by decision"
    )]
    NothingToEnd {
        /// The other group's address.
        group: String,
    },
    /// This group has ended, but must cast its pending vote in the parent group before the link can end.
    #[code("link.roll_up_pending")]
    #[error("mirror {mirror} has a vote for that group: roll it up first")]
    Uncarried {
        /// The number of the mirror to roll up.
        mirror: ProposalId,
    },
    /// The two groups decided on different lead times or response times.
    #[code("link.periods_differ")]
    #[error("{group} decided on a {what} of {theirs}, this group on {ours}")]
    Figures {
        /// The other group's address.
        group: String,
        /// Whether the values are lead times or response times.
        what: &'static str,
        /// The other group's value.
        theirs: Seconds,
        /// This group's value.
        ours: Seconds,
    },
    /// The group would promise a lead time that is too short for its own upstream policy.
    #[code("link.lead_time_too_short")]
    #[error("a lead time of {lead_time} is shorter than this group needs: {needed}")]
    LeadTime {
        /// The lead time as submitted.
        lead_time: Seconds,
        /// The longest time that this group can take to decide a mirror.
        needed: Seconds,
    },
    /// The lead time is 0 or too long.
    #[code("link.lead_time_out_of_range")]
    #[error("a lead time lies between 1 s and {limit}, not {lead_time}")]
    LeadTimeBound {
        /// The maximum lead time.
        limit: Seconds,
        /// The lead time as submitted.
        lead_time: Seconds,
    },
    /// The joint proposal opened before the link took effect, or claims a future block.
    #[code("link.proposal_outside_link")]
    #[error(
        "the joint proposal opened in block {origin}, but the link covers only blocks after {since} and up to {now}"
    )]
    Origin {
        /// The block in which the joint proposal opened.
        origin: Height,
        /// The block in which the link was completed.
        since: Height,
        /// The current block.
        now: Height,
    },
    /// The request for a vote has been passed down too many levels.
    #[code("link.too_deep")]
    #[error("a joint proposal is handed down at most {limit} levels, this is level {depth}")]
    Depth {
        /// The maximum number of levels.
        limit: u8,
        /// The level of this request.
        depth: u8,
    },
    /// The joint proposal would end before the mirror could be decided.
    #[code("link.mirror_would_end_late")]
    #[error("the mirror would end at {mirror} (unix seconds), the joint proposal ends at {joint}")]
    Deadline {
        /// The mirror's deadline, in Unix seconds.
        mirror: u64,
        /// The joint proposal's deadline, in Unix seconds.
        joint: u64,
    },
    /// The other contract's response is missing or malformed.
    #[code("link.answer_invalid")]
    #[error("{group} did not answer as a group does")]
    Answer {
        /// The other contract's address.
        group: String,
    },
}
