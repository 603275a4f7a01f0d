//! Errors about proposals and ballots.

use cosmwasm_std::StdError;
use folkmoot_rules::{Height, NotAbsent, ProofError, ProposalId, SeatId};
use folkmoot_wire::Coded;
use thiserror::Error;

use super::OfficeName;

/// The reason that an operation on a proposal is rejected.
#[derive(Error, Coded, Debug)]
pub enum ProposalError {
    /// The proposal doesn't exist.
    #[code("proposal.unknown")]
    #[error("there is no proposal {proposal}")]
    Unknown {
        /// The requested number.
        proposal: ProposalId,
    },
    /// No seat had a vote at the start of the block.
    #[code("proposal.empty_electorate")]
    #[error("nobody could vote: no seat had a vote at the start of block {height}")]
    EmptyElectorate {
        /// The block whose electorate was used.
        height: Height,
    },
    /// The office that decides the proposal was vacant at the start of the block.
    #[code("proposal.empty_office")]
    #[error("nobody could vote: {office} had no holder at the start of block {height}")]
    EmptyOffice {
        /// The role or the representatives.
        office: OfficeName,
        /// The block whose electorate was used.
        height: Height,
    },
    /// The proposal had no deposit, or it was already returned.
    #[code("proposal.no_deposit")]
    #[error("proposal {proposal} has no deposit to give back")]
    NoDeposit {
        /// The proposal's number in this group.
        proposal: ProposalId,
    },
    /// The deposit is held until the proposal ends.
    #[code("proposal.deposit_held")]
    #[error("proposal {proposal} is {status}: its deposit comes back when it has ended")]
    DepositHeld {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The name of the proposal's current status.
        status: &'static str,
    },
    /// The proposal isn't open, so it can't be voted on, moved on or withdrawn.
    #[code("proposal.not_open")]
    #[error("proposal {proposal} is {status}, not open")]
    NotOpen {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The name of the proposal's current status.
        status: &'static str,
    },
    /// Voting hasn't opened yet.
    #[code("proposal.in_notice_period")]
    #[error("proposal {proposal} is in its notice period, not open")]
    InNotice {
        /// The proposal's number in this group.
        proposal: ProposalId,
    },
    /// The proposal hasn't passed, or can no longer be executed.
    #[code("proposal.not_executable")]
    #[error("proposal {proposal} is {status}: only a passed one is executed")]
    NotExecutable {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The name of the proposal's current status.
        status: &'static str,
    },
    /// The proposal is in a delay stage.
    #[code("proposal.delayed")]
    #[error("proposal {proposal} rests until {until} (unix seconds), it is {now}")]
    Resting {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// When the delay ends, in Unix seconds.
        until: u64,
        /// The current block time, in Unix seconds.
        now: u64,
    },
    /// A missing ballot could still change the outcome.
    #[code("proposal.undecided")]
    #[error("proposal {proposal} is undecided until {until} (unix seconds), it is {now}")]
    Undecided {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// When the current phase ends, in Unix seconds.
        until: u64,
        /// The current block time, in Unix seconds.
        now: u64,
    },
    /// The proposal can't be amended, because it isn't in its resolving period.
    #[code("proposal.not_resolving")]
    #[error(
        "proposal {proposal} is {status}: a new version can replace only a blocked one, while it is resolving"
    )]
    NotResolving {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The name of the proposal's current status.
        status: &'static str,
    },
    /// The proposal has reached the maximum number of versions.
    #[code("proposal.too_many_versions")]
    #[error("proposal {proposal} is version {limit}, and a proposal has at most {limit} versions")]
    LastVersion {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The maximum number of versions.
        limit: u32,
    },
    /// An amendment would change the seats that the proposal is between.
    #[code("proposal.version_changes_parties")]
    #[error(
        "the new version of proposal {proposal} would be between other seats: open another proposal"
    )]
    OtherParties {
        /// The proposal's number in this group.
        proposal: ProposalId,
    },
    /// An amendment would fall under a different procedure.
    #[code("proposal.version_changes_procedure")]
    #[error(
        "the new version would be decided by procedure '{new}', the proposal by '{old}': open another proposal"
    )]
    OtherProcedure {
        /// The name of the proposal's procedure.
        old: String,
        /// The name of the procedure that covers the new version.
        new: String,
    },
    /// An amendment adds an `open_cycle` for a new denomination. That isn't allowed, because pledges are weighed as of
    /// the time that the cycle was proposed.
    #[code("proposal.version_adds_cycle")]
    #[error("proposal {proposal} did not open a cycle of {denom} until now: open another proposal")]
    OtherCycle {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The denomination concerned.
        denom: String,
    },
    /// The proposal is already decided, so it can't be withdrawn.
    #[code("proposal.already_decided")]
    #[error("proposal {proposal} is decided: {outcome}")]
    Decided {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The outcome's name, such as `passed`.
        outcome: &'static str,
    },
    /// The proposal ended without a decision, so it has no receipt.
    #[code("proposal.never_decided")]
    #[error("proposal {proposal} is {status}: nothing was decided")]
    NeverDecided {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The name of the proposal's current status.
        status: &'static str,
    },
    /// The proposal is a mirror, which can't be executed or withdrawn.
    #[code("proposal.is_a_mirror")]
    #[error("proposal {proposal} is a mirror, which can only be rolled up")]
    Mirror {
        /// The proposal's number in this group.
        proposal: ProposalId,
    },
    /// The proposal isn't a mirror, so it can't be rolled up.
    #[code("proposal.not_a_mirror")]
    #[error("proposal {proposal} is not a mirror, there is nothing to roll up")]
    NotAMirror {
        /// The proposal's number in this group.
        proposal: ProposalId,
    },
    /// A title, text or link is too long.
    #[code("proposal.text_too_long")]
    #[error("a {what} has at most {limit} bytes, not {bytes}")]
    TooLong {
        /// The name of the field.
        what: &'static str,
        /// The maximum length, in bytes.
        limit: usize,
        /// The submitted length, in bytes.
        bytes: usize,
    },
    /// The title is empty.
    #[code("proposal.no_title")]
    #[error("a proposal needs a title")]
    NoTitle,
    /// The text's hash is not 32 bytes long.
    #[code("proposal.hash_length")]
    #[error("a sha-256 has 32 bytes, not {bytes}")]
    Hash {
        /// The submitted length, in bytes.
        bytes: usize,
    },
    /// The deadline for `fan_out` has passed.
    #[code("proposal.too_late_to_ask_groups")]
    #[error(
        "the first half of the relay buffer ended at {until} (unix seconds), it is {now}: group seats can't be asked any more"
    )]
    AskingOver {
        /// The deadline, in Unix seconds.
        until: u64,
        /// The current block time, in Unix seconds.
        now: u64,
    },
    /// No member group remains to be asked.
    #[code("proposal.nobody_to_ask")]
    #[error("proposal {proposal} has no group seat left to ask")]
    NobodyToAsk {
        /// The proposal's number in this group.
        proposal: ProposalId,
    },
    /// The message lists more items than one call can process.
    #[code("proposal.too_many_in_call")]
    #[error("a call names at most {limit} {what}, not {found}")]
    TooManyInACall {
        /// The name of the items.
        what: &'static str,
        /// The maximum number allowed.
        limit: usize,
        /// The number submitted.
        found: usize,
    },
    /// The seat can still vote, is already counted, or never had a vote.
    #[code("proposal.not_absent")]
    #[error("seat {seat} can't be counted as absent: {why}")]
    NotAbsent {
        /// The seat's number.
        seat: SeatId,
        /// Which of these applies.
        why: NotAbsent,
    },
    /// A storage operation failed.
    #[error(transparent)]
    Std(#[from] StdError),
}

/// The reason that a ballot, or the signatures on a ballot or order, are rejected.
#[derive(Error, Coded, Debug, PartialEq, Eq)]
pub enum BallotError {
    /// The seat had no vote when the proposal opened.
    #[code("ballot.not_in_electorate")]
    #[error("seat {seat} is not in the electorate of proposal {proposal}")]
    NotInElectorate {
        /// The seat's number.
        seat: SeatId,
        /// The proposal's number in this group.
        proposal: ProposalId,
    },
    /// The seat has already voted, and the proposal doesn't allow ballots to change.
    #[code("ballot.already_voted")]
    #[error("seat {seat} has voted on proposal {proposal}, where ballots can't change")]
    AlreadyVoted {
        /// The seat's number.
        seat: SeatId,
        /// The proposal's number in this group.
        proposal: ProposalId,
    },
    /// The ballot's reason is too long.
    #[code("ballot.reason_too_long")]
    #[error("a reason has at most {limit} bytes, not {bytes}")]
    Reason {
        /// The maximum length, in bytes.
        limit: usize,
        /// The submitted length, in bytes.
        bytes: usize,
    },
    /// The choice isn't valid under the current rule.
    #[code("ballot.choice_not_allowed")]
    #[error("{choice} is not a choice here: the rule allows {known}")]
    Choice {
        /// The submitted choice.
        choice: &'static str,
        /// The valid choices, separated by commas.
        known: &'static str,
    },
    /// A block has no reason.
    #[code("ballot.block_needs_reason")]
    #[error("a block or objection needs a reason")]
    NoReason,
    /// The seat has no active objection to end.
    #[code("ballot.no_objection")]
    #[error("seat {seat} has no open objection to proposal {proposal}")]
    NoObjection {
        /// The seat's number.
        seat: SeatId,
        /// The proposal's number in this group.
        proposal: ProposalId,
    },
    /// During resolving, a block can only change to Yes or Abstain.
    #[code("ballot.choice_not_allowed_while_resolving")]
    #[error(
        "while resolving, seat {seat} may turn its block into yes or abstain, not into {choice}"
    )]
    WhileResolving {
        /// The seat's number.
        seat: SeatId,
        /// The submitted choice.
        choice: &'static str,
    },
    /// The batch is empty or too large.
    #[code("ballot.batch_size")]
    #[error("a batch has 1 to {limit} ballots, not {found}")]
    Batch {
        /// The maximum number allowed.
        limit: usize,
        /// The number submitted.
        found: usize,
    },
    /// The signed ballot has expired.
    #[code("ballot.expired")]
    #[error("the ballot expired at {expires} (unix seconds), it is {now}")]
    Expired {
        /// The ballot's expiry, in Unix seconds.
        expires: u64,
        /// The current block time, in Unix seconds.
        now: u64,
    },
    /// The ballot's revision is not the seat's next one.
    #[code("ballot.wrong_revision")]
    #[error("the ballot is revision {revision} of seat {seat}, the next is {next}")]
    Revision {
        /// The seat's number.
        seat: SeatId,
        /// The revision that was signed.
        revision: u32,
        /// The revision that the contract expects.
        next: u32,
    },
    /// The ballot or order has no signatures.
    #[code("ballot.unsigned")]
    #[error("the {what} carries no signature")]
    Unsigned {
        /// Either `ballot` or `order`.
        what: &'static str,
    },
    /// The number of signatures differs from the number that the seat requires.
    #[code("ballot.wrong_signature_count")]
    #[error("seat {seat} needs {needed} signatures, the {what} carries {found}")]
    Signatures {
        /// The seat's number.
        seat: SeatId,
        /// The number of signatures that the seat requires.
        needed: u8,
        /// The number of signatures submitted.
        found: usize,
        /// Either `ballot` or `order`.
        what: &'static str,
    },
    /// The same wallet signed twice.
    #[code("ballot.signed_twice")]
    #[error("wallet {wallet} appears twice on the {what}")]
    SignedTwice {
        /// The wallet's address or public key.
        wallet: String,
        /// Either `ballot` or `order`.
        what: &'static str,
    },
    /// A signing wallet has no seat, or belongs to a different seat from the first signer.
    #[code("ballot.wallet_of_other_seat")]
    #[error("wallet {wallet} does not belong to the seat of this {what}")]
    NotItsWallet {
        /// The wallet's address or public key.
        wallet: String,
        /// Either `ballot` or `order`.
        what: &'static str,
    },
    /// A signature is malformed or doesn't match.
    #[code("ballot.signature_invalid")]
    #[error("wallet {wallet}: {why}")]
    Proof {
        /// The wallet's address or public key.
        wallet: String,
        /// The verification error.
        why: ProofError,
    },
}
