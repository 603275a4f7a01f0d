//! The contract's errors. Each topic has an enum, [`Refusal`] wraps them all, and handlers return [`ContractError`].
//!
//! The contract reports an error as a stable code with named values, such as `ballot.already_voted seat=2 proposal=1`.
//! [`with_sentence`] turns that into English, and [`CodedError`] reads its parts. The enums themselves display as sentences,
//! so the contract must never display one: it converts the error to a [`ContractError`] first.

mod books;
mod bylaws;
mod cells;
mod coded;
mod deciding;
mod delegation;
mod details;
mod founding;
mod houses;
mod invitations;
mod links;
mod orders;
mod recovery;
mod roles;
mod special_rules;
mod treasury;
mod ventures;

use std::fmt;

use cosmwasm_std::StdError;
use folkmoot_rules::{CanonicalError, SeatId, TallyError, TextError, UpstreamError};
use folkmoot_wire::Coded;
use thiserror::Error;

use crate::action::ActionError;
use crate::charter::CharterError;
use crate::wallet::WalletError;

pub use books::BooksError;
pub use bylaws::BylawsError;
pub use cells::whose;
pub use cells::{DocumentError, PartyError, SubgroupError, WindingError};
pub use coded::{CodedError, ErrorValue, code_in, codes, has_code, with_sentence};
pub use deciding::{BallotError, ProposalError};
pub use delegation::DelegationError;
pub use details::{AllowedProposers, Because, Ending, FundName, OfficeName, SecrecyNeed};
pub use founding::FoundingError;
pub use houses::HouseError;
pub use invitations::InvitationError;
pub use links::LinkError;
pub use orders::OrderError;
pub use recovery::RecoveryError;
pub use roles::RoleError;
pub use special_rules::SpecialRuleError;
pub use treasury::TreasuryError;
pub use ventures::VentureError;

/// The error that handlers return. It displays as its code. It boxes a [`Refusal`], because every `?` copies the error, and
/// copying a pointer takes far less code than copying the largest variant.
#[derive(Debug)]
pub struct ContractError(Box<Refusal>);

impl fmt::Display for ContractError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.to_code())
    }
}

impl std::error::Error for ContractError {}

impl ContractError {
    /// Returns the underlying error, for matching on its variant or displaying its sentence.
    #[must_use]
    pub const fn refusal(&self) -> &Refusal {
        &self.0
    }
}

impl<E> From<E> for ContractError
where
    Refusal: From<E>,
{
    #[cold]
    #[inline(never)]
    fn from(error: E) -> Self {
        Self(Box::new(error.into()))
    }
}

/// Any error from the contract, by topic.
#[derive(Error, Coded, Debug)]
pub enum Refusal {
    /// A proposal's action is invalid.
    #[error(transparent)]
    Action(#[from] ActionError),
    /// A ballot or its signatures were rejected.
    #[error(transparent)]
    Ballot(#[from] BallotError),
    /// The content can't be written as canonical JSON.
    #[error(transparent)]
    Canonical(#[from] CanonicalError),
    /// A charter is invalid, or doesn't exist.
    #[error(transparent)]
    Charter(#[from] CharterError),
    /// A delegation was rejected.
    #[error(transparent)]
    Delegation(#[from] DelegationError),
    /// A document is invalid, or doesn't exist.
    #[error(transparent)]
    Document(#[from] DocumentError),
    /// The group can't be founded or migrated, is unsealed, or isn't active.
    #[error(transparent)]
    Founding(#[from] FoundingError),
    /// An oversight link or a step of a review was rejected.
    #[error(transparent)]
    House(#[from] HouseError),
    /// A link with another group, or a message across one, was rejected.
    #[error(transparent)]
    Link(#[from] LinkError),
    /// A signed order was rejected.
    #[error(transparent)]
    Order(#[from] OrderError),
    /// A proposal between some member groups is invalid.
    #[error(transparent)]
    Party(#[from] PartyError),
    /// The sender isn't allowed to send the message, or attached the wrong coins.
    #[error(transparent)]
    Permission(#[from] PermissionError),
    /// An operation on a proposal was rejected.
    #[error(transparent)]
    Proposal(#[from] ProposalError),
    /// An operation on a role was rejected.
    #[error(transparent)]
    Role(#[from] RoleError),
    /// An operation on a seat or its wallets was rejected.
    #[error(transparent)]
    Seat(#[from] SeatError),
    /// A chain query or storage operation failed.
    #[error(transparent)]
    Std(#[from] StdError),
    /// A subgroup can't be created.
    #[error(transparent)]
    Subgroup(#[from] SubgroupError),
    /// A ballot can't be added to the tally.
    #[error(transparent)]
    Tally(#[from] TallyError),
    /// A name, title or text is blank or contains a disallowed character.
    #[error(transparent)]
    Text(#[from] TextError),
    /// An operation on the group's money was rejected.
    #[error(transparent)]
    Treasury(#[from] TreasuryError),
    /// The group has no vote to cast in its parent group yet.
    #[error(transparent)]
    Upstream(#[from] UpstreamError),
    /// A wallet or holder is invalid.
    #[error(transparent)]
    Wallet(#[from] WalletError),
    /// The group can't be wound up.
    #[error(transparent)]
    Winding(#[from] WindingError),
    /// A step of a seat's recovery was rejected.
    #[error(transparent)]
    Recovery(#[from] RecoveryError),
    /// A batch of invitations or a claim was rejected.
    #[error(transparent)]
    Invitation(#[from] InvitationError),
    /// An entry in the books was rejected.
    #[error(transparent)]
    Books(#[from] BooksError),
    /// Bylaws are invalid or forbid the message, or the ballot box rejected a request.
    #[error(transparent)]
    Bylaws(#[from] BylawsError),
    /// A step in a joint group's books was rejected.
    #[error(transparent)]
    Venture(#[from] VentureError),
}

/// The reason that a sender can't send a message, or can't attach these coins.
#[derive(Error, Coded, Debug, PartialEq, Eq)]
pub enum PermissionError {
    /// The sender has no seat in this group.
    #[code("permission.not_a_member")]
    #[error("{sender} holds no seat in this group")]
    NotAMember {
        /// The sender's address.
        sender: String,
    },
    /// The message needs a core seat, and the sender has a lower standing.
    #[code("permission.not_core")]
    #[error("seat {seat} has standing {standing}, only core seats may do this")]
    NotCore {
        /// The seat's number.
        seat: SeatId,
        /// The seat's standing, such as `observer`.
        standing: &'static str,
    },
    /// The sender is a group that was offered a seat but hasn't joined yet.
    #[code("permission.group_has_not_joined")]
    #[error("the group in seat {seat} has not joined yet")]
    NotLinked {
        /// The seat's number.
        seat: SeatId,
    },
    /// The seat needs several signatures, so it can't act through a transaction, which has only one.
    #[code("permission.needs_signatures")]
    #[error(
        "seat {seat} needs {needed} signatures, a transaction carries 1: send signed ballots and orders"
    )]
    NeedsSignatures {
        /// The seat's number.
        seat: SeatId,
        /// The number of signatures that the seat requires.
        needed: u8,
    },
    /// The sender is a member group, which can vote only by roll-up and leave only by its own decision.
    #[code("permission.not_for_group_seat")]
    #[error(
        "seat {seat} is a group seat: it votes by the roll-up of its mirror, and leaves by its group's decision"
    )]
    GroupSeat {
        /// The seat's number.
        seat: SeatId,
    },
    /// The message needs a representative, and the sender isn't one.
    #[code("permission.not_representative")]
    #[error("seat {seat} is not a representative")]
    NotRepresentative {
        /// The seat's number.
        seat: SeatId,
    },
    /// The message needs the founder, and the sender is someone else.
    #[code("permission.not_founder")]
    #[error("only the founder {founder} may do this, not {sender}")]
    NotFounder {
        /// The founder's address.
        founder: String,
        /// The sender's address.
        sender: String,
    },
    /// The message is internal, so only the contract itself can send it.
    #[code("permission.only_the_group_itself")]
    #[error("only the group itself may do this, in an execution; not {sender}")]
    NotItself {
        /// The sender's address.
        sender: String,
    },
    /// The message needs the proposer, and the sender is another seat.
    #[code("permission.not_proposer")]
    #[error("only the proposer, seat {proposer}, may do this, not seat {seat}")]
    NotProposer {
        /// The proposer's seat number.
        proposer: SeatId,
        /// The sender's seat number.
        seat: SeatId,
    },
    /// An outsider opened the proposal by paying a deposit, and the sender is someone else.
    #[code("permission.not_outside_proposer")]
    #[error("only the proposer may do this, not {sender}")]
    NotOutsideProposer {
        /// The sender's address.
        sender: String,
    },
    /// The procedure doesn't let the sender's seat open proposals.
    #[code("permission.may_not_propose")]
    #[error("seat {seat} may not propose by procedure '{procedure}': only {only} may")]
    MayNotPropose {
        /// The seat's number.
        seat: SeatId,
        /// The procedure's name.
        procedure: String,
        /// The members who may propose.
        only: AllowedProposers,
    },
    /// The attached coins aren't exactly the required deposit.
    #[code("permission.wrong_deposit")]
    #[error("proposing takes a deposit of exactly {deposit}, but {sent} was sent")]
    Deposit {
        /// The required amount and denomination.
        deposit: String,
        /// The attached coins.
        sent: String,
    },
    /// The message needs a holder of the role, and the sender isn't one.
    #[code("permission.not_in_role")]
    #[error("seat {seat} does not hold role '{role}'")]
    NotInRole {
        /// The seat's number.
        seat: SeatId,
        /// The role's name.
        role: String,
    },
    /// Coins were attached to a message that accepts none.
    #[code("permission.coins_unexpected")]
    #[error("this message takes no coins, {coins} were sent: use contribute or stake")]
    UnaskedCoins {
        /// The attached coins.
        coins: String,
    },
    /// A contribution or stake has no coins attached.
    #[code("permission.coins_missing")]
    #[error("{message} needs coins, none were sent")]
    NoCoins {
        /// The message's name.
        message: &'static str,
    },
}

/// The reason that an operation on a seat or its wallets is rejected.
#[derive(Error, Coded, Debug)]
pub enum SeatError {
    /// The seat doesn't exist.
    #[code("seat.unknown")]
    #[error("there is no seat {seat}")]
    Unknown {
        /// The requested number.
        seat: SeatId,
    },
    /// The member has left or was removed.
    #[code("seat.gone")]
    #[error("seat {seat} was given up or removed")]
    Gone {
        /// The seat's number.
        seat: SeatId,
    },
    /// The holder already has a seat in this group.
    #[code("seat.holder_already_member")]
    #[error("{holder} already holds seat {seat}")]
    Taken {
        /// The wallet's key or the contract's address.
        holder: String,
        /// The number of the holder's existing seat.
        seat: SeatId,
    },
    /// The address is one of the charter's `group_accounts`, which can't hold a seat.
    #[code("seat.group_account_cannot_hold")]
    #[error("{account} is a group account, which can't hold a seat")]
    GroupAccount {
        /// The account's address.
        account: String,
    },
    /// The operation needs a member group's seat, and this seat has another kind of holder.
    #[code("seat.not_a_group")]
    #[error("seat {seat} is not a group seat")]
    NotAGroup {
        /// The seat's number.
        seat: SeatId,
    },
    /// The weight is 0 or too large.
    #[code("seat.weight_out_of_range")]
    #[error("a seat's weight lies between 1 and {limit}, not {weight}")]
    Weight {
        /// The maximum weight of a seat.
        limit: u64,
        /// The weight as submitted.
        weight: u64,
    },
    /// The total weight of all seats would overflow.
    #[code("seat.total_weight_overflow")]
    #[error("the weights of all seats add up to more than {max}", max = u64::MAX)]
    TotalWeight,
    /// The group has reached a limit, such as that on member groups or representatives.
    #[code("seat.too_many")]
    #[error("a group has at most {limit} {what}")]
    TooMany {
        /// The maximum number allowed.
        limit: usize,
        /// The name of the items.
        what: &'static str,
    },
    /// The group has too many seats to recalculate their weights in one transaction, so its weighting can't change.
    #[code("seat.too_many_to_weigh")]
    #[error(
        "the weighting can't change: {seats} seats would be weighed anew, at most {limit} fit one decision"
    )]
    TooManyToWeigh {
        /// The maximum number of seats that can be recalculated.
        limit: u32,
        /// The number of seats that would be recalculated.
        seats: u32,
    },
    /// The change isn't allowed for this kind of seat.
    #[code("seat.change_not_allowed")]
    #[error("seat {seat}: {why}")]
    Change {
        /// The seat's number.
        seat: SeatId,
        /// The cause.
        why: Because,
    },
    /// The wallet doesn't belong to the seat.
    #[code("seat.wallet_of_other_seat")]
    #[error("{wallet} is not a wallet of seat {seat}")]
    NotItsWallet {
        /// The wallet's address or public key.
        wallet: String,
        /// The seat's number.
        seat: SeatId,
    },
    /// The wallet can't join the seat without an invitation from `add_wallet`.
    #[code("seat.wallet_not_offered")]
    #[error("seat {seat} has not offered {wallet} a place: one of its wallets must add it first")]
    NotOffered {
        /// The seat's number.
        seat: SeatId,
        /// The wallet's address or public key.
        wallet: String,
    },
    /// The seat would be left with fewer wallets than the number of signatures that it requires.
    #[code("seat.too_few_wallets_left")]
    #[error("seat {seat} needs {needed} wallets, it would have {left}: add one first")]
    LastWallet {
        /// The seat's number.
        seat: SeatId,
        /// The minimum number of wallets.
        needed: usize,
        /// The number of wallets that would remain.
        left: usize,
    },
    /// A storage operation failed.
    #[error(transparent)]
    Std(#[from] StdError),
}

impl From<SpecialRuleError> for Refusal {
    fn from(error: SpecialRuleError) -> Self {
        Self::Bylaws(BylawsError::Special(error))
    }
}
