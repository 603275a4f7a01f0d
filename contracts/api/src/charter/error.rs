//! Errors from validating a charter.

use crate::error::Because;
use folkmoot_rules::{RuleError, Seconds};
use folkmoot_wire::Coded;
use thiserror::Error;

/// The reason that a charter is rejected.
#[derive(Error, Coded, Debug, PartialEq, Eq)]
pub enum CharterError {
    /// The charter has no procedures, so the group could decide nothing.
    #[code("charter.no_procedure")]
    #[error("a charter needs at least one procedure")]
    NoProcedure,
    /// The last procedure doesn't cover everything, so some actions could never be decided.
    #[code("charter.last_must_cover_everything")]
    #[error("the last procedure, '{name}', must cover everything")]
    LastMustCoverEverything {
        /// The last procedure's name.
        name: String,
    },
    /// Two procedures have the same name, or one has the reserved name `upstream`.
    #[code("charter.duplicate_procedure")]
    #[error("procedure '{name}' appears twice in the charter")]
    DuplicateProcedure {
        /// The repeated name.
        name: String,
    },
    /// A procedure follows one that covers everything.
    #[code("charter.procedure_unreachable")]
    #[error("procedure '{name}' comes after one that covers everything and would never be used")]
    Unreachable {
        /// The procedure's name.
        name: String,
    },
    /// A name or text contains a disallowed character.
    #[error(transparent)]
    Text(#[from] folkmoot_rules::TextError),
    /// A procedure's name is empty or too long.
    #[code("charter.procedure_name_length")]
    #[error("a procedure's name has 1 to {limit} bytes, not {bytes}")]
    ProcedureName {
        /// The maximum length, in bytes.
        limit: usize,
        /// The submitted length, in bytes.
        bytes: usize,
    },
    /// A procedure covers an empty list of action kinds.
    #[code("charter.covers_nothing")]
    #[error("procedure '{name}' covers no action")]
    CoversNothing {
        /// The procedure's name.
        name: String,
    },
    /// A `spends_above` list is empty or repeats a denomination.
    #[code("charter.spends_above_invalid")]
    #[error(
        "procedure '{name}': the amounts above which it covers spends must name at least one denomination, and each only once"
    )]
    Bar {
        /// The procedure's name.
        name: String,
    },
    /// A procedure doesn't start with a `decide` stage, or has more than one.
    #[code("charter.decide_stage_must_be_first")]
    #[error(
        "procedure '{name}': a path begins with its one decide stage; reviews by houses and delays follow it"
    )]
    FirstStage {
        /// The procedure's name.
        name: String,
    },
    /// An `escalate` fallback and its review stage don't match, or the upstream policy escalates.
    #[code("charter.escalation_mismatch")]
    #[error(
        "{name}: the fallback 'escalate' and a review of the mode 'escalate' right behind the round go together, and upstream has neither"
    )]
    Escalation {
        /// The procedure's name, or `upstream`.
        name: String,
    },
    /// A period is 0 seconds.
    #[code("charter.zero_period")]
    #[error("{name}: the period must be above 0 seconds")]
    NoPeriod {
        /// The procedure, role or setting that has the period.
        name: String,
    },
    /// A period is longer than 366 days, a term is longer than six years, or the sunset is more than 100 years ahead.
    #[code("charter.period_too_long")]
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
    #[code("charter.early_finish_with_revoting")]
    #[error(
        "{name}: where ballots may change, nothing is decided early; set early_finish or revoting, not both"
    )]
    EarlyWithRevoting {
        /// The procedure's name, or `upstream`.
        name: String,
    },
    /// A list in the charter is too long.
    #[code("charter.too_many")]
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
    #[code("charter.checksum_invalid")]
    #[error("trusted code '{checksum}' is not a checksum of 32 bytes")]
    Checksum {
        /// The entry in hex.
        checksum: String,
    },
    /// The weight cap is 0, or exceeds the maximum weight.
    #[code("charter.weight_cap_out_of_range")]
    #[error("the cap of a seat's weight lies between 1 and {limit}, not {cap}")]
    Cap {
        /// The maximum weight of a seat.
        limit: u64,
        /// The cap as submitted.
        cap: u64,
    },
    /// The weighting is `by_contribution`, but `contribution_denom` isn't set.
    #[code("charter.no_contribution_denom")]
    #[error("where seats weigh by contribution, the charter names the denomination that counts")]
    NoContributionDenom,
    /// `contribution_denom` is empty or too long.
    #[code("charter.contribution_denom_length")]
    #[error("the contribution denomination has 1 to {limit} bytes, not {bytes}")]
    ContributionDenom {
        /// The maximum length, in bytes.
        limit: usize,
        /// The submitted length, in bytes.
        bytes: usize,
    },
    /// An entry in `group_accounts` is not a valid address.
    #[code("charter.group_account_malformed")]
    #[error("group account '{account}' is malformed: {reason}")]
    GroupAccount {
        /// The address as submitted.
        account: String,
        /// The validation error.
        reason: String,
    },
    /// Deciding a mirror would take longer than the lead time promised to a parent group.
    #[code("charter.lead_time_above_promise")]
    #[error("lead time {own} is longer than the {promised} promised to a group above")]
    LeadTime {
        /// The lead time that this charter needs.
        own: Seconds,
        /// The shortest lead time that the group has promised.
        promised: Seconds,
    },
    /// A review stage names a group that hasn't agreed to oversee this group.
    #[code("charter.house_has_not_agreed")]
    #[error("procedure '{name}': {house} has not agreed to review this group")]
    NoHouse {
        /// The procedure's name.
        name: String,
        /// The address in the review stage.
        house: String,
    },
    /// A procedure has two review stages for the same oversight group.
    #[code("charter.house_twice")]
    #[error("procedure '{name}': {house} reviews a decision only once")]
    HouseTwice {
        /// The procedure's name.
        name: String,
        /// The oversight group's address.
        house: String,
    },
    /// A review window gives the oversight group too little time.
    #[code("charter.review_window_too_short")]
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
    #[code("charter.response_time_above_promise")]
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
    #[code("charter.veto_cannot_be_reviewed")]
    #[error("procedure '{name}' decides vetoes: no other house reviews them")]
    VetoReferred {
        /// The procedure's name.
        name: String,
    },
    /// `concerns_to_extend` is 0.
    #[code("charter.zero_concerns_to_extend")]
    #[error("concerns_to_extend must be above 0")]
    NoConcerns,
    /// `concerns_to_extend` exceeds the number of concerns that can be raised.
    #[code("charter.too_many_concerns_to_extend")]
    #[error("concerns_to_extend is at most {limit}, not {found}")]
    Concerns {
        /// The maximum number of open concerns about one decision.
        limit: u32,
        /// The value as submitted.
        found: u32,
    },
    /// A review's `min_height_delta` is so large that its window might never end.
    #[code("charter.too_many_review_blocks")]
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
    #[code("charter.coin_invalid")]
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
    #[code("charter.unknown_version")]
    #[error("there is no charter version {version}")]
    UnknownVersion {
        /// The requested version.
        version: u32,
    },
    /// The sunset is not in the future.
    #[code("charter.sunset_in_past")]
    #[error("the sunset {sunset} (unix seconds) must lie in the future, it is {now}")]
    Sunset {
        /// The sunset as submitted, in Unix seconds.
        sunset: u64,
        /// The current block time, in Unix seconds.
        now: u64,
    },
    /// The charter has a sunset, but no heir to receive the common fund.
    #[code("charter.sunset_needs_heir")]
    #[error("a charter with a sunset names an heir, who gets what is left")]
    NoHeir,
    /// The heir is the group itself, so nobody would receive the common fund.
    #[code("charter.own_heir")]
    #[error("a group can't be its own heir")]
    OwnHeir,
    /// The heir is not a valid address.
    #[code("charter.heir_malformed")]
    #[error("heir '{heir}' is malformed: {reason}")]
    Heir {
        /// The address as submitted.
        heir: String,
        /// The validation error.
        reason: String,
    },
    /// The note in the admission conditions is too long.
    #[code("charter.admission_note_too_long")]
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
    #[code("charter.role_text_length")]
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
    #[code("charter.role_places_out_of_range")]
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
    #[code("charter.role_invalid")]
    #[error("role '{role}' {why}")]
    Role {
        /// The role's name.
        role: String,
        /// The cause.
        why: Because,
    },
    /// A procedure's voters or proposers are a role that the charter doesn't define.
    #[code("charter.unknown_role")]
    #[error("procedure '{procedure}' names the role '{role}', which the charter does not have")]
    UnknownRole {
        /// The procedure's name.
        procedure: String,
        /// The undefined role's name.
        role: String,
    },
    /// A role or the representatives would decide actions that the group needs even while that office is vacant.
    #[code("charter.office_may_not_decide")]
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
    #[code("charter.acclaimed_role_may_not_spend")]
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
    #[code("charter.zero_deposit")]
    #[error("procedure '{name}': a deposit must be above 0")]
    Deposit {
        /// The procedure's name.
        name: String,
    },
    /// `core_limit` is 0.
    #[code("charter.zero_core_limit")]
    #[error("a core limit must be above 0")]
    CoreLimit,
    /// A voting rule is invalid.
    #[error(transparent)]
    Rule(#[from] RuleError),
    /// A voting period leaves the member groups too little time.
    #[error(transparent)]
    Period(#[from] folkmoot_rules::LeadTimeError),
}
