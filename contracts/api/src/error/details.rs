//! The details that errors quote as part of their sentences. Each has a code, so that the contract holds no sentence.
#![expect(missing_docs, reason = "each message explains its variant and fields")]

use folkmoot_rules::SeatId;
use folkmoot_wire::Coded;
use thiserror::Error;

/// The cause of an error that has several possible causes.
#[derive(Error, Coded, Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Because {
    #[code("because.this_group")]
    #[error("which is this group")]
    ThisGroup,
    #[code("because.linked_group")]
    #[error("which is linked with this group")]
    LinkedGroup,
    #[code("because.message_reserved_for_groups")]
    #[error("in words that only a group's own code says")]
    ReservedMessage,
    #[code("because.code_already_in_use")]
    #[error("is this group's already")]
    CodeInUse,
    #[code("because.group_has_no_admin")]
    #[error("can't be this group's, which nobody can change")]
    NoAdmin,
    #[code("because.code_not_on_chain")]
    #[error("is not on this chain")]
    CodeNotOnChain,
    #[code("because.group_seat_cannot_change_holder")]
    #[error("a group joins and leaves by its link: remove the seat and admit another")]
    GroupHolder,
    #[code("because.only_delegates_offer_seats")]
    #[error("only a voting delegate in a federation can offer its seat, and only to a group")]
    CannotOffer,
    #[code("because.seat_has_no_wallets")]
    #[error("only a seat of keys has wallets and a pay-out address")]
    NoWallets,
    #[code("because.removal_not_announced")]
    #[error("its removal has not been announced")]
    RemovalNotAnnounced,
    #[code("because.no_pay_out_address")]
    #[error("it has stakes or claims and nowhere to be paid: name a pay-out address first")]
    NoPayOut,
    #[code("because.delegate_is_a_group")]
    #[error("a group's vote is its own decision")]
    DelegateIsGroup,
    #[code("because.same_seat")]
    #[error("it is the same")]
    SameSeat,
    #[code("because.not_a_passkey")]
    #[error("a passkey is a compressed point of P-256: 66 hex digits that begin with 02 or 03")]
    NotAPasskey,
    #[code("because.duplicate_role")]
    #[error("appears twice in the charter")]
    DuplicateRole,
    #[code("because.rotation_needs_term")]
    #[error("takes turns, so it needs a term")]
    RotationNeedsTerm,
    #[code("because.zero_allowance")]
    #[error("has an allowance of nothing")]
    ZeroAllowance,
    #[code("because.allowance_with_acclamation")]
    #[error(
        "has an allowance, so it is not filled by acclamation: coins never move because nobody spoke"
    )]
    AllowanceWithAcclamation,
    #[code("because.duplicate_rule")]
    #[error("appears twice")]
    DuplicateRule,
    #[code("because.topic_needs_office")]
    #[error("has a topic that is only for an office")]
    TopicNeedsOffice,
    #[code("because.duplicate_topic")]
    #[error("repeats a topic")]
    DuplicateTopic,
    #[code("because.role_not_filled_by_decision")]
    #[error("needs a role that is filled by decision")]
    NotFilledByDecision,
    #[code("because.role_too_powerful")]
    #[error("can't fill a role that decides, admits members or recovers seats")]
    PowerfulRole,
    #[code("because.only_members_elect_and_recall")]
    #[error("can't take elections or recalls from the members")]
    MembersElect,
    #[code("because.payment_limit_out_of_range")]
    #[error("needs a payment limit above 0 and within its total")]
    PaymentLimit,
    #[code("because.quorum_below_two_places")]
    #[error("needs a quorum of at least two places")]
    QuorumBelowTwo,
    #[code("because.quorum_below_half")]
    #[error("needs a quorum of at least half")]
    QuorumBelowHalf,
    #[code("because.recalled")]
    #[error("was recalled")]
    Recalled,
    #[code("because.already_in_office")]
    #[error("is already in office")]
    InOffice,
    #[code("because.officer_or_teller")]
    #[error("has a role or is a teller")]
    OfficerOrTeller,
    #[code("because.won_appeal")]
    #[error("won an appeal in the past year")]
    WonAppeal,
}

/// A requirement of a secret ballot that the proposal or the group doesn't meet.
#[derive(Error, Coded, Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum SecrecyNeed {
    #[code("secrecy.tellers_with_key")]
    #[error("enough tellers who have set up their key")]
    Tellers,
    #[code("secrecy.five_voters")]
    #[error("at least 5 voters")]
    Voters,
    #[code("secrecy.threshold_rule")]
    #[error("a threshold rule instead of consent")]
    ThresholdRule,
    #[code("secrecy.other_kind_of_proposal")]
    #[error("another kind of proposal")]
    OtherKind,
    #[code("secrecy.marks_instead_of_rankings")]
    #[error("marks instead of rankings")]
    Marks,
}

/// The money that a payment was to come from.
#[derive(Error, Coded, Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FundName {
    #[code("fund.common")]
    #[error("the common fund")]
    Common,
    #[code("fund.common_without_refunds")]
    #[error("the common fund, without refunds and handovers,")]
    CommonWithoutRefunds,
    #[code("fund.cycle_pool")]
    #[error("the pool of cycle {cycle}")]
    Pool { cycle: u32 },
    #[code("fund.free_stake")]
    #[error("the free stake of seat {seat}")]
    FreeStake { seat: SeatId },
}

/// A role, or the representatives.
#[derive(Error, Coded, Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum OfficeName {
    #[code("office.role")]
    #[error("role '{role}'")]
    Role { role: String },
    #[code("office.representatives")]
    #[error("the representatives' office")]
    Representatives,
}

/// `None` stands for the representatives, as it does in an appointment.
impl From<Option<&str>> for OfficeName {
    fn from(role: Option<&str>) -> Self {
        match role {
            Some(role) => Self::Role { role: role.into() },
            None => Self::Representatives,
        }
    }
}

/// The members whom a procedure lets open proposals.
#[derive(Error, Coded, Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum AllowedProposers {
    #[code("proposers.standing")]
    #[error("seats from {standing} on")]
    Standing { standing: &'static str },
    #[code("proposers.representatives")]
    #[error("representatives")]
    Representatives,
    #[code("proposers.role")]
    #[error("holders of role '{role}'")]
    Role { role: String },
}

/// When a group ends by itself.
#[derive(Error, Coded, Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Ending {
    #[code("ending.sunset")]
    #[error("its sunset is at {sunset} (unix seconds)")]
    Sunset { sunset: u64 },
    #[code("ending.no_sunset")]
    #[error("it has no sunset")]
    NoSunset,
}
