//! Errors from validating a charter.

use folkmoot_rules::{RuleError, Seconds};
use thiserror::Error;

/// The reason that a charter is rejected.
#[derive(Error, Debug, PartialEq, Eq)]
pub enum CharterError {
    /// The charter has no procedures, so the group could decide nothing.
    #[error("a charter needs at least one procedure")]
    NoProcedure,
    /// The last procedure doesn't cover everything, so some actions could never be decided.
    #[error("the last procedure, '{name}', must cover everything")]
    LastMustCoverEverything {
        /// The last procedure's name.
        name: String,
    },
    /// Two procedures have the same name, or one has the reserved name `upstream`.
    #[error("procedure '{name}' appears twice in the charter")]
    DuplicateProcedure {
        /// The repeated name.
        name: String,
    },
    /// A procedure follows one that covers everything.
    #[error("procedure '{name}' comes after one that covers everything and would never be used")]
    Unreachable {
        /// The procedure's name.
        name: String,
    },
    /// A name or text contains a disallowed character.
    #[error(transparent)]
    Text(#[from] folkmoot_rules::TextError),
    /// A procedure's name is empty or too long.
    #[error("a procedure's name has 1 to {limit} bytes, not {bytes}")]
    ProcedureName {
        /// The maximum length, in bytes.
        limit: usize,
        /// The submitted length, in bytes.
        bytes: usize,
    },
    /// A procedure covers an empty list of action kinds.
    #[error("procedure '{name}' covers no action")]
    CoversNothing {
        /// The procedure's name.
        name: String,
    },
    /// A `spends_above` list is empty or repeats a denomination.
    #[error(
        "procedure '{name}': the amounts above which it covers spends must name at least one denomination, and each only once"
    )]
    Bar {
        /// The procedure's name.
        name: String,
    },
    /// A procedure doesn't start with a `decide` stage, or has more than one.
    #[error(
        "procedure '{name}': a path begins with its one decide stage; reviews by houses and delays follow it"
    )]
    FirstStage {
        /// The procedure's name.
        name: String,
    },
    /// An `escalate` fallback and its review stage don't match, or the upstream policy escalates.
    #[error(
        "{name}: the fallback 'escalate' and a review of the mode 'escalate' right behind the round go together, and upstream has neither"
    )]
    Escalation {
        /// The procedure's name, or `upstream`.
        name: String,
    },
    /// A period is 0 seconds.
    #[error("{name}: the period must be above 0 seconds")]
    NoPeriod {
        /// The procedure, role or setting that has the period.
        name: String,
    },
    /// A period is longer than 366 days, a term is longer than six years, or the sunset is more than 100 years ahead.
    #[error("{name}: {value} is longer than {limit}")]
    TooLong {
        /// The procedure, role or setting that has the period.
        name: String,
        /// The maximum duration.
        limit: Seconds,
        /// The duration as submitted.
        value: Seconds,
    },
    /// A vote allows both `early_finish` and `revoting`. It can finish early only if ballots are final.
    #[error(
        "{name}: where ballots may change, nothing is decided early; set early_finish or revoting, not both"
    )]
    EarlyWithRevoting {
        /// The procedure's name, or `upstream`.
        name: String,
    },
    /// A list in the charter is too long.
    #[error("at most {limit} {what}, not {found}")]
    TooMany {
        /// The name of the list.
        what: &'static str,
        /// The maximum number allowed.
        limit: usize,
        /// The number submitted.
        found: usize,
    },
    /// An entry in `trusted_code` is not a SHA-256 checksum.
    #[error("trusted code '{checksum}' is not a checksum of 32 bytes")]
    Checksum {
        /// The entry in hex.
        checksum: String,
    },
    /// The weight cap is 0, or exceeds the maximum weight.
    #[error("the cap of a seat's weight lies between 1 and {limit}, not {cap}")]
    Cap {
        /// The maximum weight of a seat.
        limit: u64,
        /// The cap as submitted.
        cap: u64,
    },
    /// The weighting is `by_contribution`, but `contribution_denom` isn't set.
    #[error("where seats weigh by contribution, the charter names the denomination that counts")]
    NoContributionDenom,
    /// `contribution_denom` is empty or too long.
    #[error("the contribution denomination has 1 to {limit} bytes, not {bytes}")]
    ContributionDenom {
        /// The maximum length, in bytes.
        limit: usize,
        /// The submitted length, in bytes.
        bytes: usize,
    },
    /// An entry in `group_accounts` is not a valid address.
    #[error("group account '{account}' is malformed: {reason}")]
    GroupAccount {
        /// The address as submitted.
        account: String,
        /// The validation error.
        reason: String,
    },
    /// Deciding a mirror would take longer than the lead time promised to a parent group.
    #[error("lead time {own} is longer than the {promised} promised to a group above")]
    LeadTime {
        /// The lead time that this charter needs.
        own: Seconds,
        /// The shortest lead time that the group has promised.
        promised: Seconds,
    },
    /// A review stage names a group that hasn't agreed to oversee this group.
    #[error("procedure '{name}': {house} has not agreed to review this group")]
    NoHouse {
        /// The procedure's name.
        name: String,
        /// The address in the review stage.
        house: String,
    },
    /// A procedure has two review stages for the same oversight group.
    #[error("procedure '{name}': {house} reviews a decision only once")]
    HouseTwice {
        /// The procedure's name.
        name: String,
        /// The oversight group's address.
        house: String,
    },
    /// A review window gives the oversight group too little time.
    #[error("procedure '{name}': a window of {window} is shorter than the house needs: {least}")]
    Window {
        /// The procedure's name.
        name: String,
        /// The window as submitted.
        window: Seconds,
        /// The agreed response time, plus the relay buffer unless the mode is `optimistic`.
        least: Seconds,
    },
    /// A veto or ratification would take longer than the response time promised to a reviewed group.
    #[error("{what} takes {own}, longer than the response time of {promised} promised as a house")]
    ResponseTime {
        /// Whether the veto or the ratification is too slow.
        what: &'static str,
        /// The time that this charter needs.
        own: Seconds,
        /// The shortest response time that the group has promised.
        promised: Seconds,
    },
    /// The procedure for vetoes has a review stage, which would make a veto arrive too late.
    #[error("procedure '{name}' decides vetoes: no other house reviews them")]
    VetoReferred {
        /// The procedure's name.
        name: String,
    },
    /// `concerns_to_extend` is 0.
    #[error("concerns_to_extend must be above 0")]
    NoConcerns,
    /// `concerns_to_extend` exceeds the number of concerns that can be raised.
    #[error("concerns_to_extend is at most {limit}, not {found}")]
    Concerns {
        /// The maximum number of open concerns about one decision.
        limit: u32,
        /// The value as submitted.
        found: u32,
    },
    /// A review's `min_height_delta` is so large that its window might never end.
    #[error("procedure '{name}': a window waits for at most {limit} blocks, not {blocks}")]
    Blocks {
        /// The procedure's name.
        name: String,
        /// The maximum number of blocks.
        limit: u64,
        /// The value as submitted.
        blocks: u64,
    },
    /// A coin's denomination is empty or too long, or its amount doesn't fit in 128 bits.
    #[error(
        "{name}: a denomination has 1 to {limit} bytes, and an amount is at most {max}", max = u128::MAX
    )]
    Coin {
        /// The name of the procedure or role that has the coin.
        name: String,
        /// The maximum length of a denomination, in bytes.
        limit: usize,
    },
    /// The requested charter version doesn't exist.
    #[error("there is no charter version {version}")]
    UnknownVersion {
        /// The requested version.
        version: u32,
    },
    /// The sunset is not in the future.
    #[error("the sunset {sunset} (unix seconds) must lie in the future, it is {now}")]
    Sunset {
        /// The sunset as submitted, in Unix seconds.
        sunset: u64,
        /// The current block time, in Unix seconds.
        now: u64,
    },
    /// The charter has a sunset, but no heir to receive the common fund.
    #[error("a charter with a sunset names an heir, who gets what is left")]
    NoHeir,
    /// The heir is the group itself, so nobody would receive the common fund.
    #[error("a group can't be its own heir")]
    OwnHeir,
    /// The heir is not a valid address.
    #[error("heir '{heir}' is malformed: {reason}")]
    Heir {
        /// The address as submitted.
        heir: String,
        /// The validation error.
        reason: String,
    },
    /// The note in the admission conditions is too long.
    #[error("the note of the admission has at most {limit} bytes, not {bytes}")]
    Note {
        /// The maximum length, in bytes.
        limit: usize,
        /// The submitted length, in bytes.
        bytes: usize,
    },
    /// A required document in the admission conditions is invalid.
    #[error(transparent)]
    Document(#[from] crate::error::DocumentError),
    /// A role's name is empty, or one of its texts is too long.
    #[error("a role's {what} has at most {limit} bytes, not {bytes}, and its name at least 1")]
    RoleText {
        /// The name of the field.
        what: &'static str,
        /// The maximum length, in bytes.
        limit: usize,
        /// The submitted length, in bytes.
        bytes: usize,
    },
    /// A role has no places, or too many.
    #[error("role '{role}' has 1 to {limit} places, not {places}")]
    Places {
        /// The role's name.
        role: String,
        /// The maximum number of places.
        limit: u32,
        /// The number submitted.
        places: u32,
    },
    /// A role's name is repeated, or its settings are inconsistent.
    #[error("role '{role}' {why}")]
    Role {
        /// The role's name.
        role: String,
        /// A phrase that describes the problem.
        why: &'static str,
    },
    /// A procedure's voters or proposers are a role that the charter doesn't define.
    #[error("procedure '{procedure}' names the role '{role}', which the charter does not have")]
    UnknownRole {
        /// The procedure's name.
        procedure: String,
        /// The undefined role's name.
        role: String,
    },
    /// A role or the representatives would decide actions that the group needs even while that office is vacant.
    #[error(
        "procedure '{name}' covers {what}, which no office may decide: it may have no holder, and then nobody could fill it"
    )]
    OfficeDecides {
        /// The procedure's name.
        name: String,
        /// The kind of action that an office can't decide, or `everything`.
        what: &'static str,
    },
    /// A role filled by acclamation would decide spending, so money could move just because nobody objected.
    #[error(
        "procedure '{name}' covers {what}, and its role is filled by acclamation: coins never move because nobody spoke"
    )]
    SpendsOnSilence {
        /// The procedure's name.
        name: String,
        /// The covered kind of action that moves money or binds the group.
        what: &'static str,
    },
    /// A procedure requires a deposit of 0.
    #[error("procedure '{name}': a deposit must be above 0")]
    Deposit {
        /// The procedure's name.
        name: String,
    },
    /// `core_limit` is 0.
    #[error("a core limit must be above 0")]
    CoreLimit,
    /// A voting rule is invalid.
    #[error(transparent)]
    Rule(#[from] RuleError),
    /// A voting period leaves the member groups too little time.
    #[error(transparent)]
    Period(#[from] folkmoot_rules::LeadTimeError),
}
