//! Errors in a proposal's actions.

use crate::error::Because;
use folkmoot_rules::ProposalId;
use folkmoot_wire::Coded;
use thiserror::Error;

/// The reason that an action is rejected.
#[derive(Error, Coded, Debug, PartialEq, Eq)]
pub enum ActionError {
    /// The proposal has more actions than one transaction can run.
    #[code("action.too_many")]
    #[error("a proposal has at most {limit} actions, not {found}")]
    TooMany {
        /// The maximum number allowed.
        limit: usize,
        /// The number submitted.
        found: usize,
    },
    /// An amount has too many coins, or has none where a payment is required.
    #[code("action.wrong_coin_count")]
    #[error("an amount names 1 to {limit} coins, not {found}")]
    CoinCount {
        /// The maximum number allowed.
        limit: usize,
        /// The number submitted.
        found: usize,
    },
    /// A denomination is not a single line of visible text.
    #[error(transparent)]
    Text(#[from] folkmoot_rules::TextError),
    /// A coin's amount is 0.
    #[code("action.zero_amount")]
    #[error("the amount of {denom} must be above 0")]
    ZeroAmount {
        /// The denomination concerned.
        denom: String,
    },
    /// An amount lists the same denomination twice.
    #[code("action.duplicate_denom")]
    #[error("{denom} appears twice in one amount")]
    DoubledDenom {
        /// The denomination concerned.
        denom: String,
    },
    /// The proposal's total in one denomination exceeds the maximum balance.
    #[code("action.amount_overflow")]
    #[error("the amounts of {denom} add up to more than {max}", max = u128::MAX)]
    Overflow {
        /// The denomination concerned.
        denom: String,
    },
    /// The actions together exceed the size limit.
    #[code("action.too_many_bytes")]
    #[error("the actions of a proposal have at most {limit} bytes, not {bytes}")]
    TooLong {
        /// The maximum length, in bytes.
        limit: usize,
        /// The submitted length, in bytes.
        bytes: usize,
    },
    /// The actions fall under different procedures.
    #[code("action.mixed_procedures")]
    #[error(
        "the actions belong to two procedures, '{first}' and '{second}': open a proposal for each"
    )]
    MixedProcedures {
        /// The name of the first action's procedure.
        first: String,
        /// The name of a later action's procedure.
        second: String,
    },
    /// A `rescind` is combined with other actions.
    #[code("action.rescind_must_be_alone")]
    #[error(
        "a rescission must be the only action of its proposal: its target's procedure decides it"
    )]
    RescindAlone,
    /// A `veto` is combined with other actions.
    #[code("action.veto_must_be_alone")]
    #[error(
        "a veto must be the only action of its proposal: once opened it holds the decision that it is about"
    )]
    VetoAlone,
    /// A `call` targets this group or a linked group.
    #[code("action.call_target_forbidden")]
    #[error("a call may not address {contract}, {why}")]
    CallTarget {
        /// The target's address.
        contract: String,
        /// The target's relationship to this group.
        why: Because,
    },
    /// A `call` message is not JSON, or contains a number that isn't an integer.
    #[code("action.call_message_invalid")]
    #[error("the message of a call is no JSON of whole numbers, which contracts take")]
    CallMessage,
    /// The group can't be upgraded to this code.
    #[code("action.code_unusable")]
    #[error("code {code_id} {why}")]
    Code {
        /// The code ID in the `upgrade` action.
        code_id: u64,
        /// The cause.
        why: Because,
    },
    /// The action was written for a charter version that is no longer current.
    #[code("action.charter_outdated")]
    #[error("written on charter version {written}, but {current} is in force: write it again")]
    CharterOutdated {
        /// The version that the action names.
        written: u32,
        /// The current version.
        current: u32,
    },
    /// The action was written for a revision of a seat or a batch of invitations that is no longer current.
    #[code("action.outdated")]
    #[error("written on {what} {written}, but {current} is in force: write it again")]
    Outdated {
        /// The name of the numbers, which is `revision`.
        what: &'static str,
        /// The number that the action names.
        written: u32,
        /// The current number.
        current: u32,
    },
    /// The target of a `rescind` hasn't passed, or has already ended.
    #[code("action.not_rescindable")]
    #[error("proposal {proposal} is {status}: only a passed one can be rescinded")]
    NotRescindable {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The name of the proposal's current status.
        status: &'static str,
    },
    /// A change to named rules or bylaws can't be applied.
    #[error(transparent)]
    Change(crate::changes::ChangeError),
}
