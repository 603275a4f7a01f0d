//! Errors about a group's books.

use cosmwasm_std::Uint256;
use thiserror::Error;

/// The reason that an entry in the books, or a use of their balance, is rejected.
#[expect(missing_docs, reason = "each message explains its variant and fields")]
#[derive(Error, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum BooksError {
    #[error("the books are kept in a denomination such as books~EUR, not {denom}")]
    Denom { denom: String },
    #[error(
        "{denom} exists only in this group's books, and can only be spent from the common fund"
    )]
    NotCoins { denom: String },
    #[error("this entry is already waiting to be confirmed, or {limit} others are")]
    Full { limit: usize },
    #[error("no such entry is waiting to be confirmed")]
    NotPending,
    #[error("another member must confirm the entry")]
    OwnEntry,
    #[error("this member already has a stake that is waiting")]
    StakeWaiting,
    #[error("a stake can be at most {limit}, not {amount}")]
    StakeTooLarge { amount: u128, limit: u64 },
    #[error("only the owner of a stake can pledge it, and at most its amount")]
    StakePledge,
    #[error("only its owner or its recorder can discard a stake")]
    NotOwnStake,
    #[error("this stake counts only by a decision of the members")]
    StakeNeedsDecision,
    #[error("this stake must first be confirmed, and then go uncontested for a week")]
    StakeNotDue,
    #[error("a committee's money comes only from the group that founded it")]
    Committee,
    #[error("a budget can only go to a subgroup that has no books of its own, and back")]
    NoBudget,
    #[error("approved payments need this money, so at most {there} {denom} can be taken out")]
    Promised { there: Uint256, denom: String },
    #[error("the books have no such payment, or it has been cancelled already")]
    NoPayment,
    #[error("only a decision of the members can cancel a payment")]
    CancelNeedsMembers,
}
